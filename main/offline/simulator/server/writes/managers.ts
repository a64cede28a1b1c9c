import { formatServerPath } from '#shared/apiserver/apply/formatServerPath.ts'
import { withManagedFields } from '#shared/apiserver/apply/owners.ts'
import { predictApply, predictUpdate } from '#shared/apiserver/apply/predict.ts'
import type { SchemaLookup } from '#shared/apiserver/request/types.ts'
import { createMergeSchema, type MergeSchema, unknownSchema } from '#shared/diff/index.ts'
import { type KubeObject, listOf, objectsAt } from '#shared/kube/index.ts'
import { formatTimestamp } from '../../lifecycle/deletion.ts'
import { toText } from '../../tables/index.ts'
import { badRequest, invalidOptions, StatusError } from '../status.ts'

/**
 * Returns the `MergeSchema` that describes how a kind's fields and lists are merged.
 * @param builtInSchema schema of any built-in kind, which supplies the shape of ObjectMeta
 */
export function buildMergeSchema(schema: SchemaLookup, builtInSchema: SchemaLookup): MergeSchema {
  const shape = schema.state === 'known' ? createMergeSchema(schema) : unknownSchema
  const metadata =
    builtInSchema.state === 'known' ? createMergeSchema(builtInSchema).field('metadata') : unknownSchema
  return { ...shape, field: name => (name === 'metadata' ? metadata : shape.field(name)) }
}

export interface FieldManagerContext {
  readonly live: KubeObject | null
  readonly manager: string
  readonly schema: MergeSchema
  /** Milliseconds since the epoch. */
  readonly now: number
}

/** Returns managedFields after a write other than server-side apply. */
export function updateManagedFields(
  updated: KubeObject,
  subresource: string,
  { live, manager, schema, now }: FieldManagerContext,
): KubeObject['metadata']['managedFields'] {
  const subresourceOption = subresource === '' ? {} : { subresource }
  // Entries in the request replace the stored ones, except on a subresource.
  const submitted = objectsAt(updated, 'metadata', 'managedFields')
  const isReplaced = live !== null && subresource === '' && submitted.length > 0
  const base = isReplaced ? withManagedFields(live, submitted) : live
  return predictUpdate({
    live: base ?? createEmptyObject(updated),
    updated,
    manager,
    schema,
    now: formatTimestamp(now),
    ...subresourceOption,
  }).metadata.managedFields
}

const emptyTemplate = { metadata: {}, spec: { containers: null } }

/** Go zero values of each kind's spec. These fields always exist, so no manager owns their presence. */
const emptySpecs: Readonly<Record<string, object>> = {
  CronJob: { jobTemplate: { metadata: {}, spec: { template: emptyTemplate } } },
  CustomResourceDefinition: { group: '', names: { plural: '', kind: '' }, scope: '', versions: null },
  DaemonSet: { selector: null, template: emptyTemplate, updateStrategy: {} },
  Deployment: { selector: null, template: emptyTemplate, strategy: {} },
  Job: { template: emptyTemplate },
  Pod: { containers: null },
  ReplicaSet: { selector: null, template: emptyTemplate },
  StatefulSet: { selector: null, template: emptyTemplate, updateStrategy: {} },
}

/** Returns the zero value that a new object is compared with. Custom resources have none. */
function createEmptyObject({ apiVersion, kind, spec }: KubeObject): KubeObject | null {
  const hasBuiltInSpec = spec !== undefined && (!apiVersion.includes('.') || apiVersion.includes('.k8s.io/'))
  if (!hasBuiltInSpec) return null
  return { apiVersion, kind, metadata: {} as KubeObject['metadata'], spec: emptySpecs[kind] ?? {} }
}

/**
 * Returns the result of server-side apply.
 * @throws StatusError 409 on field ownership conflicts
 */
export function serverSideApply(
  applied: KubeObject,
  force: boolean,
  context: FieldManagerContext,
): KubeObject {
  const { live, now } = context
  const { object, conflicts } = predictApply({ ...context, applied, force, now: formatTimestamp(now) })
  if (conflicts.length === 0) return object
  throw applyConflictError(
    conflicts.flatMap(({ path, managers }) =>
      managers.map(name => ({ field: formatServerPath(path), managerLabel: formatManager(name, live) })),
    ),
  )
}

/** Source: apimachinery, pkg/util/managedfields/internal/conflict.go. */
function formatManager(manager: string, live: KubeObject | null): string {
  const entry = live?.metadata.managedFields?.find(candidate => candidate.manager === manager)
  if (entry === undefined || entry.operation === 'Apply') return JSON.stringify(manager)
  const subresourceSuffix = entry.subresource === undefined ? '' : ` with subresource "${entry.subresource}"`
  const timeSuffix = entry.time === undefined ? '' : ` at ${entry.time}`
  return `${JSON.stringify(manager)}${subresourceSuffix} using ${entry.apiVersion}${timeSuffix}`
}

interface Conflict {
  readonly field: string
  readonly managerLabel: string
}

function applyConflictError(conflicts: readonly Conflict[]): StatusError {
  const causes = conflicts.map(({ field, managerLabel }) => ({
    reason: 'FieldManagerConflict',
    message: `conflict with ${managerLabel}`,
    field,
  }))
  return new StatusError(409, 'Conflict', formatConflicts(conflicts), { details: { causes } })
}

function formatConflicts(conflicts: readonly Conflict[]): string {
  const [first] = conflicts
  if (first !== undefined && conflicts.length === 1)
    return `Apply failed with 1 conflict: conflict with ${first.managerLabel}: ${first.field}`
  const managers = [...new Set(conflicts.map(({ managerLabel }) => managerLabel))].sort()
  const lines = managers.flatMap(manager => [
    `conflicts with ${manager}:`,
    ...conflicts.filter(({ managerLabel }) => managerLabel === manager).map(({ field }) => `- ${field}`),
  ])
  return `Apply failed with ${conflicts.length} conflicts: ${lines.join('\n')}`
}

/**
 * Requires a field manager and rejects managedFields in the body.
 * @throws StatusError 400, 422
 */
export function validateApplyRequest(applied: KubeObject, manager: unknown): void {
  if (toText(manager) === '') {
    const message = 'Required value: is required for apply patch'
    throw invalidOptions('PatchOptions', 'FieldValueRequired', 'fieldManager', message)
  }
  if (listOf(applied.metadata.managedFields).length > 0)
    throw badRequest('metadata.managedFields must be nil')
}

/** Falls back to the User-Agent prefix. Source: apiserver/pkg/endpoints/handlers/create.go. */
export function resolveFieldManager(fieldManager: unknown, userAgent: string): string {
  const name = toText(fieldManager)
  if (name !== '') return name
  const [prefix = ''] = userAgent.split('/')
  return prefix.replace(/[^\x20-\x7e]/g, '').slice(0, 128) || 'unknown'
}
