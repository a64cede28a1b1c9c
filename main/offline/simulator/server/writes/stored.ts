import { randomInt, randomUUID } from 'node:crypto'
import { withDefaults } from '#shared/apiserver/defaults/decode.ts'
import { prepareWrite } from '#shared/apiserver/schema/strategy.ts'
import { fieldsOf, type GroupVersionKind, type Json, type JsonObject } from '#shared/kube/index.ts'
import { qualityOfService } from '#shared/quantity/qualityOfService.ts'
import type { ServedResource } from '../../catalog/served.ts'
import { text } from '../../tables/index.ts'
import { withOwnSelector } from './actions.ts'

/**
 * Built-in resources that track `metadata.generation`. Source: `PrepareForCreate` in kubernetes/pkg/registry.
 */
const counted = new Set([
  ...['/pods', '/replicationcontrollers', 'apiextensions.k8s.io/customresourcedefinitions'],
  ...['daemonsets', 'deployments', 'replicasets', 'statefulsets'].map(each => `apps/${each}`),
  ...['jobs', 'cronjobs'].map(each => `batch/${each}`),
  ...['ingresses', 'networkpolicies', 'ingressclasses'].map(each => `networking.k8s.io/${each}`),
  ...['flowschemas', 'prioritylevelconfigurations'].map(each => `flowcontrol.apiserver.k8s.io/${each}`),
  'policy/poddisruptionbudgets',
  'scheduling.k8s.io/priorityclasses',
  ...[
    ...['mutatingadmissionpolicies', 'mutatingadmissionpolicybindings', 'mutatingwebhookconfigurations'],
    ...[
      'validatingadmissionpolicies',
      'validatingadmissionpolicybindings',
      'validatingwebhookconfigurations',
    ],
  ].map(each => `admissionregistration.k8s.io/${each}`),
])

export interface Storing {
  readonly resource: ServedResource
  readonly kind: GroupVersionKind
  readonly subresource: string
  /** Milliseconds since the epoch. */
  readonly now: number
}

/** Sets the server-managed fields: UID, creation timestamp, generation and initial status. */
export function storedNew(object: JsonObject, storing: Storing): JsonObject {
  const { resource, now } = storing
  const hasStatus = resource.subresources.includes('status')
  const prepared = resource.isCustom ? object : prepareWrite(object, null, { subresource: '', hasStatus })
  const filled = hasStatus && !resource.isCustom ? withStatus(prepared, storing) : prepared
  const metadata: Record<string, Json> = { ...(fieldsOf(filled.metadata) as JsonObject) }
  if (!resource.isCustom && !counted.has(keyOf(resource))) delete metadata.generation
  metadata.uid = randomUUID()
  const prefix = text(metadata.generateName)
  if (prefix !== '' && metadata.name === `${prefix}xxxxx`) metadata.name = prefix + randomSuffix()
  metadata.creationTimestamp = new Date(now).toISOString().replace(/\.\d+Z$/, 'Z')
  return ofKind({ ...filled, metadata }, resource)
}

/** Applies kind-specific create logic. Source: kubernetes/pkg/registry. */
function ofKind(object: JsonObject, { group, resource }: ServedResource): JsonObject {
  if (group === 'batch' && resource === 'jobs') return withOwnSelector(object)
  if (group === '' && resource === 'namespaces')
    return { ...object, spec: { ...(fieldsOf(object.spec) as JsonObject), finalizers: ['kubernetes'] } }
  return object
}

/** Suffix for `generateName`. Source: apimachinery/pkg/util/rand. */
function randomSuffix(): string {
  const letters = 'bcdfghjklmnpqrstvwxz2456789'
  return Array.from({ length: 5 }, () => letters.charAt(randomInt(letters.length))).join('')
}

const keyOf = ({ group, resource }: ServedResource): string => `${group}/${resource}`

function withStatus(object: JsonObject, { kind }: Storing): JsonObject {
  if (kind.group === '' && kind.kind === 'Pod')
    return { ...object, status: { phase: 'Pending', qosClass: qualityOfService(object) } }
  if (kind.group === '' && kind.kind === 'Namespace') return { ...object, status: { phase: 'Active' } }
  return withDefaults(kind, object).object
}

/** Carries the server-managed fields over from the old object. */
export function storedAgain(object: JsonObject, old: JsonObject, storing: Storing): JsonObject {
  const { resource, subresource, kind } = storing
  const hasStatus = resource.subresources.includes('status')
  // Default the old object first, so that defaults alone do not increment the generation.
  const before = resource.isCustom ? old : withDefaults(kind, old).object
  const prepared =
    resource.isCustom || (subresource !== '' && subresource !== 'status')
      ? object
      : prepareWrite(object, before, { subresource, hasStatus })
  const metadata: Record<string, Json> = { ...(fieldsOf(prepared.metadata) as JsonObject) }
  const was = fieldsOf(old.metadata) as JsonObject
  for (const name of ['uid', 'resourceVersion', 'creationTimestamp'] as const)
    if (was[name] !== undefined) metadata[name] = was[name]
  if (!resource.isCustom && !counted.has(keyOf(resource))) delete metadata.generation
  if (was.managedFields !== undefined && metadata.managedFields === undefined)
    metadata.managedFields = was.managedFields
  // Drop empty fields, like Go's `omitempty`.
  for (const name of ['annotations', 'labels', 'finalizers', 'ownerReferences'])
    if (isEmpty(metadata[name])) delete metadata[name]
  return { ...prepared, metadata }
}

const isEmpty = (value: Json | undefined): boolean =>
  typeof value === 'object' && value !== null && Object.keys(value).length === 0

/** Limits an update to the fields that the subresource can change. */
export function partWritten(subresource: string, left: JsonObject, old: JsonObject): JsonObject {
  const spec = fieldsOf(old.spec) as JsonObject
  const sent = fieldsOf(left.spec) as JsonObject
  switch (subresource) {
    case 'scale':
      return { ...old, spec: sent }
    case 'finalize':
      return { ...old, metadata: left.metadata ?? {}, spec: { ...spec, finalizers: sent.finalizers ?? [] } }
    case 'ephemeralcontainers': {
      const ephemeralContainers = sent.ephemeralContainers ?? []
      return withManagers(left, { ...old, spec: { ...spec, ephemeralContainers } })
    }
    case 'approval': {
      const { conditions = [] } = fieldsOf(left.status) as JsonObject
      const status = { ...(fieldsOf(old.status) as JsonObject), conditions }
      return withManagers(left, { ...old, status })
    }
    default:
      return left
  }
}

function withManagers({ metadata }: JsonObject, object: JsonObject): JsonObject {
  const { managedFields } = fieldsOf(metadata) as JsonObject
  if (managedFields === undefined) return object
  return { ...object, metadata: { ...(fieldsOf(object.metadata) as JsonObject), managedFields } }
}
