import { useReactFlow } from '@xyflow/react'
import { useLayoutEffect, useRef } from 'react'
import { type Box, type Layout, padding, type Size } from './layout/geometry.ts'
import type { PositionedGraph } from './layout/useLayout.ts'

/**
 * Scrolls to the top when the graph is laid out from scratch, and keeps the view steady during updates.
 * @param trackedBox the box to keep in view, if any
 */
export function useViewport(graph: PositionedGraph | null, size: Size, trackedBox: Box | undefined): void {
  const reactFlow = useReactFlow()
  const previousRef = useRef<Pick<PositionedGraph, 'layout' | 'positionsKey'> | null>(null)
  const { layout, positionsKey = '' } = graph ?? {}
  const isReady = reactFlow.viewportInitialized
  useLayoutEffect(() => {
    if (layout === undefined || !isReady || size.height === 0) return
    const previous = previousRef.current
    previousRef.current = { layout, positionsKey }
    let { x, y, zoom } = reactFlow.getViewport()
    if (previous?.positionsKey !== positionsKey) {
      zoom = layout.zoom
      x = Math.max(0, Math.round((size.width - layout.width * zoom) / 2))
      y = 0
    } else if (previous.layout !== layout) y -= getVerticalShift(previous.layout, layout, -y / zoom) * zoom
    if (trackedBox !== undefined) {
      x = getRevealOffset(x, trackedBox.x * zoom, trackedBox.width * zoom, size.width)
      y = getRevealOffset(y, trackedBox.y * zoom, trackedBox.height * zoom, size.height)
    }
    void reactFlow.setViewport({ x, y, zoom })
  }, [layout, positionsKey, isReady, size, trackedBox, reactFlow])
}

/** How far the first visible group moved down, for example because a group above it grew. */
function getVerticalShift(before: Layout, after: Layout, top: number): number {
  for (const [id, { box }] of before.groups) {
    const current = after.groups.get(id)
    if (box.y + box.height > top && current !== undefined) return top <= 0 ? 0 : current.box.y - box.y
  }
  return 0
}

/** Returns the nearest offset at which a range is visible. A long range is aligned to its start. */
function getRevealOffset(offset: number, start: number, length: number, viewLength: number): number {
  if (start + offset < 0) return Math.min(0, 2 * padding - start)
  return start + length + offset > viewLength
    ? Math.max(viewLength - start - length - 2 * padding, Math.min(offset, padding - start))
    : offset
}
