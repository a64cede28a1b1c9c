import { useReactFlow } from '@xyflow/react'
import { useLayoutEffect, useRef } from 'react'
import { type Box, type Layout, padding, type Size } from './layout/geometry.ts'
import type { PositionedGraph } from './layout/useLayout.ts'

/**
 * Scrolls to the top when the graph is laid out from scratch, and keeps the view steady during updates.
 * @param trackedBox the box to keep in view, if any
 */
export function useViewport(graph: PositionedGraph | null, size: Size, trackedBox: Box | undefined): void {
  const flow = useReactFlow()
  const last = useRef<Pick<PositionedGraph, 'layout' | 'epoch'> | null>(null)
  const { layout, epoch = '' } = graph ?? {}
  const isReady = flow.viewportInitialized
  useLayoutEffect(() => {
    if (layout === undefined || !isReady || size.height === 0) return
    const before = last.current
    last.current = { layout, epoch }
    let { x, y, zoom } = flow.getViewport()
    if (before?.epoch !== epoch) {
      zoom = layout.zoom
      x = Math.max(0, Math.round((size.width - layout.width * zoom) / 2))
      y = 0
    } else if (before.layout !== layout) y -= getVerticalShift(before.layout, layout, -y / zoom) * zoom
    if (trackedBox !== undefined) {
      x = scrollIntoView(x, trackedBox.x * zoom, trackedBox.width * zoom, size.width)
      y = scrollIntoView(y, trackedBox.y * zoom, trackedBox.height * zoom, size.height)
    }
    void flow.setViewport({ x, y, zoom })
  }, [layout, epoch, isReady, size, trackedBox, flow])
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
function scrollIntoView(offset: number, start: number, length: number, viewLength: number): number {
  if (start + offset < 0) return Math.min(0, 2 * padding - start)
  return start + length + offset > viewLength
    ? Math.max(viewLength - start - length - 2 * padding, Math.min(offset, padding - start))
    : offset
}
