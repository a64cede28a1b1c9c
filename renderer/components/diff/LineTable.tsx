// biome-ignore-all lint/a11y/useSemanticElements: table elements cannot contain rows positioned with transforms
// biome-ignore-all lint/a11y/useFocusableInteractive: rows and cells of a read-only table are not focusable
// biome-ignore-all lint/a11y/noNoninteractiveTabindex: a region that scrolls must take focus

import { useVirtualizer } from '@tanstack/react-virtual'
import { type KeyboardEvent, type ReactNode, useRef, useState } from 'react'
import styles from './LineTable.module.css'

export interface LineTableProps {
  readonly label: string
  readonly className?: string | undefined
  /** A sticky header. */
  readonly head?: ReactNode
  readonly count: number
  /** The first line of each change, in ascending order. `n` and `p` jump to the next and previous change. */
  readonly changes?: readonly number[]
  /** Renders the cells of a line. */
  readonly children: (index: number) => ReactNode
}

const none: readonly number[] = []

/** A virtualized table of text lines with variable heights. */
export function LineTable({ label, className = '', head, count, changes = none, children }: LineTableProps) {
  const scroller = useRef<HTMLDivElement>(null)
  const virtualizer = useVirtualizer({
    count,
    getScrollElement: () => scroller.current,
    estimateSize: () => 20,
    overscan: 20,
  })
  const [reached, setReached] = useState<number | null>(null)
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.ctrlKey || event.metaKey || event.altKey) return
    if ((event.key !== 'n' && event.key !== 'p') || changes.length === 0) return
    event.preventDefault()
    event.stopPropagation()
    const at = nextChange(changes, reached, event.key === 'n' ? 1 : -1)
    const line = changes[at] ?? 0
    setReached(line)
    virtualizer.scrollToIndex(line, { align: 'center' })
  }
  const place = reached === null ? -1 : changes.indexOf(reached)
  return (
    <>
      <span role="status" className={styles.told}>
        {place < 0 ? '' : `Change ${place + 1} of ${changes.length}`}
      </span>
      <div
        ref={scroller}
        className={`${styles.table} ${className}`}
        role="table"
        aria-label={label}
        aria-rowcount={count}
        tabIndex={0}
        onKeyDown={onKeyDown}
      >
        {head}
        <div role="rowgroup" className={styles.body} style={{ height: virtualizer.getTotalSize() }}>
          {virtualizer.getVirtualItems().map(item => (
            <div
              key={item.key}
              ref={virtualizer.measureElement}
              data-index={item.index}
              data-reached={item.index === reached ? '' : undefined}
              role="row"
              aria-rowindex={item.index + 1}
              className={styles.placed}
              style={{ transform: `translateY(${item.start}px)` }}
            >
              {children(item.index)}
            </div>
          ))}
        </div>
      </div>
    </>
  )
}

/** Returns the index of the next or previous change, wrapping around at either end. */
function nextChange(changes: readonly number[], reached: number | null, step: 1 | -1): number {
  if (reached === null) return step === 1 ? 0 : changes.length - 1
  const next =
    step === 1 ? changes.findIndex(line => line > reached) : changes.findLastIndex(line => line < reached)
  if (next >= 0) return next
  return step === 1 ? 0 : changes.length - 1
}

/** Returns a hanging indent, so that a wrapped line continues at its own indentation. */
export function hanging(text: string): { readonly paddingLeft: string; readonly textIndent: string } {
  const indent = text.length - text.trimStart().length + 2
  return { paddingLeft: `${indent}ch`, textIndent: `-${indent}ch` }
}
