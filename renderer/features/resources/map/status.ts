import type { GraphStatus } from '#renderer/components/graph/model.ts'
import type { LoadStatus, MapNode } from '#shared/ipc/index.ts'
import { type HealthState, healthLabel, healthTone } from '#shared/kinds/index.ts'

const stateNames: Readonly<Record<HealthState, string>> = {
  healthy: 'Healthy',
  progressing: 'Progressing',
  degraded: 'Degraded',
  suspended: 'Suspended',
  unknown: 'Unknown',
}

/** Converts health to a status. Healthy is shown as neutral while the map is loading or stale. */
export function toGraphStatus(state: HealthState | null, { complete, staleSince }: LoadStatus): GraphStatus {
  if (state === 'healthy' && !complete) return { text: 'Loading…', tone: null }
  const tone = state === 'healthy' && staleSince !== null ? null : healthTone(state)
  return { text: state === null ? '' : stateNames[state], tone }
}

/** Returns the node's own status, ignoring the health of its descendants. */
export function getNodeStatus({ type, health }: MapNode, loadStatus: LoadStatus): GraphStatus {
  const { text, tone } = toGraphStatus(health.state, loadStatus)
  const fallback = type === 'missing' ? 'Not found' : text
  return { text: healthLabel(health) || fallback, tone }
}
