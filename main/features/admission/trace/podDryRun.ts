import type { ApiClient } from '#main/cluster/api/index.ts'
import { createPodRequest } from '#shared/admission/trace/workloadPod.ts'
import type { Trace } from '#shared/apiserver/request/types.ts'
import { isAppError, isCancelled } from '#shared/errors/index.ts'
import type { JsonObject } from '#shared/kube/index.ts'
import { dryRun } from './dryRun.ts'
import { mergeDryRun } from './observe.ts'

/** Errors that make the dry run inconclusive, such as an existing Pod or a missing controller role. */
const inconclusive = /already exists|cannot create resource "pods"|does not support dry run/

/**
 * Confirms the predicted trace of a workload's Pod with a dry run as the controller. Keeps the prediction if
 * that is not possible, for example because the user may not impersonate the controller.
 */
export async function dryRunPod(
  api: ApiClient,
  workload: { readonly object: JsonObject | null; readonly namespace: string },
  predicted: Trace,
  signal: AbortSignal,
): Promise<Trace> {
  const request = createPodRequest(workload.object, workload.namespace)
  if (request === null) return predicted
  const unconfirmed = (reason: string): Trace => ({
    ...predicted,
    assumptions: [
      `The Pod's result is a prediction, because its dry run failed: ${reason}`,
      ...predicted.assumptions,
    ],
  })
  try {
    const response = await dryRun(api, request, { username: request.user.username, groups: [] }, signal)
    return inconclusive.test(response.message)
      ? unconfirmed(response.message)
      : mergeDryRun(predicted, response).trace
  } catch (error) {
    if (!isAppError(error) || isCancelled(error)) throw error
    return unconfirmed(error.body.message)
  }
}
