import { managersOf } from '#shared/apiserver/apply/owners.ts'
import { withoutServerFields } from '#shared/diff/index.ts'
import { AppError } from '#shared/errors/index.ts'
import type { Contract, ParamsOf, Rebase } from '#shared/ipc/index.ts'
import { formatPath, type KubeObject, withoutManagedFields } from '#shared/kube/index.ts'
import { readLive } from '../plan/ask.ts'
import { sides } from '../plan/conflicts.ts'
import { withFieldFrom, withoutValue } from '../plan/fields.ts'
import { schemasOf } from '../plan/schemas.ts'
import type { WritesSources } from '../types.ts'
import type { Work } from '../work/work.ts'
import { textOf } from './draft.ts'
import type { Drafts } from './drafts.ts'

/**
 * Three-way merges live changes into a draft. Conflicting fields keep the draft's value until the user
 * resolves them.
 * @throws AppError if the object does not exist or the text is invalid
 */
export async function rebase(
  drafts: Drafts,
  sources: WritesSources,
  work: Work,
  { id, text, theirs: yielded = [] }: ParamsOf<Contract['writes.rebase']>,
  signal: AbortSignal,
): Promise<Rebase> {
  const draft = drafts.find(id)
  const { ref, context, base } = draft.head
  const api = sources.contexts.get(context)
  const live = await readLive(api, { ref }, signal)
  if (ref === null || base === null || live === null)
    throw new AppError({
      kind: 'gone',
      context,
      message: 'Cannot merge live changes because the object does not exist in the cluster.',
    })
  const [before, theirs] = [withoutServerFields(base), withoutServerFields(live)]
  const schema = await schemasOf(api)(live)
  const merged = await work.run({ type: 'merge', text, base: before, theirs, yielded, schema }, signal)
  if (merged === null)
    throw new AppError({
      kind: 'invalid',
      reason: 'UnreadableText',
      message: 'Live changes can be merged only when the draft is valid YAML and contains the object.',
    })
  draft.told = live
  const isSecret = sources.isSecret(ref)
  const shown = (object: KubeObject): KubeObject => (isSecret ? sources.maskSecret(object) : object)
  const managersAt = managersOf(live)
  return {
    edits: merged.edits,
    conflicts: merged.conflicts.map(path => ({
      path,
      field: formatPath(path),
      managers: managersAt(path),
      ...sides(shown(merged.mine), shown(live), path),
    })),
    taken: merged.taken.map(({ path, kind }) => {
      const [who = 'another client'] = managersAt(path)
      const field = formatPath(path)
      return { field, text: `${who} ${verbs[kind]} ${field}` }
    }),
    resourceVersion: live.metadata.resourceVersion ?? '',
  }
}

const verbs = { added: 'added', removed: 'removed', changed: 'changed', moved: 'reordered' } as const

/**
 * Makes the merged object the draft's new base.
 * @throws AppError if a newer rebase has replaced it
 */
export async function takeRebase(
  drafts: Drafts,
  { id, text, resourceVersion, undecided = [] }: ParamsOf<Contract['writes.rebased']>,
): Promise<{ readonly version: number }> {
  const draft = drafts.find(id)
  const { told, head } = draft
  if (told === null || told.metadata.resourceVersion !== resourceVersion)
    throw new AppError({ kind: 'conflict', message: 'The object changed again during the merge. Retry.' })
  draft.told = null
  // Unresolved fields keep their old base so that they conflict again. The result matches no server version,
  // so drop resourceVersion.
  const base = undecided.reduce<unknown>(
    (object, path) => withoutValue(withFieldFrom(object, head.base, path), ['metadata', 'resourceVersion']),
    withoutManagedFields(told),
  ) as KubeObject
  // Save the text first. Old text with the new base would appear to revert the merged changes.
  const saved = await drafts.save(id, text)
  await drafts.change(id, { base, opened: textOf(base) })
  return saved
}
