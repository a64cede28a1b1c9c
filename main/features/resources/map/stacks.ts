/** Where siblings are drawn: at the top level, next to the focused object (the subject), or below a node. */
import {
  type GraphResource,
  type Kind,
  podKind,
  pvcKind,
  type ResourceGraph,
} from '#main/cluster/model/index.ts'
import type { MapNode } from '#shared/ipc/index.ts'
import { pluralOf } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'

export type Position = 'root' | 'beside subject' | 'below'

interface Bucket {
  readonly key: string // Stable across updates.
  readonly members: GraphResource[]
  /** Whether there are enough members to draw them as one combined node (a stack). */
  readonly isStacked: boolean
}

const configurationKinds: ReadonlySet<string> = new Set(['/ConfigMap', '/Secret', '/ServiceAccount'])
const collator = new Intl.Collator('en', { numeric: true })
/** Above this count, sorting takes too long for one update. */
const maxSortCount = 1000
const maxCards = 100

/** Sorts objects into buckets of the same kind and health. */
export function groupIntoStacks(
  resources: readonly GraphResource[],
  position: Position,
  graph: ResourceGraph,
  isProminent: (resource: GraphResource) => boolean,
): readonly Bucket[] {
  const buckets = new Map<string, GraphResource[]>()
  // Adjacent objects are usually similar, so reusing the last bucket avoids building a key per replica.
  let last:
    | { readonly resource: GraphResource; readonly isProminent: boolean; readonly members: GraphResource[] }
    | undefined
  for (const resource of resources) {
    const prominent = isProminent(resource)
    const isConfiguration =
      configurationKinds.has(resource.kind.key) &&
      (position === 'below' || (position === 'root' && graph.referrersOf(resource).size === 0))
    if (
      isConfiguration ||
      last === undefined ||
      last.isProminent !== prominent ||
      !hasSameKindAndHealth(last.resource, resource)
    ) {
      const { state, reason } = resource.health
      let kind = resource.kind.key
      if (isConfiguration) kind = isShared(resource, graph) ? resource.id : 'configuration'
      const key = `${kind}|${state}|${reason.slice(0, 64)}|${prominent}`
      last = { resource, isProminent: prominent, members: buckets.get(key) ?? [] }
      buckets.set(key, last.members)
    }
    last.members.push(resource)
  }
  return [...buckets]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, members]) => ({
      key,
      members,
      isStacked: members.length >= getMinStackSize(members[0], position),
    }))
}

/** Whether to draw workloads and their Services or autoscalers as individual cards instead of one stack. */
export function shouldUseCards(members: readonly GraphResource[]): boolean {
  const [first] = members
  if (first === undefined || members.length > maxCards || /^(Pod|ReplicaSet|Job)$/.test(first.kind.kind))
    return false
  return members.some(
    ({ podLabels, links }) =>
      podLabels !== null || links.some(({ relation }) => relation === 'selects' || relation === 'scales'),
  )
}

function hasSameKindAndHealth(a: GraphResource, b: GraphResource): boolean {
  return a.kind === b.kind && a.health.state === b.health.state && a.health.reason === b.health.reason
}

/** Whether several workloads use the object. Shared objects are not stacked, to keep edges exact. */
function isShared(resource: GraphResource, graph: ResourceGraph): boolean {
  let consumerCount = 0
  for (const { kind, owners } of graph.referrersOf(resource))
    if (
      (owners.length === 0 || (kind !== podKind && !/^(ReplicaSet|Job)$/.test(kind.kind))) &&
      kind.kind !== 'RoleBinding' &&
      ++consumerCount > 1
    )
      return true
  return false
}

/** Replicas, volumes and configuration are stacked in small numbers, other objects only in large ones. */
function getMinStackSize(first: GraphResource | undefined, position: Position): number {
  if (first === undefined || position === 'beside subject') return 9
  const { kind, links } = first
  if (position === 'root') return links.length === 0 && first.podLabels === null ? 4 : 13
  const isReplica = kind === podKind || /^(ReplicaSet|Job)$/.test(kind.kind)
  const isVolume = kind === pvcKind || kind.key === '/PersistentVolume'
  return isReplica || isVolume || configurationKinds.has(kind.key) ? 2 : 9
}

/** The first `limit` objects. ReplicaSets and Jobs are sorted newest first, other kinds by name. */
export function sortForDisplay(resources: readonly GraphResource[], limit: number): readonly GraphResource[] {
  const isRevision = /^(ReplicaSet|Job)$/.test(resources[0]?.kind.kind ?? '')
  return resources
    .slice(0, Math.max(limit, maxSortCount))
    .sort((a, b) => (isRevision ? b.created - a.created : 0) || collator.compare(a.name, b.name))
    .slice(0, limit)
}

export function getStackFields(
  resources: readonly GraphResource[],
): Pick<MapNode, 'type' | 'kind' | 'title' | 'count' | 'health'> {
  const counts = new Map<Kind, { kind: string; resource: string; count: number }>()
  for (const { kind, info } of resources) {
    const entry = counts.get(kind) ?? { kind: kind.kind, resource: info.resource, count: 0 }
    entry.count++
    counts.set(kind, entry)
  }
  const kinds = [...counts.values()].sort((a, b) => (a.kind < b.kind ? -1 : 1))
  const { state = null, reason = '' } = resources[0]?.health ?? {}
  const kind = kinds.length > 1 ? 'Configuration' : (kinds[0]?.kind ?? '')
  const idleReason = kind === 'ReplicaSet' ? 'Scaled to zero' : ''
  const defaultReason = state === null ? idleReason : state === 'healthy' ? 'Ready' : 'Not ready'
  return {
    type: 'stack',
    kind,
    title: kinds
      .map(item => pluralize(item.count, item.kind, item.kind === pvcKind.kind ? 'PVCs' : pluralOf(item)))
      .join(', '),
    count: resources.length,
    health: { state, reason: reason || defaultReason, ready: '' },
  }
}
