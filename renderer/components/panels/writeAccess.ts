import type { ContextEntry } from '#shared/ipc/index.ts'

/** Returns why a context cannot be modified, or null if it can. */
export function getWriteDisabledReason(entry: ContextEntry | null): string | null {
  if (entry === null) return 'The context no longer exists.'
  if (entry.origin === 'snapshot') return 'Snapshots are read-only.'
  if (entry.readOnlyReason !== undefined) return entry.readOnlyReason
  return entry.isReadOnly
    ? `${entry.label} is read-only. To make changes, turn off read-only mode in the context settings.`
    : null
}
