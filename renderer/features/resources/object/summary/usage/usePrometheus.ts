import { useCall, useStream } from '#renderer/platform/live/index.ts'
import type { HistoryRange, PrometheusState } from '#shared/ipc/index.ts'
import { useSubject } from '../../subject.ts'

/** Returns the state of Prometheus discovery, or null until the first update. */
export function usePrometheus(): PrometheusState | null {
  const { context } = useSubject()
  return useStream('usage.prometheus', { context }).value
}

/** Queries Prometheus for the object's metrics. Sends no query if the range is `live`. */
export function useHistory(range: HistoryRange | 'live') {
  const { context, ref } = useSubject()
  return useCall('usage.history', range === 'live' ? null : { context, ref, range })
}
