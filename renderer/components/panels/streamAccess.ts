import type { ContextEntry } from '#shared/ipc/index.ts'

/**
 * Returns why shells, file transfers and port forwards are unavailable in a context, or null if they are
 * available.
 */
export function getStreamDisabledReason(
  entry: Pick<ContextEntry, 'label' | 'origin' | 'isReadOnly' | 'writeBlock'> | null,
): string | null {
  if (entry === null) return 'The context no longer exists.'
  if (entry.origin === 'sample') return 'The sample cluster has no running containers.'
  if (entry.origin === 'snapshot') return 'Snapshots have no running containers.'
  if (entry.writeBlock !== undefined) return entry.writeBlock
  return entry.isReadOnly
    ? `${entry.label} is read-only, so shells, file transfers and port forwards are disabled. To use them, turn off read-only mode in the context settings.`
    : null
}
