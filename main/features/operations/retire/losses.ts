import { sendDryRun } from '#main/features/writes/plan/dryRun.ts'
import { prune } from '#shared/apiserver/schema/prune.ts'
import type { StructuralSchema } from '#shared/apiserver/schema/structuralSchema.ts'
import { mapConcurrent } from '#shared/async/index.ts'
import { compare, listChanges } from '#shared/diff/index.ts'
import { isAppError } from '#shared/errors/index.ts'
import { formatPath, isMapping, type Json } from '#shared/kube/index.ts'
import { truncate } from '#shared/text/index.ts'
import { patchRequest } from '../requests.ts'
import type { OperationContext, Target } from '../targets.ts'
import { migrateOwnership, type ObjectViews } from './ownership.ts'
import { listAll, type Retirement } from './versions.ts'

export interface Rewrite extends Target {
  readonly views: ObjectViews
  /** Messages about the data or field ownership that the rewrite would lose. */
  readonly losses: readonly string[]
  /** The error of the dry run, or an empty string. */
  readonly denial: string
}

const dryRunConcurrency = 8
/** More dry runs would delay the review by minutes. */
export const maxAdmissionChecks = 5000

/** Checks what rewriting each object loses. A field that the storage version lacks shows only in old versions. */
export async function inspectRewrites(
  ctx: OperationContext,
  retirement: Retirement,
  targets: readonly Target[],
): Promise<readonly Rewrite[]> {
  const { divergent, storedVersions, storage } = retirement
  const lists = await Promise.all(
    divergent.filter(({ isServed }) => isServed).map(source => listAll(ctx, source)),
  )
  const copiesByUid = Map.groupBy(lists.flat(), ({ object }) => object.metadata.uid)
  const unchecked = divergent
    .filter(({ isServed, version }) => !isServed && storedVersions.includes(version))
    .map(
      ({ version }) =>
        `Data loss is unknown: ${version} has a different schema than ${storage.version} and is not served. Serve ${version} again to check.`,
    )
  return mapConcurrent([...targets.entries()], dryRunConcurrency, async ([index, target]) => {
    const copies = copiesByUid.get(target.object.metadata.uid) ?? []
    const views = new Map([target, ...copies].map(({ ref, object }) => [ref.resource.version, object]))
    const losses = [...unchecked, ...findOwnershipLoss(retirement, target.object, views)]
    for (const copy of copies)
      if (storedVersions.includes(copy.ref.resource.version))
        losses.push(...(await findDataLoss(ctx, retirement, copy)))
    let denial = ''
    try {
      const fields = index < maxAdmissionChecks ? await findDryRunChanges(ctx, target) : []
      if (fields.length > 0)
        losses.push(
          `Admission overwrites ${formatFields(fields)} in a rewrite. Check the mutating policies and webhooks.`,
        )
    } catch (error) {
      if (!isAppError(error) || ctx.signal.aborted) throw error
      if (error.body.kind !== 'gone') denial = error.message
    }
    return { ...target, views, losses, denial }
  })
}

export function findOwnershipLoss(
  retirement: Retirement,
  object: Target['object'],
  views: ObjectViews,
): readonly string[] {
  const { version, schema } = retirement.storage
  if (hasWrongType(object, schema))
    return [
      `A value has the wrong type for ${version}, so a rewrite erases all field ownership. Correct the object first.`,
    ]
  const { unmapped } = migrateOwnership(retirement, object, views)
  if (unmapped.length === 0) return []
  return [
    `Ownership of ${formatFields(unmapped)} is lost because the matching field in ${version} is unknown. To keep ownership, have the field manager apply the object as ${version} first.`,
  ]
}

async function findDataLoss(
  ctx: OperationContext,
  { storage, hasWebhook }: Retirement,
  copy: Target,
): Promise<readonly string[]> {
  try {
    const fields = hasWebhook
      ? await findDryRunChanges(ctx, copy)
      : prune(copy.object as unknown as Json, storage.schema).prunedPaths
    if (fields.length === 0) return []
    return [
      `The data in ${formatFields(fields)} is lost because ${storage.version} does not store it. Move the data or update the CRD first.`,
    ]
  } catch (error) {
    if (!isAppError(error) || ctx.signal.aborted) throw error
    return [`Data loss is unknown because the dry run of the conversion failed: ${error.body.message}`]
  }
}

/** A dry run of an empty patch passes through admission, and converts to the storage version and back. */
async function findDryRunChanges(
  { api, signal }: OperationContext,
  copy: Target,
): Promise<readonly string[]> {
  const request = patchRequest(copy, 'check a rewrite', 'merge', {})
  // Every served version of a CRD supports dry runs.
  const { result } = await sendDryRun(
    api,
    request,
    { assertDryRunSupported: () => Promise.resolve() },
    signal,
  )
  // Another client has already stored the object in the storage version.
  if (result !== null && result.metadata.resourceVersion !== copy.object.metadata.resourceVersion) return []
  return listChanges(compare(copy.object, result))
    .filter(({ kind, path }) => kind !== 'added' && path[0] !== 'metadata')
    .map(({ path }) => formatPath(path))
}

/** Validation ratcheting accepts an unchanged value of the wrong type, but field management fails on it. */
function hasWrongType(value: unknown, schema?: StructuralSchema | null): boolean {
  if (value === null || !schema?.type) return false
  if (Array.isArray(value))
    return schema.type !== 'array' || value.some(item => hasWrongType(item, schema.items))
  if (typeof value === 'string' || typeof value === 'boolean') return schema.type !== typeof value
  if (!isMapping(value)) return schema.type !== 'integer' && schema.type !== 'number'
  return (
    schema.type !== 'object' ||
    Object.entries(value).some(([name, field]) =>
      hasWrongType(field, schema.properties.get(name) ?? schema.additional),
    )
  )
}

/** Omits list indexes and keys, so that objects with the same loss get the same message. */
function formatFields(fields: readonly string[]): string {
  return truncate([...new Set(fields.map(field => field.replaceAll(/\[[^"\]]*\]/g, '[*]')))].join(', '), 300)
}
