import { Age } from '#renderer/components/ui/index.ts'
import type { MetricsState } from '#shared/ipc/index.ts'
import { StatusNote } from './StatusNote.tsx'

/** Explains missing, partial or stale metrics. Renders nothing if they are live and complete. */
export function MetricsNote({ metrics }: { readonly metrics: MetricsState }) {
  const { state, error, sampledAt, namespaces } = metrics
  if (state === 'loading' || (state === 'live' && namespaces.length === 0)) return null
  const titles = {
    live: `Metrics only for ${namespaces.join(', ')}`,
    absent: 'Metrics unavailable',
    denied: 'No permission to list metrics',
    failing:
      sampledAt === 0 ? (
        'Could not load metrics'
      ) : (
        <>
          Metrics are <Age since={sampledAt} /> old
        </>
      ),
  }
  const detail = state === 'absent' ? 'Install metrics-server to see CPU and memory usage.' : error?.message
  return (
    <StatusNote tone={state === 'failing' ? 'warning' : 'unknown'} title={titles[state]} detail={detail} />
  )
}
