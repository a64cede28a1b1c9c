import { type KeyboardEvent, type PointerEvent, useRef, useState } from 'react'
import { minColumnWidth } from './layout.ts'
import styles from './VirtualTable.module.css'

export interface ColumnHandleProps {
  readonly columnName: string
  /** Returns the column's current width in pixels. */
  readonly getWidth: () => number
  /** Called continuously during a drag. */
  readonly onDrag: (pixels: number) => void
  /** Null resets the column to fit its content. */
  readonly onResize: (pixels: number | null) => void
}

const stepPx = 8
const largeStepPx = 40
const maxWidthPx = 2000

/** Resizes a column by dragging or with the arrow keys. Double-click or Enter fits it to its content. */
export function ColumnHandle({ columnName, getWidth, onDrag, onResize }: ColumnHandleProps) {
  const drag = useRef<{ readonly startX: number; readonly startWidth: number; lastWidth: number } | null>(
    null,
  )
  // Key presses can outpace layout, so track the requested width. Null means the measured width.
  const [requestedWidth, setRequestedWidth] = useState<number | null>(null)
  const currentWidth = requestedWidth ?? 0
  const clampWidth = (pixels: number) => Math.round(Math.min(maxWidthPx, Math.max(minColumnWidth, pixels)))
  const onPointerMove = (event: PointerEvent) => {
    if (drag.current === null) return
    drag.current.lastWidth = clampWidth(drag.current.startWidth + event.clientX - drag.current.startX)
    onDrag(drag.current.lastWidth)
  }
  const onPointerUp = () => {
    if (drag.current !== null && drag.current.lastWidth !== drag.current.startWidth) {
      setRequestedWidth(drag.current.lastWidth)
      onResize(drag.current.lastWidth)
    }
    drag.current = null
  }
  const fitContent = () => {
    setRequestedWidth(null)
    onResize(null)
  }
  const onKeyDown = (event: KeyboardEvent) => {
    const delta = event.shiftKey ? largeStepPx : stepPx
    if (event.key === 'ArrowLeft' || event.key === 'ArrowRight') {
      const next = clampWidth((requestedWidth ?? getWidth()) + (event.key === 'ArrowLeft' ? -delta : delta))
      setRequestedWidth(next)
      onResize(next)
    } else if (event.key === 'Enter') fitContent()
    else return
    event.preventDefault()
    event.stopPropagation()
  }
  return (
    // biome-ignore lint/a11y/useSemanticElements: a movable separator cannot be an <hr>
    <div
      className={styles.handle}
      role="separator"
      aria-orientation="vertical"
      aria-label={`Width of ${columnName}`}
      aria-valuenow={currentWidth}
      aria-valuemin={minColumnWidth}
      aria-valuemax={maxWidthPx}
      aria-valuetext={`${currentWidth} pixels`}
      tabIndex={0}
      onFocus={() => setRequestedWidth(getWidth())}
      onPointerDown={event => {
        if (event.button !== 0) return
        event.currentTarget.setPointerCapture(event.pointerId)
        drag.current = { startX: event.clientX, startWidth: getWidth(), lastWidth: getWidth() }
      }}
      onPointerMove={onPointerMove}
      onPointerUp={onPointerUp}
      onPointerCancel={onPointerUp}
      onDoubleClick={fitContent}
      onKeyDown={onKeyDown}
    />
  )
}
