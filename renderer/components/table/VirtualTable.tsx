// biome-ignore-all lint/a11y/useSemanticElements: table elements do not support absolutely positioned rows

import {
  type KeyboardEvent,
  type SyntheticEvent,
  useId,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'react'
import { createPortal, flushSync } from 'react-dom'
import { getKeyCommand } from '#renderer/platform/keys/keymap.ts'
import { useRowHeight } from '#renderer/platform/live/index.ts'
import type { Row } from '#shared/ipc/index.ts'
import { type CustomCell, getContainerKey } from './customCells.ts'
import { rowKeyTargetProps } from './focus.ts'
import { defaultGridProps, type GridProps, TableGrid } from './TableGrid.ts'
import { type Sort, TableHead } from './TableHead.tsx'
import styles from './VirtualTable.module.css'

export interface RowMenuRequest {
  /** Viewport coordinates in pixels. */
  readonly position: { readonly x: number; readonly y: number }
  readonly row: Row
  readonly selected: ReadonlySet<string>
}

export interface VirtualTableProps
  extends Pick<GridProps, 'snapshot' | 'columns' | 'onOpen' | 'onCursorChange' | 'reveal'>,
    Partial<Pick<GridProps, 'setWindow' | 'contextName' | 'contextColor' | 'renderCell' | 'metrics'>> {
  /** Accessible name, e.g. `Pods`. */
  readonly label: string
  readonly sort: Sort
  readonly onSort: (sort: Sort) => void
  /**
   * Called for keys that the table does not handle. Receives the current row and selection, because
   * `onCursorChange` is deferred.
   */
  readonly onKey?: (event: KeyboardEvent, row: Row | undefined, selected: ReadonlySet<string>) => void
  /** Called on right-click, Shift+F10, the Menu key or `m`. */
  readonly onMenu?: (request: RowMenuRequest) => void
  /** User-set widths in pixels, by column name. Other columns fit their content. */
  readonly widths?: Readonly<Record<string, number>> | undefined
  /** Called when the user resizes a column, or with null to fit its content. Omit to disable resizing. */
  readonly onResize?: ((column: string, pixels: number | null) => void) | undefined
}

/**
 * A virtualized ARIA grid over a window of rows from the main process. Arrow keys and `j k g G` move the
 * active row, Space selects it, and Enter opens it.
 */
export function VirtualTable(props: VirtualTableProps) {
  const { columns, label, sort, onSort, onResize } = props
  const scroller = useRef<HTMLDivElement>(null)
  const body = useRef<HTMLDivElement>(null)
  const grid = useRef<TableGrid | null>(null)
  const id = useId()
  const [customCells, setCustomCells] = useState<readonly CustomCell[]>([])
  const [drag, setDrag] = useState<{ readonly column: string; readonly pixels: number } | null>(null)
  const widths = useWidths(props.widths, drag)
  const rowHeight = useRowHeight()
  const gridProps = { ...defaultGridProps, ...props, rowHeight, widths }
  const isInLayoutEffect = useRef(false)
  useLayoutEffect(() => {
    if (scroller.current === null || body.current === null) return
    // Render custom cells in the same frame as their rows. React does not allow flushSync in an effect.
    const onCustomCellsChange = (cells: readonly CustomCell[]): void => {
      if (isInLayoutEffect.current) setCustomCells(cells)
      else flushSync(() => setCustomCells(cells))
    }
    const instance = new TableGrid({
      scroller: scroller.current,
      body: body.current,
      id,
      onCustomCellsChange,
    })
    grid.current = instance
    return () => instance.dispose()
  }, [id])
  useLayoutEffect(() => {
    isInLayoutEffect.current = true
    grid.current?.update(gridProps)
    isInLayoutEffect.current = false
  })
  const finishResize = (column: string, pixels: number | null): void => {
    setDrag(null)
    onResize?.(column, pixels)
  }
  const openMenu = (event: SyntheticEvent, position: RowMenuRequest['position']) => {
    if (props.onMenu === undefined || grid.current?.activeRow === undefined) return
    event.preventDefault()
    props.onMenu({ position, row: grid.current.activeRow, selected: grid.current.selected })
  }
  return (
    <div
      ref={scroller}
      className={styles.scroller}
      role="grid"
      aria-label={label}
      aria-colcount={columns.length}
      aria-multiselectable="true"
      tabIndex={0}
      {...rowKeyTargetProps}
      onFocus={event => event.target === event.currentTarget && grid.current?.focus()}
      onKeyDown={event => {
        if (event.target !== event.currentTarget) return
        if (grid.current?.handleKeyDown(event) === true) {
          event.preventDefault()
          event.stopPropagation()
        } else if (isMenuKey(event)) openMenu(event, getMenuPosition(event.currentTarget))
        else props.onKey?.(event, grid.current?.activeRow, grid.current?.selected ?? new Set())
      }}
    >
      <TableHead
        columns={columns}
        sort={sort}
        onSort={onSort}
        widthOf={column => grid.current?.widthOf(column) ?? 0}
        onDrag={(column, pixels) => setDrag({ column, pixels })}
        onResize={onResize && finishResize}
      />
      <div
        ref={body}
        className={styles.body}
        role="rowgroup"
        onMouseDown={event => grid.current?.handleMouseDown(event.target as Element, event)}
        onContextMenu={event => openMenu(event, { x: event.clientX, y: event.clientY })}
        onDoubleClick={event => grid.current?.open(event.target as Element)}
      >
        {/* Portals must be React children of the body so that their events bubble to it. */}
        {customCells.map(({ container, node }) => createPortal(node, container, getContainerKey(container)))}
      </div>
    </div>
  )
}

function isMenuKey(event: KeyboardEvent): boolean {
  const command = getKeyCommand(event)
  return command === 'menu' || command === 'ContextMenu' || (event.shiftKey && command === 'F10')
}

function getMenuPosition(grid: Element): RowMenuRequest['position'] {
  const row = document.getElementById(grid.getAttribute('aria-activedescendant') ?? '')
  const { left, top } = grid.getBoundingClientRect()
  return { x: left + 24, y: row?.getBoundingClientRect().bottom ?? top }
}

/** Merges the user-set widths with the width being dragged. */
function useWidths(
  userWidths: Readonly<Record<string, number>> | undefined,
  drag: { readonly column: string; readonly pixels: number } | null,
): ReadonlyMap<string, number> {
  return useMemo(() => {
    const widths = new Map(Object.entries(userWidths ?? {}))
    if (drag !== null) widths.set(drag.column, drag.pixels)
    return widths
  }, [userWidths, drag])
}
