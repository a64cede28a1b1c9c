import { toGoJson } from '#shared/apiserver/go/index.ts'
import { at, type Fields, isEqual, listOf, ownValue, textAt } from '#shared/kube/index.ts'
import type { CrdChange } from '../types.ts'
import { documentationKeywords } from './normalize.ts'

export type Difference = Omit<CrdChange, 'version' | 'path'>

export const difference = (type: string, isBreaking: boolean, description: string): Difference => ({
  type,
  isBreaking,
  description,
})

export const subtract = (list: unknown, others: unknown): readonly unknown[] =>
  listOf(list).filter(item => !listOf(others).some(other => isEqual(item, other)))

/** Calls `compare` for each field whose value differs. */
export function compareFields<Result>(
  before: Fields,
  after: Fields,
  compare: (name: string, old: unknown, next: unknown) => Result | readonly Result[],
): readonly Result[] {
  return Object.keys({ ...before, ...after }).flatMap(name => {
    const [old, next] = [ownValue(before, name), ownValue(after, name)]
    return isEqual(old, next) ? [] : compare(name, old, next)
  })
}

export function describeChange(name: string, old: unknown, next: unknown): string {
  if (old === undefined) return `${name} set to ${toGoJson(next)}`
  if (next === undefined) return `${name} removed (was ${toGoJson(old)})`
  return `${name} changed from ${toGoJson(old)} to ${toGoJson(next)}`
}

/** Classifies a change to one schema keyword. An unrecognized keyword counts as breaking. */
export function compareKeyword(
  name: string,
  old: unknown,
  next: unknown,
): Difference | readonly Difference[] {
  const action = old === undefined ? 'Added' : next === undefined ? 'Removed' : 'Changed'
  const classify = (type: string, isBreaking: boolean): Difference =>
    difference(type, isBreaking, describeChange(name, old, next))
  if (documentationKeywords.includes(name)) return difference('descriptionChanged', false, `${name} changed`)
  if (/^(min|max)(imum|Length|Items|Properties)$/.test(name)) {
    const allowsAnySize = next === 0 && /^min[A-Z]/.test(name)
    if (action !== 'Changed') return classify(name + action, action === 'Added' && !allowsAnySize)
    const [from, to] = [toGoJson(old), toGoJson(next)]
    return Number(to) < Number(from)
      ? difference(`${name}Lowered`, name.startsWith('max'), `${name} lowered from ${from} to ${to}`)
      : difference(`${name}Raised`, name.startsWith('min'), `${name} raised from ${from} to ${to}`)
  }
  if (/^(pattern|format|exclusiveM(in|ax)imum|uniqueItems|(all|any|one)Of|not)$/.test(name))
    return classify(name + action, action !== 'Removed' && !(old === 'int32' && next === 'int64'))
  switch (name) {
    case 'type':
      return classify('typeChanged', true)
    case 'default':
      return classify(name + action, true)
    case 'multipleOf':
      return classify(
        name + action,
        action !== 'Removed' && !(typeof old === 'number' && typeof next === 'number' && old % next === 0),
      )
    case 'enum':
      return action === 'Changed'
        ? compareMembers('enumValue', 'enum value', old, next)
        : classify(name + action, action === 'Added')
    case 'nullable':
      return classify(name + action, next !== true)
    case 'additionalProperties':
      return difference(name + action, old !== undefined || next !== true, `${name} ${action.toLowerCase()}`)
    case 'x-kubernetes-preserve-unknown-fields':
      return classify(`preserveUnknownFields${action}`, next !== true)
    case 'x-kubernetes-int-or-string':
      return classify(`intOrString${action}`, true)
    case 'x-kubernetes-embedded-resource':
      return classify(`embeddedResource${action}`, true)
    case 'x-kubernetes-list-type':
      return classify('listTypeChanged', true)
    case 'x-kubernetes-list-map-keys':
      return classify('listKeysChanged', subtract(old, next).length + subtract(next, old).length > 0)
    case 'x-kubernetes-map-type':
      return classify('mapTypeChanged', true)
    case 'x-kubernetes-validations':
      return compareRules(listOf(old), listOf(next))
    default:
      return classify('unknownChange', true)
  }
}

/** Compares two sets from which removing a member is breaking. */
export function compareMembers(
  type: string,
  label: string,
  old: unknown,
  next: unknown,
): readonly Difference[] {
  return [
    ...subtract(old, next).map(item =>
      difference(`${type}Removed`, true, `${label} ${toGoJson(item)} removed`),
    ),
    ...subtract(next, old).map(item => difference(`${type}Added`, false, `${label} ${toGoJson(item)} added`)),
  ]
}

function compareRules(old: readonly unknown[], next: readonly unknown[]): readonly Difference[] {
  const getText = (rule: unknown): string => textAt(rule, 'rule').trim()
  const includes = (rules: readonly unknown[], rule: unknown): boolean =>
    rules.some(
      other =>
        getText(other) === getText(rule) && at(other, 'optionalOldSelf') === at(rule, 'optionalOldSelf'),
    )
  return [
    ...old
      .filter(rule => !includes(next, rule))
      .map(rule => difference('ruleRemoved', false, `CEL rule removed: ${getText(rule)}`)),
    ...subtract(next, old).map(rule =>
      includes(old, rule)
        ? difference('ruleMessageChanged', false, `error of CEL rule changed: ${getText(rule)}`)
        : difference('ruleAdded', true, `CEL rule added: ${getText(rule)}`),
    ),
  ]
}
