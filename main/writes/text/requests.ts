import {
  type ApplyConflict,
  clientSideManager,
  migratedFromClientSide,
  predictApply,
  released,
} from '../../../shared/apply/index.ts'
import type { Shape } from '../../../shared/diff/index.ts'
import type { WriteMethod } from '../../../shared/ipc/index.ts'
import { type FieldPath, formatPath, type KubeObject, type ObjectRef } from '../../../shared/kube/index.ts'
import { resourcePath } from '../../api/index.ts'
import { withoutOwners, withoutValue } from '../plan/fields.ts'
import { applyType, nameOf, ownManager } from '../plan/place.ts'
import { changedSince, updateTo } from '../plan/update.ts'
import type { PlannedRequest } from '../types.ts'
import type { Edit } from './edit.ts'
import type { ResolvedKind } from './resolve.ts'

/** How the objects of a text are sent. */
export interface Sending {
  readonly method: Exclude<WriteMethod, { type: 'patch' }>
  readonly fieldValidation: string
}

export interface Document {
  readonly object: KubeObject
  readonly ref: ObjectRef | null
  readonly resolved: ResolvedKind
  readonly namespace: string
  readonly live: KubeObject | null
  readonly shape: Shape
  /** Of an object that was opened for editing and is still there; any other is sent as it is written. */
  readonly edit: Edit | null
  /** Fields that stay as they are; and those of them that are not to be managed any more. */
  readonly left: readonly FieldPath[]
  readonly release: readonly FieldPath[]
}

type Apply = Extract<WriteMethod, { type: 'apply' }>

/**
 * What is sent for one object of a text: one request, and before it one that settles who manages what, where needed.
 * @throws AppError `invalid` for a name that no object can have, `conflict` where an edit was overtaken
 */
export function requestsOf(
  document: Document,
  { method, fieldValidation }: Sending,
): readonly PlannedRequest[] {
  const { object, ref, resolved, namespace, live, edit, shape } = document
  const name = nameOf(object.kind, { namespace, name: object.metadata.name ?? '' })
  const request: PlannedRequest = {
    ...{ ref, kind: object.kind, title: `${method.type} ${name}`, dryRun: 'query' },
    method: method.type === 'create' ? 'POST' : 'PUT',
    path: resourcePath(resolved, method.type === 'create' || ref === null ? { namespace } : ref),
    query: { fieldManager: method.type === 'apply' ? method.manager : ownManager, fieldValidation },
    contentType: 'application/json',
  }
  if (method.type === 'create') return [{ ...request, body: JSON.stringify(object) }]
  if (edit !== null && edit.overtaken.length > 0) throw changedSince(edit.overtaken)
  if (method.type === 'apply') return applying(document, method, request, name)
  if (edit !== null && live !== null) return [{ ...request, ...updateTo(edit.wanted, live, shape) }]
  const metadata = { resourceVersion: live?.metadata.resourceVersion, ...object.metadata }
  return [{ ...request, body: JSON.stringify({ ...object, metadata }) }]
}

function applying(
  { object, live, edit, shape, left, release }: Document,
  { manager, force }: Apply,
  update: PlannedRequest,
  name: string,
): readonly PlannedRequest[] {
  const applied = edit?.applied ?? (left.reduce<unknown>(withoutValue, object) as KubeObject)
  const apply = { ...update, method: 'PATCH', contentType: applyType, body: JSON.stringify(applied) } as const
  if (live === null) return [{ ...apply, force }]
  // What is applied as a file has kubectl's own record taken over, so that what the file dropped goes.
  const owned = (present: KubeObject): KubeObject =>
    released(edit === null ? migratedFromClientSide(present, manager) : present, manager, release)
  const verb =
    release.length > 0 ? 'stop managing fields of' : `take over from ${clientSideManager} the fields of`
  const first = owned(live) === live ? [] : [{ ...owning(update, live, owned), title: `${verb} ${name}` }]
  const after = [...first.keys()]
  if (edit?.applied === null) {
    const put = { ...update, ...updateTo(edit.wanted, live, shape), title: `update ${name}`, after }
    return [...first, { ...put, ...contested(edit.conflicts, force) }]
  }
  if (first.length === 0) return [{ ...apply, force }]
  const predicted = (present: KubeObject, isForced: boolean) =>
    predictApply({ live: owned(present), applied, manager, shape, force: isForced, now: '' })
  const { conflicts } = predicted(live, false)
  const takes = conflicts.map(({ path }) => formatPath(path))
  const foreign = conflicts.filter(({ managers }) => managers.some(each => each !== manager))
  const second: PlannedRequest = {
    ...apply,
    ...contested(foreign, force),
    ...(takes.length === 0 ? {} : { takes, query: { ...apply.query, force: true } }),
    after,
    // No dry run sees what an earlier one did: what comes of both steps is asked about as one update.
    preview: present => ({ ...update, body: JSON.stringify(withoutOwners(predicted(present, true).object)) }),
  }
  return second.problem === undefined ? [...first, second] : [{ ...second, after: [] }]
}

function contested(
  conflicts: readonly ApplyConflict[],
  force: boolean,
): Pick<PlannedRequest, 'conflicts' | 'problem'> {
  if (force || conflicts.length === 0) return { conflicts }
  const message = 'Fields are managed by others.'
  return { conflicts, problem: { kind: 'conflict', status: 409, reason: 'Conflict', message } }
}

/** Changes who manages what and nothing else, on the version of the object that it was worked out for. */
function owning(
  request: PlannedRequest,
  live: KubeObject,
  owned: (present: KubeObject) => KubeObject,
): PlannedRequest {
  const bodyFor = (present: KubeObject): string => {
    const { managedFields = [], resourceVersion } = owned(present).metadata
    return JSON.stringify([
      // To a server an empty list says nothing, and one empty entry that nobody manages anything.
      {
        op: 'replace',
        path: '/metadata/managedFields',
        value: managedFields.length > 0 ? managedFields : [{}],
      },
      { op: 'replace', path: '/metadata/resourceVersion', value: resourceVersion },
    ])
  }
  return {
    ...request,
    method: 'PATCH',
    contentType: 'application/json-patch+json',
    body: bodyFor(live),
    renewed: bodyFor,
    undo: 'none',
    noUndo: 'It changed who manages fields and no value.',
  }
}
