import { type ApiClient, resourcePath } from '#main/cluster/api/index.ts'
import { released } from '#shared/apiserver/apply/owners.ts'
import { mapAtOnce } from '#shared/async/index.ts'
import { AppError, type AppErrorBody, isAppError, isCancelled } from '#shared/errors/index.ts'
import type { Consequence, HandlersOf, Plan } from '#shared/ipc/index.ts'
import { isMapping, type KubeObject, type ObjectRef, refKey, tryParseExact } from '#shared/kube/index.ts'
import { counted } from '#shared/text/index.ts'
import type { DraftHead } from '../drafts/disk.ts'
import type { Drafts } from '../drafts/drafts.ts'
import { readIfAllowed } from '../plan/ask.ts'
import { asNew } from '../plan/asNew.ts'
import { isContained } from '../plan/changes.ts'
import { nameOf, ownManager } from '../plan/place.ts'
import type { Plans, Wanted } from '../plan/plans.ts'
import { type SchemaOf, schemasOf } from '../plan/schemas.ts'
import type { PlannedRequest, WritesSources } from '../types.ts'
import { shapeFor } from '../work/jobs.ts'
import type { Work } from '../work/work.ts'
import { consequencesOf } from './consequences.ts'
import { type PlacedObject, refuseUnreadable } from './documents.ts'
import { keyOf, lookedUpFor, type Ordered, stageOf } from './order.ts'
import { requestsOf, type Sending } from './requests.ts'
import { type ResolvedKind, resolveKinds } from './resolve.ts'
import { hasStatusSubresource, patchesStatus, toStatus } from './status.ts'
import type { Document } from './types.ts'

type Asked = Parameters<HandlersOf<'writes'>['writes.plan']>[0]

interface Parts {
  readonly sources: WritesSources
  readonly plans: Plans
  readonly drafts: Drafts
  readonly work: Work
}

/** A manifest object and its resolved target. */
interface Item extends Ordered {
  readonly placed: PlacedObject
  readonly namespace: string
  readonly problem: AppErrorBody | null
}

interface PlannedDocument {
  readonly item: Item
  readonly requests: readonly PlannedRequest[]
}

const readAtOnce = 8

/**
 * Plans every document of a manifest.
 * @throws AppError if the manifest cannot be parsed
 */
export async function planText(parts: Parts, asked: Asked, signal: AbortSignal): Promise<Plan> {
  const { context, draft } = asked
  const head = draft === null ? null : parts.drafts.find(draft).head
  // Writing only the status leaves the draft open, because it may contain other edits.
  const source = { draft: asked.subresource === undefined ? draft : null }
  return parts.plans.make(context, await wantedOf(parts, asked, head, null, signal), signal, source)
}

/** Plans a JSON patch of the object as it is now. List indexes could mean other items in a later version. */
export async function planPatch(
  { sources, plans }: Pick<Parts, 'sources' | 'plans'>,
  { context, ref, kind, patch }: Parameters<HandlersOf<'writes'>['writes.planPatch']>[0],
  signal: AbortSignal,
): Promise<Plan> {
  const { metadata } = await sources.contexts.get(context).get(ref, signal)
  const operations = tryParseExact(patch)
  const precondition = { op: 'replace', path: '/metadata/resourceVersion', value: metadata.resourceVersion }
  const values = Array.isArray(operations) ? [[precondition, ...operations]] : []
  const request = patchRequest({ ref, kind }, 'json', values, 'Strict')
  const title = `Patch ${request.subject} in ${sources.contextLabel(context)}`
  return plans.make(context, { title, requests: [request], consequencesOf }, signal)
}

const originOf = ({ document, path }: PlacedObject): string => JSON.stringify([document, path])

/** @param only origins of the objects to include, or null for all */
async function wantedOf(
  parts: Parts,
  asked: Asked,
  head: DraftHead | null,
  only: ReadonlySet<string> | null,
  signal: AbortSignal,
): Promise<Wanted> {
  const { sources, work } = parts
  const { context, text, method } = asked
  const api = sources.contexts.get(context)
  const read = await work.run({ type: 'read', text, isPatch: method.type === 'patch' }, signal)
  refuseUnreadable(read)
  const name = sources.contextLabel(context)
  if (method.type === 'patch') {
    const patch = patchRequest(head, method.form, read.values, asked.fieldValidation)
    const isStatusIgnored =
      patch.ref !== null && patchesStatus(read.values[0]) && hasStatusSubresource(api, patch.ref.resource)
    const request = asked.subresource === 'status' ? toStatus(patch) : { ...patch, isStatusIgnored }
    return {
      title: `Patch ${patch.subject} in ${name}`,
      requests: [request],
      consequencesOf,
      previewsPods: true,
    }
  }
  const fallback = asked.namespace || sources.namespaceOf(context) || 'default'
  const items = await itemsOf(
    api,
    read.objects.filter(each => only?.has(originOf(each)) ?? true),
    fallback,
  )
  const reading = { ...asked, method, api, head, work, signal, schemaOf: schemasOf(api) }
  const planned = await mapAtOnce(items, readAtOnce, item => plannedOf(item, reading))
  const locate =
    ({ document, path }: PlacedObject) =>
    (field: string) =>
      work.run({ type: 'locate', text, document, path, field })
  const requests = sequence(planned, locate)
  const subject = planned.length === 1 ? requests.at(-1)?.subject : undefined
  const title = titles[asked.subresource ?? method.type](subject ?? counted(planned.length, 'object'), name)
  return {
    ...{ title, requests, consequencesOf, previewsPods: true },
    // Skip the rename check on a partial retry, which may exclude the opened object.
    consequences: items.length === read.objects.length ? ofRenaming(head, items) : [],
    again: (origins, later) => wantedOf(parts, asked, head, origins, later),
  }
}

/** Warns that changing the name targets a different object. */
function ofRenaming(head: DraftHead | null, items: readonly Item[]): readonly Consequence[] {
  const opened = head?.ref ?? null
  if (opened === null || items.some(({ ref }) => ref === null || refKey(ref) === refKey(opened))) return []
  const text = `Kubernetes objects cannot be renamed. This manifest describes a different object, so ${head?.title} will not change.`
  return [{ severity: 'warning', text, refs: [], total: 0 }]
}

const titles = {
  apply: (subject: string, context: string): string => `Apply ${subject} to ${context}`,
  create: (subject: string, context: string): string => `Create ${subject} in ${context}`,
  replace: (subject: string, context: string): string => `Replace ${subject} in ${context}`,
  status: (subject: string, context: string): string => `Update status of ${subject} in ${context}`,
}

async function itemsOf(
  api: ApiClient,
  objects: readonly PlacedObject[],
  fallback: string,
): Promise<readonly Item[]> {
  const resolved = await resolveKinds(api, objects)
  return objects.map((placed, index) => {
    const found = resolved[index]
    if (found === undefined || 'message' in found)
      return {
        placed,
        object: placed.object,
        namespace: '',
        ref: null,
        resolved: null,
        problem: found ?? null,
      }
    return placedItem(placed, found, fallback)
  })
}

function placedItem(placed: PlacedObject, resolved: ResolvedKind, fallback: string): Item {
  const { metadata } = placed.object
  const namespace = resolved.isNamespaced ? String(metadata.namespace || fallback) : ''
  const { managedFields: _owners, ...kept } = metadata
  const object = {
    ...placed.object,
    metadata: { ...kept, ...(resolved.isNamespaced ? { namespace } : {}) },
  }
  const { group, version, resource } = resolved
  const { name } = metadata
  const isNamed = typeof name === 'string' && name !== ''
  const ref: ObjectRef | null = isNamed ? { resource: { group, version, resource }, namespace, name } : null
  return { placed, object, namespace, ref, resolved, problem: null }
}

interface Reading extends Sending, Pick<Asked, 'leave' | 'release'> {
  readonly api: ApiClient
  readonly head: DraftHead | null
  readonly schemaOf: SchemaOf
  readonly work: Work
  readonly signal: AbortSignal
}

const unnamed: AppErrorBody = {
  kind: 'invalid',
  reason: 'NoName',
  message: 'metadata.name is required. metadata.generateName works only with create, not with apply.',
}

/** Reports a document's error in its own step, so that the others are still planned. */
async function plannedOf(item: Item, reading: Reading): Promise<PlannedDocument> {
  const { object, ref, resolved, problem } = item
  const isGenerated = reading.method.type === 'create' && 'generateName' in object.metadata
  try {
    if (resolved === null || (ref === null && !isGenerated)) throw new AppError(problem ?? unnamed)
    const document = await documentOf({ ...item, resolved }, reading)
    return { item, requests: requestsOf(document, reading) }
  } catch (error) {
    if (!isAppError(error) || isCancelled(error) || error.body.kind === 'unreachable') throw error
    return { item, requests: [refused(object, reading.method.type, error.body)] }
  }
}

async function documentOf(
  { object, ref, resolved, namespace }: Item & { readonly resolved: ResolvedKind },
  { api, head, method, schemaOf, work, signal, ...decided }: Reading,
): Promise<Document> {
  const isIt = (other: ObjectRef | null = null) =>
    ref !== null && other !== null && refKey(other) === refKey(ref)
  const pathsOf = (fields: Asked['leave'] = []) =>
    fields.filter(each => isIt(each.ref)).map(({ path }) => path)
  const release = pathsOf(decided.release)
  const left = [...pathsOf(decided.leave), ...release]
  const live = resolved.definedBy === null ? await readIfAllowed(api, { ref }, signal) : null
  const schema = await schemaOf(object)
  const ignoresStatus = live !== null && object.status != null && hasStatusSubresource(api, resolved)
  const isStatusIgnored = ignoresStatus && !isContained(live.status ?? {}, object.status)
  const shape = shapeFor(schema)
  const document = { object, ref, resolved, namespace, live, left, release, shape, isStatusIgnored }
  const base = isIt(head?.ref) ? (head?.base ?? null) : null
  if (base === null) return { ...document, edit: null }
  if (live === null || method.type === 'create') return { ...document, object: asNew(object), edit: null }
  const manager = method.type === 'apply' ? method.manager : ownManager
  const edited = ignoresStatus ? { ...object, status: undefined } : object
  const editing = { base, edited, live: released(live, manager, release), manager, left }
  return { ...document, edit: await work.run({ type: 'edit', ...editing, schema }, signal) }
}

/** Orders all requests and sets their dependencies. */
function sequence(
  planned: readonly PlannedDocument[],
  locate: (placed: PlacedObject) => NonNullable<PlannedRequest['locate']>,
): readonly PlannedRequest[] {
  const all: PlannedRequest[] = []
  const lastStep = new Map<string, number>()
  const stepsOf = (keys: readonly string[]) => keys.flatMap(key => lastStep.get(key) ?? [])
  for (const { item, requests } of planned.toSorted(
    (a, b) => stageOf(a.item.object) - stageOf(b.item.object),
  )) {
    const enabledBy = stepsOf(lookedUpFor(item))
    // If an object appears twice, send its documents in order.
    const before = [...stepsOf([`Namespace//${item.namespace}`, keyOf(item)]), ...enabledBy]
    const from = all.length
    const { line, column } = item.placed
    for (const request of requests)
      all.push({
        ...request,
        origin: originOf(item.placed),
        at: { line, column },
        locate: locate(item.placed),
        stage: stageOf(item.object),
        after: [...before, ...(request.after ?? []).map(each => each + from)],
        enabledBy,
      })
    if (item.ref !== null) lastStep.set(keyOf(item), all.length - 1)
  }
  return all
}

function refused({ kind, metadata }: KubeObject, verb: string, problem: AppErrorBody): PlannedRequest {
  const subject = `${kind} ${metadata.name ?? ''}`.trim()
  const title = `${verb} ${subject}`
  return { ref: null, kind, subject, title, method: 'PATCH', path: '/', dryRun: 'none', problem }
}

const patchTypes = {
  json: 'application/json-patch+json',
  merge: 'application/merge-patch+json',
  strategic: 'application/strategic-merge-patch+json',
} as const

function patchRequest(
  head: Pick<DraftHead, 'ref' | 'kind'> | null,
  form: keyof typeof patchTypes,
  values: readonly unknown[],
  fieldValidation: string,
): PlannedRequest {
  const [patch] = values
  if (head === null || head.ref === null)
    throw new AppError({
      kind: 'invalid',
      message: 'A patch needs a target object. Open the object in the editor first.',
    })
  if (values.length !== 1 || (form === 'json' ? !Array.isArray(patch) : !isMapping(patch)))
    throw new AppError({
      kind: 'invalid',
      message:
        form === 'json'
          ? 'A JSON patch must be a single list of operations.'
          : 'A merge patch must be a single map of fields.',
    })
  const { ref, kind } = head
  const name = nameOf(kind, ref)
  return {
    ...{
      ref,
      kind,
      subject: name,
      title: `patch ${name}`,
      method: 'PATCH',
      path: resourcePath(ref.resource, ref),
    },
    ...{
      query: { fieldManager: ownManager, fieldValidation },
      contentType: patchTypes[form],
      dryRun: 'query',
    },
    body: JSON.stringify(patch),
  }
}
