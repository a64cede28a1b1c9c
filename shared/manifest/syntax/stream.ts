import { LimitError, LimitTracker, manifestLimits } from '../limits.ts'
import { LineIndex } from '../lines.ts'
import { ProblemList } from '../problems.ts'
import type { TreeDocument, TreeNode } from '../tree.ts'
import { Cursor } from './cursor.ts'
import { reportSyntaxError, YamlSyntaxError } from './errors.ts'
import { type Anchors, CountingNodeFactory, NodeFactory } from './nodes.ts'
import { Parser } from './parser.ts'

/** Like kubectl, split at `---` lines before parsing, so a broken document cannot swallow the next one. */
const separator = /(?:^\ufeff?|\n)---(?=[\s#]|$)/g
/** Concatenated files may have a byte order mark at the start of each document. */
const sectionPrefix = /(?:\ufeff?---(?=[\s#]|$)(?:[^\S\r\n]*(?:#[^\r\n]*)?\r?(?:\n|$))?)?\ufeff?/y
const jsonStart = /(?=\{\s*")/y

/**
 * Parses the documents of a text one by one. Syntax errors go to `problems`.
 * @param anchors anchors from earlier parts of the same document, when it is read in parts
 * @throws LimitError
 */
export function* parseStream(
  text: string,
  lines: LineIndex,
  problems: ProblemList,
  anchors?: Anchors,
): Generator<TreeDocument> {
  if (text.length > manifestLimits.characters) throw new LimitError('characters')
  const budget = new LimitTracker()
  let index = 0
  let from = 0
  for (const { cursor, isPreamble } of splitSections(text)) {
    do {
      if (index >= manifestLimits.documents) throw new LimitError('documents')
      const result = parseDocument(cursor, new NodeFactory(cursor, problems, budget, anchors))
      const hasParseError = result instanceof YamlSyntaxError
      if (hasParseError) {
        reportSyntaxError(result, { text: cursor.text, from }, lines, problems)
        cursor.offset = cursor.text.length
      } else if (result === null && isPreamble) break
      yield { index: index++, from, to: cursor.offset, root: hasParseError ? null : result, hasParseError }
      from = cursor.offset
    } while (!cursor.isAtEnd)
  }
}

/** Finds the file at which the combined input first exceeds a limit. Builds no trees, to save memory. */
export function findOversizedFile<File extends { readonly text: string }>(
  files: readonly File[],
): { readonly source: File; readonly message: string } | undefined {
  const budget = new LimitTracker()
  for (const source of files) {
    try {
      countNodes(source.text, budget)
    } catch (error) {
      if (error instanceof LimitError) return { source, message: error.message }
      throw error
    }
  }
  return undefined
}

/** Stops at a syntax error, which the full parse reports later. */
function countNodes(text: string, budget: LimitTracker): void {
  const ignoredProblems = new ProblemList(new LineIndex(text))
  for (const { cursor } of splitSections(text))
    while (!cursor.isAtEnd) {
      budget.addNode()
      const result = parseDocument(cursor, new CountingNodeFactory(cursor, ignoredProblems, budget))
      if (result instanceof YamlSyntaxError) return
    }
}

/** Yields a cursor for each section between separators. The preamble precedes the first one. */
function* splitSections(text: string): Generator<{ readonly cursor: Cursor; readonly isPreamble: boolean }> {
  let start = 0
  let isPreamble = true
  const cursorUpTo = (end: number): Cursor => {
    const cursor = new Cursor(text.slice(0, end), start)
    cursor.advance(sectionPrefix)
    cursor.lineStart = cursor.offset
    return cursor
  }
  for (const { 0: match, index } of text.matchAll(separator)) {
    const end = match.startsWith('\n') ? index + 1 : index
    yield { cursor: cursorUpTo(end), isPreamble }
    start = end
    isPreamble = false
  }
  yield { cursor: cursorUpTo(text.length), isPreamble: false }
}

/** Stops at the end of the section, or at the next value of a JSON stream. */
function parseDocument(cursor: Cursor, factory: NodeFactory): TreeNode | null | YamlSyntaxError {
  const start = cursor.offset
  try {
    skipMarkers(cursor)
    const isJson = cursor.advance(jsonStart)
    if (!isJson) checkCharacters(cursor, start, cursor.text.length, invalidInYaml)
    const root = new Parser(cursor, factory, isJson).parse()
    skipMarkers(cursor)
    if (isJson) checkCharacters(cursor, start, cursor.offset, invalidInJson)
    else if (!cursor.isAtEnd) throw cursor.error('afterEnd')
    return root
  } catch (error) {
    if (error instanceof YamlSyntaxError) return error
    throw error
  }
}

/** Moves past comments, directives and `...` lines. */
function skipMarkers(cursor: Cursor): void {
  for (cursor.skipToToken(); cursor.isAtDocumentEnd && !cursor.isAtEnd; cursor.skipToToken()) {
    const start = cursor.offset
    if (cursor.isAtEndMarker) cursor.offset += 3
    else if (!/^%(?:YAML\s+1\.1\b|TAG\s)/.test(cursor.readRestOfLine()))
      throw cursor.error('directive', start)
  }
}

const invalidInJson = /[\u0000-\u0008\u000b\u000c\u000e-\u001f]|\r(?!\n)/
const invalidInYaml =
  /[\u0000-\u0008\u000b\u000c\u000e-\u001f\u007f-\u0084\u0086-\u009f\ufffe\uffff]|\r(?!\n)/

function checkCharacters(cursor: Cursor, from: number, to: number, pattern: RegExp): void {
  const text = cursor.text.slice(from, to)
  if (!text.isWellFormed()) throw cursor.error('encoding', from + text.search(/\p{Surrogate}/u))
  const index = text.search(pattern)
  if (index >= 0) throw cursor.error(text[index] === '\r' ? 'carriageReturn' : 'control', from + index)
}
