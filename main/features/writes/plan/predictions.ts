import { setImmediate } from 'node:timers/promises'
import { isAppError, isCanceled } from '#shared/errors/index.ts'
import { type KubeObject, type ObjectRef, toRef } from '#shared/kube/index.ts'
import type { Caveat, SubmittedWrite, WritePrediction } from '../types.ts'
import { redactMessages } from './display.ts'
import { readLive } from './dryRun.ts'
import { writeLocally } from './localWrite.ts'
import { parseRequestBody, parseRequestPath, patchContentTypes } from './request.ts'
import type { PlannedStep, StepContext } from './step.ts'
import { getRejection, isEviction, writesObject } from './verdict.ts'

type PredictionContext = Pick<StepContext, 'api' | 'deps' | 'getSchema' | 'signal'>

const keyOf = ({ resource, namespace, name }: ObjectRef): string =>
  `${resource.group}/${resource.resource}/${namespace}/${name}`

/**
 * Predicts the result of each step that has no usable dry run: in a snapshot, without write permission, or if the
 * step builds on an earlier one.
 */
export async function withPredictions(
  steps: readonly PlannedStep[],
  context: PredictionContext,
): Promise<readonly PlannedStep[]> {
  const local = new Map<PlannedStep, WritePrediction>()
  const writes = new Map<PlannedStep, SubmittedWrite>()
  const written = new Map<string, KubeObject | null>()
  for (const planned of steps) {
    const target = parseRequestPath(planned.request)
    if (target === null || !writesObject(planned) || isEviction(planned)) continue
    const ref = planned.request.ref ?? toRef(target, target.namespace, target.name)
    const prediction = await predictLocally(planned, written.get(keyOf(ref)), context)
    if (prediction !== null) local.set(planned, prediction)
    const write = target.subresource === '' ? toSubmittedWrite(planned, ref, prediction) : null
    if (write === null) continue
    writes.set(planned, write)
    if (ref.name !== '') written.set(keyOf(ref), write.after)
  }
  if (local.size === 0) return steps
  const results = await context.deps.predictWrites(context.api, [...writes.values()], context.signal)
  const traced = new Map([...writes.keys()].map((planned, index) => [planned, results[index]]))
  return steps.map(planned => {
    const prediction = local.get(planned)
    return prediction === undefined ? planned : addPrediction(planned, prediction, traced.get(planned))
  })
}

/** @param earlier the object after the earlier steps: null if they delete it, and undefined if they do not write it */
async function predictLocally(
  planned: PlannedStep,
  earlier: KubeObject | null | undefined,
  context: PredictionContext,
): Promise<WritePrediction | null> {
  const { step, request, live } = planned
  const isRecreated = earlier === null && step.method !== 'DELETE'
  const isPatchedAgain = earlier !== undefined && request.contentType === patchContentTypes.merge
  if (isRecreated && (request.knownError?.kind ?? 'conflict') === 'conflict')
    return writeLocally(request, null, context.getSchema)
  if (
    request.knownError !== undefined ||
    (request.dryRun === 'none' && live !== null) ||
    getRejection(planned) !== null
  )
    return null
  if (isPatchedAgain) return writeLocally(request, earlier, context.getSchema)
  if (planned.prediction !== undefined || (step.hasDryRun && step.problem === undefined)) return null
  // Merging runs on the main thread, and a plan can have thousands of steps.
  await setImmediate()
  const prediction = await writeLocally(request, live, context.getSchema)
  if (prediction?.type !== 'accepted' || live !== null || step.problem === undefined) return prediction
  return { ...prediction, caveats: await confirmAbsence(planned, context) }
}

/** An object that the user cannot read looks like a new one. */
async function confirmAbsence(
  { request }: PlannedStep,
  { api, signal }: PredictionContext,
): Promise<readonly Caveat[]> {
  try {
    await readLive(api, request, signal)
    return []
  } catch (error) {
    if (!isAppError(error) || isCanceled(error)) throw error
    return [
      {
        type: 'gaps',
        text: `Could not read ${request.objectLabel ?? request.kind}, so it is treated as a new object. ${error.message}`,
      },
    ]
  }
}

function toSubmittedWrite(
  planned: PlannedStep,
  ref: ObjectRef,
  local: WritePrediction | null,
): SubmittedWrite | null {
  const { step, request, live, result } = planned
  const prediction = local ?? planned.prediction
  const write = { ref, title: step.title, isAdmitted: local === null }
  if (prediction === undefined) {
    const isAccepted = step.problem === undefined && (result !== null || step.method === 'DELETE')
    return isAccepted && !step.isUnchanged ? { ...write, before: live, after: result } : null
  }
  const strictBody = request.query?.fieldValidation === 'Strict' ? parseRequestBody(request) : null
  return prediction.type === 'accepted' ? { ...write, ...prediction.change, strictBody } : null
}

function addPrediction(
  planned: PlannedStep,
  local: WritePrediction,
  traced: WritePrediction = local,
): PlannedStep {
  const { step, request, live } = planned
  const redact = (text: string): string => redactMessages([text], request, live).join('')
  if (traced.type === 'accepted') {
    const caveats = [...(local.type === 'accepted' ? local.caveats : []), ...traced.caveats]
    return {
      ...planned,
      prediction: { ...traced, caveats: caveats.map(({ type, text }) => ({ type, text: redact(text) })) },
    }
  }
  const message = redact(traced.message)
  const warnings = [...step.warnings, `The API server is predicted to reject this request: ${message}`]
  return { ...planned, step: { ...step, warnings }, prediction: { ...traced, message } }
}
