/** Substitutes `{{ variables }}` and `$(references)`. Source: kyverno, pkg/engine/variables/vars.go. */
import { toGoJson } from '#shared/apiserver/go/index.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { isMapping, isNumeric } from '#shared/kube/index.ts'
import { type Budget, RuleError, Undetermined, wrapErrors } from './budget.ts'
import { parseAnchor } from './pattern.ts'

export interface VariableSource {
  readonly budget: Budget
  readonly isDelete: boolean
  query(expression: string): unknown
}

const variablePattern = /(^|[^\\])(\{\{(?:\{[^{}]*\}|[^{}])*\}\})/g
const referencePattern = /(^|[^\\])(\$\(.[^ ]*\))/g

type Transform = (leaf: unknown, path: string) => unknown

/** Transforms keys and leaves. Like Kyverno, it also descends into the values that `transform` returns. */
function traverse(element: unknown, transform: Transform, budget: Budget, path = '', depth = 0): unknown {
  budget.spend(1, depth)
  const value = typeof element === 'object' && element !== null ? element : transform(element, path)
  const descend = (item: unknown, key: string): unknown =>
    traverse(item, transform, budget, `${path}/${key.replaceAll('/', '\\/')}`, depth + 1)
  if (Array.isArray(value)) return value.map((item, index) => descend(item, String(index)))
  if (!isMapping(value)) return value
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => {
      const newKey = transform(key, path) ?? key
      if (typeof newKey === 'string') return [newKey, descend(item, key)]
      throw new RuleError(`expected string after substituting variables in key "${key}"`)
    }),
  )
}

function resolveReference(document: unknown, reference: string, from: string, budget: Budget): string {
  const [, operator = '', target = ''] = /^[$()]*([<>]=?|!)?(.*?)[$()]*$/.exec(reference) ?? []
  const segments: string[] = []
  for (const segment of (target.startsWith('/') ? target : `${from}/${target}`).split('/'))
    if (segment === '..') segments.pop()
    else if (segment !== '' && segment !== '.') segments.push(segment)
  let found: unknown = null
  const find: Transform = (leaf, path) => {
    const keys = path.split('/').map(key => parseAnchor(key).key)
    if (keys.join('/') === `/${segments.join('/')}`) found = leaf
    return leaf
  }
  traverse(document, find, budget)
  if (typeof found === 'string' || (isNumeric(found) && operator !== '')) return `${operator}${found}`
  if (found === null && operator === '')
    throw new RuleError(`got nil resolved variable ${reference} at path ${from}: <nil>`)
  throw new Undetermined('A $(…) reference does not lead to a string.')
}

function substituteReferences(document: unknown, budget: Budget): unknown {
  const transform: Transform = (leaf, path) => {
    if (typeof leaf !== 'string' || !leaf.includes('$(')) return leaf
    budget.spendText(leaf.length * leaf.split('$(').length)
    return leaf
      .replace(
        referencePattern,
        (_, prefix, reference) => prefix + resolveReference(document, reference, path, budget),
      )
      .replace(/\\(\$\(.[^ )]*\))/g, '$1')
  }
  return traverse(document, transform, budget)
}

function substituteText(template: string, path: string, source: VariableSource): unknown {
  let text = template
  // Inner variables are substituted first, and substituted text can contain more variables.
  for (let isDone = !text.includes('{{'); !isDone; ) {
    const original = text
    isDone = true
    for (const [match, prefix = '', variable = ''] of original.matchAll(variablePattern)) {
      const content = variable.replace(/\{\{|\}\}/g, '').trim()
      const isShallow = content.startsWith('-')
      let expression = isShallow ? content.slice(1).trim() : content
      if (expression === '@') throw new Undetermined('Gatehouse does not evaluate the variable {{ @ }}.')
      if (source.isDelete) expression = expression.replaceAll('request.object', 'request.oldObject')
      const value = wrapErrors(`failed to resolve ${expression} at path ${path}`, () =>
        source.query(expression),
      )
      if (original === variable) return value
      source.budget.spendValue([text, value])
      const printed = typeof value === 'string' ? value : toGoJson(value)
      text = text.replace(match, () => prefix + (isShallow ? printed.replaceAll('{{', '\\{{') : printed))
      isDone = isShallow
    }
  }
  source.budget.spendText(text.length)
  return text.replaceAll('\\{{', '{{')
}

const templateCache = new WeakMap<object, boolean>()

/** Whether a part of a policy contains variables or references. */
export function isTemplate(document: unknown): boolean {
  if (typeof document === 'string') return document.includes('{{') || document.includes('$(')
  if (typeof document !== 'object' || document === null) return false
  return getOrCreate(templateCache, document, () => isTemplate(toGoJson(document)))
}

export function substitute(document: unknown, source: VariableSource): unknown {
  if (!isTemplate(document)) return document
  const transform: Transform = (leaf, path) =>
    typeof leaf === 'string' ? substituteText(leaf, path, source) : leaf
  return traverse(substituteReferences(document, source.budget), transform, source.budget)
}
