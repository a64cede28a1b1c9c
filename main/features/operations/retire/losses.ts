import { sendDryRun } from '#main/features/writes/plan/dryRun.ts'
import { withSchemaDefaults } from '#shared/apiserver/schema/defaults.ts'
import { prune } from '#shared/apiserver/schema/prune.ts'
import type { StructuralSchema } from '#shared/apiserver/schema/structuralSchema.ts'
import { mapConcurrent } from '#shared/async/index.ts'
import { type Change, compare, listChanges } from '#shared/diff/index.ts'
import { type AppError, isAppError } from '#shared/errors/index.ts'
import { formatPath, isMapping, type Json } from '#shared/kube/index.ts'
import { truncate } from '#shared/text/index.ts'
import { patchRequest } from '../requests.ts'
import { type OperationContext, operationError, readTarget, type Target } from '../targets.ts'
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
const maxDryRunAttempts = 5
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
      if (index < maxAdmissionChecks) losses.push(...(await findAdmissionChanges(ctx, retirement, target)))
    } catch (error) {
      if (!isAppError(error) || ctx.signal.aborted) throw error
      if (error.body.kind !== 'gone') denial = error.message
    }
    return { ...target, views, losses, denial }
  })
}

export const lossError = (losses: readonly string[]): AppError =>
  operationError('LossyRewrite', losses.join(' '))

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
      ? (await findDryRunChanges(ctx, copy, null)).filter(({ kind }) => kind !== 'added').map(toField)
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

/** @throws AppError if the dry run fails */
export async function findAdmissionChanges(
  ctx: OperationContext,
  { storage }: Retirement,
  target: Target,
): Promise<readonly string[]> {
  const allChanges = await findDryRunChanges(ctx, target, storage.schema)
  const byVerb = Map.groupBy(allChanges, ({ kind }) => (kind === 'added' ? 'adds' : 'overwrites'))
  return [...byVerb].map(
    ([verb, changes]) =>
      `Admission ${verb} ${formatFields(changes.map(toField))} in a rewrite. Check the mutating policies and webhooks.`,
  )
}

const toField = ({ path }: Change): string => formatPath(path)

/** Any write stores the defaults of the storage version. Returns an empty string if the objects have them all. */
export function formatDefaultedFields({ storage }: Retirement, targets: readonly Target[]): string {
  const changes = targets.flatMap(({ object }) =>
    listChanges(compare(object, withSchemaDefaults(object as unknown as Json, storage.schema))),
  )
  return formatFields(changes.map(toField))
}

/**
 * A dry run of an empty patch passes through admission, and converts to the storage version and back.
 * @param schema its defaults do not count as changes
 */
async function findDryRunChanges(
  ctx: OperationContext,
  target: Target,
  schema: StructuralSchema | null,
): Promise<readonly Change[]> {
  const request = patchRequest(target, 'check a rewrite', 'merge', {})
  // Every served version of a CRD supports dry runs.
  const deps = { assertDryRunSupported: () => Promise.resolve() }
  for (let attempt = 0; attempt < maxDryRunAttempts; attempt++) {
    const { object } = attempt === 0 ? target : await readTarget(ctx, target.ref)
    const { result } = await sendDryRun(ctx.api, request, deps, ctx.signal)
    if (result?.metadata.resourceVersion === object.metadata.resourceVersion)
      return listChanges(compare(withSchemaDefaults(object as unknown as Json, schema), result)).filter(
        ({ path }) => !(path[0] === 'metadata' && (path[1] === 'managedFields' || path[1] === 'generation')),
      )
  }
  throw operationError(
    'Unreadable',
    'Could not check the rewrite, because the object keeps changing. Try again.',
  )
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
