import { findNamespace, type NamespaceLookup } from '#shared/admission/matching/namespace.ts'
import type { ClusterState, TraceRequest } from '#shared/apiserver/request/types.ts'
import type {
  AdmissionInput,
  DeclaredVariables,
  GroupVersionResource,
  RequestAttributes,
} from '#shared/cel/kubernetes/index.ts'
import type { GroupVersionKind, JsonObject } from '#shared/kube/index.ts'
import { decideByRbac } from '#shared/rbac/authorize.ts'
import type { EvaluationContext } from './evaluate.ts'
import { convertObject } from './versions.ts'

export interface MatchedTarget {
  readonly kind: GroupVersionKind
  readonly resource: GroupVersionResource
}

/**
 * Builds the CEL inputs for a webhook or policy, and records which of them are unknown.
 * @param converted The object in the matched version, if it is already converted.
 */
export function createEvaluationContext(
  run: {
    readonly request: TraceRequest
    readonly cluster: ClusterState
    readonly isCanceled: (() => boolean) | undefined
  },
  target: MatchedTarget,
  variables: DeclaredVariables,
  params: JsonObject | null = null,
  converted?: JsonObject,
): EvaluationContext {
  const { request, cluster } = run
  const unknownVariables = new Map<string, string>()
  const convert = (name: 'object' | 'oldObject'): JsonObject | null => {
    const result = convertObject(request[name], target.kind, request, cluster)
    if (result.type === 'converted') return result.object
    unknownVariables.set(name, result.reason)
    return null
  }
  if (!request.isObjectKnown) {
    const reason = 'no object was provided'
    unknownVariables.set('object', reason).set('oldObject', reason)
  }
  const input: AdmissionInput = {
    object: converted ?? convert('object'),
    oldObject: convert('oldObject'),
    params,
    request: toRequestAttributes(request, target),
    namespaceObject: null,
    // A snapshot cannot run access reviews, but a complete one has all roles and bindings.
    authorize: cluster.servedApis.assumeComplete
      ? query => decideByRbac(cluster, query).result
      : cluster.authorize,
  }
  return { input, unknownVariables, variables, isCanceled: run.isCanceled }
}

/** Match conditions see the originally requested resource and no `namespaceObject`. */
export function toConditionContext(context: EvaluationContext): EvaluationContext {
  const { input } = context
  const request = { ...input.request, resource: input.request.requestResource }
  return { ...context, input: { ...input, request, namespaceObject: null } }
}

/** A missing namespace fails the request regardless of `failurePolicy`. */
export type RequestNamespace = { readonly type: 'none' } | NamespaceLookup

export function findRequestNamespace(
  { kind, namespace }: TraceRequest,
  cluster: ClusterState,
): RequestNamespace {
  const isNamespace = kind.group === '' && kind.version === 'v1' && kind.kind === 'Namespace'
  if (isNamespace || namespace === '') return { type: 'none' }
  return findNamespace(namespace, cluster)
}

export function withNamespace(context: EvaluationContext, lookup: RequestNamespace): EvaluationContext {
  if (lookup.type === 'found')
    return { ...context, input: { ...context.input, namespaceObject: lookup.namespace } }
  if (lookup.type !== 'unknown') return context
  const unknownVariables = new Map(context.unknownVariables).set('namespaceObject', lookup.reason)
  return { ...context, unknownVariables }
}

/** Builds the CEL `request` variable for the matched kind and resource. */
export function toRequestAttributes(request: TraceRequest, matched: MatchedTarget): RequestAttributes {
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
