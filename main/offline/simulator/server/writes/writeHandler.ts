import { PolicyCache } from '#shared/admission/evaluation/compiled.ts'
import { traceRequest } from '#shared/admission/trace/traceRequest.ts'
import { withDefaults } from '#shared/apiserver/defaults/decode.ts'
import { getAuthorizationStep } from '#shared/apiserver/plugins/authorization.ts'
import { allowsCreateOnUpdate, toScale } from '#shared/apiserver/request/subresources.ts'
import type { ClusterState, Trace, TraceRequest } from '#shared/apiserver/request/types.ts'
import { prepareWrite } from '#shared/apiserver/schema/strategy.ts'
import type { Clock } from '#shared/async/index.ts'
import {
  fieldsOf,
  type GroupVersionKind,
  isMapping,
  type JsonObject,
  type KubeObject,
  objectOf,
} from '#shared/kube/index.ts'
import type { Catalog } from '../../catalog/catalog.ts'
import type { ServedResource } from '../../catalog/served.ts'
import { applyDeletion, buildDeleteResponse, type DeletionResult } from '../../lifecycle/deletion.ts'
import type { SnapshotStore, StoredResource } from '../../store/index.ts'
import { toText } from '../../tables/index.ts'
import { parseJson, unsupportedMediaType } from '../body.ts'
import { formatListItem } from '../format.ts'
import { convertToVersion } from '../list.ts'
import { forbiddenOption, objectNotFound } from '../status.ts'
import { bindPod, createSimulatedToken, serializeScale } from './actions.ts'
import { toStatusError } from './admissionStatus.ts'
import { ClusterStateProvider } from './clusterStateProvider.ts'
import {
  alreadyExists,
  findDeleteConflict,
  findUpdateConflict,
  requireResourceVersion,
  timeoutError,
} from './conflicts.ts'
import { checkEviction, pdbResource, recordDisruption } from './eviction.ts'
import {
  buildMergeSchema,
  type FieldManagerContext,
  serverSideApply,
  updateManagedFields,
  validateApplyRequest,
} from './managers.ts'
import { isDryRun } from './options.ts'
import { checkPatchType, isApply, parseApplyBody, patchObject } from './patches.ts'
import { StoreWriter, type WriteListener } from './storeWriter.ts'
import { applySubresourceUpdate, prepareForCreate, prepareForUpdate } from './strategy.ts'
import { createWebhookSimulator, type WebhookHandler } from './webhooks.ts'
import {
  createBaseRequest,
  decodeObject,
  resolveRequestKind,
  resolveVerb,
  type WriteRequest,
} from './write.ts'
import {
  createdStatus,
  emptyTrace,
  isDeniedDuringMutation,
  successResponse,
  versionOnCreateError,
  type WriteResponse,
} from './writeResponse.ts'

export interface WriteHandlerOptions {
  readonly store: SnapshotStore
  readonly catalog: Catalog
  readonly clock: Clock
  /** Kubernetes minor version. */
  readonly minor: number
  /** Scripted responses by webhook name. Other webhooks allow the request. */
  readonly webhooks: ReadonlyMap<string, WebhookHandler>
  /** Called for stored writes, except an eviction's update of its PodDisruptionBudget. */
  readonly onWrite?: WriteListener
}

/** Matches the API server's timeout for writes. */
const requestTimeoutMs = 34_000

const podResource = { group: '', resource: 'pods' }

interface WriteContext {
  readonly write: WriteRequest
  readonly kind: GroupVersionKind
  readonly baseRequest: TraceRequest
  readonly cluster: ClusterState
  /** In milliseconds, on the `clock.elapsed()` scale. */
  readonly deadline: number
  /** Milliseconds since the epoch. */
  readonly now: number
}

/** Runs writes through the admission chain with simulated webhooks. Dry runs are not stored. */
export class WriteHandler {
  readonly #options: WriteHandlerOptions
  readonly #stateProvider: ClusterStateProvider
  readonly #policyCache = new PolicyCache()
  readonly #writer: StoreWriter

  constructor(options: WriteHandlerOptions) {
    this.#options = options
    this.#stateProvider = new ClusterStateProvider(options.store, options.catalog, options.minor)
    this.#writer = new StoreWriter(options.store, options.onWrite ?? (() => undefined))
  }

  getClusterState(): ClusterState {
    const { store, clock, webhooks } = this.#options
    const now = clock.now()
    return this.#stateProvider.getState(now, createWebhookSimulator(store, webhooks, now))
  }

  /** @throws StatusError if the write fails */
  async handle(write: WriteRequest): Promise<WriteResponse> {
    const { catalog, clock } = this.#options
    const verb = resolveVerb(write.method, write.resource, write.route)
    const kind = resolveRequestKind(catalog, write, verb)
    const baseRequest = createBaseRequest(write, verb, kind)
    const cluster = this.getClusterState()
    const { status } = getAuthorizationStep(baseRequest, cluster)
    const deadline = clock.elapsed() + requestTimeoutMs
    const context = { write, kind, baseRequest, cluster, now: cluster.now, deadline }
    if (status !== undefined) throw toStatusError(status, baseRequest, { ...emptyTrace, status })
    switch (verb) {
      case 'create':
        return this.#create(context, this.#parseBody(context))
      case 'update':
        return this.#update(context)
      case 'patch':
        return this.#patch(context)
      case 'delete':
        return this.#delete(context)
      case 'deletecollection':
        return this.#deleteCollection(context)
    }
  }

  #parseBody({ write, kind }: WriteContext): JsonObject {
    if (write.mediaType !== 'application/json') throw unsupportedMediaType(['application/json'])
    const body = parseJson(write.body, `the object provided is unrecognized (must be of type ${kind.kind})`)
    return decodeObject(body, kind, write)
  }

  #findStored({ write: { resource, route } }: WriteContext): KubeObject | null {
    const object = this.#options.store.get(resource.storageResource ?? resource, route.namespace, route.name)
    return object === null ? null : convertToVersion(object, resource)
  }

  #requireStored(context: WriteContext): KubeObject {
    const { resource, route } = context.write
    const object = this.#findStored(context)
    if (object === null) throw objectNotFound(resource, route.name)
    return object
  }

  #create(context: WriteContext, submitted: JsonObject): WriteResponse {
    const { write, baseRequest } = context
    const { resource, route } = write
    const { subresource } = route
    const stored = subresource === '' ? null : this.#requireStored(context)
    const object = stored === null ? this.#withManagedFields(context, null, submitted) : submitted
    const name = route.name || toText(fieldsOf(object.metadata).name)
    const isNamespace = resource.group === '' && resource.resource === 'namespaces'
    const target = { name, namespace: isNamespace ? name : baseRequest.namespace }
    const trace = this.#admit(context, { ...baseRequest, ...target, operation: 'CREATE', object })
    const admitted = trace.objects.at(-1) ?? object
    if (stored !== null)
      return {
        ...successResponse(trace, 201, this.#createSubresource(context, stored, admitted)),
        isResourceObject: false,
      }
    if (resource.resource === 'bindings') {
      const pod = this.#options.store.get(podResource, route.namespace, name)
      if (pod === null) throw objectNotFound(podResource, name)
      return { ...successResponse(trace, 201, this.#bind(context, pod, admitted)), isResourceObject: false }
    }
    return this.#storeNew(context, admitted, trace)
  }

  #storeNew(context: WriteContext, admitted: JsonObject, trace: Trace): WriteResponse {
    const { kind, now, write } = context
    const { resource, route } = write
    const prepared = prepareForCreate(admitted, { resource, kind, subresource: '', now })
    const storageResource = resource.storageResource ?? resource
    const existing = this.#options.store.get(storageResource, route.namespace, nameOf(prepared))
    if (existing !== null) throw alreadyExists(resource, nameOf(prepared), trace.warnings)
    if (isDryRun(write.options)) return successResponse(trace, 201, prepared)
    if (toText(fieldsOf(admitted.metadata).resourceVersion) !== '') throw versionOnCreateError()
    const created = this.#writer.create(storageResource, prepared as unknown as KubeObject)
    return successResponse(trace, 201, created)
  }

  /** Handles a POST to a subresource and returns the response body. */
  #createSubresource(context: WriteContext, stored: KubeObject, admitted: JsonObject): object {
    const { subresource } = context.write.route
    if (subresource === 'eviction') return this.#evict(context, stored, admitted)
    if (subresource === 'binding') return this.#bind(context, stored, admitted)
    return subresource === 'token' ? createSimulatedToken(stored, admitted, context.now) : admitted
  }

  #bind({ write, now }: WriteContext, pod: KubeObject, binding: JsonObject): object {
    const boundPod = bindPod(pod, binding, now)
    if (!isDryRun(write.options)) this.#writer.update(podResource, pod, boundPod)
    return createdStatus
  }

  /** @throws StatusError 409, 429 */
  #evict({ write, now }: WriteContext, pod: KubeObject, eviction: JsonObject): object {
    const options = objectOf(eviction.deleteOptions)
    const kind = { group: '', kind: 'Pod' }
    const conflict = findDeleteConflict(kind, pod, fieldsOf(options.preconditions))
    if (conflict !== null) throw conflict
    const { store } = this.#options
    const pdb = checkEviction(store, pod)
    if (isDryRun(write.options) || isDryRun(options)) return createdStatus
    if (pdb !== null) store.put(pdbResource, recordDisruption(pdb, pod.metadata.name, now))

    const deletion = applyDeletion(pod as unknown as JsonObject, podResource, options, now)
    this.#storeDeletion(podResource, pod, deletion)
    return createdStatus
  }

  #update(context: WriteContext): WriteResponse {
    const { resource, route } = context.write
    const object = this.#parseBody(context)
    const stored = this.#findStored(context)
    if (stored !== null) {
      if (resource.isCustom) requireResourceVersion(resource, route.name, fieldsOf(object.metadata))
      return this.#replace(context, stored, object)
    }
    const canCreate = route.subresource === '' && allowsCreateOnUpdate(resource)
    if (!canCreate) throw objectNotFound(resource, route.name)
    return this.#create(context, withName(object, route.name))
  }

  #patch(context: WriteContext): WriteResponse {
    const { write, kind } = context
    const schema = write.resource.isCustom ? null : this.#stateProvider.schema(kind)
    const patchSchema = schema?.state === 'known' ? schema : null
    checkPatchType(write.mediaType, patchSchema)
    if (isApply(write.mediaType)) return this.#apply(context)
    if (write.force)
      throw forbiddenOption('PatchOptions', 'force', 'may not be specified for non-apply patch')
    const stored = this.#requireStored(context)
    const before = this.#toObjectOrScale(context, stored)
    const patched = patchObject(before, write.body, write.mediaType, patchSchema)
    return this.#replace(context, stored, decodeObject(patched, kind, write))
  }

  #apply(context: WriteContext): WriteResponse {
    const { write, kind } = context
    const { resource, route } = write
    const body = parseApplyBody(write.body)
    const applied = withName(decodeObject(body, kind, write), route.name)
    validateApplyRequest(applied as unknown as KubeObject, write.options.fieldManager)
    const stored = this.#findStored(context)
    if (stored === null && route.subresource !== '') throw objectNotFound(resource, route.name)
    const live = stored === null ? null : this.#applyDefaults(context, this.#toObjectOrScale(context, stored))
    const conflict = stored === null ? null : findUpdateConflict(resource, stored, fieldsOf(applied.metadata))
    if (conflict !== null) throw conflict
    const managerContext = this.#getManagerContext(context, live)
    const object = objectOf(serverSideApply(applied as unknown as KubeObject, write.force, managerContext))
    return stored === null
      ? this.#createApplied(context, object)
      : this.#admitAndUpdate(context, stored, object)
  }

  #createApplied(context: WriteContext, object: JsonObject): WriteResponse {
    const isNamespace = context.kind.group === '' && context.kind.kind === 'Namespace'
    const namespace = isNamespace ? context.write.route.name : context.baseRequest.namespace
    const trace = this.#admit(context, { ...context.baseRequest, namespace, operation: 'CREATE', object })
    return this.#storeNew(context, trace.objects.at(-1) ?? object, trace)
  }

  #getManagerContext({ write, kind, now }: WriteContext, live: JsonObject | null): FieldManagerContext {
    const builtInSchema = this.#stateProvider.schema({ group: '', version: 'v1', kind: 'ConfigMap' })
    const schema = buildMergeSchema(this.#stateProvider.schema(kind), builtInSchema)
    return { manager: write.fieldManager, schema, now, live: live as unknown as KubeObject | null }
  }

  #applyDefaults({ write, kind }: WriteContext, object: JsonObject): JsonObject {
    return write.resource.isCustom ? object : withDefaults(kind, object).object
  }

  /** Updates managedFields. The request's field manager also owns the fields set by defaulting. */
  #withManagedFields(context: WriteContext, live: JsonObject | null, submitted: JsonObject): JsonObject {
    const { resource, route } = context.write
    const { subresource } = route
    const hasStatus = resource.subresources.includes('status')
    const defaulted = this.#applyDefaults(context, submitted)
    const before = live === null ? null : this.#applyDefaults(context, live)
    const isFullObject = subresource === '' || subresource === 'status'
    const updated = isFullObject ? prepareWrite(defaulted, before, { subresource, hasStatus }) : defaulted
    const managerContext = this.#getManagerContext(context, before)
    const managedFields = updateManagedFields(updated as unknown as KubeObject, subresource, managerContext)
    if (submitted.metadata !== undefined && !isMapping(submitted.metadata)) return submitted
    const metadata = { ...fieldsOf(submitted.metadata), managedFields } as unknown as JsonObject
    return { ...submitted, metadata }
  }

  /** Returns the object's Scale for the scale subresource, otherwise the object itself. */
  #toObjectOrScale({ write }: WriteContext, stored: KubeObject): JsonObject {
    return (write.route.subresource === 'scale' ? toScale(stored) : stored) as unknown as JsonObject
  }

  #replace(context: WriteContext, stored: KubeObject, object: JsonObject): WriteResponse {
    const isScale = context.write.route.subresource === 'scale'
    const withManagers = isScale
      ? object
      : this.#withManagedFields(context, this.#toObjectOrScale(context, stored), object)
    return this.#admitAndUpdate(context, stored, withManagers)
  }

  #admitAndUpdate(context: WriteContext, stored: KubeObject, object: JsonObject): WriteResponse {
    const { write, baseRequest, kind, now } = context
    const { resource, route } = write
    const { subresource } = route
    const oldObject = this.#toObjectOrScale(context, stored)
    const conflict = findUpdateConflict(resource, stored, fieldsOf(object.metadata))
    const trace = this.#runAdmission(context, { ...baseRequest, object, oldObject })
    if (conflict !== null && !isDeniedDuringMutation(trace)) throw conflict
    if (trace.status !== null) throw toStatusError(trace.status, { ...baseRequest, object }, trace)
    const mutated = trace.objects.at(-1) ?? object
    const isScale = subresource === 'scale'
    const admitted = applySubresourceUpdate(subresource, mutated, oldObject)
    const prepared = prepareForUpdate(admitted, oldObject, { resource, kind, subresource, now })
    const isResourceObject = !isScale && subresource !== 'finalize'
    if (isDryRun(write.options))
      return {
        ...successResponse(trace, 200, isScale ? serializeScale(prepared) : prepared),
        isResourceObject,
      }
    const result = isScale
      ? this.#storeScale(context, stored, prepared)
      : this.#storeUpdate(context, stored, prepared)
    const body = isScale ? serializeScale(toScale(result)) : convertToVersion(result, resource)
    return { ...successResponse(trace, 200, body), isResourceObject }
  }

  #storeUpdate(context: WriteContext, stored: KubeObject, prepared: JsonObject): KubeObject {
    const { resource } = context.write
    const previous = this.#applyDefaults(context, objectOf(stored)) as unknown as KubeObject
    const storageResource = resource.storageResource ?? resource
    return this.#writer.update(storageResource, previous, prepared as unknown as KubeObject)
  }

  /** Writes a Scale's replica count to its parent object. */
  #storeScale(context: WriteContext, stored: KubeObject, scale: JsonObject): KubeObject {
    const { resource } = context.write
    const kind = { group: resource.group, version: resource.version, kind: resource.kind }
    const oldObject = stored as unknown as JsonObject
    const spec = { ...fieldsOf(oldObject.spec), replicas: fieldsOf(scale.spec).replicas ?? 0 }
    const scaled = { ...oldObject, spec } as unknown as JsonObject
    const withManagers = this.#withManagedFields({ ...context, kind }, oldObject, scaled)
    const storageContext = { resource, kind, subresource: '', now: context.now }
    const prepared = prepareForUpdate(withManagers, oldObject, storageContext)
    return this.#storeUpdate({ ...context, kind }, stored, prepared)
  }

  #delete(context: WriteContext): WriteResponse {
    const { write, baseRequest } = context
    const { resource, route } = write
    if (route.subresource !== '') throw objectNotFound(resource, route.name)
    const stored = this.#requireStored(context)
    const conflict = findDeleteConflict(resource, stored, fieldsOf(write.options.preconditions))
    if (conflict !== null) throw conflict
    const oldObject = stored as unknown as JsonObject
    const trace = this.#admit(context, { ...baseRequest, oldObject })
    const deletion = applyDeletion(oldObject, resource, write.options, context.now)
    const result = isDryRun(write.options) ? deletion.object : this.#storeDeletion(resource, stored, deletion)
    const body = buildDeleteResponse(oldObject, { ...deletion, object: result as JsonObject }, resource)
    const isResourceObject = !('status' in body && body.status === 'Success')
    return { code: 200, body, isResourceObject, warnings: trace.warnings }
  }

  /** @returns the updated object, or its final state if it was removed */
  #storeDeletion(
    resource: ServedResource | StoredResource,
    stored: KubeObject,
    { object, isRemoved }: DeletionResult,
  ): object {
    const storageResource = ('storageResource' in resource ? resource.storageResource : undefined) ?? resource
    if (!isRemoved) return this.#writer.update(storageResource, stored, object as unknown as KubeObject)
    this.#writer.remove(storageResource, stored)
    return object
  }

  /** Yields to the event loop after each object so that other requests are not blocked. */
  async #deleteCollection(context: WriteContext): Promise<WriteResponse> {
    const { write, baseRequest } = context
    const { resource, route, matches } = write
    const items: object[] = []
    const warnings = new Set<string>()
    const { store } = this.#options
    const storageResource = resource.storageResource ?? resource
    for (const { metadata } of store.list(storageResource, route.namespace)) {
      const namespace = metadata.namespace ?? ''
      const stored = store.get(storageResource, namespace, metadata.name)
      // Skip objects that were deleted concurrently, like the API server.
      if (stored === null || (matches !== null && !matches(stored))) continue
      const object = convertToVersion(stored, resource)
      const oldObject = object as unknown as JsonObject
      const trace = this.#admit(context, { ...baseRequest, namespace, name: metadata.name, oldObject })
      for (const warning of trace.warnings) warnings.add(warning)
      if (!isDryRun(write.options))
        this.#storeDeletion(resource, stored, applyDeletion(oldObject, resource, write.options, context.now))
      // List items of built-in kinds omit apiVersion and kind.
      items.push(formatListItem({ kind: 'object' }, resource, object, context.now))
      await new Promise(setImmediate)
    }
    const { group, version, kind } = resource
    const body = {
      kind: `${kind}List`,
      apiVersion: group === '' ? version : `${group}/${version}`,
      metadata: { resourceVersion: String(store.version) },
      items,
    }
    return { code: 200, body, isResourceObject: false, warnings: [...warnings] }
  }

  /** @throws StatusError if admission denies the request */
  #admit(context: WriteContext, request: TraceRequest): Trace {
    const trace = this.#runAdmission(context, request)
    if (trace.status !== null) throw toStatusError(trace.status, request, trace)
    return trace
  }

  #runAdmission({ cluster, deadline }: WriteContext, request: TraceRequest): Trace {
    const { clock } = this.#options
    const isTimedOut = (): boolean => clock.elapsed() > deadline
    if (isTimedOut()) throw timeoutError()
    const trace = traceRequest(request, cluster, {
      policyCache: this.#policyCache,
      isCanceled: isTimedOut,
      engines: { hasRealResponses: true }, // Use the simulated webhook responses instead of predicting them.
    })
    if (isTimedOut()) throw timeoutError()
    const unknownStep = trace.steps.find(step => step.certainty === 'unknown' && step.isNotReached !== true)
    if (trace.status !== null || unknownStep === undefined) return trace
    const warning = `the simulated API server cannot evaluate this: ${unknownStep.reason}`
    return { ...trace, warnings: [...trace.warnings, warning] }
  }
}

const nameOf = (object: JsonObject): string => toText(fieldsOf(object.metadata).name)

const withName = (object: JsonObject, name: string): JsonObject => ({
  ...object,
  metadata: { ...fieldsOf(object.metadata), name } as JsonObject,
})
