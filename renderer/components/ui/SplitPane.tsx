import { type KeyboardEvent, type PointerEvent, type ReactNode, useRef, useState } from 'react'
import styles from './SplitPane.module.css'

export interface SplitPaneProps {
  /** `columns` is side by side; `rows` is stacked. */
  readonly direction: 'columns' | 'rows'
  /** The accessible name of the divider. */
  readonly label: string
  /** If null, only the second pane is shown. */
  readonly first: ReactNode | null
  /** If null, only the first pane is shown. */
  readonly second: ReactNode | null
  /** The initial size of the second pane. */
  readonly initialPercent?: number
  /** Adds buttons that maximize either pane. They call the first pane "list" and the second "details". */
  readonly isExpandable?: boolean
}

/** Two panes with a divider that can be dragged or moved with the arrow keys. */
export function SplitPane({
  direction,
  label,
  first,
  second,
  initialPercent = 35,
  isExpandable,
}: SplitPaneProps) {
  const containerRef = useRef<HTMLDivElement>(null)
  const [percent, setPercent] = useState(initialPercent)
  const [expandedPane, setExpandedPane] = useState<'list' | 'details' | null>(null)
  const hasBoth = first !== null && second !== null
  const expanded = hasBoth ? expandedPane : null
  const resize = (value: number) => setPercent(Math.min(80, Math.max(15, value)))
  const onPointerMove = (event: PointerEvent) => {
    if (!event.currentTarget.hasPointerCapture(event.pointerId)) return
    const box = containerRef.current?.getBoundingClientRect()
    if (box === undefined) return
    if (direction === 'columns') resize(((box.right - event.clientX) / box.width) * 100)
    else resize(((box.bottom - event.clientY) / box.height) * 100)
  }
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'ArrowLeft' || event.key === 'ArrowUp') resize(percent + 3)
    else if (event.key === 'ArrowRight' || event.key === 'ArrowDown') resize(percent - 3)
    else return
    event.preventDefault()
  }
  return (
    <div ref={containerRef} className={`${styles.pane} ${styles[direction]}`}>
      {first !== null && (
        <div className={styles.part} inert={expanded === 'details'}>
          {first}
        </div>
      )}
      {hasBoth && expanded === null && (
        // biome-ignore lint/a11y/useSemanticElements: a movable separator cannot be an <hr>
        <div
          className={styles.divider}
          role="separator"
          aria-label={label}
          aria-orientation={direction === 'columns' ? 'vertical' : 'horizontal'}
          aria-valuenow={Math.round(percent)}
          aria-valuemin={15}
          aria-valuemax={80}
          tabIndex={0}
          onPointerDown={event => event.currentTarget.setPointerCapture(event.pointerId)}
          onPointerMove={onPointerMove}
          onKeyDown={onKeyDown}
        />
      )}
      {hasBoth && isExpandable && (
        <div className={styles.bar}>
          {(['list', 'details'] as const).map(pane => (
            <button key={pane} type="button" onClick={() => setExpandedPane(expanded === pane ? null : pane)}>
              {expanded === pane ? 'Show both' : `Expand ${pane}`}
            </button>
          ))}
        </div>
      )}
      {second !== null && (
        <div
          className={styles.part}
          inert={expanded === 'list'}
          style={hasBoth && expanded === null ? { flex: `0 0 ${percent}%` } : undefined}
        >
          {second}
        </div>
      )}
    </div>
  )
}
