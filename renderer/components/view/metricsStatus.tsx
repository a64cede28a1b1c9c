import type { ReactNode } from 'react'
import { Age, Banner } from '#renderer/components/ui/index.ts'
import type { MetricsState } from '#shared/ipc/index.ts'
import type { Caveat } from './CaveatChip.tsx'

/** Why metrics are missing or partial. */
export function getMetricsCaveats({ state, error, sampledAt, namespaces }: MetricsState): readonly Caveat[] {
  const text = {
    loading: null,
    live: namespaces.length === 0 ? null : `Metrics only for ${namespaces.join(', ')}.`,
    absent: 'Metrics unavailable.',
    denied: 'No permission to list metrics.',
    failing: sampledAt === 0 ? 'Could not load metrics.' : null,
  }[state]
  const detail = state === 'absent' ? 'Install metrics-server to see CPU and memory usage.' : error?.message
  return text === null ? [] : [{ type: 'gap', text, detail }]
}

/** Old metrics are still drawn, so their age is not folded away. */
export function StaleMetricsBanner({ metrics }: { readonly metrics: MetricsState }): ReactNode {
  if (metrics.state !== 'failing' || metrics.sampledAt === 0) return null
  return (
    <Banner tone="warning">
      Metrics are <Age since={metrics.sampledAt} /> old. {metrics.error?.message}
    </Banner>
  )
}
