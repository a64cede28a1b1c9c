import { describe, expect, it } from 'vitest'
import { systemClock } from '#shared/async/index.ts'
import type { LogFilter, LogViewParams, PodLogFrame, PodLogLine } from '#shared/ipc/index.ts'
import { LogFeed } from '../feed/LogFeed.ts'
import { LineWindow } from './LineWindow.ts'

const matchAll: LogFilter = {
  text: '',
  isPattern: false,
  isCaseSensitive: false,
  isInverted: false,
  levels: [],
  fields: [],
  hidden: [],
  around: 0,
}
const createLine = (seq: number): PodLogLine => ({
  type: 'line',
  seq,
  source: 0,
  time: '',
  text: `line ${seq}`,
  spans: [],
  level: null,
  fields: null,
  truncatedLength: 0,
  isMatch: false,
  isContext: false,
})

/** A fake of the main process's log buffer, which evicts its oldest lines. */
class FakeLogBuffer {
  readonly feed: LogFeed
  readonly lineWindow: LineWindow
  firstSeq = 0
  nextSeq = 1000
  /** The window's start among all matching lines, including evicted ones. */
  #start = 0
  #view: LogViewParams = {
    window: { start: 'end', count: 100 },
    filter: matchAll,
    search: null,
    isPaused: false,
  }

  constructor() {
    this.feed = new LogFeed('session', this.#view, systemClock, () => undefined)
    this.feed.connect({ update: update => this.#update(update.view) })
    this.lineWindow = new LineWindow(this.feed)
  }

  #matchesFilter(seq: number): boolean {
    const { text } = this.#view.filter
    return text === '' || String(seq).includes(text)
  }

  #getMatchingSeqs(from: number, to: number): readonly number[] {
    return Array.from({ length: to - from }, (_, index) => from + index).filter(seq =>
      this.#matchesFilter(seq),
    )
  }

  #update(view: LogViewParams): void {
    this.#view = view
    if (view.window.start !== 'end')
      this.#start = view.window.start + this.#getMatchingSeqs(0, this.firstSeq).length
  }

  /** Appends `count` lines, which evicts the same number of old ones. */
  evict(count: number): void {
    this.firstSeq += count
    this.nextSeq += count
  }

  createFrame(): PodLogFrame {
    const seqs = this.#getMatchingSeqs(this.firstSeq, this.nextSeq)
    const { window } = this.#view
    const evictedCount = this.#getMatchingSeqs(0, this.firstSeq).length
    const requestedStart = window.start === 'end' ? seqs.length : this.#start - evictedCount
    const start = Math.max(0, Math.min(requestedStart, seqs.length - window.count))
    return {
      sources: [],
      problems: [],
      start,
      entries: seqs.slice(start, start + window.count).map(createLine),
      total: seqs.length,
      bufferedCount: seqs.length,
      droppedCount: this.firstSeq,
      bytes: 0,
      linesPerSecond: 0,
      pausedLines: 0,
      jsonKeys: [],
      levelCounts: {},
      matchCount: null,
    }
  }

  /** Sends frames until one is accepted, and returns the anchor's new index. */
  sendFrames(anchorIndex: number): number {
    for (let round = 0; round < 20; round++) {
      const frame = this.createFrame()
      this.feed.receive(frame, false)
      const update = this.lineWindow.applyAnchored(frame, anchorIndex)
      if (update !== null) return anchorIndex + update.shift
      if (this.lineWindow.isDetached) return anchorIndex
    }
    throw new Error('no frame was accepted')
  }
}

/** Creates a buffer that shows its end and is anchored at the given index. */
function createAnchoredBuffer(anchorIndex: number): FakeLogBuffer {
  const buffer = new FakeLogBuffer()
  buffer.lineWindow.replace(buffer.createFrame())
  buffer.lineWindow.anchorAt(anchorIndex)
  buffer.feed.updateView({ window: { start: anchorIndex - 50, count: 100 }, isPaused: true })
  return buffer
}

describe('scroll anchoring', () => {
  it('finds the anchor if it moved before the pause took effect', () => {
    const buffer = createAnchoredBuffer(950)
    buffer.evict(300)
    expect(buffer.lineWindow.entry(buffer.sendFrames(950))?.seq).toBe(950)
  })

  it('keeps the anchor while earlier lines are evicted', () => {
    const buffer = createAnchoredBuffer(950)
    let anchorIndex = buffer.sendFrames(950)
    for (let round = 0; round < 20; round++) {
      buffer.evict(40)
      anchorIndex = buffer.sendFrames(anchorIndex)
      expect(buffer.lineWindow.entry(anchorIndex)?.seq).toBe(950)
    }
  })

  it('keeps the visible lines after the anchor itself is evicted', () => {
    const buffer = createAnchoredBuffer(950)
    let anchorIndex = buffer.sendFrames(950)
    for (let round = 0; round < 20; round++) {
      buffer.evict(100)
      anchorIndex = buffer.sendFrames(anchorIndex)
      expect(buffer.lineWindow.entry(anchorIndex)?.seq).toBe(950)
    }
    expect(buffer.lineWindow.isDetached).toBe(true)
    expect(buffer.lineWindow.total).toBe(100)
  })

  it.each([
    ['keeps the anchor if it matches a new filter', '95', 950],
    ['moves to the next matching line if the anchor is filtered out', '96', 960],
  ])('%s', (_title, text, seq) => {
    const buffer = createAnchoredBuffer(950)
    const anchorIndex = buffer.sendFrames(950)
    buffer.feed.updateView({ filter: { ...matchAll, text } })
    expect(buffer.lineWindow.entry(buffer.sendFrames(anchorIndex))?.seq).toBe(seq)
  })
})
