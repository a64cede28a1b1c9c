import type { ClusterState, Trace, TraceRequest, TraceStep } from '#shared/apiserver/request/types.ts'
import { isEqual, type JsonObject } from '#shared/kube/index.ts'
import { findUnknownMutators, templateStepKind } from './possibleDenial.ts'
import { type TraceOptions, traceRequest } from './traceRequest.ts'
import { createPodRequest, getWorkloadTemplate } from './workloadPod.ts'

const podAssumptions: readonly string[] = [
  'One new Pod is traced. Quotas are checked for that Pod on top of the current usage, not for all replicas.',
  'The controller is assumed to use its own ServiceAccount with the default permissions. Hashes, node names and new UIDs are placeholders. Other objects that controllers create, such as ReplicaSets and PVCs, are not traced.',
]

/** Traces a request and, if it writes a workload and is not denied, also the workload's Pod. */
export function traceWithPods(
  request: TraceRequest,
  cluster: ClusterState,
  options: TraceOptions = {},
): Trace {
  const trace = traceRequest(request, cluster, options)
  const { operation, subresource, isObjectKnown, namespace, oldObject } = request
  const isWrite = (operation === 'CREATE' || operation === 'UPDATE') && subresource === '' && isObjectKnown
  if (!isWrite || trace.verdict === 'denied' || trace.status !== null) return trace
  const workload = trace.objects.at(-1) ?? null
  // An unchanged template has already been through the workload's mutating webhooks.
  const isTemplateUnchanged = isEqual(getWorkloadTemplate(workload), getWorkloadTemplate(oldObject))
  const podTrace = tracePod(
    workload,
    namespace,
    cluster,
    options,
    isTemplateUnchanged ? [] : findUnknownMutators(trace.steps),
  )
  return podTrace === null ? trace : { ...trace, pods: podTrace }
}

/**
 * Traces the Pod of an admitted workload. Null if the object is not a workload.
 * @param mutators webhooks and policies that may still change the Pod template
 */
export function tracePod(
  workload: JsonObject | null,
  namespace: string,
  cluster: ClusterState,
  options: TraceOptions,
  mutators: readonly string[] = [],
): Trace | null {
  const request = createPodRequest(workload, namespace)
  if (request === null) return null
  const user = request.user.username
  const authorizationStep: TraceStep = {
    phase: 'authorization',
    kind: 'RBAC',
    name: '',
    round: 0,
    outcome: 'passed',
    certainty: 'predicted',
    access: { user },
    reason: `${user} can create pods with the default RBAC roles.`,
  }
  const mutatorNames = mutators.join(' or ')
  const templateStep: TraceStep = {
    phase: 'schema',
    kind: templateStepKind,
    name: mutatorNames,
    round: 0,
    outcome: 'unknown',
    certainty: 'unknown',
    reason: `May change the workload's Pod template. Run a dry run to see the result.`,
  }
  const trace = traceRequest(request, cluster, {
    ...options,
    authorize: run => {
      run.addStep(authorizationStep)
      if (mutators.length === 0) return
      run.addStep(templateStep)
      run.markUnknownMutation(`${mutatorNames} may have changed the Pod template`)
    },
  })
  return { ...trace, assumptions: [...podAssumptions, ...trace.assumptions] }
}
