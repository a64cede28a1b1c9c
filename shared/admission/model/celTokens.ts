/** A lossless CEL tokenizer for highlighting and simple heuristics. It accepts any input. */
type TokenType =
  | 'root' // object, oldObject, request, params, …
  | 'call'
  | 'macro'
  | 'member'
  | 'name'
  | 'keyword'
  | 'string'
  | 'number'
  | 'operator'
  | 'comment'
  | 'space'

export interface Token {
  readonly type: TokenType
  readonly text: string
}

const rootVariables = new Set([
  'object',
  'oldObject',
  'request',
  'params',
  'namespaceObject',
  'variables',
  'authorizer',
  'self',
  'oldSelf',
])
const keywords = new Set(['in', 'true', 'false', 'null'])
const macros = new Set([
  'has',
  'all',
  'exists',
  'exists_one',
  'existsOne',
  'map',
  'filter',
  'transformList',
  'transformMap',
])

const pattern = new RegExp(
  [
    '(?<space>\\s+)',
    '(?<comment>//[^\\n]*)',
    '(?<string>[bBrR]{0,2}(?:"""[\\s\\S]*?"""|\'\'\'[\\s\\S]*?\'\'\'|"(?:\\\\.|[^"\\\\\\n])*"?|\'(?:\\\\.|[^\'\\\\\\n])*\'?))',
    '(?<number>0[xX][0-9a-fA-F]+u?|\\d+(?:\\.\\d+)?(?:[eE][+-]?\\d+)?u?)',
    '(?<name>[A-Za-z_][A-Za-z0-9_]*)',
    '(?<operator>&&|\\|\\||[=!<>]=|[\\s\\S])',
  ].join('|'),
  'gy',
)

export function tokenizeCel(expression: string): readonly Token[] {
  const tokens: Token[] = []
  let previous = ''
  for (const match of expression.matchAll(pattern)) {
    const text = match[0]
    const groups = match.groups ?? {}
    const next = expression.slice(match.index + text.length).trimStart()[0] ?? ''
    const type =
      groups.name === undefined ? classifyToken(groups) : classifyName(text, previous === '.', next === '(')
    tokens.push({ type, text })
    if (type !== 'space' && type !== 'comment')
      previous = text.at(-1) === '?' && previous === '.' ? '.' : text
  }
  return tokens
}

function classifyToken(groups: Readonly<Record<string, string | undefined>>): TokenType {
  if (groups.space !== undefined) return 'space'
  if (groups.comment !== undefined) return 'comment'
  if (groups.string !== undefined) return 'string'
  return groups.number === undefined ? 'operator' : 'number'
}

function classifyName(text: string, isMember: boolean, isCall: boolean): TokenType {
  if (isCall) return macros.has(text) ? 'macro' : 'call'
  if (isMember) return 'member'
  if (keywords.has(text)) return 'keyword'
  return rootVariables.has(text) ? 'root' : 'name'
}

/**
 * Returns true if an expression reads a field of `object` without a null check. Such an expression fails on
 * DELETE, where `object` is null.
 */
export function readsObjectUnguarded(expression: string): boolean {
  const tokens = tokenizeCel(expression).filter(token => token.type !== 'space' && token.type !== 'comment')
  const readsObject = tokens.some(
    (token, i) =>
      token.type === 'root' && token.text === 'object' && ['.', '['].includes(tokens[i + 1]?.text ?? ''),
  )
  const isGuarded =
    tokens.some((token, i) => token.text === 'object' && ['==', '!='].includes(tokens[i + 1]?.text ?? '')) ||
    tokens.some((token, i) => token.text === 'operation' && tokens[i - 2]?.text === 'request')
  return readsObject && !isGuarded
}
