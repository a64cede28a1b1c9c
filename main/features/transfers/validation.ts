import { posix } from 'node:path'
import { AppError, appError } from '#shared/errors/index.ts'
import type { ContextEntry } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

/** @throws AppError if the context is a snapshot, the sample cluster or read-only (`ProtectedContext`) */
export function assertCanTransfer(entry: ContextEntry | null, context: ContextId): void {
  const message = entry === null ? null : getBlockReason(entry)
  if (message === null) return
  const reason = entry?.origin === 'kubeconfig' ? 'ProtectedContext' : 'NoCluster'
  throw new AppError({ kind: 'invalid', reason, context, resource: 'copy files', message })
}

function getBlockReason({ origin, isReadOnly, readOnlyReason, name }: ContextEntry): string | null {
  if (origin === 'snapshot') return `Container files are unavailable because ${name} is an offline snapshot.`
  if (origin === 'sample')
    return 'Container files are unavailable in the sample cluster, because its Pods are simulated.'
  if (readOnlyReason !== undefined) return readOnlyReason
  return isReadOnly
    ? `Listing and copying files runs commands in the container, which is blocked because ${name} is read-only. Allow writes in Settings.`
    : null
}

/**
 * Normalizes a path and removes any trailing slash.
 * @throws AppError `invalid` if the path is relative or contains a NUL character
 */
export function normalizeContainerPath(input: string): string {
  if (input.startsWith('/') && !input.includes('\0')) {
    const normalized = posix.normalize(input)
    return normalized.length > 1 && normalized.endsWith('/') ? normalized.slice(0, -1) : normalized
  }
  throw appError('invalid', `“${input}” is not an absolute path. Start it with /, as in /etc/hosts.`)
}
