import { namespaceOf } from '#shared/admission/matching/namespace.ts'
import type { TraceRequest, TraceStatus, World } from '#shared/apiserver/request/types.ts'
import type {
  AdmissionInput,
  DeclaredVariables,
  GroupVersionResource,
  RequestAttributes,
} from '#shared/cel/kubernetes/index.ts'
import type { GroupVersionKind, JsonObject, KubeObject } from '#shared/kube/index.ts'
import { decideByRbac } from '#shared/rbac/authorize.ts'
import type { Surroundings } from './evaluate.ts'
import { convertedTo } from './versions.ts'

export interface HandedOver {
  readonly kind: GroupVersionKind
  readonly resource: GroupVersionResource
}

/**
 * Builds the CEL inputs for a webhook or policy, and records which of them are unknown.
 * @param converted The object in the matched version, if it is already converted.
 */
export function surroundingsOf(
  run: {
    readonly request: TraceRequest
    readonly world: World
    readonly isCancelled: (() => boolean) | undefined
  },
  as: HandedOver,
  variables: DeclaredVariables,
  params: JsonObject | null = null,
  converted?: JsonObject,
): Surroundings {
  const { request, world } = run
  const unknowns = new Map<string, string>()
  const object = converted ?? handedOver('object', request.object, as, request, world, unknowns)
  const oldObject = handedOver('oldObject', request.oldObject, as, request, world, unknowns)
  if (!request.isObjectKnown) {
    const why = 'no object was provided'
    unknowns.set('object', why).set('oldObject', why)
  }
  const input: AdmissionInput = {
    object,
    oldObject,
    params,
    request: attributesOf(request, as),
    namespaceObject: null,
    // A snapshot cannot run access reviews, but a complete one has all roles and bindings.
    authorize: world.served.isComplete ? question => decideByRbac(world, question).answer : world.authorize,
  }
  const { isCancelled } = run
  return { input, unknowns, variables, ...(isCancelled === undefined ? {} : { isCancelled }) }
}

function handedOver(
  name: string,
  object: JsonObject | null,
  as: HandedOver,
  request: TraceRequest,
  world: World,
  unknowns: Map<string, string>,
): JsonObject | null {
  const converted = convertedTo(object, as.kind, request, world)
  if (converted.type === 'converted') return converted.object
  unknowns.set(name, converted.why)
  return null
}

/** Match conditions see the originally requested resource and no `namespaceObject`. */
export function forConditions(surroundings: Surroundings): Surroundings {
  const { input } = surroundings
  const request = { ...input.request, resource: input.request.requestResource }
  return { ...surroundings, input: { ...input, request, namespaceObject: null } }
}

/** A missing namespace fails the request regardless of `failurePolicy`. */
export type NamespaceOfRequest =
  | { readonly type: 'none' }
  | { readonly type: 'found'; readonly namespace: KubeObject }
  | { readonly type: 'missing'; readonly status: TraceStatus }
  | { readonly type: 'unknown'; readonly reason: string }

export function requestNamespace({ kind, namespace }: TraceRequest, world: World): NamespaceOfRequest {
  const isNamespace = kind.group === '' && kind.version === 'v1' && kind.kind === 'Namespace'
  if (isNamespace || namespace === '') return { type: 'none' }
  return namespaceOf(namespace, world)
}

export function withNamespace(surroundings: Surroundings, found: NamespaceOfRequest): Surroundings {
  if (found.type === 'found')
    return { ...surroundings, input: { ...surroundings.input, namespaceObject: found.namespace } }
  if (found.type !== 'unknown') return surroundings
  const unknowns = new Map(surroundings.unknowns).set('namespaceObject', found.reason)
  return { ...surroundings, unknowns }
}

/** Builds the CEL `request` variable for the matched kind and resource. */
export function attributesOf(
  request: TraceRequest,
  matched: { readonly kind: TraceRequest['kind']; readonly resource: TraceRequest['resource'] },
): RequestAttributes {
  const { kind, resource, subresource, name, namespace, operation, user, dryRun, options } = request
  return {
    kind: matched.kind,
    resource: matched.resource,
    requestKind: kind,
    requestResource: resource,
    subResource: subresource,
    name,
    namespace,
    operation,
    user,
    dryRun,
    options,
  }
}
