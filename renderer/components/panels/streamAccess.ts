import type { ContextEntry } from '#shared/ipc/index.ts'

/** Why no process of a container can be reached in a context; null where that is possible. */
export function streamRefusal(
  entry: Pick<ContextEntry, 'label' | 'origin' | 'isProtected' | 'writeBlock'> | null,
): string | null {
  if (entry === null) return 'The context no longer exists.'
  if (entry.origin === 'sample') return 'The sample cluster has no running containers.'
  if (entry.origin === 'snapshot') return 'Snapshots have no running containers.'
  if (entry.writeBlock !== undefined) return entry.writeBlock
  return entry.isProtected
    ? `${entry.label} is read-only, so shells, file transfers and port forwards are disabled. To use them, turn off read-only mode in the context settings.`
    : null
}
