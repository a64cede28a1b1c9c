import type { ApiClient } from '#main/cluster/api/index.ts'
import { type KubeObject, numberAt } from '#shared/kube/index.ts'
import type { WritesDependencies } from '../types.ts'
import { parseRequestBody, parseRequestPath } from './request.ts'
import type { PlannedStep } from './step.ts'

/** Adds the predicted result for the Pods to every step that writes a workload. */
export async function withPodPreviews(
  steps: readonly PlannedStep[],
  api: ApiClient,
  deps: WritesDependencies,
  signal: AbortSignal,
): Promise<readonly PlannedStep[]> {
  const writes = steps.flatMap(planned => {
    const { ref } = planned.step
    const object = storedObject(planned)
    return ref === null || object === null ? [] : [{ planned, ref, object }]
  })
  const previews = await deps.previewPods(api, writes, signal)
  const byStep = new Map(writes.map(({ planned }, index) => [planned, previews[index]]))
  return steps.map(planned => {
    const pods = byStep.get(planned)
    return pods ? { ...planned, step: { ...planned.step, pods } } : planned
  })
}

/** The object that a step would store, if it can affect new Pods. */
function storedObject({ step, request, live, result }: PlannedStep): KubeObject | null {
  if (step.problem !== undefined || step.isUnchanged || step.isOwnershipOnly) return null
  if (step.method === 'DELETE' || parseRequestPath(request)?.subresource !== '') return null
  // New webhooks are applied last, and their Services have no endpoints yet.
  if (live === null && step.kind.endsWith('WebhookConfiguration')) return null
  const object = result ?? (live === null ? (parseRequestBody(request) as KubeObject | null) : null)
  return numberAt(object, 'spec', 'replicas') === 0 ? null : object
}
