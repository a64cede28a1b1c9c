import { type KeyboardEvent, type ReactNode, useEffect, useRef, useState } from 'react'
import { Icon } from '#renderer/components/ui/index.ts'
import { ownValue } from '#shared/kube/index.ts'
import styles from './Tree.module.css'

export interface TreeRow {
  readonly id: string
  /** The 1-based nesting depth. */
  readonly level: number
  /** Undefined for a leaf. */
  readonly isExpanded?: boolean | undefined
  readonly isSelected: boolean
  readonly content: ReactNode
}

export interface TreeProps {
  readonly label: string
  /** The visible rows, in display order. */
  readonly rows: readonly TreeRow[]
  readonly onToggle: (id: string) => void
  readonly onSelect: (id: string) => void
}

/** A tree with a roving tabindex that follows the ARIA Authoring Practices keyboard pattern. */
export function Tree({ label, rows, onToggle, onSelect }: TreeProps) {
  const container = useRef<HTMLDivElement>(null)
  const [focusedId, setFocusedId] = useState('')
  const shouldFocus = useRef(false)
  const activeIndex = Math.max(0, findActiveIndex(rows, focusedId))
  const activeRow = rows[activeIndex]
  useEffect(() => {
    if (!shouldFocus.current) return
    shouldFocus.current = false
    container.current?.querySelector<HTMLElement>('[tabindex="0"]')?.focus()
  })
  const focus = (row: TreeRow | undefined) => {
    if (row === undefined) return
    shouldFocus.current = true
    setFocusedId(row.id)
  }
  const onKeyDown = (event: KeyboardEvent) => {
    if (activeRow === undefined || event.ctrlKey || event.metaKey || event.altKey) return
    const parent = rows.slice(0, activeIndex).findLast(row => row.level < activeRow.level)
    const next = rows[activeIndex + 1]
    const focusTargetByKey = {
      ArrowDown: next,
      ArrowUp: rows[activeIndex - 1],
      Home: rows[0],
      End: rows.at(-1),
      ArrowRight: activeRow.isExpanded ? next : undefined,
      ArrowLeft: parent,
    }
    const toggleKey = activeRow.isExpanded ? 'ArrowLeft' : 'ArrowRight'
    if (event.key === 'Enter' || event.key === ' ') activate(activeRow)
    else if (event.key === toggleKey && activeRow.isExpanded !== undefined) onToggle(activeRow.id)
    else if (event.key in focusTargetByKey) focus(ownValue(focusTargetByKey, event.key))
    else return
    event.preventDefault()
  }
  const activate = (row: TreeRow) => {
    onSelect(row.id)
    if (row.isExpanded !== undefined) onToggle(row.id)
  }
  return (
    <div ref={container} role="tree" aria-label={label} className={styles.tree} onKeyDown={onKeyDown}>
      {rows.map((row, index) => (
        // biome-ignore lint/a11y/useKeyWithClickEvents: the parent tree handles keyboard events
        <div
          key={row.id}
          role="treeitem"
          aria-level={row.level}
          aria-selected={row.isSelected}
          aria-expanded={row.isExpanded}
          tabIndex={index === activeIndex ? 0 : -1}
          className={`${styles.row} ${row.isSelected ? styles.selected : ''}`}
          style={{ paddingInlineStart: `calc(var(--space-2) + ${(row.level - 1) * 14}px)` }}
          onFocus={() => setFocusedId(row.id)}
          onClick={() => activate(row)}
        >
          <span className={styles.mark} aria-hidden="true">
            {row.isExpanded !== undefined && <Icon name={row.isExpanded ? 'chevronDown' : 'chevronRight'} />}
          </span>
          {row.content}
        </div>
      ))}
    </div>
  )
}

function findActiveIndex(rows: readonly TreeRow[], id: string): number {
  const index = rows.findIndex(row => row.id === id)
  return index >= 0 ? index : rows.findIndex(row => row.isSelected)
}
