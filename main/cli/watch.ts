import { raceWithAbort } from '#main/cluster/session/index.ts'
import {
  nameSelector,
  type ReceivedColumn,
  type ReceivedItem,
  type Watches,
  type WatchStore,
} from '#main/cluster/watch/index.ts'
import { AppError } from '#shared/errors/index.ts'
import type { SourcePhase } from '#shared/ipc/index.ts'
import { getResponseFormat } from './output.ts'
import { RowPrinter } from './rowPrinter.ts'
import { type Row, sortRows } from './rows.ts'
import type { GetOptions, GetTarget } from './target.ts'
import { hangingIndent } from './terminal.ts'

/**
 * Prints the current objects and then every change, until `signal` aborts.
 * @throws AppError if no target can be listed and retrying would not help
 */
export async function watchRows(
  watches: Watches,
  targets: readonly GetTarget[],
  options: GetOptions,
  signal: AbortSignal,
): Promise<void> {
  const printer = new RowPrinter(targets, options)
  const failure = Promise.withResolvers<never>()
  const pendingTargets = new Set(targets)
  const usableTargets = new Set(targets)
  const initialRows: Row[] = []
  const print = (rows: readonly Row[], sortBy?: GetOptions['sortBy']): void => {
    try {
      process.stdout.write(printer.format(sortRows(rows, sortBy), false))
    } catch (error) {
      failure.reject(error)
    }
  }
  const sharedWatches = targets.map(target => {
    const store = new ChangeStore(target, rows => {
      if (options.watchOnly && pendingTargets.has(target)) return
      if (pendingTargets.size === 0) print(rows)
      else for (const row of rows) initialRows.push(row)
    })
    const sharedWatch = watches.share(
      target.api,
      target.name === undefined ? target : { ...target, fieldSelector: nameSelector(target.name) },
      {
        format: getResponseFormat(options.output),
        preserveBigInts: true,
        preserveMessages: true,
        keepRowObjects: true,
        create: () => store,
      },
    )
    const reportStatus = createStatusReporter(targets.length > 1 ? `${target.entry.name}: ` : '')
    sharedWatch.phase.subscribe(phase => {
      if (phase.phase === 'waiting' || phase.phase === 'loading') return
      if (
        'error' in phase &&
        !sharedWatch.isSynced &&
        ['denied', 'invalid', 'gone'].includes(phase.error.kind)
      ) {
        usableTargets.delete(target)
        if (usableTargets.size === 0) return failure.reject(new AppError(phase.error))
      }
      reportStatus(phase)
      if (pendingTargets.delete(target) && pendingTargets.size === 0)
        print(initialRows.splice(0), options.sortBy)
    })
    return sharedWatch
  })
  await raceWithAbort(failure.promise, signal).finally(() => {
    for (const sharedWatch of sharedWatches) sharedWatch.release()
  })
}

const resumedMessage = 'Watch resumed.'

/** Writes the status to standard error when it changes. A normal start prints nothing. */
function createStatusReporter(prefix: string): (phase: SourcePhase) => void {
  let lastStatus = resumedMessage
  return phase => {
    const status = formatStatus(phase) ?? lastStatus
    if (status !== lastStatus) console.error(hangingIndent(prefix + status))
    lastStatus = status
  }
}

function formatStatus(phase: SourcePhase): string | null {
  if (phase.phase === 'stale') return `stale: ${phase.reason.message}`
  if ('error' in phase) return `error: ${phase.error.message}`
  if (phase.phase !== 'live' || phase.fallback === 'unconfirmed') return null
  if (phase.fallback === 'polling')
    return 'Falling back to polling because watch requests are forbidden, unsupported, or buffered by a proxy.'
  return phase.fallback === 'listWatch'
    ? 'Falling back to list and watch because streaming lists (WatchList) are unavailable.'
    : resumedMessage
}

/** Reports new, changed and deleted objects. Listing an unchanged object again reports nothing. */
class ChangeStore implements WatchStore {
  readonly #target: GetTarget
  readonly #onChange: (rows: readonly Row[]) => void
  #columns: readonly ReceivedColumn[] = []
  #rows = new Map<string, Row>()
  #pendingRows: Map<string, Row> | null = null

  constructor(target: GetTarget, onChange: (rows: readonly Row[]) => void) {
    this.#target = target
    this.#onChange = onChange
  }

  setColumns(columns: readonly ReceivedColumn[]): void {
    this.#columns = columns
  }

  begin(): void {
    this.#pendingRows = new Map()
  }

  put(item: ReceivedItem): void {
    const row = { ...item, target: this.#target, columns: this.#columns }
    const rows = this.#pendingRows ?? this.#rows
    rows.set(`${item.namespace}/${item.name}`, row)
    if (this.#pendingRows === null) this.#onChange([row])
  }

  remove(namespace: string, name: string): void {
    const key = `${namespace}/${name}`
    const row = this.#rows.get(key)
    this.#rows.delete(key)
    if (row !== undefined) this.#onChange([{ ...row, isDeleted: true }])
  }

  commit(): void {
    const oldRows = this.#rows
    this.#rows = this.#pendingRows ?? new Map()
    this.#pendingRows = null
    const changed = [...this.#rows]
      .filter(([key, { version }]) => version === '' || version !== oldRows.get(key)?.version)
      .sort(([a], [b]) => (a < b ? -1 : 1))
    const deleted = [...oldRows].filter(([key]) => !this.#rows.has(key))
    this.#onChange([
      ...changed.map(([, row]) => row),
      ...deleted.map(([, row]) => ({ ...row, isDeleted: true })),
    ])
  }

  clear(): void {
    this.begin()
    this.commit()
  }
}
