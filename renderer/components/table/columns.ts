import { formatDuration } from '#renderer/components/ui/index.ts'
import type { Cell, Column, Row } from '#shared/ipc/index.ts'
import { healthLabel, healthText } from '#shared/kinds/index.ts'

/** A displayed column: either a server column or one that the app adds. */
export type DisplayColumn =
  | {
      readonly type: 'cell'
      readonly name: string
      readonly description: string
      readonly index: number
      readonly isNumber: boolean
      /** Numbers are timestamps in milliseconds since the epoch. */
      readonly isDate?: boolean
      /** The column that shows the row's health. */
      readonly isHealthColumn?: boolean
      /** Overrides the default width limit, in characters. */
      readonly maxChars?: number
    }
  | {
      readonly type: 'name'
      readonly name: string
      readonly description: string
      readonly maxChars?: number
      /** Reserves space for an icon before each name. */
      readonly hasIcon?: boolean
      /** The column does not shrink to make room for others. */
      readonly keepWidth?: boolean
    }
  /** Metrics, which are loaded separately from the rows. */
  | {
      readonly type: 'metric'
      readonly name: string
      readonly description: string
      readonly hideSparkline?: boolean
    }
  | { readonly type: 'namespace'; readonly name: string; readonly description: string }
  | { readonly type: 'context'; readonly name: string; readonly description: string }

export function isStatusColumn(name: string): boolean {
  return /^(status|phase|state|health|ready status|type|sync status|health status)$/i.test(name)
}

/** Appends the health reason if the cell text hides a problem, such as `3/3` on a stuck rollout. */
export function getHealthCellText(
  { health, cells }: Row,
  column: { readonly name: string; readonly index: number },
): string {
  const text = String(cells[column.index] ?? '')
  if (health === undefined) return text
  const needsReason = column.name === 'Ready' || (health.state === 'degraded' && text.startsWith('Ready'))
  return needsReason ? healthLabel({ ...health, ready: text }) : text || healthText(health)
}

/** Returns a unique key per column. A CRD may define several columns with the same name. */
export function getColumnKeys(columns: readonly DisplayColumn[]): readonly string[] {
  const seen = new Map<string, number>()
  return columns.map(({ type, name }) => {
    const count = seen.get(`${type} ${name}`) ?? 0
    seen.set(`${type} ${name}`, count + 1)
    return `${count} ${type} ${name}`
  })
}

export interface ColumnOptions {
  readonly isWide: boolean
  readonly hidden: readonly string[]
  /** The list spans several contexts, and its first column is the context. */
  readonly isMultiContext: boolean
}

export function getHideableColumns(columns: readonly Column[]): readonly Column[] {
  return columns.filter(column => column.name !== 'Name')
}

/** Returns the columns to display, in server order, except that Health follows Name. */
export function getDisplayColumns(
  columns: readonly Column[],
  options: ColumnOptions,
): readonly DisplayColumn[] {
  const healthColumn = ['Health', 'Status', 'Ready', 'Suspend'].find(name =>
    columns.some(column => column.name === name),
  )
  const displayColumns = columns.flatMap((column, index): readonly DisplayColumn[] => {
    const { name, description } = column
    if (column.priority > 0 && !options.isWide) return []
    if (name === 'Name') return [{ type: 'name', name, description }]
    if (options.hidden.includes(name)) return []
    if (name === 'Context' && index === 0 && options.isMultiContext)
      return [{ type: 'context', name, description }]
    if (name === 'Namespace' && index < 2) return [{ type: 'namespace', name, description }]
    const isDate = column.type === 'date'
    const isNumber = isDate || column.type === 'integer' || column.type === 'number' || name === 'Restarts'
    const maxChars = name === 'Message' ? wideMaxChars : undefined
    const isHealthColumn = name === healthColumn
    return [
      {
        type: 'cell',
        name,
        description,
        index,
        isNumber,
        isDate,
        ...(maxChars && { maxChars }),
        ...(isHealthColumn && { isHealthColumn }),
      },
    ]
  })
  // Add a Name column only if the server has none. Events have one, but it is hidden by default.
  if (columns.some(({ name }) => name === 'Name')) return withHealthAfterName(displayColumns)
  return [{ type: 'name', name: 'Name', description: 'Name of the object' }, ...displayColumns]
}

function withHealthAfterName(columns: readonly DisplayColumn[]): readonly DisplayColumn[] {
  const health = columns.filter(({ name }) => name === 'Health')
  const others = columns.filter(column => !health.includes(column))
  return others.toSpliced(others.findIndex(({ type }) => type === 'name') + 1, 0, ...health)
}

/** Returns a cell's displayed text at the time `now`. */
export function cellText(cell: Cell | undefined, now: number, isDate = false): string {
  if (cell === null || cell === undefined) return ''
  if (typeof cell === 'object') return `${cell.prefix}${formatDuration(now - cell.since)}${cell.suffix}`
  if (isDate && typeof cell === 'number') return formatDuration(now - cell)
  return String(cell)
}

/** Character widths in pixels: monospace and sans-serif at 12 px, chips at 11 px. */
const monoCharWidth = 7.2
const sansCharWidth = 6.7
const chipCharWidth = 6.5
/** Total horizontal cell padding in pixels. Must match VirtualTable.module.css. */
const padding = 18
/** A chip's icon, gap and padding, plus slack for short words with wide letters. */
const chipExtraWidth = 31
/** Includes the gap between the icon and the name. */
const iconWidth = 16
const sortArrowWidth = 16
/** The sparkline, the value and the gap between them. Must match VirtualTable.module.css. */
const metricWidth = 110
const noSparklineWidth = 96
const defaultMaxChars = 46
const wideMaxChars = 90

/**
 * Returns pixel widths that fit the header and all rows seen so far. Widths only grow, so that columns do not
 * jump during scrolling.
 */
export function fitWidths(
  columns: readonly DisplayColumn[],
  rows: readonly Row[],
  previous: ReadonlyMap<string, number>,
  getContextName: (row: Row) => string,
): ReadonlyMap<string, number> {
  const now = Date.now()
  const next = new Map(previous)
  let hasChanged = false
  for (const column of columns) {
    let charCount = 0
    for (const row of rows)
      charCount = Math.max(charCount, getColumnText(column, row, now, getContextName).length)
    const width = Math.max(getMinWidth(column, charCount), next.get(column.name) ?? 0)
    if (width === next.get(column.name)) continue
    next.set(column.name, width)
    hasChanged = true
  }
  return hasChanged ? next : previous
}

function getMinWidth(column: DisplayColumn, charCount: number): number {
  const limit =
    ('maxChars' in column ? column.maxChars : undefined) ??
    (column.type === 'context' ? wideMaxChars : defaultMaxChars)
  const content = getContentWidth(column, Math.min(charCount, limit))
  return Math.ceil(Math.max(content, column.name.length * sansCharWidth + sortArrowWidth) + padding)
}

function getContentWidth(column: DisplayColumn, charCount: number): number {
  switch (column.type) {
    case 'name':
      return charCount * monoCharWidth + (column.hasIcon ? iconWidth : 0)
    case 'metric':
      return column.hideSparkline === true ? noSparklineWidth : metricWidth
    case 'namespace':
    case 'context':
      return charCount * sansCharWidth
    case 'cell':
      return column.isHealthColumn || isStatusColumn(column.name)
        ? charCount * chipCharWidth + chipExtraWidth
        : charCount * monoCharWidth
  }
}

function getColumnText(
  column: DisplayColumn,
  row: Row,
  now: number,
  getContextName: (row: Row) => string,
): string {
  switch (column.type) {
    case 'name':
      return row.deleting ? `${row.name} (▲ Terminating)` : row.name
    case 'metric':
      return ''
    case 'namespace':
      return row.namespace
    case 'context':
      return `${getContextName(row)}  `
    case 'cell':
      if (column.isHealthColumn && row.health !== undefined) return getHealthCellText(row, column)
      return getSizingText(row.cells[column.index], now, column.isDate)
  }
}

// Measures ages as `9m59s` to reserve space for longer values.
function getSizingText(cell: Cell | undefined, now: number, isDate = false): string {
  if (typeof cell === 'object' && cell !== null) return `${cell.prefix}9m59s${cell.suffix}`
  return cellText(cell, now, isDate)
}
