/** Positions the nodes of one group. */
import { Graph, layout } from '@dagrejs/dagre'
import type { Point } from '../model.ts'
import { type ContentLayout, edgeKey, gap, type LayoutGroup, type Size } from './geometry.ts'

type Subgraph = Pick<LayoutGroup, 'nodes' | 'edges'>

/** The distance from one node to the next. */
const getGridStep = ({ width, height }: Size): Point => ({ x: width + gap.x, y: height + gap.y })

/** Lays out each connected component from left to right. Components with a priority node come first. */
export function arrangeComponents(
  { nodes, edges, priorityNodes, hasHeader }: LayoutGroup,
  nodeSize: Size,
): readonly ContentLayout[] {
  const neighbors = Map.groupBy(
    edges.flatMap(([from, to]) => [[from, to] as const, [to, from] as const]),
    ([from]) => from,
  )
  const remaining = new Set(nodes)
  const components: ContentLayout[] = []
  for (const first of remaining) {
    const members = new Set([first])
    for (const id of members) {
      remaining.delete(id)
      for (const [, other] of neighbors.get(id) ?? []) if (remaining.has(other)) members.add(other)
    }
    if (members.size === 1) {
      components.push(createArrangement(new Map([[first, { x: 0, y: 0 }]]), new Map(), nodeSize))
      continue
    }
    const memberNodes = nodes.filter(id => members.has(id))
    const memberEdges = edges.filter(([from, to]) => from !== to && members.has(from) && members.has(to))
    components.push(runDagre({ nodes: memberNodes, edges: memberEdges }, nodeSize))
  }
  const priority = (component: ContentLayout) => Number(priorityNodes.some(id => component.nodes.has(id)))
  // In a group with a header, do not sort by size, because expanding a node would reorder the components.
  return components.sort((a, b) => priority(b) - priority(a) || (hasHeader ? 0 : b.nodes.size - a.nodes.size))
}

function runDagre({ nodes, edges }: Subgraph, nodeSize: Size): ContentLayout {
  const gridStep = getGridStep(nodeSize)
  const wrapped = wrapLeaves(edges)
  // Dagre keys plain objects by node ID, so it gets indexes instead of untrusted names.
  const dagreIds = new Map(nodes.map((id, index) => [id, `n${index}`]))
  const toDagreId = (id: string) => dagreIds.get(id) ?? ''
  const graph = new Graph()
  graph.setGraph({
    rankdir: 'LR',
    ranksep: gap.x,
    nodesep: gap.y,
    edgesep: 8,
  })
  for (const id of nodes) graph.setNode(toDagreId(id), { ...nodeSize })
  for (const [from, to] of edges) graph.setEdge(toDagreId(wrapped.get(to)?.at(-1) ?? from), toDagreId(to), {})
  layout(graph)
  const snapToColumn = (center: number) => Math.round((center - nodeSize.width / 2) / gridStep.x) * gridStep.x
  const positions = new Map<string, Point>()
  for (const id of nodes) {
    const { x, y } = graph.node(toDagreId(id)) as Point
    positions.set(id, { x: snapToColumn(x), y: Math.round(y - nodeSize.height / 2) })
  }
  const waypoints = new Map<string, readonly Point[]>()
  for (const [from, to] of edges) {
    const crossedNodes = wrapped.get(to)?.flatMap(id => positions.get(id) ?? [])
    if (crossedNodes !== undefined) {
      const pointsBelow = crossedNodes.map(({ x, y }) => ({ x, y: y + nodeSize.height + gap.y / 2 }))
      waypoints.set(edgeKey(from, to), pointsBelow)
      continue
    }
    const { points } = graph.edge(toDagreId(from), toDagreId(to)) as { readonly points: readonly Point[] }
    // Dagre's points alternate between gaps and columns, after the start point and before the end point.
    const crossings = points.slice(1, -1).filter((_, index) => index % 2 === 1)
    const snapped = crossings.map(({ x, y }) => ({ x: snapToColumn(x), y: Math.round(y) }))
    if (snapped.length > 0) waypoints.set(edgeKey(from, to), snapped)
  }
  return createArrangement(positions, waypoints, nodeSize)
}

/** Packs the components into columns like a masonry layout, placing each as high as it fits. */
export function packComponents(
  components: readonly ContentLayout[],
  width: number,
  nodeSize: Size,
): ContentLayout {
  const gridStep = getGridStep(nodeSize)
  const getColumnSpan = (extent: number) =>
    Math.max(1, Math.floor((extent - nodeSize.width) / gridStep.x) + 1)
  const columns = Math.max(
    getColumnSpan(width),
    ...components.map(component => getColumnSpan(component.width)),
  )
  const columnHeights = new Array<number>(columns).fill(0)
  const nodes = new Map<string, Point>()
  const waypoints = new Map<string, readonly Point[]>()
  for (const component of components) {
    const span = getColumnSpan(component.width)
    const tops = columnHeights
      .slice(0, columns - span + 1)
      .map((_, start) => Math.max(...columnHeights.slice(start, start + span)))
    const top = Math.min(...tops)
    const column = tops.indexOf(top)
    columnHeights.fill(top + component.height + gap.y, column, column + span)
    const translate = ({ x, y }: Point) => ({ x: x + column * gridStep.x, y: y + top })
    for (const [id, point] of component.nodes) nodes.set(id, translate(point))
    for (const [key, points] of component.waypoints) waypoints.set(key, points.map(translate))
  }
  return createArrangement(nodes, waypoints, nodeSize)
}

/**
 * Keeps the existing nodes where they are, and puts each new node in a free spot next to its neighbors.
 * @param width the width that the group can fill without growing
 */
export function extendArrangement(
  previous: ContentLayout,
  { nodes, edges }: Subgraph,
  width: number,
): ContentLayout {
  const gridStep = getGridStep(previous.nodeSize)
  const ids = new Set(nodes)
  const positions = new Map([...previous.nodes].filter(([id]) => ids.has(id)))
  const pending = new Set(nodes.filter(id => !positions.has(id)))
  const targets = new Set(edges.filter(([from, to]) => from !== to).map(([, to]) => to))
  const addNode = (id: string, preferred: Point) => {
    positions.set(id, findFreePosition([...positions.values()], preferred, gridStep))
    pending.delete(id)
  }
  while (pending.size > 0) {
    const forward = edges.find(([from, to]) => positions.has(from) && pending.has(to))
    const backward = edges.find(([from, to]) => pending.has(from) && positions.has(to))
    const parent = forward && positions.get(forward[0])
    const child = backward && positions.get(backward[1])
    if (forward && parent) addNode(forward[1], { x: parent.x + gridStep.x, y: parent.y })
    else if (backward && child) addNode(backward[0], { x: Math.max(0, child.x - gridStep.x), y: child.y })
    else {
      const root = [...pending].find(id => !targets.has(id)) ?? [...pending][0] ?? ''
      const hasChildren = edges.some(([from]) => from === root)
      if (hasChildren) addNode(root, getNewRowPosition(positions, gridStep))
      else addNode(root, findUnusedPosition(positions, { ...previous, width }))
    }
  }
  const keys = new Set(edges.map(([from, to]) => edgeKey(from, to)))
  const waypoints = new Map([...previous.waypoints].filter(([key]) => keys.has(key)))
  const next = createArrangement(positions, waypoints, previous.nodeSize)
  // Never shrink the group, because the groups below it would move.
  return {
    ...next,
    width: Math.max(next.width, previous.width),
    height: Math.max(next.height, previous.height),
  }
}

function getNewRowPosition(positions: ReadonlyMap<string, Point>, gridStep: Point): Point {
  return { x: 0, y: Math.max(0, ...[...positions.values()].map(({ y }) => y + gridStep.y)) }
}

/** Returns the rightmost free position, which is least likely to overlap an edge, or a new row. */
function findUnusedPosition(
  positions: ReadonlyMap<string, Point>,
  { width, height, nodeSize }: ContentLayout,
): Point {
  const gridStep = getGridStep(nodeSize)
  const occupied = [...positions.values()]
  const spots: Point[] = []
  for (let x = 0; x + nodeSize.width <= width; x += gridStep.x)
    spots.push(findFreePosition(occupied, { x, y: 0 }, gridStep))
  return spots.findLast(({ y }) => y + nodeSize.height <= height) ?? getNewRowPosition(positions, gridStep)
}

/** Returns the free position in the same column that is closest to `preferred`. */
function findFreePosition(occupied: readonly Point[], preferred: Point, gridStep: Point): Point {
  const column = occupied.filter(({ x }) => x === preferred.x).map(({ y }) => y)
  const adjacentTops = column.flatMap(other => [other + gridStep.y, other - gridStep.y])
  const [y = preferred.y] = [preferred.y, ...adjacentTops]
    .filter(top => top >= 0 && column.every(other => Math.abs(other - top) >= gridStep.y))
    .sort((a, b) => Math.abs(a - preferred.y) - Math.abs(b - preferred.y))
  return { x: preferred.x, y }
}

function createArrangement(
  nodes: ContentLayout['nodes'],
  waypoints: ContentLayout['waypoints'],
  nodeSize: Size,
): ContentLayout {
  let width = 0
  let height = 0
  for (const { x, y } of nodes.values()) {
    width = Math.max(width, x + nodeSize.width)
    height = Math.max(height, y + nodeSize.height)
  }
  for (const points of waypoints.values()) for (const { y } of points) height = Math.max(height, y)
  return { nodes, waypoints, nodeSize, width, height }
}

const maxRows = 5
const maxColumns = 3

/**
 * Spreads a node's leaf children over several columns, so that an Ingress with many backends is not too tall.
 * Maps each moved leaf to the leaves on its left in the same row.
 */
export function wrapLeaves(edges: LayoutGroup['edges']): ReadonlyMap<string, readonly string[]> {
  const edgeEndsByNode = Map.groupBy(edges.flat(), id => id)
  const leafEdges = edges.filter(([, to]) => edgeEndsByNode.get(to)?.length === 1)
  const wrapped = new Map<string, readonly string[]>()
  for (const siblings of Map.groupBy(leafEdges, ([from]) => from).values()) {
    const leaves = siblings.map(([, to]) => to)
    const columns = Math.min(maxColumns, Math.ceil(leaves.length / maxRows))
    for (const [index, id] of leaves.entries())
      if (index % columns > 0) wrapped.set(id, leaves.slice(index - (index % columns), index))
  }
  return wrapped
}
