/** Simplifies a CEL compile error: rewords an unexpected EOF, and removes the "(in container '')" suffix. */
export function describeIssue(message: string, source: string): string {
  if (!/mismatched input '<EOF>'/.test(message)) return message.replace(" (in container '')", '')
  const missing = findMissingBracket(source)
  return missing === ''
    ? 'Unexpected end of expression.'
    : `Unexpected end of expression: missing ${missing}.`
}

const closingBrackets: Readonly<Record<string, string>> = { '(': ')', '[': ']', '{': '}' }

/** The quoted bracket that would close the innermost open one, or an empty string. */
function findMissingBracket(source: string): string {
  const expectedBrackets: string[] = []
  const stripped = source.replace(/"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|\/\/.*$/gm, '')
  for (const char of stripped) {
    const closing = closingBrackets[char]
    if (closing !== undefined) expectedBrackets.push(closing)
    else if (char === expectedBrackets.at(-1)) expectedBrackets.pop()
  }
  const last = expectedBrackets.at(-1)
  return last === undefined ? '' : `'${last}'`
}
