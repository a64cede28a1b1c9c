import type { TimeSlicer } from '#main/cluster/watch/index.ts'
import { appError } from '#shared/errors/index.ts'
import type { Cell, Column, Contract, ParamsOf, Row } from '#shared/ipc/index.ts'
import { csvLine } from '#shared/printing/csv.ts'
import { rowKey } from './rowStore.ts'
import { RowView, type ViewOptions } from './rowView.ts'

export type CopyParams = ParamsOf<Contract['tables.copy']>

/** Applies only if the rows are not already in memory and must be listed. */
const loadTimeoutMs = 30_000

/**
 * Returns the matching rows as one name per line, or as RFC 4180 CSV.
 * @throws AppError `unreachable` on timeout, or `cancelled` on abort
 */
export async function copyRows(
  params: CopyParams,
  options: Omit<ViewOptions, 'onChange'>,
  signal: AbortSignal,
): Promise<string> {
  const { promise, resolve, reject } = Promise.withResolvers<void>()
  const resolveIfLoaded = () => {
    if (view?.isPartlySettled === true) resolve()
  }
  const onAbort = () => reject(appError('cancelled', 'Copying was canceled.'))
  const timer = options.deps.clock.after(loadTimeoutMs, () =>
    reject(appError('unreachable', 'Timed out loading the rows to copy.')),
  )
  signal.addEventListener('abort', onAbort, { once: true })
  let view: RowView | null = null
  try {
    view = new RowView(params, { ...options, onChange: resolveIfLoaded })
    resolveIfLoaded()
    await promise
    return await formatRows(view, params, options.slicer, signal)
  } finally {
    signal.removeEventListener('abort', onAbort)
    timer.cancel()
    view?.close()
  }
}

/** Yields to the event loop, because formatting 100,000 rows takes about half a second. */
async function formatRows(
  view: RowView,
  { keys, format }: CopyParams,
  slicer: TimeSlicer,
  signal: AbortSignal,
): Promise<string> {
  const selectedKeys = keys.length === 0 ? null : new Set(keys)
  const { columns } = view
  const separator = format === 'csv' ? '' : '\n'
  const parts: string[] = format === 'csv' ? [csvHeader(columns)] : []
  let chunkCount = 0
  for (const row of view.rows(0, Number.POSITIVE_INFINITY)) {
    if (slicer.shouldYield()) {
      // Join the lines added since the last yield, so that the final join copies only a few strings.
      if (parts.length > chunkCount) chunkCount = parts.push(parts.splice(chunkCount).join(separator))
      await slicer.pause()
      signal.throwIfAborted()
    }
    if (selectedKeys?.has(rowKey(row)) === false) continue
    parts.push(format === 'csv' ? csvRow(columns, view.toRow(row)) : row.name)
  }
  // Joining the text and encoding the response are slow too, so yield before each.
  if (chunkCount > 0) await slicer.pause()
  const text = parts.join(separator)
  if (chunkCount > 0) await slicer.pause()
  return text
}

export function csvHeader(columns: readonly Column[]): string {
  return csvLine(columns.map(({ name }) => name))
}

export function csvRow(columns: readonly Column[], { cells }: Row): string {
  return csvLine(columns.map(({ type }, index) => formatCell(cells[index] ?? null, type)))
}

function formatCell(cell: Cell, type: Column['type']): string | number {
  if (cell === null) return ''
  if (typeof cell === 'number') return type === 'date' ? formatIso(cell) : cell
  if (typeof cell === 'object')
    return `${cell.prefix}${formatIso(cell.since)}${cell.suffix.replace(/^ ago/, '')}`
  return String(cell)
}

function formatIso(epochMs: number): string {
  const date = new Date(epochMs)
  return Number.isNaN(date.getTime()) ? '' : date.toISOString()
}
