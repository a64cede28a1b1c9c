import type { KindWatch } from '#main/cluster/live/index.ts'
import type { ReceivedItem } from '#main/cluster/watch/index.ts'
import type { NodeOverview, NodePressure, StateCount } from '#shared/ipc/index.ts'
import { conditionTone, type HealthState, healthOf, healthTone, nodeStatus } from '#shared/kinds/index.ts'
import { at, listAt, textAt } from '#shared/kube/index.ts'
import { buildColumnFilter } from './filters.ts'
import { sortBySeverity } from './workloads.ts'

/** Values match the API server's Table output, so that they can be used in list filters. */
export interface NodeSummary {
  readonly name: string
  /** `Ready`, `NotReady,SchedulingDisabled`, … */
  readonly status: string
  readonly state: HealthState
  readonly roles: string
  readonly version: string
  /** The types of unhealthy conditions that are true, such as `MemoryPressure`. */
  readonly pressures: readonly string[]
}

const rolePrefix = 'node-role.kubernetes.io/'

/** Mirrors `printNode` in k8s.io/kubernetes/pkg/printers/internalversion. */
export function readNode({ name, object }: ReceivedItem): NodeSummary {
  return {
    name,
    status: nodeStatus(object),
    state: (object && healthOf({ ...object, apiVersion: 'v1', kind: 'Node' }).state) ?? 'unknown',
    roles: formatRoles(at(object, 'metadata', 'labels')),
    version: textAt(object, 'status', 'nodeInfo', 'kubeletVersion'),
    pressures: listAt(object, 'status', 'conditions')
      .filter(condition => textAt(condition, 'status') === 'True')
      .map(condition => textAt(condition, 'type'))
      .filter(type => conditionTone({ group: '', kind: 'Node' }, type, 'True') === 'bad'),
  }
}

function formatRoles(labels: unknown): string {
  if (typeof labels !== 'object' || labels === null) return '<none>'
  const roles = Object.entries(labels).flatMap(([label, value]) => {
    if (label.startsWith(rolePrefix)) return [label.slice(rolePrefix.length)]
    return label === 'kubernetes.io/role' && typeof value === 'string' ? [value] : []
  })
  const names = [...new Set(roles.filter(role => role !== ''))].sort()
  return names.length === 0 ? '<none>' : names.join(',')
}

export function summarizeNodes(watch: KindWatch<NodeSummary>): NodeOverview {
  const { summaries } = watch
  return {
    source: watch.getStatus(),
    total: summaries.length,
    statuses: sortBySeverity(countByStatus(summaries)),
    roles: sortBySeverity(countByColumn(summaries, 'roles')),
    versions: sortBySeverity(countByColumn(summaries, 'version')),
    pressures: groupByPressure(summaries),
  }
}

/** A Ready node can still be degraded, for example by memory pressure. */
function countByStatus(summaries: readonly NodeSummary[]): readonly StateCount[] {
  return [...Map.groupBy(summaries, ({ state }) => state)].flatMap(([state, nodes]) =>
    countByColumn(nodes, 'status').map(item => ({
      ...item,
      state:
        state === 'degraded' && item.state.startsWith('Ready') ? `${item.state}, with problems` : item.state,
      tone: healthTone(state),
      filter: item.filter && `${item.filter} is:${state}`,
    })),
  )
}

function countByColumn(
  summaries: readonly NodeSummary[],
  column: 'status' | 'roles' | 'version',
): readonly StateCount[] {
  return [...Map.groupBy(summaries, node => node[column])].map(([state, nodes]) => ({
    state,
    count: nodes.length,
    tone: null,
    filter: buildColumnFilter(column, state),
  }))
}

function groupByPressure(summaries: readonly NodeSummary[]): readonly NodePressure[] {
  const byCondition = new Map<string, string[]>()
  for (const { name, pressures } of summaries) {
    for (const condition of pressures)
      byCondition.set(condition, [...(byCondition.get(condition) ?? []), name])
  }
  return [...byCondition].map(([condition, nodes]) => ({
    condition,
    nodes: nodes.sort().slice(0, 50),
    filter: buildColumnFilter('name', ...nodes),
  }))
}
