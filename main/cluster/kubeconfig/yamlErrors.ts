import type { ErrorCode } from 'yaml'

/** Replaces the parser's own messages, which quote the source and could leak credentials. */
const messages: Readonly<Partial<Record<ErrorCode, string>>> = {
  ALIAS_PROPS: 'an alias cannot have an anchor or a tag',
  BAD_ALIAS: 'invalid anchor or alias name, or an alias without an anchor',
  BAD_COLLECTION_TYPE: 'the tag does not match the type of the value',
  BAD_DIRECTIVE: 'invalid YAML directive (a line that starts with %)',
  BAD_DQ_ESCAPE: 'invalid escape sequence in a double-quoted string',
  BAD_INDENT: 'wrong indentation or an unclosed bracket',
  BAD_PROP_ORDER: 'an anchor or tag is in the wrong position',
  BAD_SCALAR_START: 'the value starts with a reserved character and needs quotes',
  BLOCK_AS_IMPLICIT_KEY: 'a list or mapping starts in the middle of a line; the value may need quotes',
  BLOCK_IN_FLOW: 'a block list or mapping is not allowed inside brackets',
  KEY_OVER_1024_CHARS: 'a key is longer than 1,024 characters',
  MISSING_CHAR: 'missing colon, comma, quote or bracket',
  MULTILINE_IMPLICIT_KEY: 'a key spans several lines; a colon may be missing',
  MULTIPLE_ANCHORS: 'a value has several anchors',
  MULTIPLE_TAGS: 'a value has several tags',
  NON_STRING_KEY: 'a key is not a string',
  RESOURCE_EXHAUSTION: 'lists and mappings are nested too deeply',
  TAB_AS_INDENT: 'tabs are not allowed for indentation',
  TAG_RESOLVE_FAILED: 'a tag is unknown or does not match its value',
  UNEXPECTED_TOKEN: 'unexpected token',
}

/** Returns a message without a trailing period. */
export function describeYamlError(code: ErrorCode): string {
  return messages[code] ?? 'invalid YAML'
}

/** Explains a syntax error on a line that was probably copied from a web page or chat. */
export function describePasteError(line: string): string | undefined {
  if (line.startsWith('```')) return 'remove the Markdown code fence'
  if (line.includes('\u00a0')) return 'replace the non-breaking space (U+00A0) with a normal space'
  return /^\s*\/\//.test(line) ? 'comments start with #, not //' : undefined
}
