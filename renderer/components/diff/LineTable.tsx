// biome-ignore-all lint/a11y/useSemanticElements: table elements cannot contain rows positioned with transforms
// biome-ignore-all lint/a11y/useFocusableInteractive: rows and cells of a read-only table are not focusable
// biome-ignore-all lint/a11y/noNoninteractiveTabindex: a region that scrolls must take focus

import { useVirtualizer } from '@tanstack/react-virtual'
import { type KeyboardEvent, type ReactNode, useRef, useState } from 'react'
import styles from './LineTable.module.css'

export interface LineTableProps {
  readonly label: string
  /** A sticky header. */
  readonly header?: ReactNode
  readonly count: number
  /** The first line of each change, in ascending order. `n` and `p` jump to the next and previous change. */
  readonly changeStarts?: readonly number[]
  /** Renders the cells of a line. */
  readonly children: (index: number) => ReactNode
}

/** A virtualized table of text lines with variable heights. */
export function LineTable({ label, header, count, changeStarts = [], children }: LineTableProps) {
  const scroller = useRef<HTMLDivElement>(null)
  const virtualizer = useVirtualizer({
    count,
    getScrollElement: () => scroller.current,
    estimateSize: () => 20,
    overscan: 20,
  })
  const [currentLine, setCurrentLine] = useState<number | null>(null)
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.ctrlKey || event.metaKey || event.altKey) return
    if ((event.key !== 'n' && event.key !== 'p') || changeStarts.length === 0) return
    event.preventDefault()
    event.stopPropagation()
    const changeIndex = nextChange(changeStarts, currentLine, event.key === 'n' ? 1 : -1)
    const line = changeStarts[changeIndex] ?? 0
    setCurrentLine(line)
    virtualizer.scrollToIndex(line, { align: 'center' })
  }
  const position = currentLine === null ? -1 : changeStarts.indexOf(currentLine)
  return (
    <>
      <span role="status" className="visually-hidden">
        {position < 0 ? '' : `Change ${position + 1} of ${changeStarts.length}`}
      </span>
      <div
        ref={scroller}
        className={styles.table}
        role="table"
        aria-label={label}
        aria-rowcount={count}
        tabIndex={0}
        onKeyDown={onKeyDown}
      >
        {header}
        <div role="rowgroup" className="relative" style={{ height: virtualizer.getTotalSize() }}>
          {virtualizer.getVirtualItems().map(item => (
            <div
              key={item.key}
              ref={virtualizer.measureElement}
              data-index={item.index}
              data-reached={item.index === currentLine ? '' : undefined}
              role="row"
              aria-rowindex={item.index + 1}
              className={styles.row}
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
function nextChange(changes: readonly number[], currentLine: number | null, step: 1 | -1): number {
  const wrappedIndex = step === 1 ? 0 : changes.length - 1
  if (currentLine === null) return wrappedIndex
  const next =
    step === 1
      ? changes.findIndex(line => line > currentLine)
      : changes.findLastIndex(line => line < currentLine)
  return next < 0 ? wrappedIndex : next
}

/** Returns a hanging indent, so that a wrapped line continues at its own indentation. */
export function hangingIndent(text: string): { readonly paddingLeft: string; readonly textIndent: string } {
  const indent = text.length - text.trimStart().length + 2
  return { paddingLeft: `${indent}ch`, textIndent: `-${indent}ch` }
}
