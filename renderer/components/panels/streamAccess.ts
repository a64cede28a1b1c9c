import type { ContextEntry } from '#shared/ipc/index.ts'

/** Why shells, file transfers and port forwards are disabled in a context, or null if they are enabled. */
export function getStreamDisabledReason(
  entry: Pick<ContextEntry, 'label' | 'origin' | 'isReadOnly' | 'readOnlyReason'> | null,
): string | null {
  if (entry === null) return 'The context no longer exists.'
  if (entry.origin === 'sample') return 'The sample cluster has no running containers.'
  if (entry.origin === 'snapshot') return 'Snapshots have no running containers.'
  if (entry.readOnlyReason !== undefined) return entry.readOnlyReason
  if (!entry.isReadOnly) return null
  return `${entry.label} is read-only, so shells, file transfers and port forwards are disabled. To use them, turn off read-only mode in the context settings.`
}
