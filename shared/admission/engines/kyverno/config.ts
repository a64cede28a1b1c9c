/** Kyverno's engine-wide settings: its ConfigMap and the flags of its admission controller. */

import type { NamespaceCondition } from '#shared/admission/model/selectors.ts'
import {
  findObject,
  itemsOf,
  type KubeObject,
  listAt,
  listObjects,
  matchesName,
  stringsOf,
  textAt,
} from '#shared/kube/index.ts'
import { type Matcher, type MatchInput, type Mismatch, matchAll, noMatch, unknownMatch } from '../matcher.ts'
import type { EngineObjects } from '../model.ts'
import { memoizeByObject, toNameConditions } from '../outcomes.ts'
import { matchesKind, parseKind } from './match.ts'

/** The namespace of the Service behind Kyverno's webhooks. */
export function findKyvernoNamespace(source: EngineObjects): string {
  const kind = 'ValidatingWebhookConfiguration'
  const result = source.objects({
    group: 'admissionregistration.k8s.io',
    version: 'v1',
    kind,
    namespace: '',
    name: '',
  })
  const namespaces = itemsOf(result)
    .filter(item => textAt(item, 'metadata', 'name').startsWith('kyverno-'))
    .flatMap(item =>
      listAt(item, 'webhooks').map(webhook => textAt(webhook, 'clientConfig', 'service', 'namespace')),
    )
  return namespaces.find(Boolean) ?? 'kyverno'
}

/**
 * Returns a function that reports whether PolicyExceptions in a namespace are enabled. It returns null if the
 * admission controller's Deployment is not found.
 */
export function readExceptionFlags(
  source: EngineObjects,
  namespace: string,
): (namespace: string) => boolean | null {
  const lookup = listObjects(source, { group: 'apps', version: 'v1', kind: 'Deployment' }, namespace)
  const container = (lookup.state === 'known' ? lookup.items : [])
    .flatMap(item => listAt(item, 'spec', 'template', 'spec', 'containers'))
    .find(item => textAt(item, 'name') === 'kyverno')
  if (container === undefined) return () => null
  const args = stringsOf(listAt(container, 'args'))
  const getFlag = (name: string): string | undefined => {
    const index = args.findLastIndex(arg => arg.replace(/^--?/, '').split('=')[0] === name)
    return index < 0
      ? undefined
      : (args[index]?.split('=')[1] ?? (name.startsWith('enable') ? 'true' : args[index + 1]))
  }
  const isEnabled = /^(true|t|1)$/i.test(getFlag('enablePolicyException') ?? '')
  const allowedNamespace = getFlag('exceptionNamespace') || '*'
  return exceptionNamespace =>
    isEnabled && (allowedNamespace === '*' || allowedNamespace === exceptionNamespace)
}

export interface KyvernoConfig {
  readonly filter: Matcher
  readonly exemptions: readonly NamespaceCondition[] | null
}

export function readConfig(source: EngineObjects, namespace: string): KyvernoConfig {
  const lookup = findObject(source, { group: '', version: 'v1', kind: 'ConfigMap' }, namespace, 'kyverno')
  if (lookup.state === 'found') return parseConfig(lookup)
  if (lookup.state === 'absent') return { filter: matchAll, exemptions: [] }
  const reason = `Kyverno’s ConfigMap ${namespace}/kyverno is not loaded, so its resource filters are unknown.`
  return { filter: () => ({ type: 'unknown', field: 'data.resourceFilters', reason }), exemptions: null }
}

const parseConfig = memoizeByObject(({ object }: { readonly object: KubeObject }): KyvernoConfig => {
  const resource = { group: '', version: 'v1', resource: 'configmaps' }
  const source = {
    kind: 'ConfigMap',
    ref: { resource, namespace: textAt(object, 'metadata', 'namespace'), name: 'kyverno' },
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
    const { request, namespace, isNamespace } = input
    const filter = filters.find(item => {
      if (!matchesName(item.namespace, namespace)) return false
      return matchesKind(item.kind, request) && (isNamespace || matchesName(item.name, request.name))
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
      if (values === undefined) return unknownMatch(`data.${key}`, 'RoleBindings that could not be read')
      if (!values.some(value => matchesName(entry.replace(/^!\s*/, ''), value))) continue
      if (entry.startsWith('!')) return null
      mismatch ??= noMatch(
        `data.${key}`,
        `Kyverno’s ${key} (${entry}) excludes user ${request.user.username}.`,
      )
    }
  return mismatch
}
