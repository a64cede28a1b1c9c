import { describeUnmatchedReadOnly } from '#main/cluster/kubeconfig/index.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import type { ContextEntry, Settings } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

/** Warns if a writable context may have been meant to be read-only. */
export function getReadOnlyWarnings(
  context: ContextId,
  contexts: readonly ContextEntry[],
  settings: Settings,
): readonly string[] {
  const entry = contexts.find(({ id }) => id === context)
  if (entry === undefined || entry.isReadOnly) return []
  const server = normalizeServer(entry.server)
  const labels = contexts
    .filter(
      other => other.origin === 'kubeconfig' && other.isReadOnly && normalizeServer(other.server) === server,
    )
    .map(({ label }) => label)
  const unmatched = describeUnmatchedReadOnly(settings, contexts)
  if (labels.length === 0) return unmatched
  return [
    `You made ${formatNameList(labels)} read-only. This change reaches the same cluster through the context ${entry.label}.`,
    ...unmatched,
  ]
}

/** Keeps the path, because proxies such as Rancher serve many clusters on one host. */
function normalizeServer(server: string): string {
  const address = server.includes('://') ? server : `https://${server}`
  if (!URL.canParse(address)) return server
  const { hostname, port, pathname } = new URL(address)
  const host = ['localhost', '[::1]'].includes(hostname) ? '127.0.0.1' : hostname.replace(/\.$/, '')
  return `${host}:${port}${pathname.replace(/\/+$/, '')}`
}
