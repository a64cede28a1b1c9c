import { randomInt, randomUUID } from 'node:crypto'
import { withDefaults } from '#shared/apiserver/defaults/decode.ts'
import { prepareWrite } from '#shared/apiserver/schema/strategy.ts'
import { type GroupVersionKind, type Json, type JsonObject, objectOf } from '#shared/kube/index.ts'
import { qualityOfService } from '#shared/quantity/qualityOfService.ts'
import type { ServedResource } from '../../catalog/served.ts'
import { toText } from '../../tables/index.ts'
import { generateJobSelector } from './actions.ts'

/** Built-in resources with `metadata.generation`. Source: `PrepareForCreate` in kubernetes/pkg/registry. */
const resourcesWithGeneration = new Set([
  ...['/pods', '/replicationcontrollers', 'apiextensions.k8s.io/customresourcedefinitions'],
  ...['daemonsets', 'deployments', 'replicasets', 'statefulsets'].map(name => `apps/${name}`),
  ...['jobs', 'cronjobs'].map(name => `batch/${name}`),
  ...['ingresses', 'networkpolicies', 'ingressclasses'].map(name => `networking.k8s.io/${name}`),
  ...['flowschemas', 'prioritylevelconfigurations'].map(name => `flowcontrol.apiserver.k8s.io/${name}`),
  'policy/poddisruptionbudgets',
  'scheduling.k8s.io/priorityclasses',
  ...[
    'mutatingadmissionpolicies',
    'mutatingadmissionpolicybindings',
    'mutatingwebhookconfigurations',
    'validatingadmissionpolicies',
    'validatingadmissionpolicybindings',
    'validatingwebhookconfigurations',
  ].map(name => `admissionregistration.k8s.io/${name}`),
])

export interface StorageContext {
  readonly resource: ServedResource
  readonly kind: GroupVersionKind
  readonly subresource: string
  /** Milliseconds since the epoch. */
  readonly now: number
}

/** Sets the server-managed fields: UID, creation timestamp, generation and initial status. */
export function prepareForCreate(object: JsonObject, context: StorageContext): JsonObject {
  const { resource, now } = context
  const hasStatus = resource.subresources.includes('status')
  const prepared = resource.isCustom ? object : prepareWrite(object, null, { subresource: '', hasStatus })
  const initialized = hasStatus && !resource.isCustom ? withInitialStatus(prepared, context) : prepared
  const metadata: Record<string, Json> = { ...objectOf(initialized.metadata) }
  if (!resource.isCustom && !resourcesWithGeneration.has(keyOf(resource))) delete metadata.generation
  metadata.uid = randomUUID()
  const prefix = toText(metadata.generateName)
  // Admission uses `xxxxx` as a placeholder for the generated suffix.
  if (prefix !== '' && metadata.name === `${prefix}xxxxx`) metadata.name = prefix + randomSuffix()
  metadata.creationTimestamp = new Date(now).toISOString().replace(/\.\d+Z$/, 'Z')
  return applyCreateStrategy({ ...initialized, metadata }, resource)
}

/** Applies kind-specific create logic. Source: kubernetes/pkg/registry. */
function applyCreateStrategy(object: JsonObject, { group, resource }: ServedResource): JsonObject {
  if (group === 'batch' && resource === 'jobs') return generateJobSelector(object)
  if (group === '' && resource === 'namespaces')
    return { ...object, spec: { ...objectOf(object.spec), finalizers: ['kubernetes'] } }
  return object
}

/** Suffix for `generateName`. Source: apimachinery/pkg/util/rand. */
function randomSuffix(): string {
  const alphabet = 'bcdfghjklmnpqrstvwxz2456789'
  return Array.from({ length: 5 }, () => alphabet.charAt(randomInt(alphabet.length))).join('')
}

const keyOf = ({ group, resource }: ServedResource): string => `${group}/${resource}`

function withInitialStatus(object: JsonObject, { kind }: StorageContext): JsonObject {
  if (kind.group === '' && kind.kind === 'Pod')
    return { ...object, status: { phase: 'Pending', qosClass: qualityOfService(object) } }
  if (kind.group === '' && kind.kind === 'Namespace') return { ...object, status: { phase: 'Active' } }
  return withDefaults(kind, object).object
}

/** Carries the server-managed fields over from the old object. */
export function prepareForUpdate(object: JsonObject, old: JsonObject, context: StorageContext): JsonObject {
  const { resource, subresource, kind } = context
  const hasStatus = resource.subresources.includes('status')
  // Default the old object first, so that defaults alone do not increment the generation.
  const defaultedOld = resource.isCustom ? old : withDefaults(kind, old).object
  const prepared =
    resource.isCustom || (subresource !== '' && subresource !== 'status')
      ? object
      : prepareWrite(object, defaultedOld, { subresource, hasStatus })
  const metadata: Record<string, Json> = { ...objectOf(prepared.metadata) }
  const oldMetadata = objectOf(old.metadata)
  for (const name of ['uid', 'resourceVersion', 'creationTimestamp'] as const)
    if (oldMetadata[name] !== undefined) metadata[name] = oldMetadata[name]
  if (!resource.isCustom && !resourcesWithGeneration.has(keyOf(resource))) delete metadata.generation
  if (oldMetadata.managedFields !== undefined && metadata.managedFields === undefined)
    metadata.managedFields = oldMetadata.managedFields
  // Drop empty fields, like Go's `omitempty`.
  for (const name of ['annotations', 'labels', 'finalizers', 'ownerReferences'])
    if (isEmpty(metadata[name])) delete metadata[name]
  return { ...prepared, metadata }
}

const isEmpty = (value: Json | undefined): boolean =>
  typeof value === 'object' && value !== null && Object.keys(value).length === 0

/** Limits an update to the fields that the subresource can change. */
export function applySubresourceUpdate(
  subresource: string,
  updated: JsonObject,
  old: JsonObject,
): JsonObject {
  const spec = objectOf(old.spec)
  const updatedSpec = objectOf(updated.spec)
  switch (subresource) {
    case 'scale':
      return { ...old, spec: updatedSpec }
    case 'finalize':
      return {
        ...old,
        metadata: updated.metadata ?? {},
        spec: { ...spec, finalizers: updatedSpec.finalizers ?? [] },
      }
    case 'ephemeralcontainers': {
      const ephemeralContainers = updatedSpec.ephemeralContainers ?? []
      return copyManagedFields(updated, { ...old, spec: { ...spec, ephemeralContainers } })
    }
    case 'approval': {
      const { conditions = [] } = objectOf(updated.status)
      const status = { ...objectOf(old.status), conditions }
      return copyManagedFields(updated, { ...old, status })
    }
    default:
      return updated
  }
}

function copyManagedFields({ metadata }: JsonObject, object: JsonObject): JsonObject {
  const { managedFields } = objectOf(metadata)
  if (managedFields === undefined) return object
  return { ...object, metadata: { ...objectOf(object.metadata), managedFields } }
}
