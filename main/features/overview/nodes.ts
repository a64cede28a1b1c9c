import type { FollowedKind } from '#main/cluster/live/index.ts'
import type { Received } from '#main/cluster/watch/index.ts'
import type { NodeFacts, NodePressure, Tally } from '#shared/ipc/index.ts'
import {
  conditionMeaning,
  type HealthState,
  healthMeaning,
  healthOf,
  nodeStatus,
} from '#shared/kinds/index.ts'
import { at, listAt, textAt } from '#shared/kube/index.ts'
import { equalFilter } from './filters.ts'
import { worstFirst } from './workloads.ts'

/** Values match the API server's Table output, so that they can be used in list filters. */
export interface NodeFact {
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
export function readNode({ name, object }: Received): NodeFact {
  return {
    name,
    status: nodeStatus(object),
    state: (object && healthOf({ ...object, apiVersion: 'v1', kind: 'Node' }).state) ?? 'unknown',
    roles: rolesOf(at(object, 'metadata', 'labels')),
    version: textAt(object, 'status', 'nodeInfo', 'kubeletVersion'),
    pressures: listAt(object, 'status', 'conditions')
      .filter(condition => textAt(condition, 'status') === 'True')
      .map(condition => textAt(condition, 'type'))
      .filter(type => conditionMeaning({ group: '', kind: 'Node' }, type, 'True') === 'bad'),
  }
}

function rolesOf(labels: unknown): string {
  if (typeof labels !== 'object' || labels === null) return '<none>'
  const roles = Object.entries(labels).flatMap(([label, value]) => {
    if (label.startsWith(rolePrefix)) return [label.slice(rolePrefix.length)]
    return label === 'kubernetes.io/role' && typeof value === 'string' ? [value] : []
  })
  const named = [...new Set(roles.filter(role => role !== ''))].sort()
  return named.length === 0 ? '<none>' : named.join(',')
}

export function nodeFacts(followed: FollowedKind<NodeFact>): NodeFacts {
  const { facts } = followed
  return {
    source: followed.source(),
    total: facts.length,
    statuses: worstFirst(statusTallies(facts)),
    roles: worstFirst(tallied(facts, 'roles')),
    versions: worstFirst(tallied(facts, 'version')),
    pressures: pressuresOf(facts),
  }
}

/** A Ready node can still be degraded, for example by memory pressure. */
function statusTallies(facts: readonly NodeFact[]): readonly Tally[] {
  return [...Map.groupBy(facts, ({ state }) => state)].flatMap(([state, nodes]) =>
    tallied(nodes, 'status').map(tally => ({
      ...tally,
      state:
        state === 'degraded' && tally.state.startsWith('Ready')
          ? `${tally.state}, with problems`
          : tally.state,
      meaning: healthMeaning(state),
      filter: tally.filter && `${tally.filter} is:${state}`,
    })),
  )
}

function tallied(facts: readonly NodeFact[], column: 'status' | 'roles' | 'version'): readonly Tally[] {
  const counts = new Map<string, number>()
  for (const fact of facts) counts.set(fact[column], (counts.get(fact[column]) ?? 0) + 1)
  return [...counts].map(([state, count]) => ({
    state,
    count,
    meaning: null,
    filter: equalFilter(column, state),
  }))
}

function pressuresOf(facts: readonly NodeFact[]): readonly NodePressure[] {
  const byCondition = new Map<string, string[]>()
  for (const { name, pressures } of facts) {
    for (const condition of pressures)
      byCondition.set(condition, [...(byCondition.get(condition) ?? []), name])
  }
  return [...byCondition].map(([condition, nodes]) => ({
    condition,
    nodes: nodes.sort().slice(0, 50),
    filter: equalFilter('name', ...nodes),
  }))
}
