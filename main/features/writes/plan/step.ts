import { type ApiClient, isDryRunRejection } from '#main/cluster/api/index.ts'
import { formatQuery } from '#main/cluster/session/index.ts'
import { maskSecrets } from '#main/platform/secrets/index.ts'
import { applyJsonPatch } from '#shared/apiserver/patch/jsonPatch.ts'
import {
  applyChanges,
  type Change,
  compare,
  listChanges,
  type MergeSchema,
  valueAt,
} from '#shared/diff/index.ts'
import { type AppErrorBody, isAppError, isCanceled } from '#shared/errors/index.ts'
import type { FieldConflict, PlanStep } from '#shared/ipc/index.ts'
import { formatPath, isMapping, type Json, type KubeObject, tryParseJsonExact } from '#shared/kube/index.ts'
import type { AdmissionChange, PlannedRequest, WritePrediction, WritesDependencies } from '../types.ts'
import { getMergeSchema } from '../work/jobs.ts'
import { isLargeValue, type ManifestWorker } from '../work/manifestWorker.ts'
import { isEquivalent } from './changes.ts'
import {
  formatConflictValues,
  isOwnConflict,
  isVersionConflict,
  maxVersionRetries,
  parseConflicts,
} from './conflicts.ts'
import {
  findMaskedData,
  formatBody,
  isSecretRequest,
  redactError,
  redactMessages,
  redactObject,
} from './display.ts'
import { type DryRunResult, readIfAllowed, sendDryRun } from './dryRun.ts'
import { findImmutableChanges, parseImmutableErrors } from './immutable.ts'
import { predictSecret, withoutOldSecretValues } from './lastApplied.ts'
import { parseRequestBody, parseRequestPath } from './request.ts'
import type { ReplicasPathLookup } from './scale.ts'
import type { SchemaLookup } from './schemas.ts'

/** A step and its unredacted data, which must stay in the main process. */
export interface PlannedStep {
  readonly step: PlanStep
  readonly request: PlannedRequest
  /** The object at the time of the dry run. */
  readonly live: KubeObject | null
  readonly result: KubeObject | null
  /** The workload, if the request writes its scale subresource. */
  readonly scaleTarget: KubeObject | null
  /** The field of `scaleTarget` that the request writes, if it is known. */
  readonly replicasPath: readonly string[] | null
  /** Takes the role of `result` and `step.problem` in a forecast. */
  readonly prediction?: WritePrediction
}

export interface StepContext {
  readonly api: ApiClient
  readonly deps: WritesDependencies
  readonly getSchema: SchemaLookup
  readonly getReplicasPath: ReplicasPathLookup
  readonly worker: ManifestWorker
  readonly signal: AbortSignal
  /** Limits the admission traces per plan, because each one evaluates the admission configuration. */
  readonly traceBudget: { remaining: number }
}

/** Maximum attempts to read and dry-run the same version of an object that is being modified concurrently. */
const maxReadAttempts = 3

/**
 * Reads the live object, runs the dry run and attributes the changes.
 * @throws AppError `cancelled`
 */
export async function planStep(
  original: PlannedRequest,
  index: number,
  context: StepContext,
): Promise<PlannedStep> {
  const { api } = context
  const knownError = original.knownError ?? findMaskedData(original)
  const { request, outcome } = await previewRequest(
    knownError ? { ...original, knownError } : original,
    context,
  )
  const isScale = parseRequestPath(request)?.subresource === 'scale'
  const live = withDefaultReplicas(redactObject(outcome.live, request))
  const result = withDefaultReplicas(redactObject(outcome.result, request))
  const desired = getRedactedDesired(request, outcome.live)
  const changes =
    result === null ? [] : await computeChanges(request, { live, result, desired, outcome }, context)
  const { problem } = outcome
  const conflicts = [
    ...(problem === undefined ? [] : parseConflicts(problem, desired, live)),
    ...(outcome.conflicts ?? []),
    ...(request.conflicts ?? []).map(item => ({
      ...item,
      field: formatPath(item.path),
      ...formatConflictValues(desired, live, item.path),
    })),
  ]
  const reportedImmutable = problem === undefined ? [] : parseImmutableErrors(problem, live, desired)
  // Trust a successful dry run. Some fields are mutable in certain states, like a suspended Job's template.
  const isUpdate = request.method === 'PUT' || request.method === 'PATCH'
  const predictedImmutable = isUpdate && result === null ? findImmutableChanges(live, desired) : []
  const immutableChanges = [
    ...predictedImmutable,
    ...reportedImmutable.filter(
      ({ field }) => !predictedImmutable.some(item => item.field.startsWith(field)),
    ),
  ]
  const position = await locateError(request, problem)
  const finalRequest = outcome.forcedFields === undefined ? request : withForce(request, outcome.forcedFields)
  return {
    request: finalRequest,
    live: outcome.live,
    result: outcome.result,
    scaleTarget: isScale ? await readIfAllowed(api, { ref: request.ref }, context.signal) : null,
    replicasPath: isScale && request.ref ? await context.getReplicasPath(request.ref.resource) : null,
    step: {
      index,
      context: api.context,
      ref: request.ref,
      kind: request.kind,
      title: request.title,
      method: methodOf(request),
      path: `${finalRequest.path}${formatQuery(finalRequest)}`,
      body: formatBody(request),
      live,
      result,
      changes,
      immutableChanges,
      conflicts,
      warnings: [...(request.warnings ?? []), ...redactMessages(outcome.warnings, request, outcome.live)],
      ...(problem === undefined
        ? {}
        : {
            problem: redactError(summarizeError(problem, conflicts, immutableChanges), request, outcome.live),
          }),
      ...(position === undefined ? {} : { position }),
      hasDryRun: outcome.hasDryRun,
      isDryRunRejected: outcome.isDryRunRejected === true,
      isStatusIgnored: request.isStatusIgnored === true,
      isOwnershipOnly: request.isOwnershipOnly === true,
      isUnchanged: isUnchanged(request, outcome, changes.length),
      dependsOn: request.dependsOn ?? [],
    },
  }
}

/** Defaults a Scale's `spec.replicas` to 0, because the API server omits a zero value. */
function withDefaultReplicas(object: KubeObject | null): KubeObject | null {
  if (object?.kind !== 'Scale' || object.apiVersion !== 'autoscaling/v1') return object
  return { ...object, spec: { replicas: valueAt(object, ['spec', 'replicas']) ?? 0 } }
}

/** Runs the dry run, and repeats it if the request must also clear old Secret values from an annotation. */
async function previewRequest(
  original: PlannedRequest,
  context: StepContext,
): Promise<{ readonly request: PlannedRequest; readonly outcome: PreviewOutcome }> {
  const outcome = await runDryRun(original, context)
  if (!isSecretRequest(original) || original.method === 'DELETE') return { request: original, outcome }
  const { live, isDryRunRejected } = outcome
  const result =
    live !== null && isDryRunRejected
      ? predictSecret(original, live, getDesiredObject(original, live))
      : outcome.result
  const request = result === null ? original : withoutOldSecretValues(original, live, result)
  return { request, outcome: request === original ? outcome : await runDryRun(request, context) }
}

interface PreviewOutcome extends DryRunResult {
  readonly isDryRunRejected?: boolean
  readonly live: KubeObject | null
  readonly hasDryRun: boolean
  readonly problem?: AppErrorBody
  /** The conflicts that a forced apply would override. */
  readonly conflicts?: readonly FieldConflict[]
  readonly forcedFields?: readonly string[]
}

function dependsOnLive({ buildDryRun, refreshBody }: PlannedRequest): boolean {
  return buildDryRun !== undefined || refreshBody !== undefined
}

/** Builds the request to dry-run against the current live object. */
export function toPreviewRequest(request: PlannedRequest, live: KubeObject | null): PlannedRequest {
  if (live === null) return request
  const body = request.refreshBody?.(live)
  return { ...request, ...(body === undefined ? {} : { body }), ...request.buildDryRun?.(live) }
}

function withForce(request: PlannedRequest, forcedFields: readonly string[]): PlannedRequest {
  return { ...request, forcedFields, query: { ...request.query, force: true } }
}

async function runDryRun(request: PlannedRequest, context: StepContext): Promise<PreviewOutcome> {
  const { api, deps, signal } = context
  const notPreviewed = { result: null, warnings: [], hasDryRun: false }
  const isReadDeferred = request.isRewrite === true && request.dryRun === 'none'
  let live = isReadDeferred ? null : await readIfAllowed(api, request, signal)
  if (request.knownError !== undefined) return { ...notPreviewed, live, problem: request.knownError }
  if (request.dryRun === 'none') return { ...notPreviewed, live }
  const dryRunWithRetries = async (current: KubeObject | null): Promise<DryRunResult> => {
    for (let retriesLeft = maxVersionRetries; ; retriesLeft--) {
      try {
        return await sendDryRun(api, toPreviewRequest(request, current), deps, signal)
      } catch (error) {
        // Rebuild the request from the latest object.
        if (retriesLeft <= 0 || !isVersionConflict(error) || !dependsOnLive(request)) throw error
        current = await readIfAllowed(api, request, signal)
        live = current
      }
    }
  }
  try {
    let dryRun = await dryRunWithRetries(live)
    for (let attempt = 1; attempt < maxReadAttempts && hasNewerVersion(live, dryRun.result); attempt++) {
      live = await readIfAllowed(api, request, signal)
      if (!hasNewerVersion(live, dryRun.result)) break
      dryRun = await dryRunWithRetries(live)
    }
    return { ...dryRun, live, hasDryRun: true }
  } catch (error) {
    if (!isAppError(error) || isCanceled(error)) throw error
    const { body } = error
    const desired = getRedactedDesired(request, live)
    const conflicts = parseConflicts(body, desired, redactObject(live, request))
    if (request.forcedFields === undefined && canForce(request, conflicts)) {
      const forcedFields = conflicts.map(({ field }) => field)
      const forcedOutcome = await runDryRun(withForce(request, forcedFields), context)
      const otherConflicts = conflicts.filter(conflict => !isOwnConflict(request, conflict))
      return { ...forcedOutcome, forcedFields, conflicts: otherConflicts }
    }
    if (isDryRunRejection(body)) {
      const warning = `Cannot preview this change because the dry run was rejected: ${body.message}`
      return { ...notPreviewed, live, warnings: [warning], isDryRunRejected: true }
    }
    if (body.reason === 'NoDryRun') return { ...notPreviewed, live, warnings: [body.message] }
    // An earlier step creates the missing dependency.
    if (body.kind === 'gone' && (request.dependsOn ?? []).length > 0) {
      const warning = 'No dry run is possible because this request depends on earlier requests.'
      return { ...notPreviewed, live, warnings: [warning] }
    }
    return { ...notPreviewed, live, warnings: body.warnings ?? [], hasDryRun: true, problem: body }
  }
}

function canForce(request: PlannedRequest, conflicts: readonly FieldConflict[]): boolean {
  if (conflicts.length === 0 || request.force === undefined) return false
  return request.force || conflicts.every(conflict => isOwnConflict(request, conflict))
}

/** The server patches the latest version, which may be newer than the one that was read. */
function hasNewerVersion(live: KubeObject | null, result: KubeObject | null): boolean {
  if (live === null || result === null) return false
  return live.metadata.resourceVersion !== result.metadata.resourceVersion
}

async function computeChanges(
  request: PlannedRequest,
  preview: { live: KubeObject | null; result: KubeObject; desired: unknown; outcome: PreviewOutcome },
  context: StepContext,
): Promise<PlanStep['changes']> {
  const { live, result, desired, outcome } = preview
  // A subresource can return a different kind than its parent.
  if (live !== null && live.kind !== result.kind) return []
  const attribution = {
    desired,
    isFullObject: request.method === 'PUT' || request.method === 'POST',
    droppedFields: request.droppedFields ?? [],
    manager: String(request.query?.fieldManager ?? ''),
  }
  const schema = await context.getSchema(result)
  const runAttribution = (admission: readonly AdmissionChange[] | null) =>
    context.worker.run(
      'changes',
      [{ live, result, attribution: { ...attribution, admissionChanges: admission } }, schema],
      context.signal,
    )
  const changes = await runAttribution(null)
  const hasUnexplainedChanges = changes.some(
    ({ path }) => path[0] !== 'status' && !isEquivalent(valueAt(desired, path), valueAt(result, path)),
  )
  // Skip the trace for large objects, where speed matters more than attribution.
  if (!hasUnexplainedChanges || isLargeValue(result)) return changes
  const admission = await traceAdmission(request, outcome, desired, getMergeSchema(schema), context)
  return admission === null ? changes : runAttribution(admission)
}

/** Returns the changes made by policies and webhooks, or null if the request is not traced. */
async function traceAdmission(
  request: PlannedRequest,
  { live, result }: PreviewOutcome,
  desired: unknown,
  schema: MergeSchema,
  { api, deps, signal, traceBudget }: StepContext,
): Promise<readonly AdmissionChange[] | null> {
  const { ref } = request
  const isSubresource = (parseRequestPath(request)?.subresource ?? '') !== ''
  if (ref === null || result === null || isSubresource) return null
  if (isSecretRequest(request) || traceBudget.remaining <= 0) return null
  traceBudget.remaining--
  try {
    const object = live === null ? desired : toAdmissionInput(live, result, desired, schema)
    if (object === null) return null
    const params = { object: object as KubeObject, old: live, stored: result, ref }
    return await deps.getAdmissionChanges(api, params, signal)
  } catch (error) {
    // Attribution is optional. The changes are still reported without it.
    if (isAppError(error) && !signal.aborted) return null
    throw error
  }
}

/** Applies the requested changes to the live object, which gives the input to admission. */
function toAdmissionInput(
  live: KubeObject,
  result: KubeObject,
  desired: unknown,
  schema: MergeSchema,
): unknown {
  const requestedChanges = listChanges(compare(live, result, { schema })).flatMap(
    (change): readonly Change[] => {
      const after = valueAt(desired, change.path) ?? undefined
      if (change.kind === 'moved') return [change]
      if (change.kind === 'removed') return after === undefined ? [change] : []
      return after === undefined ? [] : [{ ...change, after }]
    },
  )
  return applyChanges(live, requestedChanges, schema)
}

/** Returns the requested object. For a JSON patch, that is the patched live object. */
function getDesiredObject(request: PlannedRequest, live: KubeObject | null): unknown {
  const { body, contentType, requestedObject: desired } = request
  if (contentType === 'application/json-patch+json' && live !== null && typeof body === 'string') {
    const operations = tryParseJsonExact(body)
    const patched = Array.isArray(operations) ? applyJsonPatch(live as unknown as Json, operations) : null
    if (patched?.type === 'patched') return patched.document
  }
  return desired ?? parseRequestBody(request)
}

function getRedactedDesired(request: PlannedRequest, live: KubeObject | null): unknown {
  const desired = getDesiredObject(request, live)
  if (!isMapping(desired)) return null
  return isSecretRequest(request)
    ? mergeStringData(maskSecrets(desired as unknown as KubeObject, true))
    : maskSecrets(desired)
}

/** The API server merges `stringData` into `data`. */
function mergeStringData({ stringData, ...secret }: KubeObject): unknown {
  if (!isMapping(stringData)) return secret
  return { ...secret, data: { ...(isMapping(secret.data) ? secret.data : {}), ...stringData } }
}

/** Whether neither values nor field ownership would change. */
function isUnchanged(
  request: PlannedRequest,
  { live, result, problem }: PreviewOutcome,
  changeCount: number,
): boolean {
  if (request.isAlwaysSent === true || problem !== undefined || live === null || result === null) return false
  if (changeCount > 0 || live.kind !== result.kind) return false
  // Some annotations are excluded from the list of changes.
  if (compare(live.metadata.annotations, result.metadata.annotations).type !== 'same') return false
  return live.metadata.resourceVersion === result.metadata.resourceVersion && hasSameOwners(live, result)
}

/** Compares managedFields, ignoring timestamps. */
function hasSameOwners(live: KubeObject, result: KubeObject): boolean {
  // For an object without managedFields, a dry run adds a manager that is never stored.
  const hasNoManagers = (live.metadata.managedFields ?? []).length === 0
  const serializeOwners = ({ metadata }: KubeObject): string =>
    (metadata.managedFields ?? [])
      .filter(({ manager }) => !hasNoManagers || manager !== 'before-first-apply')
      .map(({ time: _time, ...entry }) => JSON.stringify(entry))
      .toSorted()
      .join('\n')
  return serializeOwners(live) === serializeOwners(result)
}

function methodOf({ method }: PlannedRequest): PlanStep['method'] {
  return method === 'HEAD' || method === 'OPTIONS' ? 'GET' : method
}

export function getErrorField(problem: AppErrorBody | undefined): string | undefined {
  return /^[\w.[\]"=/-]+(?=:)/.exec(problem?.causes?.[0] ?? '')?.[0]
}

/** The position of the error's field, or of the document. Undefined for API errors without a field. */
async function locateError(
  { position, locateField, knownError }: PlannedRequest,
  problem: AppErrorBody | undefined,
): Promise<PlanStep['position']> {
  const field = getErrorField(problem)
  if (field !== undefined) return (await locateField?.(field)) ?? position
  return problem === knownError ? position : undefined
}

/** Replaces long conflict and immutability errors with a summary and a suggested fix. */
function summarizeError(
  problem: AppErrorBody,
  conflicts: readonly FieldConflict[],
  immutable: PlanStep['immutableChanges'],
): AppErrorBody {
  if (conflicts.length > 0 && problem.status === 409) {
    const managers = [...new Set(conflicts.flatMap(item => item.managers))].join(', ')
    const fields = conflicts.length === 1 ? `${conflicts[0]?.field} is` : `${conflicts.length} fields are`
    return {
      ...problem,
      message: `${fields} managed by ${managers}. To resolve the conflict, take ownership (force conflicts), keep the live values, or release ownership.`,
    }
  }
  if (immutable.length > 0) {
    const fields = immutable.map(({ field }) => field).join(', ')
    // The server's message includes the entire rejected value.
    const shorten = (text: string): string =>
      text.replace(/Invalid value: .{200,}: (?=field is immutable)/, '')
    const causes = (problem.causes ?? [problem.message]).map(shorten)
    return {
      ...problem,
      causes,
      message: `Cannot change immutable fields: ${fields}. Revert the change, or delete and recreate the object. API server response: ${causes.join('; ')}`,
    }
  }
  return problem
}
