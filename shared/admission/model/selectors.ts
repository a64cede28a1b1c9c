import { getOrCreate } from '#shared/async/index.ts'
import {
  type LabelSelector as CompiledSelector,
  type Fields,
  fieldsOf,
  isMapping,
  type Labels,
  listOf,
  matchesLabels,
  stringOf,
  stringsOf,
  toLabelSelector,
} from '#shared/kube/index.ts'

export interface LabelRequirement {
  readonly key: string
  /** `In`, `NotIn`, `Exists`, `DoesNotExist`; `=` for an entry of matchLabels; others are errors. */
  readonly operator: string
  readonly values: readonly string[]
}

/** A parsed label selector. With no requirements, it matches everything. */
export interface LabelSelector {
  readonly requirements: readonly LabelRequirement[]
}

const emptySelector: LabelSelector = { requirements: [] }

export function readSelector(value: unknown): LabelSelector {
  if (!isMapping(value)) return emptySelector
  const labels = Object.entries(fieldsOf(value.matchLabels)).map(([key, label]) => ({
    key,
    operator: '=',
    values: [typeof label === 'string' ? label : String(label)],
  }))
  const expressions = listOf(value.matchExpressions).map(entry => readRequirement(fieldsOf(entry)))
  return { requirements: [...labels, ...expressions] }
}

function readRequirement(entry: Fields): LabelRequirement {
  return { key: stringOf(entry.key), operator: stringOf(entry.operator), values: stringsOf(entry.values) }
}

export function isEmptySelector(selector: LabelSelector): boolean {
  return selector.requirements.length === 0
}

const compiledSelectors = new WeakMap<LabelSelector, CompiledSelector | null>()

/** Converts a selector for `matchesLabels`, keeping the order of its requirements. Null if it is invalid. */
function compileSelector(selector: LabelSelector): CompiledSelector | null {
  return getOrCreate(compiledSelectors, selector, () => {
    const parsed = toLabelSelector({
      matchExpressions: selector.requirements.map(requirement =>
        requirement.operator === '=' ? { ...requirement, operator: 'In' } : requirement,
      ),
    })
    return parsed.ok ? parsed.selector : null
  })
}

export function isValidSelector(selector: LabelSelector): boolean {
  return compileSelector(selector) !== null
}

/** Whether the labels match. Null if the selector is invalid, which makes the API server fail the request. */
export function selectorMatches(selector: LabelSelector, labels: Labels): boolean | null {
  const compiled = compileSelector(selector)
  return compiled && matchesLabels(compiled, labels)
}

/** The first requirement that the labels do not meet. Null if they meet all, or if the selector is invalid. */
export function findUnmetRequirement(selector: LabelSelector, labels: Labels): LabelRequirement | null {
  const index =
    compileSelector(selector)?.findIndex(requirement => !matchesLabels([requirement], labels)) ?? -1
  return selector.requirements[index] ?? null
}

/** A requirement as it is written on a command line: `team=web`, `team in (a, b)`, `!team`. */
export function describeRequirement({ key, operator, values }: LabelRequirement): string {
  const valueList = values.join(', ')
  if (operator === '=') return `${key}=${valueList}`
  if (operator === 'In') return values.length === 1 ? `${key}=${valueList}` : `${key} in (${valueList})`
  if (operator === 'NotIn')
    return values.length === 1 ? `${key}!=${valueList}` : `${key} notin (${valueList})`
  if (operator === 'Exists') return key
  return operator === 'DoesNotExist' ? `!${key}` : `${key} ${operator} ${valueList}`.trimEnd()
}

/** Formats the selector as a `labelSelector` query parameter. Null if it is invalid. */
export function formatSelectorQuery(selector: LabelSelector): string | null {
  if (!isValidSelector(selector)) return null
  const parts: string[] = []
  for (const { key, operator, values } of selector.requirements) {
    if (operator === '=') parts.push(`${key}=${values[0] ?? ''}`)
    else if (operator === 'In') parts.push(`${key} in (${values.join(',')})`)
    else if (operator === 'NotIn') parts.push(`${key} notin (${values.join(',')})`)
    else if (operator === 'Exists') parts.push(key)
    else parts.push(`!${key}`)
  }
  return parts.join(',')
}

/** Set on every namespace to the namespace's name. */
const nameLabel = 'kubernetes.io/metadata.name'

/** For example `all namespaces except kube-system`, or `namespaces with team in (shop, payments)`. */
export function describeNamespaceSelector({ requirements }: LabelSelector): string {
  const exclusions = requirements.filter(
    ({ key, operator, values }) => key === nameLabel && operator === 'NotIn' && values.length > 0,
  )
  const others = requirements.filter(requirement => !exclusions.includes(requirement))
  const names = [...new Set(exclusions.flatMap(({ values }) => values))].join(', ')
  const [first] = others
  if (first === undefined) return names === '' ? 'all namespaces' : `all namespaces except ${names}`
  const selected =
    others.length === 1 && first.key === nameLabel && ['In', '='].includes(first.operator)
      ? `${first.values.length === 1 ? 'namespace' : 'namespaces'} ${first.values.join(', ')}`
      : `namespaces ${others.map(toPhrase).join(' and ')}`
  return names === '' ? selected : `${selected}, except ${names}`
}

/** For example `all objects`, or `objects with app=web and without label skip`. */
export function describeObjectSelector(selector: LabelSelector): string {
  if (isEmptySelector(selector)) return 'all objects'
  return `objects ${selector.requirements.map(toPhrase).join(' and ')}`
}

function toPhrase({ key, operator, values }: LabelRequirement): string {
  const label = values.length === 1 ? `${key}=${values[0] || '""'}` : `${key} in (${values.join(', ')})`
  switch (operator) {
    case '=':
    case 'In':
      return `with ${label}`
    case 'NotIn':
      return `without ${label}`
    case 'Exists':
      return `with label ${key}`
    case 'DoesNotExist':
      return `without label ${key}`
    default:
      return `with ${key} ${operator || '(no operator)'} ${values.join(', ')}`.trimEnd()
  }
}

/** A condition on a namespace. `field` is its source, for messages. `excludes` negates it. */
export type NamespaceCondition = { readonly field: string; readonly excludes?: boolean } & (
  | { readonly type: 'selector'; readonly selector: LabelSelector }
  /** A name can contain the wildcards `*` and `?`. */
  | { readonly type: 'names'; readonly names: readonly string[] }
  /** Matches if all conditions of at least one alternative hold. */
  | { readonly type: 'any'; readonly alternatives: readonly (readonly NamespaceCondition[])[] }
)

export function toSelectorConditions(
  field: string,
  selector: LabelSelector | undefined,
): NamespaceCondition[] {
  return selector === undefined || isEmptySelector(selector) ? [] : [{ type: 'selector', field, selector }]
}
