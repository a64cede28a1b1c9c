import type { AppErrorBody } from '#shared/errors/index.ts'
import {
  apiVersionOf,
  getListError,
  identityOf,
  itemsOf,
  type ObjectListState,
  type ObjectRef,
  type ResourceInfo,
  toResource,
} from '#shared/kube/index.ts'
import type { Binding, ParamKind, Policy } from './policies.ts'
import { formatSelectorQuery, type LabelSelector } from './selectors.ts'

/** Where to find a binding's parameter objects. */
export interface ParamLookup {
  readonly type: 'lookup'
  readonly resource: ResourceInfo
  /** Empty if the kind is cluster-scoped or `perNamespace` is set. */
  readonly namespace: string
  readonly perNamespace: boolean
  /** Empty when the reference is by selector. */
  readonly name: string
  readonly selector: LabelSelector | null
}

export type ParamQuery =
  /** Neither paramKind nor paramRef is set. */
  | { readonly type: 'none' }
  /** paramRef without paramKind. The API server ignores it. */
  | { readonly type: 'ignored' }
  /** paramKind without paramRef. The policy is evaluated once with `params` set to null. */
  | { readonly type: 'null' }
  | { readonly type: 'kindNotServed'; readonly kind: ParamKind }
  /** An invalid paramRef causes a configuration error on every request. */
  | { readonly type: 'invalid'; readonly reason: string }
  | ParamLookup

/** Upstream: apiserver, policy/generic CollectParams. */
export function buildParamQuery(
  policy: Policy,
  binding: Binding,
  served: readonly ResourceInfo[],
): ParamQuery {
  const { paramKind } = policy
  const { paramRef } = binding
  if (paramKind === null) return { type: paramRef === null ? 'none' : 'ignored' }
  const resource = findServedKind(paramKind, served)
  if (resource === null) return { type: 'kindNotServed', kind: paramKind }
  if (paramRef === null) return { type: 'null' }
  if ((paramRef.name === '') === (paramRef.selector === null)) {
    const problem = paramRef.name === '' ? 'neither a name nor a selector' : 'both a name and a selector'
    return { type: 'invalid', reason: `paramRef has ${problem}; exactly one is required.` }
  }
  if (!resource.namespaced && paramRef.namespace !== '') {
    const reason = `${paramKind.kind} is cluster-scoped, but paramRef specifies namespace ${paramRef.namespace}.`
    return { type: 'invalid', reason }
  }
  if (paramRef.selector !== null && formatSelectorQuery(paramRef.selector) === null) {
    return { type: 'invalid', reason: 'paramRef.selector is not a valid label selector.' }
  }
  return {
    type: 'lookup',
    resource,
    namespace: paramRef.namespace,
    perNamespace: resource.namespaced && paramRef.namespace === '',
    name: paramRef.name,
    selector: paramRef.selector,
  }
}

function findServedKind(
  { apiVersion, kind }: ParamKind,
  served: readonly ResourceInfo[],
): ResourceInfo | null {
  return served.find(info => info.kind === kind && apiVersionOf(info) === apiVersion) ?? null
}

export type ParamResolution =
  | Exclude<ParamQuery, ParamLookup>
  | { readonly type: 'loading'; readonly lookup: ParamLookup }
  | { readonly type: 'unreadable'; readonly lookup: ParamLookup; readonly error: AppErrorBody }
  | {
      readonly type: 'resolved'
      readonly lookup: ParamLookup
      readonly found: readonly ObjectRef[]
      /**
       * For per-namespace lookups, the matched namespaces that have no parameter object. Null for other
       * lookups, or if the namespaces are unknown.
       */
      readonly missingIn: readonly string[] | null
    }

/** @param matchedNamespaces Existing namespaces that the binding matches. Null if unknown. */
export function resolveParams(
  query: ParamQuery,
  findObjects: (lookup: ParamLookup) => ObjectListState,
  matchedNamespaces: readonly string[] | null,
): ParamResolution {
  if (query.type !== 'lookup') return query
  const result = findObjects(query)
  if (result.state === 'loading') return { type: 'loading', lookup: query }
  if (result.state === 'unreadable') return { type: 'unreadable', lookup: query, error: result.error }
  const readError = getListError(result)
  const found = itemsOf(result)
    .map(object => identityOf(object))
    .filter(({ name, namespace }) => matchesLookup(query, name, namespace))
    .map(({ name, namespace }) => ({ resource: toResource(query.resource), namespace, name }))
  if (found.length === 0 && readError !== null) return { type: 'unreadable', lookup: query, error: readError }
  if (!query.perNamespace || matchedNamespaces === null || readError !== null) {
    return { type: 'resolved', lookup: query, found, missingIn: null }
  }
  const namespacesWithParams = new Set(found.map(ref => ref.namespace))
  return {
    type: 'resolved',
    lookup: query,
    found: found.filter(ref => matchedNamespaces.includes(ref.namespace)),
    missingIn: matchedNamespaces.filter(namespace => !namespacesWithParams.has(namespace)),
  }
}

// An object with the same name in another namespace does not match.
function matchesLookup(lookup: ParamLookup, name: string, namespace: string): boolean {
  if (lookup.name !== '' && name !== lookup.name) return false
  return lookup.perNamespace || namespace === lookup.namespace
}
