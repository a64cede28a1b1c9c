import { getStoredVersions } from '#shared/apiserver/crd/storedVersions.ts'
import { convertBuiltIn } from '#shared/apiserver/defaults/convert.ts'
import { withDefaults } from '#shared/apiserver/defaults/decode.ts'
import type { ClusterState, TraceRequest } from '#shared/apiserver/request/types.ts'
import { fieldsOf, type Json, type JsonObject, listOf, stringOf } from '#shared/kube/index.ts'
import { qualityOfService } from '#shared/quantity/qualityOfService.ts'

/**
 * Applies a built-in kind's registry strategy, which runs before validation. Only the status subresource can
 * write the status, and it cannot change the spec. Source: kubernetes, pkg/registry, PrepareForCreate and
 * PrepareForUpdate.
 */
export function prepareBuiltIn(object: JsonObject, request: TraceRequest, cluster: ClusterState): JsonObject {
  const { operation, oldObject, resource, subresource } = request
  if (subresource !== '' && subresource !== 'status') return object
  const isNamespace = resource.group === '' && resource.resource === 'namespaces'
  const prepared = isNamespace && subresource === '' ? prepareNamespace(object, oldObject) : object
  const keepsSubmittedStatus =
    subresource === '' && clientStatusResources.has(`${resource.group}/${resource.resource}`)
  if (keepsSubmittedStatus || !hasStatusSubresource(request, cluster)) return prepared
  if (operation === 'CREATE') return withInitialStatus(prepared, request)
  if (oldObject === null) return prepared
  return restoreField(subresource === '' ? 'status' : 'spec', prepared, oldObject, request)
}

/** Resources that keep the submitted status. For example, the kubelet sets it when it registers. */
const clientStatusResources: ReadonlySet<string> = new Set(['/nodes', 'networking.k8s.io/servicecidrs'])

function hasStatusSubresource({ resource }: TraceRequest, { servedApis }: ClusterState): boolean {
  const info = servedApis.resources.find(
    candidate =>
      candidate.group === resource.group &&
      candidate.version === resource.version &&
      candidate.resource === resource.resource,
  )
  return info?.subresources.some(({ name }) => name === 'status') ?? false
}

const initialPhases: Readonly<Record<string, string>> = {
  pods: 'Pending',
  persistentvolumeclaims: 'Pending',
  persistentvolumes: 'Pending',
  namespaces: 'Active',
}

function withInitialStatus(object: JsonObject, { resource, kind }: TraceRequest): JsonObject {
  const isCore = resource.group === ''
  const phase =
    isCore && Object.hasOwn(initialPhases, resource.resource) ? initialPhases[resource.resource] : ''
  if (phase !== undefined && phase !== '') {
    const qos = resource.resource === 'pods' ? { qosClass: qualityOfService(object) } : {}
    return { ...object, status: { phase, ...qos } }
  }
  const resetObject = transformAsV2(kind, [object], ([current = object], targetKind) =>
    copyField('status', current, createEmptyObject(targetKind)),
  )
  return kind.kind === 'CustomResourceDefinition' ? withStoredVersions(resetObject, null) : resetObject
}

function withStoredVersions(crd: JsonObject, old: JsonObject | null): JsonObject {
  const storedVersions = getStoredVersions(crd, old)
  return { ...crd, status: { ...(fieldsOf(crd.status) as JsonObject), storedVersions } }
}

/** An object with only default values. */
const createEmptyObject = (kind: TraceRequest['kind']): JsonObject =>
  withDefaults(kind, { kind: kind.kind }).object

/** Transforms v1 HPAs as v2, because v1 stores parts of the spec and status in annotations. */
function transformAsV2(
  kind: TraceRequest['kind'],
  objects: readonly JsonObject[],
  transform: (objects: readonly JsonObject[], kind: TraceRequest['kind']) => JsonObject,
): JsonObject {
  const isV1Hpa =
    kind.group === 'autoscaling' && kind.version === 'v1' && kind.kind === 'HorizontalPodAutoscaler'
  if (!isV1Hpa) return transform(objects, kind)
  const target = { ...kind, version: 'v2' }
  const converted = objects.map(object => convertBuiltIn(object, target) ?? object)
  const result = transform(converted, target)
  return convertBuiltIn(result, kind) ?? result
}

/** Restores the spec or status from the stored object. */
function restoreField(
  field: 'spec' | 'status',
  object: JsonObject,
  old: JsonObject,
  { kind, resource }: TraceRequest,
): JsonObject {
  const restored = transformAsV2(kind, [object, old], ([current = object, before = old]) =>
    copyField(field, current, before),
  )
  if (field === 'spec') return restoreMetadata(restored, old, resource)
  return kind.kind === 'CustomResourceDefinition' ? withStoredVersions(restored, old) : restored
}

const userMetadataFields: readonly string[] = ['labels', 'annotations', 'finalizers', 'ownerReferences']

/** Metadata fields that a status write cannot change. Most resources have none. */
const preservedOnStatusWrite: ReadonlyMap<string, readonly string[]> = new Map([
  ['/pods', ['ownerReferences']],
  ['apps/deployments', ['labels']],
  ...[
    'admissionregistration.k8s.io/validatingadmissionpolicies',
    'apiregistration.k8s.io/apiservices',
    'flowcontrol.apiserver.k8s.io/flowschemas',
    'flowcontrol.apiserver.k8s.io/prioritylevelconfigurations',
    'networking.k8s.io/servicecidrs',
    'resource.k8s.io/resourceclaims',
    'storage.k8s.io/volumeattachments',
  ].map(key => [key, userMetadataFields] as const),
])

function restoreMetadata(
  object: JsonObject,
  old: JsonObject,
  { group, resource }: TraceRequest['resource'],
): JsonObject {
  const names = preservedOnStatusWrite.get(`${group}/${resource}`) ?? []
  if (names.length === 0) return object
  const oldMetadata = fieldsOf(old.metadata) as JsonObject
  const metadata: Record<string, Json> = { ...(fieldsOf(object.metadata) as JsonObject) }
  for (const name of names) {
    delete metadata[name]
    const oldValue = oldMetadata[name]
    if (oldValue !== undefined) metadata[name] = oldValue
  }
  return { ...object, metadata }
}

function copyField(field: 'spec' | 'status', object: JsonObject, source: JsonObject): JsonObject {
  const { [field]: _, ...rest } = object
  const value = source[field]
  return value === undefined ? rest : { ...object, [field]: value }
}

/** Adds the name label and the `kubernetes` finalizer. An update keeps the stored finalizers. */
function prepareNamespace(object: JsonObject, old: JsonObject | null): JsonObject {
  const spec = fieldsOf(object.spec) as JsonObject
  const metadata = fieldsOf(object.metadata) as JsonObject
  const labels: JsonObject = {
    ...(fieldsOf(metadata.labels) as JsonObject),
    'kubernetes.io/metadata.name': stringOf(metadata.name),
  }
  const labeled = { ...object, metadata: { ...metadata, labels } }
  if (old !== null) {
    const oldValue = fieldsOf(old.spec).finalizers as Json | undefined
    return { ...labeled, spec: { ...spec, ...(oldValue === undefined ? {} : { finalizers: oldValue }) } }
  }
  const finalizers = listOf(spec.finalizers) as readonly Json[]
  const hasFinalizer = finalizers.includes('kubernetes')
  return {
    ...labeled,
    spec: { ...spec, finalizers: hasFinalizer ? finalizers : [...finalizers, 'kubernetes'] },
  }
}
