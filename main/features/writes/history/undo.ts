import { type ApiClient, resourcePath } from '#main/cluster/api/index.ts'
import { isClientSide, lastAppliedPath } from '#shared/apiserver/apply/kubectl.ts'
import { predictUpdate } from '#shared/apiserver/apply/predict.ts'
import { restoreManagers } from '#shared/apiserver/apply/restore.ts'
import { mapConcurrent } from '#shared/async/index.ts'
import { type MergeResult, mergeThreeWay, withFieldFrom, withValue } from '#shared/diff/index.ts'
import { AppError } from '#shared/errors/index.ts'
import type { Consequence } from '#shared/ipc/index.ts'
import {
  formatPath,
  isScalar,
  type KubeObject,
  type ObjectRef,
  refKey,
  resourceKey,
  withoutManagedFields,
} from '#shared/kube/index.ts'
import { readLive } from '../plan/dryRun.ts'
import { buildOwnershipPatch } from '../plan/ownership.ts'
import type { PlanInput } from '../plan/plans.ts'
import { prepareForRecreate } from '../plan/prepareForRecreate.ts'
import { appFieldManager, formatObjectName, parseRequestPath } from '../plan/request.ts'
import { createSchemaLookup, type SchemaLookup } from '../plan/schemas.ts'
import { buildUpdate } from '../plan/update.ts'
import { getManifestConsequences } from '../text/consequences.ts'
import type { PlannedRequest, WritesDependencies } from '../types.ts'
import { getMergeSchema } from '../work/jobs.ts'
import type { StoredEntry, UndoData } from './writeHistory.ts'

type UndoableEntry = StoredEntry & { readonly ref: ObjectRef; readonly before: UndoData }

interface UndoRequest
  extends Pick<PlannedRequest, 'method' | 'path' | 'query' | 'body' | 'refreshBody' | 'knownError'> {
  readonly verb: string
  readonly warning?: string
  /** The object before and after the undo, unless the undo deletes it or cannot run. */
  readonly change?: { readonly live: KubeObject | null; readonly updated: KubeObject }
}

interface UndoStep {
  readonly ref: ObjectRef
  readonly request: PlannedRequest
  readonly ownershipRequest: PlannedRequest | undefined
  /** The `refKey` of each object that must be restored first. */
  readonly neededKeys: readonly string[]
}

const concurrency = 8
const query = { fieldManager: appFieldManager }

/**
 * Plans the undo of writes in reverse order, against live state. Unrelated later changes are kept.
 * Follow-ups stay last: undoing a restart replaces the Pods, which must read the restored configuration.
 * @throws AppError
 */
export async function planUndo(
  api: ApiClient,
  entries: readonly StoredEntry[],
  deps: WritesDependencies,
  signal: AbortSignal,
): Promise<PlanInput> {
  const getSchema = createSchemaLookup(api)
  const reversed = entries.map(entry => requireUndoable(api, entry)).reverse()
  const ownKeys = new Set(reversed.filter(({ followUpOf }) => !followUpOf).map(({ ref }) => refKey(ref)))
  const getNeededKeys = ({ followUpOf = [] }: StoredEntry): readonly string[] =>
    followUpOf.map(refKey).filter(key => ownKeys.has(key))
  const { own = [], followUps = [] } = Object.groupBy(reversed, entry =>
    getNeededKeys(entry).length > 0 ? 'followUps' : 'own',
  )
  const undoable = [...own, ...followUps]
  const kindOrder = [...new Set(undoable.map(({ kind }) => kind))]
  const undoSteps = await mapConcurrent(undoable, concurrency, async entry => {
    const { ref, kind } = entry
    const undoRequest = await buildUndoRequest(api, entry, getSchema, signal)
    const { verb, warning = '', change, ...requestFields } = undoRequest
    const request: PlannedRequest = {
      ...{ ref, kind, title: `${verb} ${formatObjectName(kind, ref)}`, stage: kindOrder.indexOf(kind) },
      ...{ ...requestFields, contentType: 'application/json', dryRun: 'query', sourceId: entry.id },
    }
    const ownershipRequest = change && (await buildOwnershipUndo(entry, request, change, getSchema))
    return { ref, kind, warning, request, ownershipRequest, neededKeys: getNeededKeys(entry) }
  })
  const warnings = [...Map.groupBy(undoSteps, ({ warning }) => warning)]
    .filter(([text]) => text !== '')
    .map(
      ([text, group]): Consequence => ({
        ...{ severity: 'warning', text, total: group.length },
        refs: group.map(({ kind, ref }) => ({ kind, ref })),
      }),
    )
  // A created object may have gained dependents, so its deletion needs the usual confirmation.
  const deletedRefs = undoSteps.filter(({ request }) => request.method === 'DELETE').map(({ ref }) => ref)
  const refsByResource = [...Map.groupBy(deletedRefs, ({ resource }) => resourceKey(resource)).values()]
  const deletionPredictions = await mapConcurrent(refsByResource, 1, refs =>
    deps.predictDeletion(api.context, refs, signal),
  )
  return {
    title: entries.length === 1 ? `Undo: ${entries[0]?.title}` : `Undo ${entries.length} changes`,
    requests: linkRequests(undoSteps),
    consequences: [...warnings, ...deletionPredictions.flatMap(({ consequences }) => consequences)],
    getConsequences: steps =>
      getManifestConsequences(steps.filter(({ request }) => request.method !== 'DELETE')),
    replan: (ids, replanSignal) => {
      const selected = entries.filter(({ id }) => ids.has(id))
      return planUndo(deps.contexts.get(api.context), selected, deps, replanSignal)
    },
    confirmation:
      deletionPredictions
        .flatMap(({ confirmation }) => confirmation ?? [])
        .sort((a, b) => b.text.length - a.text.length)[0] ?? null,
  }
}

/** Lists the requests of the steps with their dependencies. Follow-ups must be the last steps. */
function linkRequests(steps: readonly UndoStep[]): readonly PlannedRequest[] {
  const allNeededKeys = new Set(steps.flatMap(({ neededKeys }) => neededKeys))
  const indexesByKey = new Map<string, readonly number[]>()
  const requests: PlannedRequest[] = []
  for (const { ref, request, ownershipRequest, neededKeys } of steps) {
    const key = refKey(ref)
    const index = requests.length
    const dependsOn = neededKeys.flatMap(needed => indexesByKey.get(needed) ?? [])
    const isFollowUp = dependsOn.length > 0
    const isOwnershipRestored = ownershipRequest !== undefined
    // A follow-up needs an applied request, even if the object already has its previous values.
    const isAlwaysSent = isOwnershipRestored || allNeededKeys.has(key)
    requests.push({ ...request, dependsOn, isFollowUp, isOwnershipRestored, isAlwaysSent })
    if (isOwnershipRestored) requests.push({ ...ownershipRequest, isFollowUp, dependsOn: [index] })
    indexesByKey.set(key, [...(indexesByKey.get(key) ?? []), index])
  }
  return requests
}

/**
 * Builds a request that returns ownership of the restored fields to their original manager. Otherwise the
 * next `helm upgrade` or server-side apply that changes them would conflict with Gatehouse.
 */
async function buildOwnershipUndo(
  { ref, kind, before: { object, managedFields = [] } }: UndoableEntry,
  request: PlannedRequest,
  change: NonNullable<UndoRequest['change']>,
  getSchema: SchemaLookup,
): Promise<PlannedRequest | undefined> {
  const wasApplied = managedFields.some(
    entry => entry.manager !== appFieldManager && (entry.operation === 'Apply' || isClientSide(entry)),
  )
  if (object === null || !wasApplied || parseRequestPath(request)?.subresource !== '') return undefined
  const mergeSchema = getMergeSchema(await getSchema(object))
  const original = { ...object, metadata: { ...object.metadata, managedFields } }
  const restore = (current: KubeObject): KubeObject =>
    restoreManagers(current, original, appFieldManager, mergeSchema)
  const predicted = predictUpdate({ ...change, manager: appFieldManager, schema: mergeSchema, now: '' })
  if (restore(predicted) === predicted) return undefined
  const title = `restore field ownership of ${formatObjectName(kind, ref)}`
  const path = resourcePath(ref.resource, ref)
  return buildOwnershipPatch({ ...request, title, path, dryRun: 'none' }, predicted, restore)
}

function requireUndoable(api: ApiClient, entry: StoredEntry): UndoableEntry {
  const { ref, before, context, noUndoReason = 'This change cannot be undone.' } = entry
  if (before !== undefined && ref !== null && context === api.context) return { ...entry, ref, before }
  throw new AppError({ kind: 'invalid', reason: 'NoUndo', message: noUndoReason })
}

async function buildUndoRequest(
  api: ApiClient,
  entry: UndoableEntry,
  getSchema: SchemaLookup,
  signal: AbortSignal,
): Promise<UndoRequest> {
  const { ref, path, before } = entry
  const { object, after, uid } = before // The object before and after the write.
  if (entry.method === 'DELETE' && object !== null) return buildRecreateRequest(ref, object)
  const live = await readLive(api, { ref, path }, signal)
  if (live === null || after === null || live.metadata.uid !== uid) {
    const message = `Cannot undo: the object has been deleted${live === null ? '' : ' and recreated'} since this change.`
    return { verb: 'restore', method: 'PUT', path, knownError: { kind: 'gone', reason: 'NoUndo', message } }
  }
  if (object === null) {
    const options = { apiVersion: 'v1', kind: 'DeleteOptions', propagationPolicy: 'Background' }
    const body = JSON.stringify({ ...options, preconditions: { uid } })
    return { verb: 'delete', method: 'DELETE', path: resourcePath(ref.resource, ref), body }
  }
  const mergeSchema = getMergeSchema(await getSchema(live))
  const isStatusWrite = parseRequestPath({ path })?.subresource === 'status'
  const pickWritable = ({ status, metadata, ...rest }: KubeObject) => {
    const { resourceVersion: _version, generation: _generation, ...stableMetadata } = metadata
    return { ...rest, metadata: stableMetadata, ...(isStatusWrite ? { status } : {}) }
  }
  const mergeInput = {
    base: pickWritable(after),
    mine: pickWritable(object),
    theirs: withoutManagedFields(live),
  }
  const { merged, conflicts } = revertMerge({ ...mergeInput, shape: mergeSchema })
  const fields = conflicts.map(conflict => formatPath(conflict.path)).join(', ')
  return {
    ...{ verb: 'restore', method: 'PUT', path, query },
    ...buildUpdate(merged as KubeObject, live, mergeSchema),
    change: { live, updated: merged as KubeObject },
    warning: fields && `Undo will overwrite later changes to these fields: ${fields}.`,
  }
}

/** If the write created a map or list that others later added to, removes only the write's own entries. */
function revertMerge(mergeInput: Parameters<typeof mergeThreeWay>[0]): MergeResult {
  const result = mergeThreeWay(mergeInput)
  const collectionConflict = result.conflicts.find(
    ({ path, mine, theirs }) => mine === undefined && !isScalar(theirs) && typeof path.at(-1) === 'string',
  )
  if (collectionConflict === undefined) return result
  const empty = Array.isArray(collectionConflict.theirs) ? [] : {}
  return revertMerge({ ...mergeInput, mine: withValue(mergeInput.mine, collectionConflict.path, empty) })
}

function buildRecreateRequest(ref: ObjectRef, object: KubeObject): UndoRequest {
  const updated = withFieldFrom(prepareForRecreate(object), object, lastAppliedPath) as KubeObject
  return {
    ...{ verb: 'create', method: 'POST', query },
    path: resourcePath(ref.resource, { namespace: ref.namespace }),
    body: JSON.stringify(updated),
    change: { live: null, updated },
    warning:
      'The object will be recreated with a new UID. Its status and deleted dependents are not restored.',
  }
}
