import { type KeyboardEvent, type PointerEvent, useRef, useState } from 'react'
import { narrowest } from './layout.ts'
import styles from './VirtualTable.module.css'

export interface ColumnHandleProps {
  readonly name: string
  /** Returns the column's current width in pixels. */
  readonly width: () => number
  /** Called continuously during a drag. */
  readonly onPull: (pixels: number) => void
  /** Null resets the column to fit its content. */
  readonly onResize: (pixels: number | null) => void
}

const step = 8
const largeStep = 40
const widest = 2000

/** Resizes a column by dragging or with the arrow keys. Double-click or Enter fits it to its content. */
export function ColumnHandle({ name, width, onPull, onResize }: ColumnHandleProps) {
  const pull = useRef<{ readonly from: number; readonly width: number; last: number } | null>(null)
  // Key presses can outpace layout, so track the requested width. Null means the measured width.
  const [aimed, setAimed] = useState<number | null>(null)
  const now = aimed ?? 0
  const limited = (pixels: number) => Math.round(Math.min(widest, Math.max(narrowest, pixels)))
  const onPointerMove = (event: PointerEvent) => {
    if (pull.current === null) return
    pull.current.last = limited(pull.current.width + event.clientX - pull.current.from)
    onPull(pull.current.last)
  }
  const onPointerUp = () => {
    if (pull.current !== null && pull.current.last !== pull.current.width) {
      setAimed(pull.current.last)
      onResize(pull.current.last)
    }
    pull.current = null
  }
  const fitContent = () => {
    setAimed(null)
    onResize(null)
  }
  const onKeyDown = (event: KeyboardEvent) => {
    const by = event.shiftKey ? largeStep : step
    if (event.key === 'ArrowLeft' || event.key === 'ArrowRight') {
      const next = limited((aimed ?? width()) + (event.key === 'ArrowLeft' ? -by : by))
      setAimed(next)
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
      aria-label={`Width of ${name}`}
      aria-valuenow={now}
      aria-valuemin={narrowest}
      aria-valuemax={widest}
      aria-valuetext={`${now} pixels`}
      tabIndex={0}
      onFocus={() => setAimed(width())}
      onPointerDown={event => {
        if (event.button !== 0) return
        event.currentTarget.setPointerCapture(event.pointerId)
        pull.current = { from: event.clientX, width: width(), last: width() }
      }}
      onPointerMove={onPointerMove}
      onPointerUp={onPointerUp}
      onPointerCancel={onPointerUp}
      onDoubleClick={fitContent}
      onKeyDown={onKeyDown}
    />
  )
}
