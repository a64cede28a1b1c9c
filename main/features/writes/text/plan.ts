import { type ApiClient, resourcePath } from '#main/cluster/api/index.ts'
import { releaseFields } from '#shared/apiserver/apply/owners.ts'
import { mapConcurrent } from '#shared/async/index.ts'
import { AppError, type AppErrorBody, appError, isAppError, isCanceled } from '#shared/errors/index.ts'
import type { Consequence, HandlersOf, Plan } from '#shared/ipc/index.ts'
import {
  isMapping,
  type KubeObject,
  type ObjectRef,
  refKey,
  toRef,
  tryParseJsonExact,
} from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import type { Drafts } from '../drafts/drafts.ts'
import type { DraftMetadata } from '../drafts/storage.ts'
import { containsAll } from '../plan/changes.ts'
import { readIfAllowed } from '../plan/dryRun.ts'
import type { PlanInput, Plans } from '../plan/plans.ts'
import { prepareForRecreate } from '../plan/prepareForRecreate.ts'
import { appFieldManager, formatObjectName, type PatchType, patchContentTypes } from '../plan/request.ts'
import { createSchemaLookup } from '../plan/schemas.ts'
import type { StepContext } from '../plan/step.ts'
import type { PlannedRequest, WritesDependencies } from '../types.ts'
import { getMergeSchema } from '../work/jobs.ts'
import type { ManifestWorker } from '../work/manifestWorker.ts'
import { getManifestConsequences } from './consequences.ts'
import { assertValidDocuments, type LocatedObject } from './documents.ts'
import { getDependencyKeys, getInstallRank, keyOf, type OrderedObject } from './order.ts'
import { buildRequests, type WriteOptions } from './requests.ts'
import { type ResolvedKind, resolveKinds } from './resolve.ts'
import { hasStatusSubresource, isStatusPatch, toStatusRequest } from './status.ts'
import type { WriteTarget } from './types.ts'

type PlanParams = Parameters<HandlersOf<'writes'>['writes.plan']>[0]

export interface PlanServices {
  readonly deps: WritesDependencies
  readonly plans: Plans
  readonly drafts: Drafts
  readonly worker: ManifestWorker
}

/** A manifest object and its resolved target. */
interface ResolvedObject extends OrderedObject {
  readonly source: LocatedObject
  readonly namespace: string
  readonly problem: AppErrorBody | null
}

interface PlannedDocument {
  readonly item: ResolvedObject
  readonly requests: readonly PlannedRequest[]
}

const concurrency = 8

/**
 * Plans every document of a manifest. Fields in `params.leave` keep their live values. Fields in
 * `params.release` do too, and their ownership is released.
 * @throws AppError if the manifest cannot be parsed
 */
export async function planManifest(
  services: PlanServices,
  params: PlanParams,
  signal: AbortSignal,
): Promise<Plan> {
  const { context, draft } = params
  const draftMetadata = draft === null ? null : services.drafts.find(draft).metadata
  // Writing only the status leaves the draft open, because it may contain other edits.
  const source = { draftId: params.subresource === undefined ? draft : null }
  const input = await buildPlanInput(services, params, draftMetadata, null, signal)
  return services.plans.create(context, input, signal, source)
}

/** List indexes can shift, so a JSON patch without tests is pinned to the current resourceVersion. */
export async function planPatch(
  { deps, plans }: Pick<PlanServices, 'deps' | 'plans'>,
  { context, ref, kind, patch }: Parameters<HandlersOf<'writes'>['writes.planPatch']>[0],
  signal: AbortSignal,
): Promise<Plan> {
  const { metadata } = await deps.contexts.get(context).get(ref, signal)
  const operations = tryParseJsonExact(patch)
  // A patch with its own tests must survive status updates, which a failing workload has all the time.
  const isGuarded = Array.isArray(operations) && operations.some(item => item?.op === 'test')
  const precondition = isGuarded
    ? { op: 'test', path: '/metadata/uid', value: metadata.uid }
    : { op: 'replace', path: '/metadata/resourceVersion', value: metadata.resourceVersion }
  const values = Array.isArray(operations) ? [[precondition, ...operations]] : []
  const request = buildPatchRequest({ ref, kind }, 'json', values, 'Strict')
  const title = `Patch ${request.objectLabel} in ${deps.contextLabel(context)}`
  const input = { title, requests: [request], getConsequences: getManifestConsequences }
  return plans.create(context, input, signal)
}

const getSourceId = ({ document, path }: LocatedObject): string => JSON.stringify([document, path])

/** @param sourceIds IDs from `getSourceId` of the objects to include, or null for all */
async function buildPlanInput(
  services: PlanServices,
  params: PlanParams,
  draftMetadata: DraftMetadata | null,
  sourceIds: ReadonlySet<string> | null,
  signal: AbortSignal,
): Promise<PlanInput> {
  const { deps, worker } = services
  const { context, text, method } = params
  const api = deps.contexts.get(context)
  const parsed = await worker.run('read', [text, method.type === 'patch'], signal)
  assertValidDocuments(parsed)
  const contextLabel = deps.contextLabel(context)
  if (method.type === 'patch') {
    const patch = buildPatchRequest(draftMetadata, method.patchType, parsed.values, params.fieldValidation)
    const isStatusIgnored =
      patch.ref !== null && isStatusPatch(parsed.values[0]) && hasStatusSubresource(api, patch.ref.resource)
    const request = params.subresource === 'status' ? toStatusRequest(patch) : { ...patch, isStatusIgnored }
    return {
      title: `Patch ${patch.objectLabel} in ${contextLabel}`,
      requests: [request],
      getConsequences: getManifestConsequences,
    }
  }
  const defaultNamespace = params.namespace || deps.defaultNamespaceOf(context) || 'default'
  const selected = parsed.objects.filter(entry => sourceIds?.has(getSourceId(entry)) ?? true)
  const items = await resolveObjects(api, selected, defaultNamespace)
  const getSchema = createSchemaLookup(api)
  const planContext = { ...params, method, api, draftMetadata, worker, signal, getSchema }
  const planned = await mapConcurrent(items, concurrency, item => planDocument(item, planContext))
  const locate =
    ({ document, path }: LocatedObject) =>
    (field: string) =>
      worker.run('locate', [text, document, path, field])
  const requests = orderRequests(planned, locate)
  const subject = planned.length === 1 ? requests.at(-1)?.objectLabel : undefined
  const formatTitle = titleFormatters[params.subresource ?? method.type]
  return {
    title: formatTitle(subject ?? pluralize(planned.length, 'object'), contextLabel),
    requests,
    getConsequences: getManifestConsequences,
    consequences: [
      ...(draftMetadata?.notes ?? []).map(toWarning),
      // Skip the rename check on a partial retry, which may exclude the opened object.
      ...(items.length === parsed.objects.length ? getRenameWarnings(draftMetadata, items) : []),
    ],
    replan: (retryIds, replanSignal) =>
      buildPlanInput(services, params, draftMetadata, retryIds, replanSignal),
  }
}

/** Warns that changing the name targets a different object. */
function getRenameWarnings(
  draftMetadata: DraftMetadata | null,
  items: readonly ResolvedObject[],
): readonly Consequence[] {
  const openedRef = draftMetadata?.ref ?? null
  if (openedRef === null || items.some(({ ref }) => ref === null || refKey(ref) === refKey(openedRef)))
    return []
  const text = `Kubernetes objects cannot be renamed. This manifest describes a different object, so ${draftMetadata?.title} will not change.`
  return [toWarning(text)]
}

const toWarning = (text: string): Consequence => ({ severity: 'warning', text, refs: [], total: 0 })

const titleFormatters = {
  apply: (subject: string, context: string): string => `Apply ${subject} to ${context}`,
  create: (subject: string, context: string): string => `Create ${subject} in ${context}`,
  replace: (subject: string, context: string): string => `Replace ${subject} in ${context}`,
  overwrite: (subject: string, context: string): string => `Apply ${subject} to ${context}`,
  status: (subject: string, context: string): string => `Update status of ${subject} in ${context}`,
}

async function resolveObjects(
  api: ApiClient,
  objects: readonly LocatedObject[],
  defaultNamespace: string,
): Promise<readonly ResolvedObject[]> {
  const resolved = await resolveKinds(api, objects)
  return objects.map((source, index) => {
    const resolvedKind = resolved[index] ?? null
    if (resolvedKind === null || 'message' in resolvedKind)
      return {
        source,
        object: source.object,
        namespace: '',
        ref: null,
        resolved: null,
        problem: resolvedKind,
      }
    return toResolvedObject(source, resolvedKind, defaultNamespace)
  })
}

function toResolvedObject(
  source: LocatedObject,
  resolved: ResolvedKind,
  defaultNamespace: string,
): ResolvedObject {
  const { metadata } = source.object
  const namespace = resolved.isNamespaced ? String(metadata.namespace || defaultNamespace) : ''
  const { managedFields: _managedFields, ...otherMetadata } = metadata
  const object = {
    ...source.object,
    metadata: { ...otherMetadata, ...(resolved.isNamespaced ? { namespace } : {}) },
  }
  const { name } = metadata
  const isNamed = typeof name === 'string' && name !== ''
  const ref: ObjectRef | null = isNamed ? toRef(resolved, namespace, name) : null
  return { source, object, namespace, ref, resolved, problem: null }
}

interface PlanContext
  extends WriteOptions,
    Pick<PlanParams, 'leave' | 'release'>,
    Omit<StepContext, 'getReplicasPath' | 'deps' | 'traceBudget'> {
  readonly draftMetadata: DraftMetadata | null
}

const missingNameError: AppErrorBody = {
  kind: 'invalid',
  reason: 'NoName',
  message: 'metadata.name is required. metadata.generateName works only with create, not with apply.',
}

/** Reports a document's error in its own step, so that the others are still planned. */
async function planDocument(item: ResolvedObject, planContext: PlanContext): Promise<PlannedDocument> {
  const { object, ref, resolved, problem } = item
  const hasGeneratedName = planContext.method.type === 'create' && 'generateName' in object.metadata
  try {
    if (resolved === null || (ref === null && !hasGeneratedName))
      throw new AppError(problem ?? missingNameError)
    const document = await loadDocument({ ...item, resolved }, planContext)
    return { item, requests: buildRequests(document, planContext) }
  } catch (error) {
    if (!isAppError(error) || isCanceled(error) || error.body.kind === 'unreachable') throw error
    return { item, requests: [buildFailedRequest(object, planContext.method.type, error.body)] }
  }
}

async function loadDocument(
  { object, ref, resolved: resolvedKind, namespace }: ResolvedObject & { readonly resolved: ResolvedKind },
  { api, draftMetadata, method, getSchema, worker, signal, ...resolutions }: PlanContext,
): Promise<WriteTarget> {
  const isSameRef = (other: ObjectRef | null = null) =>
    ref !== null && other !== null && refKey(other) === refKey(ref)
  const getPaths = (fields: PlanParams['leave'] = []) =>
    fields.filter(entry => isSameRef(entry.ref)).map(({ path }) => path)
  const releasedPaths = getPaths(resolutions.release)
  const preservedPaths = [...getPaths(resolutions.leave), ...releasedPaths]
  const live = resolvedKind.crdIndex === null ? await readIfAllowed(api, { ref }, signal) : null
  const schema = await getSchema(object)
  const shouldIgnoreStatus = live !== null && object.status != null && hasStatusSubresource(api, resolvedKind)
  const isStatusIgnored = shouldIgnoreStatus && !containsAll(live.status ?? {}, object.status)
  const mergeSchema = getMergeSchema(schema)
  const document = {
    object,
    ref,
    resolvedKind,
    namespace,
    live,
    preservedPaths,
    releasedPaths,
    schema: mergeSchema,
    isStatusIgnored,
  }
  const base = isSameRef(draftMetadata?.ref) ? (draftMetadata?.base ?? null) : null
  if (base === null) return { ...document, edit: null }
  if (live === null || method.type === 'create')
    return { ...document, object: prepareForRecreate(object), edit: null }
  const manager = method.type === 'apply' ? method.manager : appFieldManager
  const edited = shouldIgnoreStatus ? { ...object, status: undefined } : object
  const liveAfterRelease = releaseFields(live, manager, releasedPaths)
  const editInput = { base, edited, live: liveAfterRelease, manager, preservedPaths }
  return { ...document, edit: await worker.run('edit', [editInput, schema], signal) }
}

/** Orders all requests and sets their dependencies. */
function orderRequests(
  planned: readonly PlannedDocument[],
  locate: (source: LocatedObject) => NonNullable<PlannedRequest['locateField']>,
): readonly PlannedRequest[] {
  const ordered: PlannedRequest[] = []
  const lastStepByKey = new Map<string, number>()
  const getStepIndexes = (keys: readonly string[]) => keys.flatMap(key => lastStepByKey.get(key) ?? [])
  for (const { item, requests } of planned.toSorted(
    (a, b) => getInstallRank(a.item.object) - getInstallRank(b.item.object),
  )) {
    const enabledBy = getStepIndexes(getDependencyKeys(item))
    // If an object appears twice, send its documents in order.
    const dependencies = [...getStepIndexes([`Namespace//${item.namespace}`, keyOf(item)]), ...enabledBy]
    const offset = ordered.length
    const { line, column } = item.source
    for (const request of requests)
      ordered.push({
        ...request,
        sourceId: getSourceId(item.source),
        position: { line, column },
        locateField: locate(item.source),
        stage: getInstallRank(item.object),
        dependsOn: [...dependencies, ...(request.dependsOn ?? []).map(index => index + offset)],
        enabledBy,
      })
    if (item.ref !== null) lastStepByKey.set(keyOf(item), ordered.length - 1)
  }
  return ordered
}

function buildFailedRequest(
  { apiVersion, kind, metadata }: KubeObject,
  verb: string,
  knownError: AppErrorBody,
): PlannedRequest {
  const objectLabel = `${kind} ${metadata.name ?? ''}`.trim()
  const title = `${verb} ${objectLabel}`
  const requestedObject = {
    apiVersion,
    kind,
    metadata: { namespace: metadata.namespace, name: metadata.name },
  }
  return {
    ref: null,
    kind,
    objectLabel,
    title,
    requestedObject,
    method: 'PATCH',
    path: '/',
    dryRun: 'none',
    knownError,
  }
}

function buildPatchRequest(
  draftMetadata: Pick<DraftMetadata, 'ref' | 'kind'> | null,
  patchType: PatchType,
  values: readonly unknown[],
  fieldValidation: string,
): PlannedRequest {
  const [patch] = values
  if (draftMetadata === null || draftMetadata.ref === null)
    throw appError('invalid', 'A patch needs a target object. Open the object in the editor first.')
  if (patchType === 'json' && (values.length !== 1 || !Array.isArray(patch)))
    throw appError('invalid', 'A JSON patch must be a single list of operations.')
  if (patchType !== 'json' && (values.length !== 1 || !isMapping(patch)))
    throw appError('invalid', 'A merge patch must be a single map of fields.')
  const { ref, kind } = draftMetadata
  const name = formatObjectName(kind, ref)
  return {
    ref,
    kind,
    objectLabel: name,
    title: `patch ${name}`,
    method: 'PATCH',
    path: resourcePath(ref.resource, ref),
    query: { fieldManager: appFieldManager, fieldValidation },
    contentType: patchContentTypes[patchType],
    dryRun: 'query',
    body: JSON.stringify(patch),
  }
}
