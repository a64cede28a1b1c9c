import { type ApiClient, resourcePath } from '#main/cluster/api/index.ts'
import { isClientSide, lastAppliedPath } from '#shared/apiserver/apply/kubectl.ts'
import { predictUpdate } from '#shared/apiserver/apply/predict.ts'
import { restoreManagers } from '#shared/apiserver/apply/restore.ts'
import { mapAtOnce } from '#shared/async/index.ts'
import { type Merged, mergeThreeWay } from '#shared/diff/index.ts'
import { AppError } from '#shared/errors/index.ts'
import type { Consequence } from '#shared/ipc/index.ts'
import {
  formatPath,
  isScalar,
  type KubeObject,
  type ObjectRef,
  resourceKey,
  withoutManagedFields,
} from '#shared/kube/index.ts'
import { readLive } from '../plan/ask.ts'
import { asNew } from '../plan/asNew.ts'
import { withFieldFrom, withValue } from '../plan/fields.ts'
import { ownershipPatch } from '../plan/ownership.ts'
import { nameOf, ownManager, placeOfRequest } from '../plan/place.ts'
import type { Wanted } from '../plan/plans.ts'
import { type SchemaOf, schemasOf } from '../plan/schemas.ts'
import { updateTo } from '../plan/update.ts'
import { consequencesOf } from '../text/consequences.ts'
import type { PlannedRequest, WritesSources } from '../types.ts'
import { shapeFor } from '../work/jobs.ts'
import type { Before, StoredEntry } from './journal.ts'

type Undoable = StoredEntry & { readonly ref: ObjectRef; readonly before: Before }

interface Undone extends Pick<PlannedRequest, 'method' | 'path' | 'query' | 'body' | 'renewed' | 'problem'> {
  readonly verb: string
  readonly warning?: string
  /** The object before and after the undo, unless the undo deletes it or cannot run. */
  readonly change?: { readonly live: KubeObject | null; readonly updated: KubeObject }
}

const readAtOnce = 8
const query = { fieldManager: ownManager }

/**
 * Plans the undo of writes in reverse order, against live state. Unrelated later changes are kept.
 * @throws AppError
 */
export async function inverseOf(
  api: ApiClient,
  entries: readonly StoredEntry[],
  sources: WritesSources,
  signal: AbortSignal,
): Promise<Wanted> {
  const schemaOf = schemasOf(api)
  const undoable = entries.map(entry => undoableIn(api, entry)).reverse()
  const kinds = [...new Set(undoable.map(({ kind }) => kind))]
  const undone = await mapAtOnce(undoable, readAtOnce, async entry => {
    const { ref, kind } = entry
    const { verb, warning = '', change, ...sent } = await undo(api, entry, schemaOf, signal)
    const request: PlannedRequest = {
      ...{ ref, kind, title: `${verb} ${nameOf(kind, ref)}`, stage: kinds.indexOf(kind) },
      ...{ ...sent, contentType: 'application/json', dryRun: 'query', origin: entry.id },
    }
    const ownership = change && (await ownershipUndo(entry, request, change, schemaOf))
    return { ref, kind, warning, request, ownership }
  })
  const requests: PlannedRequest[] = []
  for (const { request, ownership } of undone) {
    if (ownership === undefined) requests.push(request)
    else
      requests.push(
        { ...request, isOwnershipRestored: true, isAlwaysSent: true },
        { ...ownership, after: [requests.length] },
      )
  }
  const warnings = [...Map.groupBy(undone, ({ warning }) => warning)]
    .filter(([text]) => text !== '')
    .map(
      ([text, all]): Consequence => ({
        ...{ severity: 'warning', text, total: all.length },
        refs: all.map(({ kind, ref }) => ({ kind, ref })),
      }),
    )
  // A created object may have gained dependents, so its deletion needs the usual confirmation.
  const deleted = undone.filter(({ request }) => request.method === 'DELETE').map(({ ref }) => ref)
  const byKind = [...Map.groupBy(deleted, ({ resource }) => resourceKey(resource)).values()]
  const deletions = await mapAtOnce(byKind, 1, refs => sources.deletionOf(api.context, refs, signal))
  return {
    title: entries.length === 1 ? `Undo: ${entries[0]?.title}` : `Undo ${entries.length} changes`,
    requests,
    consequences: [...warnings, ...deletions.flatMap(({ consequences }) => consequences)],
    consequencesOf: steps => consequencesOf(steps.filter(({ request }) => request.method !== 'DELETE')),
    again: (ids, later) =>
      inverseOf(
        sources.contexts.get(api.context),
        entries.filter(({ id }) => ids.has(id)),
        sources,
        later,
      ),
    typed:
      deletions.flatMap(({ typed }) => typed ?? []).sort((a, b) => b.text.length - a.text.length)[0] ?? null,
  }
}

/**
 * Returns restored fields to the tool that applied them. Otherwise they would belong to Gatehouse, and the next
 * `helm upgrade` or server-side apply that changes one would fail with a conflict.
 */
async function ownershipUndo(
  { ref, kind, before: { object, managedFields = [] } }: Undoable,
  request: PlannedRequest,
  change: NonNullable<Undone['change']>,
  schemaOf: SchemaOf,
): Promise<PlannedRequest | undefined> {
  const wasApplied = managedFields.some(
    entry => entry.manager !== ownManager && (entry.operation === 'Apply' || isClientSide(entry)),
  )
  if (object === null || !wasApplied || placeOfRequest(request)?.subresource !== '') return undefined
  const shape = shapeFor(await schemaOf(object))
  const original = { ...object, metadata: { ...object.metadata, managedFields } }
  const restore = (current: KubeObject): KubeObject => restoreManagers(current, original, ownManager, shape)
  const predicted = predictUpdate({ ...change, manager: ownManager, shape, now: '' })
  if (restore(predicted) === predicted) return undefined
  const title = `restore field ownership of ${nameOf(kind, ref)}`
  return ownershipPatch(
    { ...request, title, path: resourcePath(ref.resource, ref), dryRun: 'none' },
    predicted,
    restore,
  )
}

function undoableIn(api: ApiClient, entry: StoredEntry): Undoable {
  const { ref, before, context, noUndo = 'This change cannot be undone.' } = entry
  if (before !== undefined && ref !== null && context === api.context) return { ...entry, ref, before }
  throw new AppError({ kind: 'invalid', reason: 'NoUndo', message: noUndo })
}

async function undo(
  api: ApiClient,
  entry: Undoable,
  schemaOf: SchemaOf,
  signal: AbortSignal,
): Promise<Undone> {
  const { ref, path, before } = entry
  const { object, after, uid } = before
  if (entry.method === 'DELETE' && object !== null) return remaking(ref, object)
  const live = await readLive(api, { ref, path }, signal)
  if (live === null || after === null || live.metadata.uid !== uid) {
    const message = `Cannot undo: the object has been deleted${live === null ? '' : ' and recreated'} since this change.`
    return { verb: 'restore', method: 'PUT', path, problem: { kind: 'gone', reason: 'NoUndo', message } }
  }
  if (object === null) {
    const options = { apiVersion: 'v1', kind: 'DeleteOptions', propagationPolicy: 'Background' }
    const body = JSON.stringify({ ...options, preconditions: { uid } })
    return { verb: 'delete', method: 'DELETE', path: resourcePath(ref.resource, ref), body }
  }
  const shape = shapeFor(await schemaOf(live))
  const isOfStatus = placeOfRequest({ path })?.subresource === 'status'
  const written = ({ status, metadata, ...rest }: KubeObject) => {
    const { resourceVersion: _version, generation: _generation, ...kept } = metadata
    return { ...rest, metadata: kept, ...(isOfStatus ? { status } : {}) }
  }
  const sides = { base: written(after), mine: written(object), theirs: withoutManagedFields(live) }
  const { merged, conflicts } = takenBack({ ...sides, shape })
  const fields = conflicts.map(conflict => formatPath(conflict.path)).join(', ')
  return {
    ...{ verb: 'restore', method: 'PUT', path, query },
    ...updateTo(merged as KubeObject, live, shape),
    change: { live, updated: merged as KubeObject },
    warning: fields && `Undo will overwrite later changes to these fields: ${fields}.`,
  }
}

/** If the write created a map or list that others later added to, removes only the write's own entries. */
function takenBack(sides: Parameters<typeof mergeThreeWay>[0]): Merged {
  const found = mergeThreeWay(sides)
  const shared = found.conflicts.find(
    ({ path, mine, theirs }) => mine === undefined && !isScalar(theirs) && typeof path.at(-1) === 'string',
  )
  if (shared === undefined) return found
  return takenBack({
    ...sides,
    mine: withValue(sides.mine, shared.path, Array.isArray(shared.theirs) ? [] : {}),
  })
}

function remaking(ref: ObjectRef, object: KubeObject): Undone {
  const updated = withFieldFrom(asNew(object), object, lastAppliedPath) as KubeObject
  return {
    ...{ verb: 'create', method: 'POST', query },
    path: resourcePath(ref.resource, { namespace: ref.namespace }),
    body: JSON.stringify(updated),
    change: { live: null, updated },
    warning:
      'The object will be recreated with a new UID. Its status and deleted dependents are not restored.',
  }
}
