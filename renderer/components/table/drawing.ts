import type { ReactNode } from 'react'
import type { Meaning } from '#renderer/components/ui/index.ts'
import type { Cell, Row } from '#shared/ipc/index.ts'
import { healthMeaning, statusWordMeaning } from '#shared/kinds/index.ts'
import { visibleText } from '#shared/kube/index.ts'
import { healthCellText, isStatusColumn, type ShownColumn } from './columns.ts'
import type { CellFigure, RowFigures } from './figures.ts'

/** The minimal data needed to render one cell. */
export type Drawing =
  | { readonly type: 'text'; readonly text: string; readonly isFaint: boolean }
  | { readonly type: 'chip'; readonly text: string; readonly meaning: Meaning }
  | { readonly type: 'name'; readonly text: string; readonly isDeleting: boolean }
  | { readonly type: 'context'; readonly id: string; readonly text: string; readonly colour: number }
  /** `head` is followed by dimmed text that starts at `tail`, as in `3 (5m ago)`. */
  | {
      readonly type: 'age'
      readonly head: string
      readonly tail: string
      readonly since: number
      readonly suffix: string
    }
  /** The metric is undefined if there is no data. */
  | { readonly type: 'figure'; readonly figure: CellFigure | undefined }
  /** Rendered by the caller's `renderCell`. */
  | { readonly type: 'own'; readonly node: ReactNode }

export interface RowLooks {
  readonly columns: readonly ShownColumn[]
  readonly contextName: (row: Row) => string
  readonly contextColour: (row: Row) => number
  /** Renders a custom cell. Return undefined for the default rendering. */
  readonly renderCell?: ((row: Row, column: ShownColumn) => ReactNode | undefined) | undefined
  /** The data source for metric columns. */
  readonly figures?: RowFigures | undefined
}

/** Longer than the widest column can show, but short enough to lay out thousands of cells. */
const mostText = 1000

/** Truncates long text and makes invisible characters visible. */
function drawn(text: string): string {
  return visibleText(text.length > mostText ? `${text.slice(0, mostText)}…` : text)
}

const nothing: Drawing = { type: 'text', text: '', isFaint: false }

/** Returns an empty cell if the row has not loaded yet. */
export function drawingOf(row: Row | undefined, column: ShownColumn, looks: RowLooks): Drawing {
  if (row === undefined) return nothing
  const node = looks.renderCell?.(row, column)
  if (node !== undefined) return { type: 'own', node }
  switch (column.type) {
    case 'name':
      return { type: 'name', text: drawn(row.name), isDeleting: row.deleting }
    case 'namespace':
      return { type: 'text', text: drawn(row.namespace), isFaint: false }
    case 'context':
      return {
        type: 'context',
        id: row.context,
        text: drawn(looks.contextName(row)),
        colour: looks.contextColour(row),
      }
    case 'figure':
      return { type: 'figure', figure: looks.figures?.of(row, column.name) }
    case 'cell': {
      const meaning = column.showsHealth ? healthMeaning(row.health?.state ?? null) : null
      if (meaning !== null) return { type: 'chip', text: drawn(healthCellText(row, column)), meaning }
      return cellDrawing(row.cells[column.index], column.name, column.isDate ?? false)
    }
  }
}

function cellDrawing(cell: Cell | undefined, column: string, isDate: boolean): Drawing {
  if (cell === null || cell === undefined || cell === '') return nothing
  if (typeof cell === 'object') return ageDrawing(cell.prefix, cell.since, cell.suffix)
  if (isDate && typeof cell === 'number') return ageDrawing('', cell, '')
  const text = String(cell)
  const meaning = isStatusColumn(column) ? statusWordMeaning(text) : null
  if (meaning !== null) return { type: 'chip', text: drawn(text), meaning }
  return { type: 'text', text: drawn(text), isFaint: text === '<none>' || text === '<unset>' }
}

function ageDrawing(prefix: string, since: number, suffix: string): Drawing {
  const bracket = prefix.lastIndexOf('(')
  const head = bracket < 0 ? prefix : prefix.slice(0, bracket)
  const tail = bracket < 0 ? '' : prefix.slice(bracket)
  return { type: 'age', head: drawn(head), tail: drawn(tail), since, suffix: drawn(suffix) }
}
