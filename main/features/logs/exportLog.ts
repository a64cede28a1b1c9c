import type { TimeSlicer } from '#main/cluster/watch/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { type Block, noticeCode } from './block.ts'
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
  readonly slicer: TimeSlicer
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
  const seqs = options.isFiltered ? session.view.allSeqs() : null
  const notices = collectNotices(session, snapshot)
  const sourceNames = options.hasSources ? session.sourceNames() : null
  let text =
    snapshot.droppedLines === 0
      ? ''
      : `# ${pluralize(snapshot.droppedLines, 'earlier line was', 'earlier lines were')} dropped because the log buffer was full.\n`
  for (const { block, seq } of iterateEntries(snapshot, seqs)) {
    if (block.levelCode(seq) === noticeCode) text += `# ${notices.get(seq) ?? ''}\n`
    else {
      text += `${formatLine(block, seq, options.hasTimes, sourceNames)}\n`
      counter.lines++
    }
    if (text.length > chunkLength) {
      yield text
      text = ''
    }
    if (slicer.shouldYield()) await slicer.pause()
    signal.throwIfAborted()
  }
  yield text
}

/** Copies the notice texts, which could be evicted while the file is being written. */
function collectNotices(
  { store }: LogSession,
  { blocks, endSeq }: StoreSnapshot,
): ReadonlyMap<number, string> {
  const notices = new Map<number, string>()
  for (const block of blocks) {
    if (block.lineCount === block.entryCount) continue
    for (let seq = block.firstSeq; seq < Math.min(endSeq, block.endSeq); seq++)
      if (block.levelCode(seq) === noticeCode) notices.set(seq, store.noticeAt(seq)?.text ?? '')
  }
  return notices
}

function* iterateEntries(
  { blocks, endSeq: end }: StoreSnapshot,
  seqs: readonly number[] | null,
): Generator<{ readonly block: Block; readonly seq: number }> {
  let index = 0
  for (const block of blocks) {
    const endSeq = Math.min(end, block.endSeq)
    if (seqs === null) {
      for (let seq = block.firstSeq; seq < endSeq; seq++) yield { block, seq }
      continue
    }
    for (; index < seqs.length; index++) {
      const seq = seqs[index] ?? end
      if (seq >= endSeq) break
      if (seq >= block.firstSeq) yield { block, seq }
    }
  }
}

function formatLine(
  block: Block,
  seq: number,
  hasTime: boolean,
  sourceNames: ReadonlyMap<number, string> | null,
): string {
  const { text } = decodeLine(block.text(seq), maxLineBytes)
  const name = sourceNames === null ? '' : `${sourceNames.get(block.source(seq)) ?? '-'} `
  return hasTime ? `${block.time(seq)} ${name}${text}` : `${name}${text}`
}

/** Returns as many whole lines as fit in `maxTextLength`. */
export function getClipboardText(session: LogSession, start: number, count: number): string {
  const lines: string[] = []
  let length = 0
  for (const seq of session.view.seqsInRange(start, count)) {
    const block = session.store.blockAt(seq)
    const line =
      block.levelCode(seq) === noticeCode
        ? `# ${session.store.noticeAt(seq)?.text ?? ''}`
        : decodeLine(block.text(seq), maxLineBytes).text
    length += line.length + 1
    if (length > maxTextLength && lines.length > 0) break
    lines.push(line.slice(0, maxTextLength))
  }
  return lines.join('\n')
}

/** Returns null if the line has been evicted. */
export function getFullLine({ store }: LogSession, seq: number): string | null {
  if (seq < store.firstSeq || seq >= store.endSeq) return null
  const block = store.blockAt(seq)
  if (block.levelCode(seq) === noticeCode) return store.noticeAt(seq)?.text ?? null
  return decodeLine(block.text(seq), maxLineBytes).text.slice(0, maxTextLength)
}
