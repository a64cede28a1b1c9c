import { maskSecrets } from '#main/platform/secrets/index.ts'
import { createManagerLookup } from '#shared/apiserver/apply/owners.ts'
import { withFieldFrom, withoutServerFields, withoutValue } from '#shared/diff/index.ts'
import { AppError, appError } from '#shared/errors/index.ts'
import type { Contract, ParamsOf, RebaseResult } from '#shared/ipc/index.ts'
import { formatPath, type KubeObject, withoutManagedFields } from '#shared/kube/index.ts'
import { isSecretResource } from '#shared/secrets/index.ts'
import { formatConflictValues } from '../plan/conflicts.ts'
import { readLive } from '../plan/dryRun.ts'
import { createSchemaLookup } from '../plan/schemas.ts'
import type { WritesDependencies } from '../types.ts'
import type { ManifestWorker } from '../work/manifestWorker.ts'
import { toEditableYaml } from './draft.ts'
import type { Drafts } from './drafts.ts'

/**
 * Three-way merges live changes into a draft. Conflicting fields keep the draft's value until the user
 * resolves them.
 * @throws AppError if the object does not exist or the text is invalid
 */
export async function rebase(
  drafts: Drafts,
  deps: WritesDependencies,
  worker: ManifestWorker,
  { id, text, theirs: acceptedPaths = [] }: ParamsOf<Contract['writes.rebase']>,
  signal: AbortSignal,
): Promise<RebaseResult> {
  const draft = drafts.find(id)
  const { ref, context, base } = draft.metadata
  const api = deps.contexts.get(context)
  const live = await readLive(api, { ref }, signal)
  if (ref === null || base === null || live === null)
    throw new AppError({
      kind: 'gone',
      context,
      message: 'Cannot merge live changes because the object does not exist in the cluster.',
    })
  const [baseObject, liveObject] = [withoutServerFields(base), withoutServerFields(live)]
  const schema = await createSchemaLookup(api)(live)
  const merged = await worker.run('merge', [text, baseObject, liveObject, acceptedPaths, schema], signal)
  if (merged === null)
    throw appError(
      'invalid',
      'Live changes can be merged only when the draft is valid YAML and contains the object.',
      'UnreadableText',
    )
  draft.pendingBase = live
  const redact = (object: KubeObject): KubeObject => maskSecrets(object, isSecretResource(ref.resource))
  const managersAt = createManagerLookup(live)
  return {
    edits: merged.edits,
    conflicts: merged.conflicts.map(path => ({
      path,
      field: formatPath(path),
      managers: managersAt(path),
      ...formatConflictValues(redact(merged.mine), redact(live), path),
    })),
    incoming: merged.theirChanges.map(({ path, kind }) => {
      const [manager = 'another client'] = managersAt(path)
      const field = formatPath(path)
      return { field, text: `${manager} ${changeVerbs[kind]} ${field}` }
    }),
    resourceVersion: live.metadata.resourceVersion ?? '',
  }
}

const changeVerbs = { added: 'added', removed: 'removed', changed: 'changed', moved: 'reordered' } as const

/**
 * Makes the live object that `rebase` merged the draft's new base.
 * @throws AppError if a newer rebase has replaced it
 */
export async function commitRebase(
  drafts: Drafts,
  { id, text, resourceVersion, undecided = [] }: ParamsOf<Contract['writes.rebased']>,
): Promise<{ readonly version: number }> {
  const draft = drafts.find(id)
  const { pendingBase, metadata } = draft
  if (pendingBase === null || pendingBase.metadata.resourceVersion !== resourceVersion)
    throw appError('conflict', 'The object changed again during the merge. Retry.')
  draft.pendingBase = null
  // Undecided fields keep their old base so that they conflict again. The result matches no server version,
  // so drop resourceVersion.
  const base = undecided.reduce<unknown>(
    (object, path) =>
      withoutValue(withFieldFrom(object, metadata.base, path), ['metadata', 'resourceVersion']),
    withoutManagedFields(pendingBase),
  ) as KubeObject
  // Save the text first. Old text with the new base would appear to revert the merged changes.
  const saved = await drafts.save(id, text)
  await drafts.updateMetadata(id, { base, originalText: toEditableYaml(base) })
  return saved
}
