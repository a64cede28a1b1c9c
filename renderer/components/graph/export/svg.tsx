/** Draws a graph as a standalone SVG document in the current theme. React escapes all text. */
import type { ReactNode } from 'react'
import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import type { Tone } from '#renderer/components/ui/index.ts'
import { getEdgeLabels, routeGroupEdges } from '../flowNodes.tsx'
import { type GroupLayout, nodeBox, type Size } from '../layout/geometry.ts'
import type { PositionedGraph } from '../layout/useLayout.ts'
import type { GraphGroup, GraphHeader, GraphNode, GraphStatus, Point } from '../model.ts'
import { fitText, fontFamily, measureText } from './text.ts'

const toneSymbols: Readonly<Record<Tone, string>> = { good: '●', warning: '▲', bad: '■', unknown: '◆' }

export function drawSvg({ groups, layout }: PositionedGraph): SVGSVGElement {
  const { width, height } = layout
  const container = document.createElement('div')
  const root = createRoot(container)
  flushSync(() =>
    root.render(
      <svg width={width} height={height} viewBox={`0 0 ${width} ${height}`} fontFamily={fontFamily}>
        <title>Graph</title>
        <rect width={width} height={height} fill="var(--ground)" />
        {groups.map(group => {
          const groupLayout = layout.groups.get(group.id)
          return groupLayout && <Group key={group.id} group={group} groupLayout={groupLayout} />
        })}
      </svg>,
    ),
  )
  const svg = container.firstElementChild?.cloneNode(true) as SVGSVGElement
  root.unmount()
  resolveColors(svg)
  return svg
}

/** Replaces the design tokens, which do not exist outside the page. */
function resolveColors(svg: SVGSVGElement): void {
  const probe = document.body.appendChild(document.createElement('span'))
  const colors = new Map<string, string>()
  for (const attribute of ['fill', 'stroke'])
    for (const element of svg.querySelectorAll(`[${attribute}^="var("]`)) {
      const token = element.getAttribute(attribute) ?? ''
      if (!colors.has(token)) {
        probe.style.color = token
        colors.set(token, getComputedStyle(probe).color)
      }
      element.setAttribute(attribute, colors.get(token) ?? '')
    }
  probe.remove()
}

const translate = ({ x, y }: Point): string => `translate(${x} ${y})`

interface GroupProps {
  readonly group: GraphGroup
  readonly groupLayout: GroupLayout
}

function Group({ group, groupLayout }: GroupProps): ReactNode {
  const { width, height } = groupLayout.box
  const edges = routeGroupEdges(group, groupLayout, null)
  const fill = group.isExpanded ? 'none' : 'var(--surface)'
  return (
    <>
      {group.header !== null && (
        <g transform={translate(groupLayout.box)}>
          <rect width={width} height={height} rx={8} fill={fill} stroke="var(--line-strong)" />
          <Header header={group.header} width={width - 28} isExpanded={group.isExpanded} />
        </g>
      )}
      <g transform={translate(nodeBox(groupLayout, { x: 0, y: 0 }))}>
        {edges.map(({ from, to, label, route, isDashed, isFailing }) => {
          const color = isFailing ? 'var(--bad)' : 'var(--text-3)'
          return (
            <g key={`${from} ${to} ${label}`}>
              <path
                d={route.line}
                fill="none"
                stroke={color}
                strokeDasharray={isDashed ? '4 3' : undefined}
              />
              <path d={route.arrow} fill={color} />
            </g>
          )
        })}
        {getEdgeLabels(edges).map(({ text, x, y }) => {
          const left = x - measureText(text, `10px ${fontFamily}`)
          return <TextLine key={`${x} ${y}`} x={left} y={y} width={width} spans={[secondarySpan(text, 10)]} />
        })}
        {group.nodes.map(node => {
          const { content } = groupLayout
          const point = content?.nodes.get(node.id)
          if (content === null || point === undefined) return null
          return <Node key={node.id} node={node} position={point} nodeSize={content.nodeSize} />
        })}
      </g>
    </>
  )
}

function Header(props: {
  readonly header: GraphHeader
  readonly width: number
  readonly isExpanded: boolean
}) {
  const { header, width, isExpanded } = props
  const titleSpans = [boldSpan(header.title), secondarySpan(header.caption, 12)]
  const statusSpans = [statusSpan(header.status, 12), secondarySpan(header.summary, 12)]
  const firstLine = isExpanded ? [...titleSpans, ...statusSpans] : titleSpans
  return (
    <>
      <TextLine x={14} y={24} width={width} spans={firstLine} />
      {!isExpanded && <TextLine x={14} y={43} width={width} spans={statusSpans} />}
    </>
  )
}

interface NodeProps {
  readonly node: GraphNode
  readonly position: Point
  readonly nodeSize: Size
}

function Node({ node, position, nodeSize }: NodeProps): ReactNode {
  const { tone } = node.status
  const width = nodeSize.width - 20
  const { secondaryStatus } = node
  const extraSpans = secondaryStatus
    ? [statusSpan({ ...secondaryStatus, text: secondaryStatus.label }, 11)]
    : []
  return (
    <g transform={translate(position)}>
      <rect
        {...nodeSize}
        rx={8}
        fill={tone === 'bad' ? 'var(--bad-wash)' : 'var(--surface)'}
        stroke={tone === 'bad' || tone === 'warning' ? `var(--${tone})` : 'var(--line-strong)'}
        strokeDasharray={node.shape === 'dashed' ? '4 3' : undefined}
      />
      <node.icon x={10} y={8} size={12} color="var(--text-2)" />
      <TextLine x={28} y={18} width={width - 18} spans={[secondarySpan(node.caption, 11)]} />
      <TextLine x={10} y={36} width={width} spans={[boldSpan(node.title)]} />
      <TextLine x={10} y={52} width={width} spans={[statusSpan(node.status, 11), ...extraSpans]} />
      {node.summary && <TextLine x={10} y={69} width={width} spans={[secondarySpan(node.summary, 11)]} />}
    </g>
  )
}

interface Span {
  readonly text: string
  readonly fontSize: number
  readonly fontWeight: number
  readonly fill: string
}

const boldSpan = (text: string): Span => ({ text, fontSize: 13, fontWeight: 600, fill: 'var(--text-1)' })
const secondarySpan = (text: string, fontSize: number): Span => ({
  text,
  fontSize,
  fontWeight: 400,
  fill: 'var(--text-2)',
})

function statusSpan({ text, tone }: GraphStatus, fontSize: number): Span {
  if (tone === null || text === '') return secondarySpan(text, fontSize)
  return { ...secondarySpan(`${toneSymbols[tone]} ${text}`, fontSize), fill: `var(--${tone})` }
}

/** Renders spans side by side, truncated with an ellipsis at `width`. */
function TextLine({
  x,
  y,
  width,
  spans,
}: Point & { readonly width: number; readonly spans: readonly Span[] }) {
  let usedWidth = 0
  return spans.map(({ text, ...style }) => {
    const left = usedWidth
    const font = `${style.fontWeight} ${style.fontSize}px ${fontFamily}`
    const fitted = fitText(text, font, width - left)
    if (fitted === '') return null
    usedWidth += measureText(fitted, font) + 8
    return (
      <text key={left} x={Math.round(x + left)} y={y} {...style}>
        {fitted}
      </text>
    )
  })
}
