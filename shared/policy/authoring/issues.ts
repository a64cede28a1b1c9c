/** Shortens compile errors that list every token the parser expected, or an empty container. */
export function describeIssue(message: string, source: string): string {
  if (!/mismatched input '<EOF>'/.test(message)) return message.replace(" (in container '')", '')
  const missing = closingOf(source)
  return missing === ''
    ? 'Unexpected end of expression.'
    : `Unexpected end of expression: missing ${missing}.`
}

const closings: Readonly<Record<string, string>> = { '(': ')', '[': ']', '{': '}' }

/** The bracket that would close the innermost open one, or an empty string. */
function closingOf(source: string): string {
  const open: string[] = []
  const plain = source.replace(/"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|\/\/.*$/gm, '')
  for (const sign of plain) {
    const closing = closings[sign]
    if (closing !== undefined) open.push(closing)
    else if (sign === open.at(-1)) open.pop()
  }
  const last = open.at(-1)
  return last === undefined ? '' : `'${last}'`
}
