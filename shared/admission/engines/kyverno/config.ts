/** The engine-wide exclusions in Kyverno's ConfigMap. */

import type { NamespaceCondition } from '#shared/admission/model/selectors.ts'
import {
  type Fields,
  fieldsOf,
  findObject,
  type KubeObject,
  matchesName,
  textAt,
} from '#shared/kube/index.ts'
import { type Matcher, type MatchInput, type Mismatch, matchAll, noMatch, unknownMatch } from '../matcher.ts'
import type { EngineObjects } from '../model.ts'
import { memoizeByObject, toNameConditions } from '../outcomes.ts'
import type { Controller } from './controller.ts'
import { matchesKind, parseKind, unknownRoles } from './match.ts'

export interface KyvernoConfig {
  readonly settings: Fields | null
  readonly filter: Matcher
  readonly exemptions: readonly NamespaceCondition[] | null
}

export function readConfig(source: EngineObjects, { namespace, configName }: Controller): KyvernoConfig {
  const name = configName ?? 'kyverno'
  const lookup = findObject(source, { group: '', version: 'v1', kind: 'ConfigMap' }, namespace, name)
  if (lookup.state === 'found') return parseConfig(lookup)
  if (lookup.state === 'absent' && configName !== null)
    return { settings: {}, filter: matchAll, exemptions: [] }
  const reason =
    lookup.state === 'absent'
      ? 'Kyverno’s Deployment is not loaded, so its resource filters are unknown.'
      : `Kyverno’s ConfigMap ${namespace}/${name} is not loaded, so its resource filters are unknown.`
  return {
    settings: null,
    filter: () => ({ type: 'unknown', field: 'data.resourceFilters', reason }),
    exemptions: null,
  }
}

const parseConfig = memoizeByObject(({ object }: { readonly object: KubeObject }): KyvernoConfig => {
  const resource = { group: '', version: 'v1', resource: 'configmaps' }
  const source = {
    kind: 'ConfigMap',
    ref: { resource, namespace: textAt(object, 'metadata', 'namespace'), name: object.metadata.name },
  }
  const filters = [...textAt(object, 'data', 'resourceFilters').matchAll(/\[([^[\]]*)\]/g)].map(
    ([text, inner = '']) => {
      const [kind = '', namespace = '', name = ''] = inner.split(',')
      return { text, kind: parseKind(kind), namespace, name }
    },
  )
  // Cached because every rule tests the same request.
  const cache = new WeakMap<MatchInput, Mismatch | null>()
  const findExclusion: Matcher = input => {
    const { request, namespace, isNamespace, resourceKind } = input
    const filter = filters.find(item => {
      if (!matchesName(item.namespace, namespace)) return false
      return (
        matchesKind(item.kind, resourceKind, request.subresource) &&
        (isNamespace || matchesName(item.name, request.name))
      )
    })
    if (filter === undefined) return checkUserExclusions(object, input)
    return noMatch('data.resourceFilters', `Kyverno’s resource filter ${filter.text} excludes the request.`)
  }
  const cachedFilter: Matcher = input => {
    if (!cache.has(input)) cache.set(input, findExclusion(input))
    const mismatch = cache.get(input)
    return mismatch ? { ...mismatch, source } : null
  }
  const excludedNamespaces = filters
    .filter(({ kind, name }) => kind.group === '*' && kind.kind === '*' && name === '*')
    .map(item => item.namespace)
  return {
    settings: fieldsOf(object.data),
    filter: cachedFilter,
    exemptions: toNameConditions('Kyverno’s resourceFilters', excludedNamespaces, true),
  }
})

/** Checks the user exclusion lists. An entry that starts with `!` overrides any exclusion. */
function checkUserExclusions(config: KubeObject, { request, roles }: MatchInput): Mismatch | null {
  const valueGetters = {
    excludeUsernames: () => [request.user.username],
    excludeGroups: () => request.user.groups,
    excludeRoles: () => roles()?.roles,
    excludeClusterRoles: () => roles()?.clusterRoles,
  }
  let mismatch: Mismatch | null = null
  for (const [key, getValues] of Object.entries(valueGetters))
    for (const entry of textAt(config, 'data', key)
      .split(',')
      .map(item => item.trim())
      .filter(Boolean)) {
      const values = getValues()
      if (values === undefined) return unknownMatch(`data.${key}`, unknownRoles)
      if (!values.some(value => matchesName(entry.replace(/^!\s*/, ''), value))) continue
      if (entry.startsWith('!')) return null
      mismatch ??= noMatch(
        `data.${key}`,
        `Kyverno’s ${key} (${entry}) excludes user ${request.user.username}.`,
      )
    }
  return mismatch
}
