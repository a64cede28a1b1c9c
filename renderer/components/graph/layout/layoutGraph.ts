/** Lays out expanded groups (frames) one or two per row, and collapsed groups (cards) in a grid. */
import { arrangeComponents, extendArrangement, packComponents } from './arrange.ts'
import {
  type ContentLayout,
  cardHeight,
  type GroupLayout,
  gap,
  getNodeSize,
  headerHeight,
  type Layout,
  type LayoutGroup,
  minCardWidth,
  padding,
} from './geometry.ts'

/** Keeps titles, and all text of nodes in frames, at 11 px or more. Larger graphs are panned instead. */
const minReadableZoom = { framed: 0.92, frameless: 0.85 }

export interface LayoutRequest {
  readonly groups: readonly LayoutGroup[]
  /** The viewport width in screen pixels. */
  readonly width: number
  /** Zooms out, as far as text stays legible, if the graph is taller than this. */
  readonly fitHeight?: number | undefined
  /** The layout whose positions, order and zoom are kept. */
  readonly previous: Layout | null
}

export function layoutGraph({ groups, width, fitHeight = Infinity, previous }: LayoutRequest): Layout {
  const reused = new Map<string, ContentLayout>()
  const components = new Map<string, readonly ContentLayout[]>()
  for (const group of groups.filter(({ isExpanded }) => isExpanded)) {
    const previousGroup = previous?.groups.get(group.id)
    if (previousGroup?.content && previousGroup.layoutKey === group.layoutKey)
      reused.set(
        group.id,
        extendArrangement(previousGroup.content, group, previousGroup.box.width - 2 * padding),
      )
    else components.set(group.id, arrangeComponents(group, getNodeSize(group, width)))
  }
  const maxWidth = Math.max(0, ...[...components.values()].flat().map(component => component.width))
  const ordered = sortByPreviousOrder(groups, previous)
  const layoutAt = (zoom: number): Layout => {
    const rowWidth = Math.max(minCardWidth, Math.floor(width / zoom) - 2 * padding)
    const arrangeGroup = (group: LayoutGroup): ContentLayout =>
      reused.get(group.id) ??
      packComponents(components.get(group.id) ?? [], rowWidth - 2 * padding, getNodeSize(group, width))
    return { ...layoutRows(ordered, rowWidth, arrangeGroup, previous), zoom }
  }
  if (previous !== null) return layoutAt(previous.zoom)
  const minZoom = minReadableZoom[groups.some(({ hasHeader }) => hasHeader) ? 'framed' : 'frameless']
  const layout = layoutAt(Math.max(minZoom, Math.min(1, width / (maxWidth + 4 * padding))))
  return layout.height * layout.zoom > fitHeight ? layoutAt(minZoom) : layout
}

/** Existing groups keep their order, and new groups go last. */
function sortByPreviousOrder(
  groups: readonly LayoutGroup[],
  previous: Layout | null,
): readonly LayoutGroup[] {
  const ranks = new Map([...(previous?.groups.keys() ?? [])].map((id, index) => [id, index]))
  return groups.toSorted((a, b) => (ranks.get(a.id) ?? ranks.size) - (ranks.get(b.id) ?? ranks.size))
}

function layoutRows(
  groups: readonly LayoutGroup[],
  rowWidth: number,
  arrangeGroup: (group: LayoutGroup) => ContentLayout,
  previous: Layout | null,
): Omit<Layout, 'zoom'> {
  const cardColumns = Math.floor((rowWidth + padding) / (minCardWidth + padding))
  const contents = groups.map(group => (group.isExpanded ? arrangeGroup(group) : null))
  // Reserve a spare column in each new frame, so that adding a node does not shift other groups.
  const isSmallFrame = (index: number): boolean => {
    const content = contents[index]
    if (!content) return false
    const previousGroup = previous?.groups.get(groups[index]?.id ?? '')
    const spareWidth =
      previousGroup?.content && previousGroup.box.width < rowWidth ? 0 : content.nodeSize.width + gap.x
    return content.width + spareWidth + 2 * padding <= (rowWidth - padding) / 2
  }
  const groupLayouts = new Map<string, GroupLayout>()
  let row = { top: 0, columns: 0, used: 0, hasCards: false }
  let bottom = 0
  let right = rowWidth + padding
  for (const [index, { id, layoutKey, hasHeader }] of groups.entries()) {
    const content = contents[index] ?? null
    const hasCards = content === null
    if (row.used === row.columns || row.hasCards !== hasCards) {
      const frameColumns = isSmallFrame(index) && isSmallFrame(index + 1) ? 2 : 1
      row = { top: bottom + padding, columns: hasCards ? cardColumns : frameColumns, used: 0, hasCards }
    }
    const columnWidth = (rowWidth + padding) / row.columns
    const inset = { x: padding, y: hasHeader ? headerHeight : padding }
    const box = {
      x: padding + Math.round(row.used++ * columnWidth),
      y: row.top,
      width: Math.max(Math.floor(columnWidth - padding), (content?.width ?? 0) + 2 * padding),
      height: content === null ? cardHeight : inset.y + content.height + padding,
    }
    groupLayouts.set(id, { layoutKey, box, inset, content })
    bottom = Math.max(bottom, box.y + box.height)
    right = Math.max(right, box.x + box.width)
  }
  return { groups: groupLayouts, width: right + padding, height: bottom + padding }
}
