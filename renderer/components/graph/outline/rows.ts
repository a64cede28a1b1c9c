import {
  type GraphEdge,
  type GraphGroup,
  type GraphHeader,
  type GraphNode,
  getExpandedState,
} from '../model.ts'

export interface OutlineRow {
  readonly id: string
  readonly content: GraphNode | GraphHeader
  /** The label of the edge from the parent. Empty at the top of a group. */
  readonly relation: string
  readonly parent: string | null
  /** `level` and `position` start at 1. */
  readonly level: number
  readonly position: number
  readonly siblingCount: number
  /** Undefined if the row cannot be expanded. */
  readonly isExpanded: boolean | undefined
  /** True if the outline collapses the row locally, false if the data source handles the toggle. */
  readonly isLocalToggle: boolean
}

/** The visible rows: each group, then a spanning tree of its edges in which every node appears once. */
export function buildOutlineRows(
  groups: readonly GraphGroup[],
  collapsedIds: ReadonlySet<string>,
): readonly OutlineRow[] {
  const rows: OutlineRow[] = []
  for (const [index, group] of groups.entries()) {
    const { id, header, isExpanded } = group
    if (header !== null) {
      const treePosition = { parent: null, level: 1, position: index + 1, siblingCount: groups.length }
      rows.push({ id, content: header, relation: '', ...treePosition, isExpanded, isLocalToggle: false })
    }
    const parentEdges = buildSpanningTree(group)
    const sortRank = (node: GraphNode) => Number(parentEdges.get(node.id)?.isDashed ?? false)
    const ordered = group.nodes.toSorted((a, b) => sortRank(a) - sortRank(b))
    const children = Map.groupBy(ordered, node => parentEdges.get(node.id)?.from ?? null)
    const addChildren = (parent: string | null, level: number) => {
      const nodes = children.get(parent) ?? []
      for (const [position, node] of nodes.entries()) {
        const expandedState = getExpandedState(node)
        const isLocalToggle = expandedState === undefined && children.has(node.id)
        rows.push({
          id: node.id,
          content: node,
          relation: parentEdges.get(node.id)?.label ?? '',
          parent: parent ?? (header === null ? null : id),
          level,
          position: position + 1,
          siblingCount: nodes.length,
          isExpanded: isLocalToggle ? !collapsedIds.has(node.id) : expandedState,
          isLocalToggle,
        })
        if (!collapsedIds.has(node.id)) addChildren(node.id, level + 1)
      }
    }
    addChildren(null, header === null ? 1 : 2)
  }
  return rows
}

/** The edge to each node's parent. Solid edges win, and an edge that would close a cycle is skipped. */
function buildSpanningTree({ nodes, edges }: GraphGroup): ReadonlyMap<string, GraphEdge> {
  const ids = new Set(nodes.map(({ id }) => id))
  const parentEdges = new Map<string, GraphEdge>()
  for (const edge of edges.toSorted((a, b) => Number(a.isDashed) - Number(b.isDashed))) {
    if (parentEdges.has(edge.to) || !ids.has(edge.from)) continue
    let ancestor: string | undefined = edge.from
    while (ancestor !== undefined && ancestor !== edge.to) ancestor = parentEdges.get(ancestor)?.from
    if (ancestor === undefined) parentEdges.set(edge.to, edge)
  }
  return parentEdges
}
