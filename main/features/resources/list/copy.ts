import type { Slicer } from '#main/cluster/watch/index.ts'
import { AppError } from '#shared/errors/index.ts'
import type { Cell, Column, Contract, ParamsOf, Row } from '#shared/ipc/index.ts'
import { csvLine } from '#shared/printing/csv.ts'
import { rowKey } from './rowStore.ts'
import { View, type ViewOptions } from './view.ts'

export type CopyParams = ParamsOf<Contract['tables.copy']>

/** Applies only if the rows are not already in memory and must be listed. */
const longest = 30_000

/**
 * Returns the matching rows as one name per line, or as RFC 4180 CSV.
 * @throws AppError `unreachable` on timeout, or `cancelled` on abort
 */
export async function copyRows(
  params: CopyParams,
  options: Omit<ViewOptions, 'changed'>,
  signal: AbortSignal,
): Promise<string> {
  const { promise, resolve, reject } = Promise.withResolvers<void>()
  const check = () => {
    if (view?.isAtHand === true) resolve()
  }
  const giveUp = () => reject(new AppError({ kind: 'cancelled', message: 'Copying was canceled.' }))
  const timer = options.environment.clock.after(longest, () =>
    reject(new AppError({ kind: 'unreachable', message: 'Timed out loading the rows to copy.' })),
  )
  signal.addEventListener('abort', giveUp, { once: true })
  let view: View | null = null
  try {
    view = new View(params, { ...options, changed: check })
    check()
    await promise
    return await textOfRows(view, params, options.slicer, signal)
  } finally {
    signal.removeEventListener('abort', giveUp)
    timer.cancel()
    view?.close()
  }
}

/** Works in slices, because formatting 100,000 rows takes about half a second. */
async function textOfRows(
  view: View,
  { keys, format }: CopyParams,
  slicer: Slicer,
  signal: AbortSignal,
): Promise<string> {
  const wanted = keys.length === 0 ? null : new Set(keys)
  const { columns } = view
  const separator = format === 'csv' ? '' : '\n'
  const parts: string[] = format === 'csv' ? [csvHead(columns)] : []
  let joined = 0
  for (const row of view.rows(0, Number.POSITIVE_INFINITY)) {
    if (slicer.isSpent()) {
      // Join the lines of each slice now, so that the final join only copies a few large strings.
      if (parts.length > joined) joined = parts.push(parts.splice(joined).join(separator))
      await slicer.pause()
      signal.throwIfAborted()
    }
    if (wanted?.has(rowKey(row)) === false) continue
    parts.push(format === 'csv' ? csvRow(columns, view.drawn(row)) : row.name)
  }
  // Joining and encoding the reply are slow too, so each gets its own slice.
  if (joined > 0) await slicer.pause()
  const text = parts.join(separator)
  if (joined > 0) await slicer.pause()
  return text
}

/** Header and rows with CRLF (RFC 4180). Times are ISO 8601. */
export function csvOf(columns: readonly Column[], rows: readonly Row[]): string {
  return csvHead(columns) + rows.map(row => csvRow(columns, row)).join('')
}

function csvHead(columns: readonly Column[]): string {
  return csvLine(columns.map(({ name }) => name))
}

function csvRow(columns: readonly Column[], { cells }: Row): string {
  return csvLine(columns.map(({ type }, index) => textOf(cells[index] ?? null, type)))
}

function textOf(cell: Cell, type: Column['type']): string | number {
  if (cell === null) return ''
  if (typeof cell === 'number') return type === 'date' ? isoOf(cell) : cell
  if (typeof cell === 'object') return `${cell.prefix}${isoOf(cell.since)}${cell.suffix.replace(/^ ago/, '')}`
  return String(cell)
}

function isoOf(time: number): string {
  const date = new Date(time)
  return Number.isNaN(date.getTime()) ? '' : date.toISOString()
}
