/**
 * Parses kubectl tables and compares them with table views. An age cell matches if it had the same text at
 * any time while kubectl was running.
 */
import type { Cell, Column, TableFrame } from '#shared/ipc/index.ts'
import { formatAge, parseAge, parseAgo } from '#shared/kube/index.ts'
import type { OpenStream } from '../client/index.ts'
import { TableReceiver } from '../client/table.ts'
import type { Cluster } from '../cluster/harness/index.ts'

export interface PrintedTable {
  readonly header: readonly string[]
  readonly rows: readonly (readonly string[])[]
}

/** Splits rows at the header's column offsets. Header names may contain single spaces. */
export function parseTable(text: string): PrintedTable {
  const [header = '', ...lines] = text.trimEnd().split('\n')
  const names = [...header.matchAll(/\S+(?: \S+)*/g)]
  const starts = names.map(({ index }) => index)
  const rows = lines.map(line => starts.map((start, column) => line.slice(start, starts[column + 1]).trim()))
  return { header: names.map(([name]) => name), rows }
}

export interface KubectlOutput extends PrintedTable {
  /** When kubectl started and finished, in milliseconds since the epoch. */
  readonly from: number
  readonly to: number
  /** The maximum event delivery delay. Ages inside text, such as `3 (5m ago)`, can lag by this much. */
  readonly maxDelayMs?: number
}

export async function kubectlGet(
  cluster: Cluster,
  kind: string,
  ...args: readonly string[]
): Promise<KubectlOutput> {
  const from = Date.now()
  const { stdout, stderr, code } = await cluster.kubectl(['get', kind, '-A', '-o', 'wide', ...args])
  if (code !== 0) throw new Error(`kubectl get ${kind}: ${stderr}`)
  return { ...parseTable(stdout), from, to: Date.now() }
}

/** Server timestamps and formatted ages are each truncated by up to one second. */
const ageToleranceMs = 2000

/** Returns every text that a cell could have had while kubectl was running. */
export function possibleTexts(
  cell: Cell,
  type: Column['type'],
  { from, to, maxDelayMs = 0 }: Pick<KubectlOutput, 'from' | 'to' | 'maxDelayMs'>,
): readonly string[] {
  const isTimestamp = type === 'date' && typeof cell === 'number'
  if (!isTimestamp && (typeof cell !== 'object' || cell === null)) return [cell === null ? '' : String(cell)]
  const { prefix, since, suffix } = isTimestamp
    ? { prefix: '', since: cell, suffix: '' }
    : (cell as Exclude<Cell, string | number | boolean | null>)
  const texts = new Set<string>()
  for (
    let now = from - ageToleranceMs;
    now <= to + ageToleranceMs + (isTimestamp ? 0 : maxDelayMs);
    now += 250
  )
    texts.add(`${prefix}${formatAge(now - since)}${suffix}`)
  return [...texts]
}

/** Describes the differences between a view and kubectl's output. */
export function diffView(receiver: TableReceiver, output: KubectlOutput): readonly string[] {
  const { frame } = receiver
  if (frame === null) return ['the view has no frame yet']
  // Gatehouse appends a Health column that kubectl does not have. health.suite.ts checks it.
  const columns = frame.columns.at(-1)?.name === 'Health' ? frame.columns.slice(0, -1) : frame.columns
  const header = columns.map(({ name }) => name.toUpperCase())
  if (output.header.length > 0 && header.join('|') !== output.header.join('|'))
    return [`columns ${header.join('|')} instead of ${output.header.join('|')}`]
  if (frame.total !== output.rows.length) return [`${frame.total} rows instead of ${output.rows.length}`]
  const keyColumns = ['NAMESPACE', 'NAME'].map(name => header.indexOf(name)).filter(index => index >= 0)
  const keyOf = (cells: readonly string[]): string => keyColumns.map(index => cells[index]).join('/')
  const expectedRows = new Map(output.rows.map(row => [keyOf(row), row]))
  const mismatches: string[] = []
  for (const { cells } of receiver.window()) {
    const texts = columns.map(({ type }, index) => possibleTexts(cells[index] ?? null, type, output))
    const row = expectedRows.get(keyOf(texts.map(([first = '']) => first)))
    if (row?.every((text, index) => matchesPrinted(texts[index] ?? [], text)) === true) continue
    mismatches.push(`${JSON.stringify(texts.map(([first]) => first))} instead of ${JSON.stringify(row)}`)
  }
  return mismatches
}

/** kubectl truncates a cell at its first line break and trims it. */
function matchesPrinted(texts: readonly string[], printed: string): boolean {
  return texts.some(text => {
    const [line = '', ...rest] = text.split('\n')
    return (rest.length > 0 ? `${line}...` : line).trim() === printed
  })
}

export interface WatchedView {
  readonly stream: OpenStream<'tables.view'>
  readonly receiver: TableReceiver
  close(): void
}

export function watchView(
  open: (onFrame: (frame: TableFrame) => void) => OpenStream<'tables.view'>,
): WatchedView {
  const receiver = new TableReceiver()
  const stream = open(frame => receiver.apply(frame))
  return { stream, receiver, close: () => stream.close() }
}

/**
 * Polls kubectl until its output matches the view or the timeout expires.
 * @returns the remaining differences
 */
export async function waitUntilEqual(
  cluster: Cluster,
  kind: string,
  { receiver }: WatchedView,
  timeoutMs = 60_000,
  maxDelayMs = 0,
): Promise<readonly string[]> {
  const deadline = Date.now() + timeoutMs
  for (;;) {
    const mismatches = await kubectlGet(cluster, kind).then(
      output => diffView(receiver, { ...output, maxDelayMs }),
      (error: Error) => [error.message],
    )
    if (mismatches.length === 0 || Date.now() > deadline) return mismatches
    await new Promise(resolve => setTimeout(resolve, 200))
  }
}

/** Describes the differences between two tables. Ages may differ by up to `spanMs`. */
export function diffTables(ours: PrintedTable, theirs: PrintedTable, spanMs: number): readonly string[] {
  const toJson = (value: unknown): string => JSON.stringify(value)
  if (toJson(ours.header) !== toJson(theirs.header))
    return [`${toJson(ours.header)} instead of ${toJson(theirs.header)}`]
  if (ours.rows.length !== theirs.rows.length)
    return [`${ours.rows.length} rows instead of ${theirs.rows.length}`]
  return ours.rows.flatMap((row, index) => {
    const theirRow = theirs.rows[index] ?? []
    const isSame = row.every((text, column) => isSameCell(text, theirRow[column] ?? '', spanMs))
    return isSame ? [] : [`${toJson(row)} instead of ${toJson(theirRow)}`]
  })
}

function isSameCell(ours: string, theirs: string, spanMs: number): boolean {
  if (ours === theirs) return true
  const [ourAge, theirAge] = [parseAgeCell(ours), parseAgeCell(theirs)]
  return (
    ourAge !== null &&
    theirAge !== null &&
    ourAge.rest === theirAge.rest &&
    Math.abs(ourAge.age - theirAge.age) <= spanMs + ageToleranceMs
  )
}

function parseAgeCell(text: string): { readonly rest: string; readonly age: number } | null {
  const ago = parseAgo(text)
  if (ago !== null) return { rest: `${ago.prefix}…${ago.suffix}`, age: ago.ageMs }
  const age = parseAge(text)
  return age === null ? null : { rest: '', age }
}
