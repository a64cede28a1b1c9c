/** `spec.match` of constraints and mutators. Source: gatekeeper, pkg/mutation/match. */

import type { Rule } from '#shared/admission/model/rules.ts'
import {
  type NamespaceCondition,
  readSelector,
  toSelectorConditions,
} from '#shared/admission/model/selectors.ts'
import {
  at,
  type Fields,
  fieldsOf,
  type GroupVersionKind,
  guessResourceName,
  listOf,
  stringOf,
  stringsOf,
  textAt,
} from '#shared/kube/index.ts'
import {
  allOf,
  labelsOf,
  type Matcher,
  matchAll,
  matchObject,
  noMatch,
  notListed,
  testSelector,
} from '../matcher.ts'
import { toNameConditions } from '../outcomes.ts'

/** Gatekeeper allows `*` only at the start and the end of a name. */
export function matchesGlob(pattern: string, name: string): boolean {
  const literal = pattern.replace(/^\*/, '').replace(/\*$/, '')
  if (pattern.startsWith('*')) return pattern.endsWith('*') ? name.includes(literal) : name.endsWith(literal)
  return pattern.endsWith('*') ? name.startsWith(literal) : name === pattern
}

const stringsOrWildcard = (value: unknown): readonly string[] =>
  stringsOf(value).length > 0 ? stringsOf(value) : ['*']
const matchesList = (list: unknown, value: string): boolean =>
  stringsOrWildcard(list).some(item => item === '*' || item === value)

export function matchesKinds(
  match: Fields,
  { group, kind }: Pick<GroupVersionKind, 'group' | 'kind'>,
): boolean {
  const entries = listOf(match.kinds)
  return (
    entries.length === 0 ||
    entries.some(entry => matchesList(at(entry, 'kinds'), kind) && matchesList(at(entry, 'apiGroups'), group))
  )
}

/** `applyTo` of mutators and ExpansionTemplates has no wildcards. */
export function appliesTo(entries: unknown, { group, version, kind }: GroupVersionKind): boolean {
  const listIncludes = (entry: unknown, key: string, value: string): boolean =>
    stringsOf(at(entry, key)).includes(value)
  return listOf(entries).some(
    entry =>
      listIncludes(entry, 'groups', group) &&
      listIncludes(entry, 'versions', version) &&
      listIncludes(entry, 'kinds', kind),
  )
}

/** The matcher returns null on a match, or else the reason. Cluster-scoped objects always match. */
export function createNamespaceMatcher(match: Fields): Matcher {
  const [included, excluded] = [stringsOf(match.namespaces), stringsOf(match.excludedNamespaces)]
  const selector = readSelector(match.namespaceSelector)
  return ({ namespace, namespaceLabels }) => {
    if (namespace === '') return null
    if (included.length > 0 && !included.some(item => matchesGlob(item, namespace)))
      return notListed('spec.match.namespaces', included, namespace)
    if (excluded.some(item => matchesGlob(item, namespace)))
      return noMatch(
        'spec.match.excludedNamespaces',
        `spec.match.excludedNamespaces excludes namespace ${namespace}.`,
      )
    if (selector.requirements.length === 0) return null
    return testSelector('spec.match.namespaceSelector', selector, namespaceLabels(), `namespace ${namespace}`)
  }
}

export function createMatcher(match: Fields): Matcher {
  const kinds = listOf(match.kinds).flatMap(entry => {
    const groups = stringsOrWildcard(at(entry, 'apiGroups'))
    return stringsOrWildcard(at(entry, 'kinds')).flatMap(kind =>
      groups.map(group => (group === '' || group === '*' ? kind : `${kind}.${group}`)),
    )
  })
  const selector = readSelector(match.labelSelector)
  const name = stringOf(match.name)
  return allOf([
    ({ request: { kind } }) =>
      matchesKinds(match, kind)
        ? null
        : notListed('spec.match.kinds', kinds, kind.group ? `${kind.kind}.${kind.group}` : kind.kind),
    ({ namespace, isNamespace }) => {
      const oppositeScope = namespace === '' || isNamespace ? 'Namespaced' : 'Cluster'
      return match.scope === oppositeScope
        ? noMatch('spec.match.scope', `spec.match.scope is ${oppositeScope}.`)
        : null
    },
    createNamespaceMatcher(match),
    selector.requirements.length === 0
      ? matchAll
      : matchObject('spec.match.labelSelector', object =>
          testSelector('spec.match.labelSelector', selector, labelsOf(object), 'the object'),
        ),
    name === ''
      ? matchAll
      : matchObject('spec.match.name', object => {
          const objectName = textAt(object, 'metadata', 'name')
          const matchesGenerateName =
            name.endsWith('*') && matchesGlob(name, textAt(object, 'metadata', 'generateName'))
          return matchesGenerateName || matchesGlob(name, objectName)
            ? null
            : notListed('spec.match.name', [name], objectName)
        }),
    ({ isGenerated }) =>
      match.source === (isGenerated ? 'Original' : 'Generated')
        ? noMatch(
            'spec.match.source',
            `spec.match.source selects only ${isGenerated ? 'original' : 'generated'} objects.`,
          )
        : null,
  ])
}

/** Gatekeeper's webhooks receive CREATE and UPDATE by default. */
export function toResourceRules(entries: unknown, match: Fields): readonly Rule[] {
  return (listOf(entries).length > 0 ? listOf(entries) : [{}]).map(fieldsOf).map(entry => ({
    operations: ['CREATE', 'UPDATE'],
    apiGroups: stringsOrWildcard(entry.apiGroups ?? entry.groups),
    apiVersions: stringsOrWildcard(entry.versions),
    resources: stringsOrWildcard(entry.kinds).map(kind => (kind === '*' ? kind : guessResourceName(kind))),
    resourceNames: [],
    scope: match.scope === 'Cluster' || match.scope === 'Namespaced' ? match.scope : '*',
  }))
}

export const toNamespaceConditions = (match: Fields): readonly NamespaceCondition[] => [
  ...toNameConditions('spec.match.namespaces', stringsOf(match.namespaces)),
  ...toNameConditions('spec.match.excludedNamespaces', stringsOf(match.excludedNamespaces), true),
  ...toSelectorConditions('spec.match.namespaceSelector', readSelector(match.namespaceSelector)),
  // If only Namespace objects match, `name` and `labelSelector` also select namespaces.
  ...(toResourceRules(match.kinds, match).every(({ resources }) => resources.join() === 'namespaces')
    ? [
        ...toNameConditions('spec.match.name', stringsOf([match.name || null])),
        ...toSelectorConditions('spec.match.labelSelector', readSelector(match.labelSelector)),
      ]
    : []),
]
