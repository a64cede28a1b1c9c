/**
 * Returns the lines that suggest the text contains a Secret. Matches `Secret`, `SecretList` or `stringData`
 * anywhere except in a sentence, even if written with YAML escapes or line continuations. A false positive
 * only prevents the draft from being saved to disk.
 */
export function findSecretHints(text: string): readonly string[] {
  const unescaped = unescapeYaml(text)
  return secretPattern.test(unescaped) ? unescaped.split('\n').filter(line => secretPattern.test(line)) : []
}

export function countDataKeys(text: string): number {
  return text.match(/\bdata["')]*\s*:/g)?.length ?? 0
}

const secretPattern = /\b(?:Secret(?:List)?|stringData)\b(?<!\s[A-Za-z]+ \w+)(?!\.| [A-Za-z])/

function unescapeYaml(text: string): string {
  if (!text.includes('\\')) return text
  return text
    .replaceAll(/\\\r?\n[ \t]*/g, '')
    .replaceAll(/\\(?:x|u00|U000000)([0-9a-f]{2})/gi, (_match, hex: string) =>
      String.fromCharCode(Number.parseInt(hex, 16)),
    )
}
