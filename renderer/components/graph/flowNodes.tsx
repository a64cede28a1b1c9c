/** Builds the React Flow nodes for a graph. Each group draws its own edges in one SVG element. */
import type { Node, NodeProps } from '@xyflow/react'
import { memo, type ReactNode } from 'react'
import { Icon, StatusIcon } from '#renderer/components/ui/index.ts'
import { isEqual } from '#shared/kube/index.ts'
import styles from './Graph.module.css'
import {
  type Box,
  type EdgeRoute,
  type GroupLayout,
  nodeBox,
  routeEdge,
  wrapLabel,
} from './layout/geometry.ts'
import type { PositionedGraph } from './layout/useLayout.ts'
import {
  type GraphEdge,
  type GraphGroup,
  type GraphHeader,
  type GraphNode,
  getExpandedState,
  headerLabel,
  nodeLabel,
  type Point,
} from './model.ts'
import { Status } from './Status.tsx'

interface RoutedEdge extends GraphEdge {
  readonly route: EdgeRoute
  readonly isSelected: boolean
  readonly showLabel: boolean
}

/** `activeId` is the element ID for `aria-activedescendant`. Only the selected item has it. */
type ItemNode = Node<{ readonly node: GraphNode; readonly activeId: string | undefined }, 'item'>
type GroupNode = Node<
  {
    readonly header: GraphHeader | null
    readonly isExpanded: boolean
    readonly inset: Point
    readonly edges: readonly RoutedEdge[]
    readonly activeId: string | undefined
  },
  'frame'
>
export type FlowNode = ItemNode | GroupNode

/** Reuses unchanged nodes from `previous`, so that React Flow does not re-render them. */
export function toFlowNodes(
  { groups, layout }: PositionedGraph,
  selection: { readonly id: string | null; readonly elementId: string },
  previous: readonly FlowNode[],
): FlowNode[] {
  const getActiveId = (id: string) => (id === selection.id ? selection.elementId : undefined)
  const byId = new Map(groups.map(group => [group.id, group]))
  const nodes: FlowNode[] = []
  for (const [id, groupLayout] of layout.groups) {
    const group = byId.get(id)
    if (group === undefined) continue
    const { header, isExpanded } = group
    const edges = routeGroupEdges(group, groupLayout, selection.id)
    const data = { header, isExpanded, inset: groupLayout.inset, edges, activeId: getActiveId(id) }
    nodes.push({ id, type: 'frame', ...toPositionProps(groupLayout.box), data })
    for (const node of group.nodes) {
      const point = groupLayout.content?.nodes.get(node.id)
      const data = { node, activeId: getActiveId(node.id) }
      if (point !== undefined)
        nodes.push({
          id: node.id,
          type: 'item',
          className: (header && styles.framed) ?? '',
          ...toPositionProps(nodeBox(groupLayout, point)),
          data,
        })
    }
  }
  const previousById = new Map(previous.map(node => [node.id, node]))
  return nodes.map(node => {
    const old = previousById.get(node.id)
    return old !== undefined && isEqual(old, node) ? old : node
  })
}

const noHandles: [] = []
/** The wrapper has no role, so it must not have a role description. */
const domAttributes = { 'aria-roledescription': undefined }

function toPositionProps({ x, y, width, height }: Box) {
  // With `measured` and `handles`, React Flow does not measure the element again after each update.
  return { position: { x, y }, width, height, measured: { width, height }, handles: noHandles, domAttributes }
}

/** Routes a group's edges. To reduce clutter, a group with a header labels only the selected node's edges. */
export function routeGroupEdges(
  group: GraphGroup,
  { content }: GroupLayout,
  selected: string | null,
): RoutedEdge[] {
  const labeledArrows = new Set<string>()
  const edges = group.edges.flatMap(edge => {
    const route = content === null ? null : routeEdge(content, edge.from, edge.to)
    if (route === null) return []
    return [{ ...edge, route, isSelected: [edge.from, edge.to].includes(selected ?? '') }]
  })
  // Edges that end at the same point share one label. A selected edge gets the label and is drawn last.
  return edges
    .sort((a, b) => Number(b.isSelected) - Number(a.isSelected) || Number(b.isFailing) - Number(a.isFailing))
    .map(edge => {
      const showLabel = (edge.isSelected || group.header === null) && !labeledArrows.has(edge.route.arrow)
      labeledArrows.add(edge.route.arrow)
      return { ...edge, showLabel }
    })
    .reverse()
}

export function getEdgeLabels(edges: readonly RoutedEdge[]): ReturnType<typeof wrapLabel> {
  return edges.flatMap(({ showLabel, label, route }) => (showLabel ? wrapLabel(label, route.label) : []))
}

/** A long name is shortened in the middle, because similar names usually differ at the end. */
function Title({ text }: { readonly text: string }): ReactNode {
  const [, start = text, end] = /^(.{8,})(.{12})$/su.exec(text) ?? []
  return (
    <span className={styles.title}>
      <span className={styles.text}>{start}</span>
      {end}
    </span>
  )
}

function ItemView({ data: { node, activeId } }: NodeProps<ItemNode>): ReactNode {
  const label = nodeLabel(node)
  const isExpanded = getExpandedState(node)
  return (
    <button
      type="button"
      id={activeId}
      tabIndex={-1}
      className={styles.node}
      title={label}
      aria-label={label}
      aria-current={activeId !== undefined}
      aria-expanded={isExpanded}
      data-item={node.id}
      data-shape={node.shape}
      data-tone={node.status.tone}
      data-highlighted={node.isHighlighted || undefined}
    >
      <span className={styles.caption}>
        <node.icon aria-hidden="true" />
        <span className={styles.text}>{node.caption}</span>
        {isExpanded !== undefined && (
          <span className={styles.expand} data-toggle>
            {isExpanded ? 'Collapse' : 'Expand'}
          </span>
        )}
      </span>
      <Title text={node.title} />
      <span className="tight-row shrinkable no-wrap">
        <Status status={node.status} />
        {node.secondaryStatus?.tone && (
          <span className={styles.secondaryStatus}>
            <StatusIcon tone={node.secondaryStatus.tone} />
            {node.secondaryStatus.label}
          </span>
        )}
      </span>
      {node.summary && <span className={styles.source}>{node.summary}</span>}
    </button>
  )
}

function GroupView({ id, data }: NodeProps<GroupNode>): ReactNode {
  const { header, isExpanded, inset, edges, activeId } = data
  return (
    <div className={isExpanded && header !== null ? styles.frame : styles.frameless}>
      {header !== null && (
        <button
          type="button"
          id={activeId}
          tabIndex={-1}
          className={isExpanded ? styles.header : styles.card}
          title={headerLabel(header)}
          aria-label={headerLabel(header)}
          aria-current={activeId !== undefined}
          aria-expanded={isExpanded}
          data-item={id}
          data-tone={header.status.tone}
          data-toggle={isExpanded ? undefined : ''}
        >
          <span className={styles.chevron} data-toggle>
            <Icon name={isExpanded ? 'chevronDown' : 'chevronRight'} />
          </span>
          <span className="tight-row shrinkable no-wrap">
            <Title text={header.title} />
            <span className={styles.source}>{header.caption}</span>
          </span>
          <span className="tight-row shrinkable no-wrap">
            <Status status={header.status} />
            <span className={styles.source}>{header.summary}</span>
          </span>
        </button>
      )}
      {edges.length > 0 && (
        <svg className={styles.edges} style={{ left: inset.x, top: inset.y }} aria-hidden="true">
          {edges.map(edge => (
            <Edge key={`${edge.from} ${edge.to} ${edge.label}`} edge={edge} />
          ))}
          {getEdgeLabels(edges).map(({ text, x, y }) => (
            <text key={`${x} ${y}`} x={x} y={y}>
              {text}
            </text>
          ))}
        </svg>
      )}
    </div>
  )
}

const Edge = memo(function Edge({ edge }: { readonly edge: RoutedEdge }) {
  const { line, arrow } = edge.route
  const colorClass = edge.isFailing ? styles.failing : edge.isSelected ? styles.adjacent : undefined
  return (
    <g className={colorClass}>
      <path d={line} className={styles.edgeLine} strokeDasharray={edge.isDashed ? '4 3' : undefined} />
      <path d={arrow} />
    </g>
  )
}, isEqual)

export const nodeTypes = { item: memo(ItemView), frame: memo(GroupView) }
