import type { ApiClient } from '#main/cluster/api/index.ts'
import { explainPodOutcome, getPodOutcome } from '#shared/admission/trace/headline.ts'
import { getWorkloadTemplate } from '#shared/admission/trace/workloadPod.ts'
import { isAppError } from '#shared/errors/index.ts'
import type { PodPreview } from '#shared/ipc/index.ts'
import type { Target } from '#shared/kube/index.ts'
import type { TraceService } from './handlers.ts'
import { buildCreateQuery } from './request.ts'

type PlannedObject = Pick<Target, 'ref' | 'object'>

/**
 * Predicts the admission outcome for each workload's Pods, assuming that all `objects` have been applied.
 * @returns one entry for each object; null for those that are not workloads
 */
export async function previewPods(
  traces: TraceService,
  api: ApiClient,
  objects: readonly PlannedObject[],
  signal: AbortSignal,
): Promise<readonly (PodPreview | null)[]> {
  const batch = traces.openBatch(api, { signal, isPodOnly: true })
  const isWorkload = ({ object }: PlannedObject): boolean => getWorkloadTemplate(object) !== undefined
  let unreachableResult: PodPreview | null = null
  const preview = async ({ ref, object }: PlannedObject): Promise<PodPreview> => {
    try {
      const { trace } = await batch.trace(buildCreateQuery(ref, object), object)
      return { outcome: getPodOutcome(trace), cause: explainPodOutcome(trace) }
    } catch (error) {
      if (!isAppError(error) || signal.aborted) throw error
      const unknownPreview = { outcome: 'unknown', cause: error.body.message } as const
      // Reuse this result for the remaining workloads instead of timing out on each.
      if (error.body.kind === 'unreachable') unreachableResult = unknownPreview
      return unknownPreview
    }
  }
  try {
    for (const entry of objects) if (!isWorkload(entry)) batch.add(entry.object)
    const previews: (PodPreview | null)[] = []
    for (const entry of objects)
      previews.push(isWorkload(entry) ? (unreachableResult ?? (await preview(entry))) : null)
    return previews
  } finally {
    batch.close()
  }
}
