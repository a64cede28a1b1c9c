import type { Revision } from '#shared/ipc/index.ts'

/** The IDs of the revisions to compare. Null uses the default. */
export interface ChosenPair {
  readonly before: string | null
  readonly after: string | null
}

/**
 * Returns the selected revisions. Defaults to the newest one and the latest that differs from it in more than
 * status. Returns null if there is only one revision.
 */
export function pairOf(
  revisions: readonly Revision[],
  chosen: ChosenPair,
): { readonly before: Revision; readonly after: Revision } | null {
  const after = revisions.find(({ id }) => id === chosen.after) ?? revisions[0]
  if (after === undefined) return null
  const before = revisions.find(({ id }) => id === chosen.before) ?? earlierThan(revisions, after)
  return before === undefined ? null : { before, after }
}

function earlierThan(revisions: readonly Revision[], after: Revision): Revision | undefined {
  const place = revisions.indexOf(after)
  const seen = revisions.filter(({ origin }) => origin === 'seen')
  const kept = revisions.filter(({ origin }) => origin === 'kept')
  if (after.origin === 'kept') return revisions[place + 1]
  let telling = place
  while (telling < seen.length && seen[telling]?.isStatusOnly === true) telling++
  // The newest rollout revision is the current template, so prefer the one before it.
  return seen[telling + 1] ?? kept[1] ?? seen[place + 1] ?? kept[0]
}
