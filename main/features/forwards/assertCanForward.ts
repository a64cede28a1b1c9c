import { AppError } from '#shared/errors/index.ts'
import type { ContextEntry } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

/** @throws AppError if the context is a snapshot, the sample cluster or read-only (`ProtectedContext`) */
export function assertCanForward(entry: ContextEntry | null, context: ContextId): void {
  const message = entry && getBlockReason(entry)
  if (message === null) return
  const reason = entry?.origin === 'kubeconfig' ? 'ProtectedContext' : 'NoCluster'
  throw new AppError({ kind: 'invalid', reason, context, resource: 'forward a port', message })
}

function getBlockReason({ origin, isReadOnly, readOnlyReason, name }: ContextEntry): string | null {
  if (origin === 'snapshot') return `Port forwarding is unavailable because ${name} is an offline snapshot.`
  if (origin === 'sample')
    return 'Port forwarding is unavailable in the sample cluster, because its Pods are simulated.'
  if (readOnlyReason !== undefined) return readOnlyReason
  return isReadOnly
    ? `Port forwarding is blocked because ${name} is read-only. Allow writes in Settings.`
    : null
}
