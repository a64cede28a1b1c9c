import { type ApiClient, isDryRunRejection } from '#main/cluster/api/index.ts'
import { createPodRequest } from '#shared/admission/trace/workloadPod.ts'
import type { PodDryRun, Trace, TraceRequest } from '#shared/apiserver/request/types.ts'
import { isAppError, isCanceled } from '#shared/errors/index.ts'
import type { TraceQuery } from '#shared/ipc/index.ts'
import type { JsonObject } from '#shared/kube/index.ts'
import { type DryRunResponse, dryRun, isImpersonationForbidden, isTimeout } from './dryRun.ts'
import { type DryRunComparison, mergeDryRun } from './mergeDryRun.ts'

interface Workload {
  readonly object: JsonObject | null
  readonly namespace: string
  /** The user that the workload's dry run impersonated, or null. */
  readonly user: TraceQuery['user']
  /** The name of the user who sent that dry run. */
  readonly sender: string
}

/** Errors that make the dry run inconclusive, such as an existing Pod or a permission that the sender lacks. */
const inconclusivePattern = /already exists|cannot create resource "pods"|cannot set blockOwnerDeletion/

interface SentPod {
  readonly response: DryRunResponse
  /** False if the Pod was sent as the user. */
  readonly isController: boolean
}

/**
 * Sends a dry run of a Pod as its controller, or as the user if the user may not impersonate the controller or
 * its role is missing.
 * @throws AppError if the API server gives no verdict
 */
export async function sendPod(
  api: ApiClient,
  request: TraceRequest,
  user: TraceQuery['user'],
  signal: AbortSignal,
): Promise<SentPod> {
  const controller = { username: request.user.username, groups: [] }
  const impersonated = await dryRun(api, request, controller, signal).catch(error =>
    isAppError(error) && isImpersonationForbidden(error.body) ? null : Promise.reject(error),
  )
  return impersonated === null || impersonated.message.includes('cannot create resource "pods"')
    ? { response: await dryRun(api, request, user, signal), isController: false }
    : { response: impersonated, isController: true }
}

/**
 * Confirms the predicted trace of a workload's Pod with a dry run. Keeps the prediction if the dry run is
 * inconclusive.
 */
export async function dryRunPod(
  api: ApiClient,
  workload: Workload,
  predicted: Trace,
  signal: AbortSignal,
): Promise<DryRunComparison> {
  const request = createPodRequest(workload.object, workload.namespace)
  const unchecked: DryRunComparison = { trace: predicted, differences: [], check: 'unchecked' }
  if (request === null) return unchecked
  const markUnconfirmed = (reason: string): DryRunComparison => {
    const note = `The Pod's result is a prediction, because its dry run failed: ${reason}`
    return { ...unchecked, trace: { ...predicted, assumptions: [note, ...predicted.assumptions] } }
  }
  const controller = request.user.username
  try {
    const { response, isController } = await sendPod(api, request, workload.user, signal)
    if (isDryRunRejection(response) || inconclusivePattern.test(response.message))
      return markUnconfirmed(response.message)
    if (isController) return mergeDryRun(predicted, response)
    return mergeUserDryRun(predicted, response, { sender: workload.sender || 'the current user', controller })
  } catch (error) {
    if (!isAppError(error) || isCanceled(error)) throw error
    return markUnconfirmed(error.body.message)
  }
}

/** The prediction is for the controller, so the user's response neither overrules it nor proves an allowed Pod. */
function mergeUserDryRun(
  predicted: Trace,
  response: DryRunResponse,
  users: Omit<PodDryRun, 'status'>,
): DryRunComparison {
  const { allowed, code, reason, message } = response
  const podDryRun: PodDryRun = { ...users, status: allowed ? null : { code, reason, message } }
  if (predicted.verdict === (allowed ? 'denied' : 'allowed') && !isTimeout(message))
    return { trace: { ...predicted, podDryRun }, differences: [], check: 'unchecked' }
  const merged = mergeDryRun(predicted, response)
  const verdict = allowed ? predicted.verdict : merged.trace.verdict
  // The API server authorized the user, not the controller.
  const steps = merged.trace.steps.map((step, index) =>
    step.phase === 'authorization' ? (predicted.steps[index] ?? step) : step,
  )
  return { ...merged, trace: { ...merged.trace, verdict, steps, podDryRun } }
}
