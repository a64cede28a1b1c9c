// biome-ignore-all lint/a11y/useSemanticElements: table elements cannot contain manually positioned rows
// biome-ignore-all lint/a11y/useFocusableInteractive: the grid uses aria-activedescendant

import {
  type KeyboardEvent,
  type MouseEvent,
  type Ref,
  useId,
  useImperativeHandle,
  useLayoutEffect,
  useRef,
} from 'react'
import { rowKeyTargetProps } from '#renderer/components/table/index.ts'
import { getKeyCommand } from '#renderer/platform/keys/keymap.ts'
import type { LogEntry } from '#shared/ipc/index.ts'
import styles from './Lines.module.css'
import { LogGrid, type LogGridProps } from './LogGrid.ts'
import { getLeadingColumnStyles } from './layout.ts'

/** The line, column and screen position of a context menu. */
export interface LineMenuTarget {
  readonly entry: LogEntry
  readonly column: string | null
  readonly position: { readonly x: number; readonly y: number }
}

export interface LogLinesProps extends LogGridProps {
  /** Accessible name, e.g. `Log of Deployment web`. */
  readonly label: string
  readonly gridRef: Ref<LogGrid>
  /** Opens the line details. */
  readonly onOpen: () => void
  /** Opens the menu of a line. */
  readonly onMenu: (target: LineMenuTarget) => void
  /** Opens the menu of a column. */
  readonly onColumnMenu: (column: string, position: { readonly x: number; readonly y: number }) => void
}

/**
 * Renders a log as a virtualized ARIA grid. The arrow keys and `j k g G` move, Shift extends the selection,
 * Space pauses, and Enter opens the line details.
 */
export function LogLines(props: LogLinesProps) {
  const { label, columns, isWrapped, lineHeight } = props
  const scroller = useRef<HTMLDivElement>(null)
  const body = useRef<HTMLDivElement>(null)
  const rows = useRef<HTMLDivElement>(null)
  const grid = useRef<LogGrid | null>(null)
  const initialProps = useRef(props)
  const id = useId()
  useLayoutEffect(() => {
    if (scroller.current === null || body.current === null || rows.current === null) return
    const elements = { scroller: scroller.current, body: body.current, rows: rows.current, id }
    const instance = new LogGrid(elements, initialProps.current)
    grid.current = instance
    return () => instance.dispose()
  }, [id])
  useLayoutEffect(() => grid.current?.update(props))
  useImperativeHandle(props.gridRef, () => grid.current as LogGrid)
  const isTabular = columns.length > 0
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.target !== event.currentTarget) return
    if (grid.current?.handleKey(event.nativeEvent) === true) {
      event.preventDefault()
      event.stopPropagation()
      return
    }
    const activeLine = grid.current?.activeLine
    if (activeLine == null) return
    const command = getKeyCommand(event)
    if (command === 'Enter') props.onOpen()
    else if (command === 'menu' || command === 'ContextMenu')
      props.onMenu({
        entry: activeLine.entry,
        column: null,
        position: { x: activeLine.box.left + 40, y: activeLine.box.bottom },
      })
    else return
    event.preventDefault()
    event.stopPropagation()
  }
  const onMouseDown = (event: MouseEvent) => {
    if (event.button !== 0 || !(event.target instanceof Element)) return
    // Prevent Shift-click from extending the browser's text selection.
    if (event.shiftKey) {
      event.preventDefault()
      scroller.current?.focus()
    }
    grid.current?.handleClick(event.target, event.shiftKey)
    const opensDetail = event.target.closest(`.${styles.gutter}, [data-truncated]`) !== null
    if (opensDetail && !event.shiftKey) props.onOpen()
  }
  const onContextMenu = (event: MouseEvent) => {
    // Keep the browser's menu if text is selected, so that the user can copy it.
    if (!(event.target instanceof Element) || getSelection()?.isCollapsed === false) return
    const target = grid.current?.lineAt(event.target)
    if (target == null) return
    event.preventDefault()
    grid.current?.handleClick(event.target, false)
    props.onMenu({ ...target, position: { x: event.clientX, y: event.clientY } })
  }
  return (
    <div
      ref={scroller}
      className={`${styles.scroller} ${isTabular ? styles.tabular : isWrapped ? styles.wrapped : styles.unwrapped}`}
      style={{ ...getLeadingColumnStyles(props), '--line-height': `${lineHeight}px` } as React.CSSProperties}
      role="grid"
      aria-label={label}
      aria-multiselectable="true"
      aria-readonly="true"
      tabIndex={0}
      {...rowKeyTargetProps}
      data-dock-focus=""
      onKeyDown={onKeyDown}
    >
      {isTabular && <Header {...props} />}
      <div
        ref={body}
        className={styles.body}
        role="rowgroup"
        onMouseDown={onMouseDown}
        onContextMenu={onContextMenu}
      >
        <div ref={rows} className={styles.rows} role="presentation" />
      </div>
    </div>
  )
}

function Header({ columns, timeFormat, showSources, onColumnMenu }: LogLinesProps) {
  return (
    <div className={styles.headGroup} role="rowgroup">
      <div className={styles.head} role="row">
        {timeFormat !== 'off' && <HeaderCell text="time" />}
        {showSources && <HeaderCell text="source" />}
        <HeaderCell text="level" isHidden />
        {columns.map(column => (
          <div key={column} className={styles.headCell} role="columnheader">
            <button
              type="button"
              className={styles.headButton}
              title={column}
              onClick={event => {
                const box = event.currentTarget.getBoundingClientRect()
                onColumnMenu(column, { x: box.left, y: box.bottom })
              }}
            >
              {column}
            </button>
          </div>
        ))}
      </div>
    </div>
  )
}

function HeaderCell({ text, isHidden = false }: { readonly text: string; readonly isHidden?: boolean }) {
  return (
    <div className={`${styles.headCell} ${styles.plainHead}`} role="columnheader">
      <span className={isHidden ? 'visually-hidden' : ''}>{text}</span>
    </div>
  )
}
