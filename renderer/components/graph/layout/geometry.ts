import type { Point } from '../model.ts'

export interface Size {
  readonly width: number
  readonly height: number
}
export type Box = Point & Size

/** The space between nodes. Every node is in a column. */
export const gap: Point = { x: 54, y: 16 }
export const minCardWidth = 240
export const cardHeight = 58
export const headerHeight = 40
export const padding = 14

/** The parts of a group that affect its layout. */
export interface LayoutGroup {
  readonly id: string
  readonly layoutKey: string
  readonly hasHeader: boolean
  readonly isExpanded: boolean
  readonly nodes: readonly string[]
  /** Nodes whose connected components are placed first. */
  readonly priorityNodes: readonly string[]
  readonly edges: readonly (readonly [from: string, to: string])[]
}

/** The layout of a group's nodes, relative to the top left corner of its content. */
export interface ContentLayout extends Size {
  readonly nodeSize: Size
  readonly nodes: ReadonlyMap<string, Point>
  /** The points at which a multi-column edge enters each column, keyed by `edgeKey`. */
  readonly waypoints: ReadonlyMap<string, readonly Point[]>
}

export interface GroupLayout {
  readonly layoutKey: string
  readonly box: Box
  /** The offset of `content` in `box`. */
  readonly inset: Point
  /** Null while the group is collapsed. */
  readonly content: ContentLayout | null
}

export interface Layout extends Size {
  /** In reading order. */
  readonly groups: ReadonlyMap<string, GroupLayout>
  /** The initial zoom, which the rows of cards are sized for. */
  readonly zoom: number
}

/** Nodes in a group with a header are taller to fit a summary, and are widened to fill the viewport. */
export function getNodeSize({ hasHeader }: LayoutGroup, viewportWidth: number): Size {
  const compact = { width: 184, height: 62 }
  // Use narrower nodes so that four columns fit at the minimum window width.
  if (!hasHeader) return viewportWidth < 820 ? { ...compact, width: 158 } : compact
  const availableWidth = viewportWidth - 4 * padding + gap.x
  const columns = Math.max(2, Math.floor(availableWidth / (compact.width + gap.x)))
  return { width: Math.max(compact.width, Math.floor(availableWidth / columns) - gap.x), height: 80 }
}

export const edgeKey = (from: string, to: string): string => `${from}\n${to}`

/** The position of a node in the whole graph. */
export function nodeBox({ box, inset, content }: GroupLayout, { x, y }: Point): Box {
  return { x: box.x + inset.x + x, y: box.y + inset.y + y, width: 0, height: 0, ...content?.nodeSize }
}

export interface EdgeRoute {
  /** SVG path data. */
  readonly line: string
  readonly arrow: string
  /** The right end of the label's last line. */
  readonly label: Point
}

/** The route of an edge in its group's content. Null for a loop or an unknown node. */
export function routeEdge(
  { nodes, waypoints, nodeSize }: ContentLayout,
  from: string,
  to: string,
): EdgeRoute | null {
  const source = nodes.get(from)
  const target = nodes.get(to)
  if (source === undefined || target === undefined || from === to) return null
  const { width, height } = nodeSize
  const isForward = target.x > source.x
  // Backward edges attach lower, so that the two edges of a cycle do not overlap.
  const offset = height / 2 + (isForward ? 0 : 16)
  const start = { x: source.x + (target.x < source.x ? 0 : width), y: source.y + offset }
  const end = { x: target.x + (isForward ? 0 : width), y: target.y + offset }
  const arrowBaseX = end.x + (isForward ? -5 : 5)
  const arrow = `M${end.x} ${end.y}L${arrowBaseX} ${end.y - 3}V${end.y + 3}Z`
  const label = { x: isForward ? end.x - 4 : end.x + gap.x - 4, y: end.y + (isForward ? -6 : 14) }
  let line = `M${start.x} ${start.y}`
  let last = start
  for (const waypoint of (isForward && waypoints.get(edgeKey(from, to))) || []) {
    line += `${curve(last, waypoint)}h${width}`
    last = { x: waypoint.x + width, y: waypoint.y }
  }
  return { line: line + curve(last, end), arrow, label }
}

/** Starts and ends horizontally. Bulges to the right between points in one column. */
function curve(from: Point, to: Point): string {
  const x = from.x === to.x ? to.x + 24 : (from.x + to.x) / 2
  return `C${x} ${from.y} ${x} ${to.y} ${to.x} ${to.y}`
}

/** Breaks a label into lines that fit between two columns. */
export function wrapLabel(text: string, end: Point): readonly (Point & { readonly text: string })[] {
  const lines = text.match(/\S.{0,8}(?= |$)|\S+/g) ?? []
  return lines.map((line, index) => ({ text: line, x: end.x, y: end.y - 10 * (lines.length - 1 - index) }))
}
