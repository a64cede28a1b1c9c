import { namesInWords } from '#shared/admission/model/words.ts'
import { isNotInDump } from '#shared/errors/index.ts'
import type { ContextEntry, SessionState } from '#shared/ipc/index.ts'
import type { SourceNote } from '#shared/kube/index.ts'
import { counted } from '#shared/text/index.ts'
import type { FleetMember } from './matrix.ts'

/**
 * Returns the sources of a context's rows. Namespaces and parameters only add detail, so they are omitted.
 */
export function sourcesOf({ policies, webhooks, catalog }: FleetMember): readonly SourceNote[] {
  const all = [policies, webhooks, catalog].flatMap(each => each?.sources ?? [])
  return [
    ...new Map(
      all.filter(({ kind }) => kind !== 'Namespace' && kind !== 'Parameter').map(each => [each.kind, each]),
    ).values(),
  ]
}

export function isReading(member: FleetMember): boolean {
  const isAway = member.policies === null || member.webhooks === null || member.catalog === null
  return isAway || sourcesOf(member).some(({ state }) => state === 'loading')
}

/** Describes the kinds that could not be listed, or returns null if the data is complete. */
export function lackInWords(member: FleetMember): string | null {
  const unreadable = sourcesOf(member).filter(({ state }) => state === 'unreadable')
  if (unreadable.length === 0) return null
  const kinds = namesInWords(
    unreadable.map(({ kind }) => kind),
    6,
  )
  const what = unreadable.every(({ error }) => isNotInDump(error))
    ? `the snapshot does not include all ${kinds} objects.`
    : `could not list ${kinds} objects.`
  return `${what} The missing objects are shown as unknown.`
}

/** Returns the time (epoch ms) when the context's data became stale, or null if it is current. */
export function staleSince(member: FleetMember): number | null {
  const since = sourcesOf(member).flatMap(({ state, since = null }) =>
    state === 'stale' && since !== null ? [since] : [],
  )
  return since.length === 0 ? null : Math.min(...since)
}

/** Counts the contexts that cannot be compared, by connection state. */
export function skippedContexts(
  entries: readonly Pick<ContextEntry, 'id'>[],
  sessions: readonly Pick<SessionState, 'context' | 'phase'>[],
): readonly string[] {
  const phases = Map.groupBy(
    entries,
    ({ id }) => sessions.find(each => each.context === id)?.phase ?? 'closed',
  )
  phases.delete('ready')
  return [...phases].map(([phase, { length }]) =>
    counted(length, phase === 'loginNeeded' ? 'signed-out context' : `${phase} context`),
  )
}
