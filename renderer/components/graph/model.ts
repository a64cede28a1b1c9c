import type { LucideIcon } from 'lucide-react'
import type { Tone } from '#renderer/components/ui/index.ts'

export interface Point {
  readonly x: number
  readonly y: number
}

export interface GraphStatus {
  readonly text: string
  /** Null for a neutral status. */
  readonly tone: Tone | null
}

export interface GraphNode {
  /** Unique among all nodes and groups, and stable across updates. */
  readonly id: string
  readonly icon: LucideIcon
  /** The small line above the title, usually the type. */
  readonly caption: string
  readonly title: string
  readonly status: GraphStatus
  /** A secondary status, for a state other than the node's own. The graph shows the short `label`. */
  readonly secondaryStatus?: (GraphStatus & { readonly label: string }) | undefined
  /** `dashed` marks a missing object. `stacked` represents several objects and can be expanded. */
  readonly shape?: 'dashed' | 'stacked' | undefined
  /** An extra line of text, shown on nodes inside a framed group. */
  readonly summary?: string | undefined
  /** Set only on expandable nodes that remain visible after they are expanded. */
  readonly isExpanded?: boolean | undefined
  /** A search match or the object that the graph was opened for. */
  readonly isHighlighted?: boolean
}

export interface GraphEdge {
  readonly from: string
  readonly to: string
  readonly label: string
  /** A weaker relation. The outline (tree view) prefers solid edges for nesting. */
  readonly isDashed: boolean
  readonly isFailing: boolean
}

export interface GraphHeader {
  readonly title: string
  readonly caption: string
  readonly status: GraphStatus
  /** Short text shown after the status, such as a count. */
  readonly summary: string
}

/** A set of nodes, drawn as a card when collapsed and as a frame around the nodes when expanded. */
export interface GraphGroup {
  readonly id: string
  /** Null draws the nodes without a frame. An ungrouped graph uses a single headerless group. */
  readonly header: GraphHeader | null
  readonly isExpanded: boolean
  readonly nodes: readonly GraphNode[]
  /** Edges between this group's nodes. Cycles are allowed. */
  readonly edges: readonly GraphEdge[]
  /** Nodes keep their positions until this value changes. */
  readonly layoutKey?: string
}

/** The props that the graph and the outline share. IDs are those of nodes or groups. */
export interface GraphProps {
  readonly label: string
  readonly groups: readonly GraphGroup[]
  readonly selected: string | null
  readonly onSelect: (id: string | null) => void
  readonly onOpen: (id: string) => void
  /** Called to expand or collapse a node or group. */
  readonly onToggle?: ((id: string) => void) | undefined
  /** `position` is in window coordinates. */
  readonly onMenu?: ((id: string, position: Point) => void) | undefined
}

const joinLabels = (...parts: readonly (string | undefined)[]): string => parts.filter(Boolean).join(', ')

/** Returns whether the node is expanded, or undefined if it is not expandable. */
export function getExpandedState({ shape, isExpanded }: GraphNode): boolean | undefined {
  return shape === 'stacked' ? false : isExpanded
}

/** The accessible name of a node. */
export function nodeLabel({ caption, title, status, secondaryStatus, summary }: GraphNode): string {
  return joinLabels(`${caption} ${title}`, status.text, secondaryStatus?.text, summary)
}

/** The accessible name of a group. */
export function headerLabel({ title, caption, status, summary }: GraphHeader): string {
  return joinLabels(title, caption, status.text, summary)
}
