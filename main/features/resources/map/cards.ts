/** Nodes and edges to draw. Each workload is a card into which its related objects can be collapsed. */
import { idOfObject, worstOf } from '#main/cluster/diagnosis/index.ts'
import { isProblem } from '#main/cluster/model/index.ts'
import type { MapEdge, MapGroup, MapNode, WorkloadCard } from '#shared/ipc/index.ts'
import type { HealthState } from '#shared/kinds/index.ts'

export type MapGraph = Pick<MapGroup, 'nodes' | 'edges'>

/** All sets contain node IDs. */
interface CollapseOptions {
  readonly workloads: ReadonlySet<string>
  readonly expanded: ReadonlySet<string>
  /** Nodes with outdated failures, such as a failed Pod that has been replaced. */
  readonly superseded: ReadonlySet<string>
}

/** The related objects ("parts") of each workload, by workload ID. Workloads can share a part. */
type PartsByWorkload = ReadonlyMap<string, ReadonlySet<MapNode>>

/** Returns the ID of the extra node that is drawn for an object that blocks a request. */
export const blockerId = (objectId: string): string => `${objectId}!`

/**
 * Hides each workload's parts, unless its card is expanded or the part explains a problem or matches the
 * search.
 */
export function collapseIntoCards(graph: MapGraph, options: CollapseOptions): MapGraph {
  const byId = new Map(graph.nodes.map(node => [node.id, node]))
  const parts = findParts(graph.edges, byId, options.workloads)
  const cardsByPart = new Map<string, string[]>()
  for (const [card, members] of parts)
    for (const { id } of members) cardsByPart.set(id, [...(cardsByPart.get(id) ?? []), card])
  const rootCauseIds = new Set(graph.nodes.map(({ cause }) => cause && idOfObject(cause.responsibleObject)))
  const usedElsewhere = findExternallyUsedParts(graph.edges, cardsByPart, options.workloads)
  const isCollapsed = (node: MapNode): boolean =>
    (!rootCauseIds.has(node.id) || byId.has(blockerId(node.id))) &&
    !usedElsewhere.has(node.id) &&
    (options.superseded.has(node.id) || !showsProblem(node)) &&
    cardsByPart
      .get(node.id)
      ?.every(card => !options.expanded.has(card) && (!node.isMatch || byId.get(card)?.isMatch)) === true
  const collapsedIds = new Set(graph.nodes.filter(isCollapsed).map(({ id }) => id))
  const cards = graph.nodes
    .filter(({ id }) => parts.has(id))
    .map(node => withCard(node, [...(parts.get(node.id) ?? [])], collapsedIds, options))
    .sort((a, b) => (a.title < b.title ? -1 : 1))
  return {
    nodes: [...cards, ...graph.nodes.filter(({ id }) => !parts.has(id) && !collapsedIds.has(id))],
    edges: rerouteEdges(graph.edges, cardsByPart, collapsedIds),
  }
}

/** Ignores ReplicaSets and PodDisruptionBudgets, which only repeat the problems of their Pods. */
function showsProblem({ kind, cause, health }: MapNode): boolean {
  return (
    kind !== 'ReplicaSet' && kind !== 'PodDisruptionBudget' && (cause !== null || health.state === 'degraded')
  )
}

/**
 * Finds the objects that a workload owns or uses, those that select or scale it, and its ServiceAccount's
 * roles.
 */
function findParts(
  edges: readonly MapEdge[],
  byId: ReadonlyMap<string, MapNode>,
  workloads: ReadonlySet<string>,
): PartsByWorkload {
  const pointsAtWorkload = ({ type, label }: MapEdge): boolean =>
    type === 'selects' || type === 'scales' || label === 'grants to'
  const edgesByNode = Map.groupBy(edges, edge => (pointsAtWorkload(edge) ? edge.to : edge.from))
  const partsOf = (workload: string): ReadonlySet<MapNode> => {
    const ids = new Set([workload])
    for (const id of ids)
      for (const { from, to } of edgesByNode.get(id) ?? []) {
        const next = from === id ? to : from
        if (!workloads.has(next)) ids.add(next)
      }
    return new Set([...ids].slice(1).flatMap(id => byId.get(id) ?? []))
  }
  return new Map([...workloads].map(id => [id, partsOf(id)]))
}

/** Finds parts that an object outside the card also uses, such as an Ingress's TLS Secret. */
function findExternallyUsedParts(
  edges: readonly MapEdge[],
  cardsByPart: ReadonlyMap<string, readonly string[]>,
  workloads: ReadonlySet<string>,
): ReadonlySet<string> {
  const owners = new Set(
    edges.filter(({ type, to }) => type === 'owns' && workloads.has(to)).map(({ from }) => from),
  )
  const isOutside = (id: string): boolean => !cardsByPart.has(id) && !workloads.has(id) && !owners.has(id)
  return new Set(edges.filter(({ type, from }) => type !== 'routes' && isOutside(from)).map(({ to }) => to))
}

/** Reattaches the edges of hidden parts to their workload's card. */
function rerouteEdges(
  edges: readonly MapEdge[],
  cardsByPart: ReadonlyMap<string, readonly string[]>,
  collapsedIds: ReadonlySet<string>,
): readonly MapEdge[] {
  const rerouted = edges.flatMap(edge => {
    const targets = cardsByPart.get(edge.to) ?? []
    if (collapsedIds.has(edge.to))
      return edge.type === 'routes' && !collapsedIds.has(edge.from)
        ? targets.map(to => ({ ...edge, to }))
        : []
    if (!collapsedIds.has(edge.from)) return [edge]
    return targets.filter(card => cardsByPart.get(edge.from)?.includes(card)).map(from => ({ ...edge, from }))
  })
  return [...new Map(rerouted.map(edge => [`${edge.from}\n${edge.to}`, edge])).values()]
}

function withCard(
  node: MapNode,
  parts: readonly MapNode[],
  collapsedIds: ReadonlySet<string>,
  { expanded, superseded }: CollapseOptions,
): MapNode {
  const sumCounts = (nodes: readonly MapNode[]): number => nodes.reduce((sum, { count }) => sum + count, 0)
  const hidden = parts.filter(({ id }) => collapsedIds.has(id))
  const card: WorkloadCard = {
    isExpanded: expanded.has(node.id),
    podCount: sumCounts(parts.filter(({ kind, id }) => kind === 'Pod' && !superseded.has(id))),
    services: parts
      .filter(({ kind, type }) => kind === 'Service' && type === 'object')
      .flatMap(({ object }) => object ?? []),
    hiddenCount: sumCounts(hidden),
  }
  // Collapsing must not hide that a part is pending or could not be read.
  let descendantHealth: HealthState | null = node.descendantHealth
  for (const { id, health } of hidden)
    if (isProblem(health.state) && !superseded.has(id))
      descendantHealth = worstOf(descendantHealth, health.state)
  return { ...node, descendantHealth, card }
}
