import type { LucideIcon } from 'lucide-react'
import type { Tone } from '#renderer/components/ui/index.ts'

export interface Point {
  readonly x: number
  readonly y: number
}

export interface GraphStatus {
  readonly text: string
  /** Null is neutral. */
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
  /** The fourth line of a node in a frame. */
  readonly summary?: string | undefined
  /** For a node that stays in the graph when it is expanded. */
  readonly isExpanded?: boolean | undefined
  /** A search match or the subject of the graph. */
  readonly isHighlighted?: boolean
}

export interface GraphEdge {
  readonly from: string
  readonly to: string
  readonly label: string
  /** A weaker relation. The outline prefers solid edges for nesting. */
  readonly isDashed: boolean
  readonly isFailing: boolean
}

export interface GraphHeader {
  readonly title: string
  readonly caption: string
  readonly status: GraphStatus
  /** For example a count. */
  readonly summary: string
}

/** A card while collapsed, and a frame around its nodes while expanded. */
export interface GraphGroup {
  readonly id: string
  /** Null draws the nodes without a frame. A graph without groups is one such group. */
  readonly header: GraphHeader | null
  readonly isExpanded: boolean
  readonly nodes: readonly GraphNode[]
  /** Between this group's nodes. Cycles are allowed. */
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
  /** Expand or collapse. */
  readonly onToggle?: ((id: string) => void) | undefined
  /** `position` is in window coordinates. */
  readonly onMenu?: ((id: string, position: Point) => void) | undefined
}

const joinLabels = (...parts: readonly (string | undefined)[]): string => parts.filter(Boolean).join(', ')

/** Undefined if the node cannot be expanded. */
export function expansionOf({ shape, isExpanded }: GraphNode): boolean | undefined {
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
