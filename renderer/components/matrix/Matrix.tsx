// biome-ignore-all lint/a11y/useSemanticElements: table elements cannot contain virtualized rows and columns
// biome-ignore-all lint/a11y/useFocusableInteractive: the grid uses aria-activedescendant
import {
  type KeyboardEvent,
  type MouseEvent,
  type ReactNode,
  type RefObject,
  useId,
  useLayoutEffect,
  useRef,
  useState,
} from 'react'
import { rowKeyTargetProps } from '#renderer/components/table/index.ts'
import { getKeyCommand } from '#renderer/platform/keys/keymap.ts'
import { getRowForKey } from '#renderer/platform/keys/rowKeys.ts'
import styles from './Matrix.module.css'

/** Cell size in pixels. Must match Matrix.module.css. */
const cellSize = 26
const overscan = 2

export type Mark =
  | 'dot'
  | 'half'
  | 'triangle'
  | 'square'
  | 'diamond'
  | 'plus'
  | 'arrow'
  | 'ring'
  | 'dash'
  | 'failure'

export interface MatrixCell {
  readonly row: number
  readonly column: number
}

export interface MatrixHeader {
  readonly id: string
  readonly title: string
  /** Follows the title of a row, and is cut off first. */
  readonly subtitle?: string
  /** Shown at the end of a row's header. */
  readonly detail?: string
}

interface MatrixProps {
  readonly label: string
  readonly cornerLabel: string
  /** Uses a narrower row header column. */
  readonly isNarrow?: boolean
  /** In pixels. If set, cells show their label after the mark, and column titles are horizontal. */
  readonly columnWidth?: number
  readonly rows: readonly MatrixHeader[]
  readonly columns: readonly MatrixHeader[]
  /** Called only for visible cells. */
  readonly cellAt: (cell: MatrixCell) => {
    readonly mark: Mark
    readonly label: string
    readonly detail: string
  }
  readonly active: MatrixCell
  readonly onActiveChange: (cell: MatrixCell) => void
  /** Enter or a double click on a cell. */
  readonly onOpen: (cell: MatrixCell) => void
  readonly onOpenRow?: (row: number) => void
  readonly onOpenColumn?: (column: number) => void
}

export function MarkLabel({ mark, label }: { readonly mark: Mark; readonly label: string }): ReactNode {
  return (
    <span className={styles.label} data-mark={mark}>
      {label}
    </span>
  )
}

/** A virtualized grid that shows a status symbol in each cell. */
export function Matrix(props: MatrixProps): ReactNode {
  const { rows, columns, active, onActiveChange, onOpen, columnWidth = cellSize } = props
  const id = useId()
  const grid = useRef<HTMLDivElement>(null)
  const { top, bottom, left, right } = useVisibleRange(grid, active, columnWidth)
  const isActiveRendered =
    active.row >= top && active.row < bottom && active.column >= left && active.column < right
  const onKeyDown = (event: KeyboardEvent): void => {
    const command = getKeyCommand(event)
    const target = getCellForKey(command, active, rows.length, columns.length)
    if (target !== null) onActiveChange(target)
    else if (command === 'Enter') onOpen(active)
    else return
    event.preventDefault()
    event.stopPropagation()
  }
  const onClick = ({ target, detail: clickCount }: MouseEvent): void => {
    if (!(target instanceof Element)) return
    // ARIA indexes start at 1 and include the header, so a header cell gets -1.
    const indexOf = (attribute: string): number =>
      Number(target.closest(`[${attribute}]`)?.getAttribute(attribute) ?? 0) - 2
    const [row, column] = [indexOf('aria-rowindex'), indexOf('aria-colindex')]
    if (row === -1 && column >= 0) props.onOpenColumn?.(column)
    else if (row >= 0 && column === -1 && clickCount > 1) props.onOpenRow?.(row)
    else if (row >= 0 && column >= 0 && clickCount > 1) onOpen({ row, column })
    else if (row >= 0 && column >= -1) onActiveChange({ row, column: column < 0 ? active.column : column })
  }
  const contentStyle = {
    width: `calc(var(--header-width) + ${columns.length * columnWidth}px)`,
    '--column-width': `${columnWidth}px`,
    '--skipped-width': `${left * columnWidth}px`,
  }
  return (
    <div
      ref={grid}
      className={styles.matrix}
      data-narrow={props.isNarrow}
      data-labeled={props.columnWidth && true}
      role="grid"
      aria-label={props.label}
      aria-rowcount={rows.length + 1}
      aria-colcount={columns.length + 1}
      aria-activedescendant={isActiveRendered ? id : undefined}
      tabIndex={0}
      {...rowKeyTargetProps}
      onKeyDown={onKeyDown}
      onClick={onClick}
    >
      <div role="rowgroup" className={styles.content} style={contentStyle}>
        <MatrixHead {...props} {...{ left, right }} />
        <div style={{ height: rows.length * cellSize, paddingTop: Math.min(top, rows.length) * cellSize }}>
          {rows.slice(top, bottom).map((header, index) => (
            <MatrixRow
              key={header.id}
              {...props}
              {...{ header, left, right }}
              row={top + index}
              activeId={id}
            />
          ))}
        </div>
      </div>
    </div>
  )
}

type VisibleColumnsProps = MatrixProps & { readonly left: number; readonly right: number }

function MatrixHead({
  cornerLabel,
  columns,
  active,
  left,
  right,
  onOpenColumn,
  columnWidth,
}: VisibleColumnsProps): ReactNode {
  const titleWidth = Math.max(...columns.map(({ title }) => title.length)) * 6.6 + 20
  const height = columnWidth ? Math.ceil((titleWidth * 1.1) / columnWidth) * 15 + 13 : titleWidth
  return (
    <div role="row" aria-rowindex={1} className={styles.head} style={{ height: Math.min(150, height) }}>
      <div role="columnheader" aria-colindex={1} className={styles.corner}>
        {cornerLabel}
      </div>
      {columns.slice(left, right).map(({ id, title }, index) => (
        <div
          key={id}
          role="columnheader"
          aria-colindex={left + index + 2}
          className={styles.column}
          title={title}
          data-opens={onOpenColumn && true}
          data-active={left + index === active.column || undefined}
        >
          {title}
        </div>
      ))}
    </div>
  )
}

interface MatrixRowProps extends VisibleColumnsProps {
  readonly header: MatrixHeader
  readonly row: number
  readonly activeId: string
}

function MatrixRow(props: MatrixRowProps): ReactNode {
  const { header, row, columns, left, right, active, activeId, cellAt } = props
  return (
    <div
      role="row"
      aria-rowindex={row + 2}
      className={styles.row}
      data-active={row === active.row || undefined}
    >
      <div role="rowheader" aria-colindex={1} className={styles.header} title={header.title}>
        <span className="truncated grow">
          {header.title}
          {header.subtitle && <span className="caption-text">{` ${header.subtitle}`}</span>}
        </span>
        <span className="caption-text no-wrap">{header.detail}</span>
      </div>
      {columns.slice(left, right).map(({ id, title }, offset) => {
        const { mark, label, detail } = cellAt({ row, column: left + offset })
        const isActive = row === active.row && left + offset === active.column
        return (
          <div
            key={id}
            id={isActive ? activeId : undefined}
            role="gridcell"
            aria-colindex={left + offset + 2}
            aria-label={`${title}: ${label}`}
            aria-selected={isActive}
            title={detail === '' ? label : `${label}. ${detail}`}
            className={styles.cell}
            data-mark={mark}
          >
            {props.columnWidth && <span className="truncated">{label}</span>}
          </div>
        )
      })}
    </div>
  )
}

function getCellForKey(
  command: string,
  { row, column }: MatrixCell,
  rowCount: number,
  columnCount: number,
): MatrixCell | null {
  const columnByKey: Readonly<Record<string, number>> = {
    ArrowLeft: Math.max(0, column - 1),
    ArrowRight: Math.min(columnCount - 1, column + 1),
    Home: 0,
    End: columnCount - 1,
  }
  if (columnByKey[command] !== undefined) return { row, column: columnByKey[command] }
  const next = getRowForKey(command, row, rowCount)
  return next === null ? null : { row: next, column }
}

/** The rows and columns to render. Also keeps the active cell in view. */
function useVisibleRange(
  grid: RefObject<HTMLElement | null>,
  { row, column }: MatrixCell,
  columnWidth: number,
) {
  const [range, setRange] = useState({ top: 0, bottom: 0, left: 0, right: 0 })
  useLayoutEffect(() => {
    const element = grid.current
    if (element === null) return
    const getCellArea = () => {
      const corner = element.querySelector<HTMLElement>('[role="columnheader"]')
      return [
        element.clientWidth - (corner?.offsetWidth ?? 0),
        element.clientHeight - (corner?.offsetHeight ?? 0),
      ] as const
    }
    const measure = (): void => {
      if (element.clientHeight === 0) return
      const [width, height] = getCellArea()
      const [top, bottom] = getVisibleSpan(element.scrollTop, height, cellSize)
      const [left, right] = getVisibleSpan(element.scrollLeft, width, columnWidth)
      const next = { top, bottom, left, right }
      setRange(previous => (JSON.stringify(previous) === JSON.stringify(next) ? previous : next))
    }
    const reveal = (): void => {
      const [width, height] = getCellArea()
      element.scrollTo(
        getRevealOffset(element.scrollLeft, width, column, columnWidth),
        getRevealOffset(element.scrollTop, height, row, cellSize),
      )
      measure()
    }
    reveal()
    // A labeled matrix shrinks when the details of its active cell open.
    const observer = new ResizeObserver(columnWidth === cellSize ? measure : reveal)
    observer.observe(element)
    element.addEventListener('scroll', measure, { passive: true })
    return () => {
      observer.disconnect()
      element.removeEventListener('scroll', measure)
    }
  }, [grid, row, column, columnWidth])
  return range
}

function getVisibleSpan(offset: number, length: number, size: number): readonly [number, number] {
  return [Math.max(0, Math.floor(offset / size) - overscan), Math.ceil((offset + length) / size) + overscan]
}

function getRevealOffset(offset: number, length: number, index: number, size: number): number {
  return Math.min(index * size, Math.max(offset, (index + 1) * size - length))
}
