/** `match` and `exclude` of Kyverno's legacy kinds. Source: kyverno, pkg/engine/utils/match.go. */

import { allOperations } from '#shared/admission/model/rules.ts'
import {
  type NamespaceCondition,
  readSelector,
  toSelectorConditions,
} from '#shared/admission/model/selectors.ts'
import type { TraceRequest } from '#shared/apiserver/request/types.ts'
import {
  apiVersionOf,
  at,
  type Fields,
  fieldsOf,
  isMapping,
  type Labels,
  listAt,
  listOf,
  matchesName,
  stringMapAt,
  stringOf,
  stringsOf,
  textAt,
} from '#shared/kube/index.ts'
import {
  allOf,
  anyOf,
  labelsOf,
  type Matcher,
  type MatchInput,
  type Mismatch,
  matchAll,
  matchObject,
  negate,
  noMatch,
  notListed,
  testSelector,
  unknownMatch,
} from '../matcher.ts'
import { toNameConditions } from '../outcomes.ts'

export const unknownRoles = 'RoleBindings or a Kyverno version that could not be read'

export interface KindSelector {
  readonly group: string
  readonly version: string
  readonly kind: string
  readonly subresource: string
}

/** Parses `[[GROUP/]VERSION/]KIND[/SUBRESOURCE]`. */
export function parseKind(text: string): KindSelector {
  const segments = text.split('/')
  const parts = [...segments.slice(0, -1), ...(segments.at(-1) ?? '').split('.')]
  const [first = '', second = ''] = parts
  const isAnyKind = parts.length === 2 && first === '*' && second === second.toLowerCase()
  const startsWithVersion = /^(v\d((alpha|beta)\d)?|\*)$/.test(first)
  let wildcards = startsWithVersion ? ['*'] : []
  if (parts.length === 1 || isAnyKind || (parts.length === 2 && !startsWithVersion)) wildcards = ['*', '*']
  const [group = '', version = '', kind = '', subresource = ''] =
    parts.length > 3 ? parts : [...wildcards, ...parts]
  return { group, version, kind, subresource }
}

export function matchesKind(
  selector: KindSelector,
  kind: TraceRequest['kind'],
  subresource: string,
): boolean {
  return (
    matchesName(selector.kind, kind.kind) &&
    matchesName(selector.group, kind.group) &&
    matchesName(selector.version, kind.version) &&
    matchesName(selector.subresource, subresource)
  )
}

/** Returns the `any` or `all` filters of a `match` or `exclude` block. */
export function getFilters(block: unknown): readonly Fields[] {
  const entries = [listAt(block, 'any'), listAt(block, 'all')].find(list => list.length > 0)
  return (entries ?? [block]).map(fieldsOf)
}

export const kindsOf = (block: unknown): readonly string[] =>
  getFilters(block).flatMap(filter => stringsOf(at(filter, 'resources', 'kinds')))

function mapFilters<Result>(
  block: unknown,
  field: string,
  read: (filter: Fields, field: string) => Result,
): readonly Result[] {
  const key = ['any', 'all'].find(name => listAt(block, name).length > 0)
  return getFilters(block).map((filter, index) => read(filter, key ? `${field}.${key}[${index}]` : field))
}

export function readMatch(block: unknown, field: string): Matcher {
  const filters = mapFilters(block, field, (filter, path) => readFilter(filter, path, true))
  return listAt(block, 'any').length > 0 ? anyOf(filters) : allOf(filters)
}

/** An exception's `operations` have no effect. Source: kyverno, pkg/engine/utils/exceptions.go. */
export function readExceptionMatch(block: unknown): Matcher {
  const withAllOperations = (filter: unknown): unknown =>
    listAt(filter, 'resources', 'operations').length === 0
      ? filter
      : {
          ...fieldsOf(filter),
          resources: { ...fieldsOf(at(filter, 'resources')), operations: allOperations },
        }
  const [any, all] = ['any', 'all'].map(key => listAt(block, key).map(withAllOperations))
  return readMatch({ any, all }, 'spec.match')
}

export function readExclude(block: unknown, field: string): Matcher {
  if (!isMapping(block)) return matchAll
  const read = (filter: Fields, path: string): Matcher => readFilter(filter, path, false)
  if (listAt(block, 'any').length === 0) return negate(field, allOf(mapFilters(block, field, read)))
  return allOf(mapFilters(block, field, (filter, path) => negate(path, read(filter, path))))
}

function readFilter(filter: Fields, field: string, matchesWithoutUser: boolean): Matcher {
  const matchers = [
    ...createResourceMatchers(fieldsOf(filter.resources), `${field}.resources`),
    ...createUserMatchers(filter, field, matchesWithoutUser),
  ]
  return matchers.length === 0 ? () => noMatch(field, `${field} is empty.`) : allOf(matchers)
}

function createKindMatcher(kinds: readonly string[], field: string): Matcher {
  const selectors = kinds.map(parseKind)
  return ({ resourceKind: kind, request: { subresource } }) => {
    // A rule for Pods also covers their ephemeral containers.
    const alternatives = subresource === 'ephemeralcontainers' ? [subresource, ''] : [subresource]
    if (selectors.some(selector => alternatives.some(item => matchesKind(selector, kind, item)))) return null
    const isOtherVersion = selectors.some(item => item.kind === kind.kind && item.version !== '*')
    const name = isOtherVersion ? `${apiVersionOf(kind)}/${kind.kind}` : kind.kind
    return notListed(field, kinds, subresource === '' ? name : `${name}/${subresource}`)
  }
}

function createResourceMatchers(resources: Fields, path: string): readonly Matcher[] {
  const matchers: Matcher[] = []
  const add = (key: string, createMatcher: (values: readonly string[], field: string) => Matcher): void => {
    const values = stringsOf(key === 'name' ? [resources.name || null] : resources[key])
    if (values.length > 0) matchers.push(createMatcher(values, `${path}.${key}`))
  }
  add('kinds', createKindMatcher)
  add(
    'operations',
    (values, field) =>
      ({ request: { operation } }) =>
        values.includes(operation) ? null : notListed(field, values, operation),
  )
  add(
    'namespaces',
    (values, field) =>
      ({ namespace }) =>
        values.some(item => matchesName(item, namespace))
          ? null
          : notListed(field, values, namespace || 'cluster-scoped objects'),
  )
  for (const key of ['name', 'names'])
    add(key, (values, field) =>
      matchObject(field, object => {
        const name = textAt(object, 'metadata', 'name') || textAt(object, 'metadata', 'generateName')
        return values.some(item => matchesName(item, name)) ? null : notListed(field, values, name)
      }),
    )
  const annotations = Object.entries(stringMapAt(resources, 'annotations') ?? {})
  if (annotations.length > 0) {
    const field = `${path}.annotations`
    matchers.push(
      matchObject(field, object =>
        testKeyValues(field, annotations, stringMapAt(object, 'metadata', 'annotations') ?? {}, 'the object'),
      ),
    )
  }
  if (isMapping(resources.selector)) {
    const field = `${path}.selector`
    matchers.push(
      matchObject(field, object =>
        testWildcardSelector(field, resources.selector, labelsOf(object), 'the object'),
      ),
    )
  }
  if (isMapping(resources.namespaceSelector)) {
    const field = `${path}.namespaceSelector`
    matchers.push(({ isNamespace, namespace, namespaceLabels }) =>
      isNamespace
        ? noMatch(field, `${field} never matches a Namespace.`)
        : testWildcardSelector(
            field,
            resources.namespaceSelector,
            namespaceLabels(),
            namespace ? `namespace ${namespace}` : 'a cluster-scoped object',
          ),
    )
  }
  return matchers
}

function testKeyValues(
  field: string,
  pairs: readonly (readonly [string, string])[],
  actual: Labels,
  targetLabel: string,
): Mismatch | null {
  const entries = Object.entries(actual)
  const unmet = pairs.find(
    ([key, value]) => !entries.some(entry => matchesName(key, entry[0]) && matchesName(value, entry[1])),
  )
  return unmet === undefined
    ? null
    : noMatch(field, `${field} (${unmet.join('=')}) does not match ${targetLabel}.`)
}

/** Kyverno allows wildcards in the keys and values of `matchLabels`. */
export function testWildcardSelector(
  field: string,
  selector: unknown,
  labels: Labels | null,
  targetLabel: string,
): Mismatch | null {
  if (labels === null) return testSelector(field, readSelector(selector), null, targetLabel)
  return (
    testKeyValues(field, Object.entries(stringMapAt(selector, 'matchLabels') ?? {}), labels, targetLabel) ??
    testSelector(
      field,
      readSelector({ matchExpressions: at(selector, 'matchExpressions') }),
      labels,
      targetLabel,
    )
  )
}

function matchesSubject(subject: unknown, { username, groups }: TraceRequest['user']): boolean {
  const { kind, name, namespace } = fieldsOf(subject)
  if (kind === 'Group') return groups.some(group => matchesName(stringOf(name), group))
  if (kind === 'User') return matchesName(stringOf(name), username)
  return (
    kind === 'ServiceAccount' &&
    matchesName(`system:serviceaccount:${stringOf(namespace)}:${stringOf(name)}`, username)
  )
}

/** With no user (background scans, tests), user criteria pass in `match` and fail in `exclude`. */
function createUserMatchers(filter: Fields, path: string, matchesWithoutUser: boolean): readonly Matcher[] {
  return (['subjects', 'roles', 'clusterRoles'] as const)
    .filter(key => listOf(filter[key]).length > 0)
    .map(key => {
      const field = `${path}.${key}`
      const values = listOf(filter[key])
      return (input: MatchInput) => {
        const { user } = input.request
        const mismatch = noMatch(field, `${field} does not match user ${user.username}.`)
        if (user.username === '' && user.groups.length === 0) return matchesWithoutUser ? null : mismatch
        if (key === 'subjects') return values.some(item => matchesSubject(item, user)) ? null : mismatch
        const roles = input.roles()
        if (roles === null) return unknownMatch(field, unknownRoles)
        return roles[key].some(role => values.includes(role)) ? null : mismatch
      }
    })
}

const getNamespaceFields = (isNamespace: boolean): readonly [selector: string, ...lists: string[]] =>
  isNamespace ? ['selector', 'namespaces', 'names', 'name'] : ['namespaceSelector', 'namespaces']

/** @param isNamespace the rule matches only Namespace objects, so their names and labels select namespaces */
function toNamespaceConditions(
  { resources }: Fields,
  field: string,
  isNamespace: boolean,
): readonly NamespaceCondition[] {
  // Kyverno's namespaceSelector never matches a Namespace.
  if (isNamespace && isMapping(at(resources, 'namespaceSelector')))
    return [{ type: 'any', field: `${field}.resources.namespaceSelector`, alternatives: [] }]
  const [selectorKey, ...nameKeys] = getNamespaceFields(isNamespace)
  const requirements = readSelector(at(resources, selectorKey)).requirements.map(item =>
    item.operator === '=' && item.values[0] === '*'
      ? { key: item.key, operator: 'Exists', values: [] }
      : item,
  )
  return [
    ...nameKeys.flatMap(key =>
      toNameConditions(`${field}.resources.${key}`, stringsOf([at(resources, key) || null].flat())),
    ),
    ...toSelectorConditions(`${field}.resources.${selectorKey}`, { requirements }),
  ]
}

/**
 * Returns whether a filter selects only by namespace. As an exclusion, it then exempts those namespaces from
 * the rule entirely.
 */
function isNamespaceWide(
  { resources, ...userCriteria }: Fields,
  matchedKinds: readonly string[],
  isNamespace: boolean,
): boolean {
  const { kinds, ...resourceCriteria } = fieldsOf(resources)
  const filterKinds = stringsOf(kinds)
  const coversKinds =
    filterKinds.length === 0 ||
    filterKinds.includes('*') ||
    matchedKinds.every(kind => filterKinds.includes(kind))
  return (
    coversKinds &&
    Object.keys({ ...userCriteria, ...resourceCriteria }).every(key =>
      getNamespaceFields(isNamespace).includes(key),
    )
  )
}

export function getNamespaceScope({ match, exclude }: Fields, field: string): readonly NamespaceCondition[] {
  const kinds = kindsOf(match)
  const isNamespace = kinds.length > 0 && kinds.every(item => parseKind(item).kind === 'Namespace')
  const included = mapFilters(match, `${field}.match`, (filter, path) =>
    toNamespaceConditions(filter, path, isNamespace),
  )
  const isAnyMatch = listAt(match, 'any').length > 1
  const conditions: NamespaceCondition[] = isAnyMatch ? [] : included.flat()
  if (isAnyMatch && included.every(item => item.length > 0))
    conditions.push({ type: 'any', field: `${field}.match.any`, alternatives: included })
  const excluded = mapFilters(exclude, `${field}.exclude`, (filter, path) =>
    isNamespaceWide(filter, kinds, isNamespace) ? toNamespaceConditions(filter, path, isNamespace) : [],
  )
  const isAllExclude = listAt(exclude, 'any').length === 0
  if (isAllExclude && excluded.some(item => item.length === 0)) return conditions
  for (const group of isAllExclude ? [excluded.flat()] : excluded) {
    const [first] = group
    if (first === undefined) continue
    conditions.push(
      group.length === 1
        ? { ...first, excludes: true }
        : { type: 'any', field: `${field}.exclude`, alternatives: [group], excludes: true },
    )
  }
  return conditions
}
