import { selectorError } from '#shared/admission/matching/selectorError.ts'
import type { Binding, ParamKind, Policy } from '#shared/admission/model/policies.ts'
import { isEmptySelector, selectorMatches } from '#shared/admission/model/selectors.ts'
import { kindText } from '#shared/admission/model/statuses.ts'
import { isCustomGroup } from '#shared/apiserver/request/served.ts'
import type { TraceRequest, World } from '#shared/apiserver/request/types.ts'
import {
  apiVersionOf,
  gapOf,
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
  /** `namespace/name` or the name; empty without one. */
  readonly name: string
}

export type ParamsFound =
  /** An empty list means that the binding allows the request without evaluating the policy. */
  | { readonly type: 'params'; readonly params: readonly Param[] }
  /** A configuration error. */
  | { readonly type: 'error'; readonly message: string }
  | { readonly type: 'unknown'; readonly why: string }

export type ParamKindFound =
  | { readonly type: 'none' }
  | { readonly type: 'served'; readonly resource: ResourceInfo }
  | { readonly type: 'error'; readonly message: string }
  | { readonly type: 'unknown'; readonly why: string }

/** Resolves `paramKind`. A missing kind is an error of the policy, not of its bindings. */
export function paramKindOf({ paramKind }: Policy, world: World): ParamKindFound {
  if (paramKind === null) return { type: 'none' }
  const { resources, failedGroups, isPartial } = world.served
  const resource = resources.find(
    each => each.kind === paramKind.kind && apiVersionOf(each) === paramKind.apiVersion,
  )
  if (resource !== undefined) return { type: 'served', resource }
  const { group, version } = parseApiVersion(paramKind.apiVersion)
  if (failedGroups.has(group) || isPartial === true)
    return { type: 'unknown', why: `cannot determine whether the API server serves ${kindWords(paramKind)}` }
  const kind = kindText({ group, version, kind: paramKind.kind })
  return { type: 'error', message: `failed to find resource referenced by paramKind: '${kind}'` }
}

const kindWords = ({ apiVersion, kind }: ParamKind): string => `${kind} (${apiVersion})`

const onlyNull: ParamsFound = { type: 'params', params: [{ object: null, name: '' }] }

/** The policy is evaluated once per parameter. Source: apiserver, policy/generic CollectParams. */
export function paramsOf(
  kind: Exclude<ParamKindFound, { type: 'error' }>,
  { paramRef }: Binding,
  request: TraceRequest,
  world: World,
): ParamsFound {
  if (kind.type === 'none') return onlyNull
  if (paramRef === null) return onlyNull
  if (kind.type === 'unknown') return kind
  const { resource } = kind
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
  return lookedUp(resource, { paramRef, namespace }, world)
}

interface Lookup {
  readonly paramRef: NonNullable<Binding['paramRef']>
  readonly namespace: string
}

function lookedUp(resource: ResourceInfo, { paramRef, namespace }: Lookup, world: World): ParamsFound {
  const { group, version, kind } = resource
  const { name, selector } = paramRef
  const message = selector === null ? null : selectorError(selector)
  if (message !== null) return { type: 'error', message }
  const known = world.objects({ group, version, kind, namespace, name })
  if (known.state === 'loading') return { type: 'unknown', why: `the ${kind} parameters are still loading` }
  const found = itemsOf(known).filter(item => {
    const identity = identityOf(item)
    if (identity.namespace !== namespace) return false
    if (selector === null) return identity.name === name
    return isEmptySelector(selector) || selectorMatches(selector, identity.labels) === true
  })
  const isWhole = known.state === 'notServed' || gapOf(known) === null || (name !== '' && found.length > 0)
  if (!isWhole) return { type: 'unknown', why: `the ${kind} parameters could not be loaded` }
  if (found.length === 0 && paramRef.notFoundAction === 'Deny')
    return {
      type: 'error',
      message: 'no params found for policy binding with `Deny` parameterNotFoundAction',
    }
  return { type: 'params', params: found.map(item => paramFrom(item, resource)).sort(byName) }
}

function paramFrom(item: KubeObject, resource: ResourceInfo): Param {
  const { name, namespace } = identityOf(item)
  const object = { ...item, apiVersion: apiVersionOf(resource), kind: resource.kind } as unknown as JsonObject
  return { object, name: namespace === '' ? name : `${namespace}/${name}` }
}

const byName = (one: Param, other: Param): number =>
  one.name < other.name ? -1 : one.name > other.name ? 1 : 0

/** Returns the cache assumption for a built-in parameter kind, or null for other kinds. */
export function paramAssumption(kind: ParamKindFound): string | null {
  if (kind.type !== 'served' || isCustomGroup(kind.resource.group)) return null
  return `The trace assumes that the API server’s cache of ${kind.resource.kind} parameters is up to date. If the last binding that uses a built-in parameter kind is removed, the cache stops updating until the API server restarts.`
}
