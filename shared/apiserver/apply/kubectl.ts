import type { MergeSchema } from '#shared/diff/index.ts'
import { isMapping, type KubeObject, type ManagedFieldsEntry, tryParseJsonExact } from '#shared/kube/index.ts'
import { FieldSet, fieldSetFromPaths, parseFieldSet } from './fieldSet.ts'
import { isAppliedBy, unionFields, withFields, withManagedFields } from './owners.ts'
import { diffFields, toFieldSet } from './walk.ts'

/** The manager of `kubectl apply --server-side`. The API server updates the last-applied annotation only for it. */
export const kubectlManager = 'kubectl'
const clientSideManager = 'kubectl-client-side-apply'
/** This manager owns the last-applied annotation, so applies that omit it do not remove it. */
const annotationManager = 'kubectl-last-applied'

const lastAppliedKey = 'kubectl.kubernetes.io/last-applied-configuration'
export const lastAppliedPath = ['metadata', 'annotations', lastAppliedKey] as const
const annotationField = fieldSetFromPaths([lastAppliedPath])

/** The manifest in the last-applied annotation, or null if it is missing or malformed. */
export function parseLastApplied({ metadata }: KubeObject): Readonly<Record<string, unknown>> | null {
  const manifest = tryParseJsonExact(metadata.annotations?.[lastAppliedKey] ?? 'null')
  return isMapping(manifest) ? manifest : null
}

/** Whether `kubectl apply` has been used on the object, client-side or server-side. */
export function isAppliedByKubectl(object: KubeObject): boolean {
  return (
    parseLastApplied(object) !== null ||
    (object.metadata.managedFields ?? []).some(
      entry => isAppliedBy(entry, kubectlManager) || entry.manager === clientSideManager,
    )
  )
}

interface MigrationOptions {
  /** The manager of the upcoming server-side apply. */
  readonly manager: string
  /** Gatehouse's manager name. Its fields are also transferred if `manager` is kubectl. */
  readonly ownManager: string
  readonly schema: MergeSchema
}

/**
 * Transfers the fields of earlier applies to `manager`, so that its next apply removes those missing from the
 * manifest. Returns the same object if there is nothing to transfer. See `migrateToSSAIfNecessary` in kubectl.
 */
export function migrateToServerSide(
  object: KubeObject,
  { manager, ownManager, schema }: MigrationOptions,
): KubeObject {
  const entries = object.metadata.managedFields ?? []
  const isKubectl = manager === kubectlManager
  const sources = entries.filter(entry =>
    entry.manager === ownManager ? isKubectl && isAppliedBy(entry, ownManager) : isClientSide(entry),
  )
  if (sources.length === 0) return object
  const targets = entries.filter(entry => isAppliedBy(entry, manager))
  const others = entries.filter(entry => !sources.includes(entry) && !targets.includes(entry))
  const lastAppliedFields = getLastAppliedFields(object, schema).intersection(
    unionFields(others.filter(isUpdate)),
  )
  const fields = unionFields([...sources, ...targets]).union(lastAppliedFields)
  const applier: ManagedFieldsEntry = { ...(targets[0] ?? sources[0]), manager, operation: 'Apply' }
  const needsAnnotationOwner =
    isKubectl &&
    parseLastApplied(object) !== null &&
    !others.some(entry => entry.manager === annotationManager)
  return withManagedFields(object, [
    ...withFields(applier, isKubectl ? fields.difference(annotationField) : fields),
    ...(needsAnnotationOwner ? withFields({ ...applier, manager: annotationManager }, annotationField) : []),
    ...others.flatMap(entry =>
      isUpdate(entry)
        ? withFields(entry, parseFieldSet(entry.fieldsV1).difference(lastAppliedFields))
        : entry,
    ),
  ])
}

function isUpdate({ operation, subresource }: ManagedFieldsEntry): boolean {
  return operation === 'Update' && !subresource
}

/** Client-side apply can use any manager name, but it always writes the last-applied annotation. */
export function isClientSide(entry: ManagedFieldsEntry): boolean {
  return (
    isUpdate(entry) &&
    (entry.manager === clientSideManager || parseFieldSet(entry.fieldsV1).has(lastAppliedPath))
  )
}

/** Fields whose live value matches the last-applied manifest, including those that `kubectl create` owns. */
function getLastAppliedFields(object: KubeObject, schema: MergeSchema): FieldSet {
  const manifest = parseLastApplied(object)
  if (manifest?.apiVersion !== object.apiVersion) return new FieldSet()
  return toFieldSet(manifest, schema).difference(diffFields(manifest, object, schema).modified)
}
