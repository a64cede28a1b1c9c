import type { ReactNode } from 'react'
import type { Tone } from '#renderer/components/ui/index.ts'
import type { Cell, Row } from '#shared/ipc/index.ts'
import { healthTone, statusTextTone } from '#shared/kinds/index.ts'
import { escapeHidden } from '#shared/kube/index.ts'
import { type DisplayColumn, getHealthCellText, isStatusColumn } from './columns.ts'
import type { CellMetric, RowMetrics } from './metrics.ts'

/** The minimal data needed to render one cell. */
export type CellModel =
  | { readonly type: 'text'; readonly text: string; readonly isDimmed: boolean }
  | { readonly type: 'chip'; readonly text: string; readonly tone: Tone }
  | { readonly type: 'name'; readonly text: string; readonly isDeleting: boolean }
  | { readonly type: 'context'; readonly id: string; readonly text: string; readonly color: number }
  /** In `3 (5m ago)`, `label` is `3 `, `agePrefix` is `(` and `suffix` is ` ago)`. The age is dimmed. */
  | {
      readonly type: 'age'
      readonly label: string
      readonly agePrefix: string
      readonly since: number
      readonly suffix: string
    }
  /** The metric is undefined if there is no data. */
  | { readonly type: 'metric'; readonly metric: CellMetric | undefined }
  /** Rendered by the caller's `renderCell`. */
  | { readonly type: 'custom'; readonly node: ReactNode }

export interface RowRenderOptions {
  readonly columns: readonly DisplayColumn[]
  readonly contextName: (row: Row) => string
  readonly contextColor: (row: Row) => number
  /** Renders a custom cell. Return undefined for the default rendering. */
  readonly renderCell?: ((row: Row, column: DisplayColumn) => ReactNode | undefined) | undefined
  /** The data source for metric columns. Must be stable while the table shows the same rows. */
  readonly metrics?: RowMetrics | undefined
}

/** Longer than the widest column can show, but short enough to lay out thousands of cells. */
const maxTextLength = 1000

/** Truncates long text and makes invisible characters visible. */
function toDisplayText(text: string): string {
  return escapeHidden(text.length > maxTextLength ? `${text.slice(0, maxTextLength)}…` : text)
}

const emptyCell: CellModel = { type: 'text', text: '', isDimmed: false }

/** Returns an empty cell if the row has not loaded yet. */
export function getCellModel(
  row: Row | undefined,
  column: DisplayColumn,
  options: RowRenderOptions,
): CellModel {
  if (row === undefined) return emptyCell
  const node = options.renderCell?.(row, column)
  if (node !== undefined) return { type: 'custom', node }
  switch (column.type) {
    case 'name':
      return { type: 'name', text: toDisplayText(row.name), isDeleting: row.deleting }
    case 'namespace':
      return { type: 'text', text: toDisplayText(row.namespace), isDimmed: false }
    case 'context':
      return {
        type: 'context',
        id: row.context,
        text: toDisplayText(options.contextName(row)),
        color: options.contextColor(row),
      }
    case 'metric':
      return { type: 'metric', metric: options.metrics?.get(row, column.name) }
    case 'cell': {
      const tone = column.isHealthColumn ? healthTone(row.health?.state ?? null) : null
      if (tone !== null) return { type: 'chip', text: toDisplayText(getHealthCellText(row, column)), tone }
      return getValueModel(row.cells[column.index], column.name, column.isDate ?? false)
    }
  }
}

function getValueModel(cell: Cell | undefined, columnName: string, isDate: boolean): CellModel {
  if (cell === null || cell === undefined || cell === '') return emptyCell
  if (typeof cell === 'object') return getAgeModel(cell.prefix, cell.since, cell.suffix)
  if (isDate && typeof cell === 'number') return getAgeModel('', cell, '')
  const text = String(cell)
  const tone = isStatusColumn(columnName) ? statusTextTone(text) : null
  if (tone !== null) return { type: 'chip', text: toDisplayText(text), tone }
  return { type: 'text', text: toDisplayText(text), isDimmed: text === '<none>' || text === '<unset>' }
}

function getAgeModel(prefix: string, since: number, suffix: string): CellModel {
  const parenIndex = prefix.lastIndexOf('(')
  const label = parenIndex < 0 ? prefix : prefix.slice(0, parenIndex)
  const agePrefix = parenIndex < 0 ? '' : prefix.slice(parenIndex)
  return {
    type: 'age',
    label: toDisplayText(label),
    agePrefix: toDisplayText(agePrefix),
    since,
    suffix: toDisplayText(suffix),
  }
}
