import type { ApiClient } from '#main/cluster/api/index.ts'
import { applyJsonPatch } from '#shared/apiserver/patch/jsonPatch.ts'
import {
  applyChanges,
  type Change,
  compare,
  changesOf as objectChanges,
  type Shape,
} from '#shared/diff/index.ts'
import { type AppErrorBody, isAppError, isCancelled } from '#shared/errors/index.ts'
import type { FieldConflict, PlanStep } from '#shared/ipc/index.ts'
import { formatPath, isMapping, type Json, type KubeObject, tryParseExact } from '#shared/kube/index.ts'
import type { AdmissionChange, PlannedRequest, WritesSources } from '../types.ts'
import { shapeFor } from '../work/jobs.ts'
import { isLargeValue, type Work } from '../work/work.ts'
import { type Asked, askDryRun, isDryRunRejection, readIfAllowed } from './ask.ts'
import { isSame } from './changes.ts'
import { conflictsOf, isOwnConflict, isVersionConflict, maxVersionRetries, sides } from './conflicts.ts'
import { valueAt } from './fields.ts'
import { immutableChanges, refusedChanges } from './immutable.ts'
import { expectedSecret, withoutOldSecretValues } from './lastApplied.ts'
import { bodyOf, placeOfRequest } from './place.ts'
import type { SchemaOf } from './schemas.ts'
import { isOfSecret, shownBody, shownObject } from './shown.ts'

/** A step and its unredacted data, which must stay in the main process. */
export interface PlannedStep {
  readonly step: PlanStep
  readonly request: PlannedRequest
  /** The object at the time of the dry run. */
  readonly live: KubeObject | null
  readonly result: KubeObject | null
  /** The workload, if the request writes its scale subresource. */
  readonly parent: KubeObject | null
}

export interface StepSources {
  readonly api: ApiClient
  readonly sources: WritesSources
  readonly schemaOf: SchemaOf
  readonly work: Work
  readonly signal: AbortSignal
  /**
   * Limits the admission traces per plan, because each one reads and evaluates the admission configuration.
   */
  readonly traces: { left: number }
}

/** Attempts to get a read and a dry run without a concurrent write between them. */
const readings = 3

/**
 * Reads the live object, runs the dry run and attributes the changes.
 * @throws AppError `cancelled`
 */
export async function planStep(
  original: PlannedRequest,
  index: number,
  asking: StepSources,
): Promise<PlannedStep> {
  const { api, sources } = asking
  const { request, seen } = await preview(original, asking)
  const isScale = placeOfRequest(request)?.subresource === 'scale'
  const live = withReplicas(shownObject(seen.live, request, sources))
  const result = withReplicas(shownObject(seen.result, request, sources))
  const intent = shownIntent(request, seen.live, sources)
  const changes = result === null ? [] : await changesOf(request, { live, result, intent, seen }, asking)
  const { problem } = seen
  const conflicts = [
    ...(problem === undefined ? [] : conflictsOf(problem, intent, live)),
    ...(seen.conflicts ?? []),
    ...(request.conflicts ?? []).map(each => ({
      ...each,
      field: formatPath(each.path),
      ...sides(intent, live, each.path),
    })),
  ]
  const refused = problem === undefined ? [] : refusedChanges(problem, live, intent)
  // Trust a successful dry run. Some fields are mutable in certain states, like a suspended Job's template.
  const isUpdate = request.method === 'PUT' || request.method === 'PATCH'
  const known = isUpdate && result === null ? immutableChanges(live, intent) : []
  const immutable = [
    ...known,
    ...refused.filter(({ field }) => !known.some(each => each.field.startsWith(field))),
  ]
  const at = await placeInText(request, problem)
  return {
    request: seen.takes === undefined ? request : forced(request, seen.takes),
    live: seen.live,
    result: seen.result,
    parent: isScale ? await readIfAllowed(api, { ref: request.ref }, asking.signal) : null,
    step: {
      ...{ index, context: api.context, ref: request.ref, kind: request.kind, title: request.title },
      method: methodOf(request),
      path: pathWithQuery(seen.takes === undefined ? request : forced(request, seen.takes)),
      body: shownBody(request, sources),
      ...{ live, result, changes, immutable },
      conflicts,
      warnings: [...(request.warnings ?? []), ...seen.warnings],
      ...(problem === undefined ? {} : { problem: worded(problem, conflicts, immutable) }),
      ...(at === undefined ? {} : { at }),
      isPreviewed: seen.isPreviewed,
      isDryRunRejected: seen.isDryRunRejected === true,
      isStatusIgnored: request.isStatusIgnored === true,
      isOwnershipOnly: request.isOwnershipOnly === true,
      isUnchanged: isUnchanged(request, seen, changes.length),
      after: request.after ?? [],
    },
  }
}

/** The API server omits `spec.replicas` from a Scale when the value is 0. */
function withReplicas(object: KubeObject | null): KubeObject | null {
  if (object?.kind !== 'Scale' || object.apiVersion !== 'autoscaling/v1') return object
  return { ...object, spec: { replicas: valueAt(object, ['spec', 'replicas']) ?? 0 } }
}

/** Runs the dry run, and repeats it if the request must also clear old Secret values from an annotation. */
async function preview(
  original: PlannedRequest,
  asking: StepSources,
): Promise<{ readonly request: PlannedRequest; readonly seen: Seen }> {
  const seen = await look(original, asking)
  if (!isOfSecret(original, asking.sources) || original.method === 'DELETE')
    return { request: original, seen }
  const { live, isDryRunRejected } = seen
  const result =
    live !== null && isDryRunRejected ? expectedSecret(original, live, intentOf(original, live)) : seen.result
  const request = result === null ? original : withoutOldSecretValues(original, live, result)
  return { request, seen: request === original ? seen : await look(request, asking) }
}

interface Seen extends Asked {
  readonly isDryRunRejected?: boolean
  readonly live: KubeObject | null
  readonly isPreviewed: boolean
  readonly problem?: AppErrorBody
  /** The conflicts that a forced apply would override. */
  readonly conflicts?: readonly FieldConflict[]
  readonly takes?: readonly string[]
}

function isForLive({ preview, renewed }: PlannedRequest): boolean {
  return preview !== undefined || renewed !== undefined
}

/** Builds the request to dry-run against the current live object. */
function asShown(request: PlannedRequest, live: KubeObject | null): PlannedRequest {
  if (live === null) return request
  const body = request.renewed?.(live)
  return { ...request, ...(body === undefined ? {} : { body }), ...request.preview?.(live) }
}

/** Forces ownership of the given fields. */
function forced(request: PlannedRequest, takes: readonly string[]): PlannedRequest {
  return { ...request, takes, query: { ...request.query, force: true } }
}

async function look(request: PlannedRequest, asking: StepSources): Promise<Seen> {
  const { api, sources, signal } = asking
  const none = { result: null, warnings: [], isPreviewed: false }
  let live = await readIfAllowed(api, request, signal)
  if (request.problem !== undefined) return { ...none, live, problem: request.problem }
  if (request.dryRun === 'none') return { ...none, live }
  const askFor = async (seen: KubeObject | null): Promise<Asked> => {
    for (let left = maxVersionRetries; ; left--) {
      try {
        return await askDryRun(api, asShown(request, seen), sources, signal)
      } catch (error) {
        // Rebuild the request from the latest object.
        if (left <= 0 || !isVersionConflict(error) || !isForLive(request)) throw error
        seen = await readIfAllowed(api, request, signal)
        live = seen
      }
    }
  }
  try {
    let asked = await askFor(live)
    for (let reading = 1; reading < readings && isOvertaken(live, asked.result); reading++) {
      live = await readIfAllowed(api, request, signal)
      if (!isOvertaken(live, asked.result)) break
      asked = await askFor(live)
    }
    return { ...asked, live, isPreviewed: true }
  } catch (error) {
    if (!isAppError(error) || isCancelled(error)) throw error
    const { body } = error
    const conflicts = conflictsOf(
      body,
      shownIntent(request, live, sources),
      shownObject(live, request, sources),
    )
    if (request.takes === undefined && mayTake(request, conflicts)) {
      const takes = conflicts.map(({ field }) => field)
      const taken = await look(forced(request, takes), asking)
      return {
        ...taken,
        takes,
        conflicts: conflicts.filter(conflict => !isOwnConflict(request, conflict)),
      }
    }
    if (isDryRunRejection(body)) {
      const warning = `Cannot preview this change because the dry run was rejected: ${body.message}`
      return { ...none, live, warnings: [warning], isDryRunRejected: true }
    }
    if (body.reason === 'NoDryRun') return { ...none, live, warnings: [body.message] }
    // An earlier step creates the missing dependency.
    if (body.kind === 'gone' && (request.after ?? []).length > 0)
      return {
        ...none,
        live,
        warnings: ['No dry run is possible because this request depends on earlier requests.'],
      }
    return { ...none, live, warnings: body.warnings ?? [], isPreviewed: true, problem: body }
  }
}

function mayTake(request: PlannedRequest, conflicts: readonly FieldConflict[]): boolean {
  if (conflicts.length === 0 || request.force === undefined) return false
  return request.force || conflicts.every(conflict => isOwnConflict(request, conflict))
}

/** The server patches the latest version, which may be newer than the one that was read. */
function isOvertaken(live: KubeObject | null, result: KubeObject | null): boolean {
  if (live === null || result === null) return false
  return live.metadata.resourceVersion !== result.metadata.resourceVersion
}

async function changesOf(
  request: PlannedRequest,
  {
    live,
    result,
    intent,
    seen,
  }: { live: KubeObject | null; result: KubeObject; intent: unknown; seen: Seen },
  asking: StepSources,
): Promise<PlanStep['changes']> {
  // A subresource can return a different kind than its parent.
  if (live !== null && live.kind !== result.kind) return []
  const attribution = {
    intent,
    isWhole: request.method === 'PUT' || request.method === 'POST',
    dropped: request.dropped ?? [],
    manager: String(request.query?.fieldManager ?? ''),
  }
  const schema = await asking.schemaOf(result)
  const told = (admission: readonly AdmissionChange[] | null) =>
    asking.work.run(
      { type: 'changes', live, result, attribution: { ...attribution, admission }, schema },
      asking.signal,
    )
  const changes = await told(null)
  const isOpen = changes.some(
    ({ path }) => path[0] !== 'status' && !isSame(valueAt(intent, path), valueAt(result, path)),
  )
  // Skip the trace for large objects, where speed matters more than attribution.
  if (!isOpen || isLargeValue(result)) return changes
  const admission = await admissionOf(request, seen, intent, shapeFor(schema), asking)
  return admission === null ? changes : told(admission)
}

/** Returns the changes made by policies and webhooks, or null if the request is not traced. */
async function admissionOf(
  request: PlannedRequest,
  { live, result }: Seen,
  intent: unknown,
  shape: Shape,
  { api, sources, signal, traces }: StepSources,
): Promise<readonly AdmissionChange[] | null> {
  const { ref } = request
  const isSubresource = (placeOfRequest(request)?.subresource ?? '') !== ''
  if (ref === null || result === null || isSubresource || isOfSecret(request, sources) || traces.left <= 0)
    return null
  traces.left--
  try {
    const object = live === null ? intent : askedFor(live, result, intent, shape)
    if (object === null) return null
    return await sources.admissionOf(
      api,
      { object: object as KubeObject, old: live, stored: result, ref },
      signal,
    )
  } catch (error) {
    // Attribution is optional. The changes are still reported without it.
    if (isAppError(error) && !signal.aborted) return null
    throw error
  }
}

/** Applies the requested changes to the live object, which gives the input to admission. */
function askedFor(live: KubeObject, result: KubeObject, intent: unknown, shape: Shape): unknown {
  const asked = objectChanges(compare(live, result, { shape })).flatMap((change): readonly Change[] => {
    const after = valueAt(intent, change.path) ?? undefined
    if (change.kind === 'moved') return [change]
    if (change.kind === 'removed') return after === undefined ? [change] : []
    return after === undefined ? [] : [{ ...change, after }]
  })
  return applyChanges(live, asked, shape)
}

/** Returns the requested object. For a JSON patch, that is the patched live object. */
function intentOf(request: PlannedRequest, live: KubeObject | null): unknown {
  const { body, contentType, intent } = request
  if (contentType === 'application/json-patch+json' && live !== null && typeof body === 'string') {
    const steps = tryParseExact(body)
    const patched = Array.isArray(steps) ? applyJsonPatch(live as unknown as Json, steps) : null
    if (patched?.type === 'patched') return patched.document
  }
  return intent ?? bodyOf(request)
}

function shownIntent(request: PlannedRequest, live: KubeObject | null, sources: WritesSources): unknown {
  const intent = intentOf(request, live)
  if (!isMapping(intent)) return null
  return isOfSecret(request, sources)
    ? shownSecret(sources.maskSecret(intent as unknown as KubeObject))
    : intent
}

/** The API server merges `stringData` into `data`. */
function shownSecret({ stringData, ...secret }: KubeObject): unknown {
  if (!isMapping(stringData)) return secret
  return { ...secret, data: { ...(isMapping(secret.data) ? secret.data : {}), ...stringData } }
}

/** Whether neither values nor field ownership would change. */
function isUnchanged(request: PlannedRequest, { live, result, problem }: Seen, changes: number): boolean {
  if (request.isAlwaysSent === true || problem !== undefined || live === null || result === null) return false
  if (changes > 0 || live.kind !== result.kind) return false
  // Some annotations are excluded from the list of changes.
  if (compare(live.metadata.annotations, result.metadata.annotations).type !== 'same') return false
  return live.metadata.resourceVersion === result.metadata.resourceVersion && hasSameOwners(live, result)
}

/** Compares managedFields, ignoring timestamps. */
function hasSameOwners(live: KubeObject, result: KubeObject): boolean {
  // For an object without managedFields, a dry run adds a manager that is never stored.
  const isNew = (live.metadata.managedFields ?? []).length === 0
  const textOf = ({ metadata }: KubeObject): string =>
    (metadata.managedFields ?? [])
      .filter(({ manager }) => !isNew || manager !== 'before-first-apply')
      .map(({ time: _time, ...entry }) => JSON.stringify(entry))
      .toSorted()
      .join('\n')
  return textOf(live) === textOf(result)
}

function methodOf({ method }: PlannedRequest): PlanStep['method'] {
  return method === 'HEAD' || method === 'OPTIONS' ? 'GET' : method
}

function pathWithQuery({ path, query = {} }: PlannedRequest): string {
  const parameters = new URLSearchParams()
  for (const [name, value] of Object.entries(query)) parameters.append(name, String(value))
  const text = parameters.toString()
  return text === '' ? path : `${path}?${text}`
}

/**
 * The position of the field that an error names, or of the document. Undefined for API errors without a
 * field.
 */
async function placeInText(
  { at, locate, problem: localProblem }: PlannedRequest,
  problem: AppErrorBody | undefined,
): Promise<PlanStep['at']> {
  const [cause = ''] = problem?.causes ?? []
  const [field = ''] = /^[\w.[\]"=/-]+(?=:)/.exec(cause) ?? []
  if (field !== '') return (await locate?.(field)) ?? at
  return problem === localProblem ? at : undefined
}

/** Replaces long conflict and immutability errors with a summary and a suggested fix. */
function worded(
  problem: AppErrorBody,
  conflicts: readonly FieldConflict[],
  immutable: PlanStep['immutable'],
): AppErrorBody {
  if (conflicts.length > 0 && problem.status === 409) {
    const managers = [...new Set(conflicts.flatMap(each => each.managers))].join(', ')
    const fields = conflicts.length === 1 ? `${conflicts[0]?.field} is` : `${conflicts.length} fields are`
    return {
      ...problem,
      message: `${fields} managed by ${managers}. To resolve the conflict, take ownership (force conflicts), keep the live values, or release ownership.`,
    }
  }
  if (immutable.length > 0) {
    const fields = immutable.map(({ field }) => field).join(', ')
    // The server's message includes the entire rejected value.
    const brief = (text: string): string => text.replace(/Invalid value: .{200,}: (?=field is immutable)/, '')
    const causes = (problem.causes ?? [problem.message]).map(brief)
    return {
      ...problem,
      causes,
      message: `Cannot change immutable fields: ${fields}. Revert the change, or delete and recreate the object. API server response: ${causes.join('; ')}`,
    }
  }
  return problem
}
