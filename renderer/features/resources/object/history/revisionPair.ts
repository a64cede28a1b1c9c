import type { Revision } from '#shared/ipc/index.ts'

/** The IDs of the revisions to compare. Null uses the default. */
export interface RevisionSelection {
  readonly before: string | null
  readonly after: string | null
}

/**
 * Returns the selected revisions. Defaults to the newest one and the latest that differs from it in more than
 * status. Returns null if there is only one revision.
 */
export function resolveRevisionPair(
  revisions: readonly Revision[],
  selection: RevisionSelection,
): { readonly before: Revision; readonly after: Revision } | null {
  const after = revisions.find(({ id }) => id === selection.after) ?? revisions[0]
  if (after === undefined) return null
  const before = revisions.find(({ id }) => id === selection.before) ?? findBaseline(revisions, after)
  return before === undefined ? null : { before, after }
}

/** `revisions` lists changes seen by the watch (`observed`), then rollouts (`stored`), each newest first. */
function findBaseline(revisions: readonly Revision[], after: Revision): Revision | undefined {
  const index = revisions.indexOf(after)
  const observed = revisions.filter(({ origin }) => origin === 'observed')
  const rollouts = revisions.filter(({ origin }) => origin === 'stored')
  if (after.origin === 'stored') return revisions[index + 1]
  let lastSpecChange = index
  while (lastSpecChange < observed.length && observed[lastSpecChange]?.isStatusOnly === true) lastSpecChange++
  // The newest rollout revision is the current template, so prefer the one before it.
  return observed[lastSpecChange + 1] ?? rollouts[1] ?? observed[index + 1] ?? rollouts[0]
}
