import type { Slicer } from '#main/cluster/watch/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { type Block, markCode } from './block.ts'
import { decodeLine } from './decodeLine.ts'
import { maxLineBytes, type StoreSnapshot } from './lineStore.ts'
import type { LogSession } from './session.ts'

/** Limit for copied text and for a single full line, in UTF-16 code units. */
const maxTextLength = 1024 * 1024
const chunkLength = 256 * 1024

export interface SaveOptions {
  readonly isFiltered: boolean
  readonly hasTimes: boolean
  readonly hasSources: boolean
}

export interface ExportContext {
  readonly slicer: Slicer
  readonly signal: AbortSignal
  /** Incremented for each exported line. */
  readonly counter: { lines: number }
}

/** Yields the buffered log in chunks, starting with a note if lines were dropped. Throws on abort. */
export async function* exportLog(
  session: LogSession,
  options: SaveOptions,
  { slicer, signal, counter }: ExportContext,
): AsyncGenerator<string> {
  const { store } = session
  const snapshot = store.snapshot()
  const numbers = options.isFiltered ? session.view.all() : null
  const marks = collectMarks(session, snapshot)
  const names = options.hasSources ? session.sourceNames() : null
  let text =
    snapshot.dropped === 0
      ? ''
      : `# ${pluralize(snapshot.dropped, 'earlier line was', 'earlier lines were')} dropped because the log buffer was full.\n`
  for (const { block, number } of iterateEntries(snapshot, numbers)) {
    if (block.code(number) === markCode) text += `# ${marks.get(number) ?? ''}\n`
    else {
      text += `${formatLine(block, number, options.hasTimes, names)}\n`
      counter.lines++
    }
    if (text.length > chunkLength) {
      yield text
      text = ''
    }
    if (slicer.isSpent()) await slicer.pause()
    signal.throwIfAborted()
  }
  yield text
}

/** Copies the marker texts, which could be evicted while the file is being written. */
function collectMarks({ store }: LogSession, { blocks, end }: StoreSnapshot): ReadonlyMap<number, string> {
  const marks = new Map<number, string>()
  for (const block of blocks) {
    if (block.lines === block.count) continue
    for (let number = block.first; number < Math.min(end, block.end); number++)
      if (block.code(number) === markCode) marks.set(number, store.markAt(number)?.text ?? '')
  }
  return marks
}

function* iterateEntries(
  { blocks, end }: StoreSnapshot,
  numbers: readonly number[] | null,
): Generator<{ readonly block: Block; readonly number: number }> {
  let index = 0
  for (const block of blocks) {
    const last = Math.min(end, block.end)
    if (numbers === null) {
      for (let number = block.first; number < last; number++) yield { block, number }
      continue
    }
    for (; index < numbers.length; index++) {
      const number = numbers[index] ?? end
      if (number >= last) break
      if (number >= block.first) yield { block, number }
    }
  }
}

function formatLine(
  block: Block,
  number: number,
  hasTime: boolean,
  names: ReadonlyMap<number, string> | null,
): string {
  const { text } = decodeLine(block.text(number), maxLineBytes)
  const name = names === null ? '' : `${names.get(block.source(number)) ?? '-'} `
  return hasTime ? `${block.time(number)} ${name}${text}` : `${name}${text}`
}

/** Returns as many whole lines as fit in `maxTextLength`. */
export function getClipboardText(session: LogSession, start: number, count: number): string {
  const lines: string[] = []
  let length = 0
  for (const number of session.view.range(start, count)) {
    const block = session.store.block(number)
    const line =
      block.code(number) === markCode
        ? `# ${session.store.markAt(number)?.text ?? ''}`
        : decodeLine(block.text(number), maxLineBytes).text
    length += line.length + 1
    if (length > maxTextLength && lines.length > 0) break
    lines.push(line.slice(0, maxTextLength))
  }
  return lines.join('\n')
}

/** Returns null if the line has been evicted. */
export function getFullLine({ store }: LogSession, number: number): string | null {
  if (number < store.first || number >= store.end) return null
  const block = store.block(number)
  if (block.code(number) === markCode) return store.markAt(number)?.text ?? null
  return decodeLine(block.text(number), maxLineBytes).text.slice(0, maxTextLength)
}
