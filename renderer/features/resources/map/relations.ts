import type { MapGroup, MapNode } from '#shared/ipc/index.ts'
import type { EdgeType } from '#shared/kinds/index.ts'

const incomingLabels: Readonly<Record<EdgeType, string>> = {
  owns: 'owned by',
  selects: 'selected by',
  routes: 'routed from',
  mounts: 'mounted by',
  configures: 'used by',
  scales: 'scaled by',
  runsAs: 'used by',
  uses: 'used by',
  blockedBy: 'blocks',
}

/** Returns a node's direct neighbors, grouped by edge label. Incoming edges come first. */
export function groupRelatedNodes(
  { nodes, edges }: MapGroup,
  { id }: MapNode,
): [string, readonly MapNode[]][] {
  const byId = new Map(nodes.map(node => [node.id, node]))
  const related = [
    ...edges
      .filter(({ to }) => to === id)
      .map(({ type, from }) => ({ label: incomingLabels[type], nodeId: from })),
    ...edges.filter(({ from }) => from === id).map(({ label, to }) => ({ label, nodeId: to })),
  ]
  return [...Map.groupBy(related, ({ label }) => label)].map(([label, neighbors]) => [
    label,
    [...new Set(neighbors.flatMap(({ nodeId }) => byId.get(nodeId) ?? []))],
  ])
}
