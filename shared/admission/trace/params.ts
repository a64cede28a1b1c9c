import { getSelectorError } from '#shared/admission/matching/selectorError.ts'
import type { Binding, ParamKind, Policy } from '#shared/admission/model/policies.ts'
import { isEmptySelector, selectorMatches } from '#shared/admission/model/selectors.ts'
import { formatGvk } from '#shared/admission/model/statuses.ts'
import { isCustomGroup } from '#shared/apiserver/request/served.ts'
import type { ClusterState, TraceRequest } from '#shared/apiserver/request/types.ts'
import {
  apiVersionOf,
  compareNames,
  getListError,
  identityOf,
  itemsOf,
  type JsonObject,
  type KubeObject,
  parseApiVersion,
  type ResourceInfo,
} from '#shared/kube/index.ts'

export interface Param {
  /** Null if the policy has no `paramKind` or the binding has no `paramRef`. */
  readonly object: JsonObject | null
  /** `namespace/name`, or only the name if cluster-scoped. Empty if `object` is null. */
  readonly name: string
}

export type ParamsLookup =
  /** An empty list means that the binding allows the request without evaluating the policy. */
  | { readonly type: 'params'; readonly params: readonly Param[] }
  /** A configuration error. */
  | { readonly type: 'error'; readonly message: string }
  | { readonly type: 'unknown'; readonly reason: string }

export type ParamKindLookup =
  | { readonly type: 'none' }
  | { readonly type: 'served'; readonly resource: ResourceInfo }
  | { readonly type: 'error'; readonly message: string }
  | { readonly type: 'unknown'; readonly reason: string }

/** Resolves `paramKind`. A missing kind is an error of the policy, not of its bindings. */
export function resolveParamKind({ paramKind }: Policy, cluster: ClusterState): ParamKindLookup {
  if (paramKind === null) return { type: 'none' }
  const { resources, failedGroups, mayLackCrds } = cluster.servedApis
  const resource = resources.find(
    candidate => candidate.kind === paramKind.kind && apiVersionOf(candidate) === paramKind.apiVersion,
  )
  if (resource !== undefined) return { type: 'served', resource }
  const { group, version } = parseApiVersion(paramKind.apiVersion)
  if (failedGroups.has(group) || mayLackCrds === true)
    return {
      type: 'unknown',
      reason: `cannot determine whether the API server serves ${formatParamKind(paramKind)}`,
    }
  const kind = formatGvk({ group, version, kind: paramKind.kind })
  return { type: 'error', message: `failed to find resource referenced by paramKind: '${kind}'` }
}

const formatParamKind = ({ apiVersion, kind }: ParamKind): string => `${kind} (${apiVersion})`

const nullParams: ParamsLookup = { type: 'params', params: [{ object: null, name: '' }] }

/** The policy is evaluated once per parameter. Source: apiserver, policy/generic CollectParams. */
export function collectParams(
  paramKind: Exclude<ParamKindLookup, { type: 'error' }>,
  { paramRef }: Binding,
  request: TraceRequest,
  cluster: ClusterState,
): ParamsLookup {
  if (paramKind.type === 'none') return nullParams
  if (paramRef === null) return nullParams
  if (paramKind.type === 'unknown') return paramKind
  const { resource } = paramKind
  const namespace = resource.namespaced ? paramRef.namespace || request.namespace : ''
  if (resource.namespaced && namespace === '') {
    const message = 'cannot use namespaced paramRef in policy binding that matches cluster-scoped resources'
    return { type: 'error', message }
  }
  if (!resource.namespaced && paramRef.namespace !== '')
    return {
      type: 'error',
      message: 'paramRef.namespace must not be provided for a cluster-scoped `paramKind`',
    }
  if (paramRef.name !== '' && paramRef.selector !== null)
    return { type: 'error', message: 'paramRef.name and paramRef.selector are mutually exclusive' }
  if (paramRef.name === '' && paramRef.selector === null)
    return { type: 'error', message: 'one of name or selector must be provided' }
  return findParams(resource, { paramRef, namespace }, cluster)
}

interface ParamQuery {
  readonly paramRef: NonNullable<Binding['paramRef']>
  readonly namespace: string
}

function findParams(
  resource: ResourceInfo,
  { paramRef, namespace }: ParamQuery,
  cluster: ClusterState,
): ParamsLookup {
  const { group, version, kind } = resource
  const { name, selector } = paramRef
  const selectorError = selector === null ? null : getSelectorError(selector)
  if (selectorError !== null) return { type: 'error', message: selectorError }
  const list = cluster.objects({ group, version, kind, namespace, name })
  if (list.state === 'loading') return { type: 'unknown', reason: `the ${kind} parameters are still loading` }
  const matches = itemsOf(list).filter(item => {
    const identity = identityOf(item)
    if (identity.namespace !== namespace) return false
    if (selector === null) return identity.name === name
    return isEmptySelector(selector) || selectorMatches(selector, identity.labels) === true
  })
  const isComplete =
    list.state === 'notServed' || getListError(list) === null || (name !== '' && matches.length > 0)
  if (!isComplete) return { type: 'unknown', reason: `the ${kind} parameters could not be loaded` }
  if (matches.length === 0 && paramRef.notFoundAction === 'Deny')
    return {
      type: 'error',
      message: 'no params found for policy binding with `Deny` parameterNotFoundAction',
    }
  return {
    type: 'params',
    params: matches.map(item => toParam(item, resource)).sort((a, b) => compareNames(a.name, b.name)),
  }
}

function toParam(item: KubeObject, resource: ResourceInfo): Param {
  const { name, namespace } = identityOf(item)
  const object = { ...item, apiVersion: apiVersionOf(resource), kind: resource.kind } as unknown as JsonObject
  return { object, name: namespace === '' ? name : `${namespace}/${name}` }
}

/** Returns the cache assumption for a built-in parameter kind, or null for other kinds. */
export function getParamAssumption(lookup: ParamKindLookup): string | null {
  if (lookup.type !== 'served' || isCustomGroup(lookup.resource.group)) return null
  return `The trace assumes that the API server’s cache of ${lookup.resource.kind} parameters is up to date. If the last binding that uses a built-in parameter kind is removed, the cache stops updating until the API server restarts.`
}
