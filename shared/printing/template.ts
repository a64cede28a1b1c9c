import { findAll, type JsonPath, JsonPathError, parseJsonPath, quotedPattern, unquote } from './jsonPath.ts'

/** Literal text, an expression, or a `{range}` with its body. */
type Part = string | { readonly path: JsonPath; readonly body?: Part[] }

export type Template = readonly Part[]

/** Parses the argument of `-o jsonpath=`. @throws JsonPathError */
export function parseTemplate(text: string): Template {
  const root: Part[] = []
  const bodyStack = [root]
  const tokenPattern = new RegExp(String.raw`[^{]+|\{((?:${quotedPattern}|[^}"'])*)\}|\{`, 'g')
  for (const [token, action] of text.matchAll(tokenPattern)) {
    if (token === '{') throw new JsonPathError('a brace or quote is not closed')
    if (action?.trim() === 'end') {
      if (bodyStack.pop() === root) throw new JsonPathError('{end} has no matching {range}')
      continue
    }
    const part = action === undefined ? token : parseAction(action.trim())
    bodyStack.at(-1)?.push(part)
    if (typeof part !== 'string' && part.body !== undefined) bodyStack.push(part.body)
  }
  return root
}

function parseAction(action: string): Part {
  const literal = unquote(action)
  if (literal !== null) return literal
  const expression = action.replace(/^range\b\s*/, '')
  const path = /^([.[@$]|$)/.test(expression) ? parseJsonPath(expression) : null
  if (path === null) throw new JsonPathError(`{${action}} is not a valid expression`)
  return expression === action ? { path } : { path, body: [] }
}

/** The values of each part of a template, in output order. @throws JsonPathError */
export function evaluateTemplate(template: Template, root: unknown): readonly (readonly unknown[])[] {
  return template.flatMap(part => {
    if (typeof part === 'string') return [[part]]
    const { path, body } = part
    const values = findAll(path, root)
    return body === undefined ? [values] : values.flatMap(value => evaluateTemplate(body, value))
  })
}
