import { Buffer } from 'node:buffer'
import { getEventListeners } from 'node:events'
import { describe, expect, it, vi } from 'vitest'
import { TimeSlicer } from '#main/cluster/watch/index.ts'
import type { LogFilter, LogViewParams } from '#shared/ipc/index.ts'
import { reportBudget } from '#test/support/budget.ts'
import { LineStore } from './lineStore.ts'
import { LinesView } from './view.ts'

const emptyFilter: LogFilter = {
  text: '',
  isPattern: false,
  isCaseSensitive: false,
  isInverted: false,
  levels: [],
  fields: [],
  hidden: [],
  around: 0, // Context lines around each match.
}
const viewOptions = (
  overrides: Partial<LogViewParams> = {},
  filter: Partial<LogFilter> = {},
): LogViewParams => ({
  window: { start: 'end', count: 10 },
  filter: { ...emptyFilter, ...filter },
  search: null,
  isPaused: false,
  ...overrides,
})
const search = (text: string) => ({ text, isPattern: false, isCaseSensitive: false })

/** Counts how often the time budget is checked. */
class CountingSlicer extends TimeSlicer {
  checks = 0

  override shouldYield(): boolean {
    this.checks++
    return super.shouldYield()
  }
}

/** Pauses immediately and never resumes. */
class BlockedSlicer extends TimeSlicer {
  override shouldYield(): boolean {
    return true
  }

  override pause(): Promise<void> {
    return new Promise(() => undefined)
  }
}

function setUp(limits = { bytes: 64 * 1024 * 1024, lines: 500_000 }) {
  const store = new LineStore(limits)
  const slicer = new CountingSlicer()
  const onChange = vi.fn()
  const view = new LinesView(store, viewOptions(), slicer, onChange)
  const addLine = (text: string, source = 0): void => store.addLine(source, Buffer.from(text), 0)
  const texts = (): readonly string[] => view.render().entries.map(({ text }) => text)
  const waitForTotal = (total: number) =>
    vi.waitFor(() => expect(view.render().total).toBe(total), { timeout: 20_000 })
  return { store, view, slicer, onChange, addLine, texts, waitForTotal }
}

describe('a filter', () => {
  it('matches by text, level, field and source, and keeps notices', async () => {
    const { store, view, addLine, texts, waitForTotal } = setUp()
    view.update(viewOptions({}, { text: 'keep' }))
    addLine('keep 1')
    addLine('drop')
    store.addNotice({ source: 0, text: 'notice', tone: 'warning' })
    addLine('keep 2', 1)
    view.advance()
    await waitForTotal(3)
    expect(texts()).toEqual(['keep 1', 'notice', 'keep 2'])
    view.update(viewOptions({}, { hidden: [1] }))
    await waitForTotal(3)
    expect(texts()).toEqual(['keep 1', 'drop', 'notice'])
    addLine('{"level":"error","a":{"b":"c"}}')
    view.update(viewOptions({}, { levels: ['error'] }))
    await waitForTotal(2)
    view.update(viewOptions({}, { fields: [{ key: 'a.b', how: 'is', value: 'c' }] }))
    await waitForTotal(2)
    view.update(viewOptions({}, { levels: ['none'], text: 'drop' }))
    await waitForTotal(2)
  })

  it('includes context lines around matches', async () => {
    const { view, addLine, waitForTotal } = setUp()
    for (let line = 0; line < 100; line++) addLine(`line ${line}`)
    view.update(viewOptions({}, { text: 'line 50', around: 2 }))
    await waitForTotal(5)
    expect(
      view.render().entries.map(entry => [entry.text, entry.type === 'line' && entry.isContext]),
    ).toEqual([
      ['line 48', true],
      ['line 49', true],
      ['line 50', false],
      ['line 51', true],
      ['line 52', true],
    ])
  })

  it('yields to the event loop and can be replaced while running', async () => {
    const { view, slicer, addLine, waitForTotal } = setUp()
    for (let line = 0; line < 200_000; line++) addLine(`request ${line} took ${line % 300} ms`)
    let turns = 0
    let isDone = false
    const countTurn = (): void => {
      turns++
      if (!isDone) setImmediate(countTurn)
    }
    setImmediate(countTurn)
    view.update(viewOptions({}, { text: 'took 29[0-9] ms', isPattern: true }))
    expect(view.render().total).toBeLessThan(6660)
    view.update(viewOptions({}, { text: 'took 7 ms' }))
    await waitForTotal(667)
    isDone = true
    expect(turns).toBeGreaterThan(2)
    expect(slicer.checks).toBeGreaterThan(200_000 / 32)
  })

  it.each([
    ['a filter', viewOptions({}, { text: 'x+y', isPattern: true })],
    ['a search', viewOptions({ search: search('nothing') })],
  ])('%s checks the time budget after each long line', async (_label, request) => {
    const { view, slicer, addLine } = setUp()
    for (let line = 0; line < 100; line++) addLine('x'.repeat(64_000))
    view.update(request)
    await vi.waitFor(() => expect(slicer.checks).toBeGreaterThanOrEqual(100), { timeout: 20_000 })
    view.close()
  })

  it('rejects an invalid pattern without changing the view', async () => {
    const { view, addLine, texts } = setUp()
    addLine('a')
    expect(() => view.update(viewOptions({}, { text: '(', isPattern: true }))).toThrow(
      'Invalid regular expression',
    )
    expect(texts()).toEqual(['a'])
  })
})

describe('a window', () => {
  it('follows the end, or stays on the same lines during eviction', async () => {
    const { store, view, addLine, texts } = setUp({ bytes: 64 * 1024 * 1024, lines: 10_000 })
    for (let line = 0; line < 9000; line++) addLine(`line ${line}`)
    expect(texts().at(-1)).toBe('line 8999')
    view.update(viewOptions({ window: { start: 5000, count: 3 } }))
    expect(texts()).toEqual(['line 5000', 'line 5001', 'line 5002'])
    for (let line = 9000; line < 13_000; line++) addLine(`line ${line}`)
    view.advance()
    expect(store.droppedLines).toBeGreaterThan(0)
    expect(texts()).toEqual(['line 5000', 'line 5001', 'line 5002'])
    expect(view.render().start).toBe(5000 - store.droppedLines)
    for (let line = 13_000; line < 30_000; line++) addLine(`line ${line}`)
    view.advance()
    expect(view.render().start).toBe(0)
  })

  it('freezes while paused and counts new lines', () => {
    const { view, addLine, texts } = setUp()
    for (let line = 0; line < 20; line++) addLine(`line ${line}`)
    view.update(viewOptions({ isPaused: true }))
    for (let line = 20; line < 30; line++) addLine(`line ${line}`)
    view.advance()
    expect([texts().at(-1), view.render().pausedLines, view.render().total]).toEqual(['line 19', 10, 20])
    view.update(viewOptions())
    expect([texts().at(-1), view.render().pausedLines]).toEqual(['line 29', 0])
  })
})

describe('a search', () => {
  it('counts matches and finds them in both directions', async () => {
    const { view, addLine } = setUp()
    for (let line = 0; line < 1000; line++) addLine(`line ${line}${line % 100 === 50 ? ' here' : ''}`)
    view.update(viewOptions({ search: search('HERE') }))
    await expect.poll(() => view.render().matchCount).toBe(10)
    const signal = new AbortController().signal
    const find = (from: number, isBackward: boolean) => view.find(from, isBackward, signal)
    expect(await find(-1, false)).toBe(50)
    expect(await find(50, false)).toBe(50)
    expect(await find(51, false)).toBe(150)
    expect(await find(951, false)).toBeNull()
    expect(await find(-1, true)).toBe(950)
    expect(await find(949, true)).toBe(850)
    expect(await find(49, true)).toBeNull()
    expect(view.render().entries.every(entry => entry.type === 'line' && !entry.isMatch)).toBe(true)
    view.update(viewOptions({ window: { start: 50, count: 1 }, search: search('here') }))
    expect(view.render().entries[0]).toMatchObject({ isMatch: true })
    view.update(viewOptions())
    expect([view.render().matchCount, await find(-1, false)]).toEqual([null, null])
  })

  it('stops immediately on abort', async () => {
    const { store, addLine } = setUp()
    for (let line = 0; line < 1000; line++) addLine(`line ${line}`)
    const view = new LinesView(
      store,
      viewOptions({ search: search('line 999') }),
      new BlockedSlicer(),
      () => undefined,
    )
    const controller = new AbortController()
    const found = view.find(-1, false, controller.signal)
    controller.abort()
    expect(await found).toBeNull()
    expect(getEventListeners(controller.signal, 'abort')).toEqual([])
  })

  it('waits for lines that have not been searched yet', async () => {
    const { view, addLine } = setUp()
    for (let line = 0; line < 100_000; line++) addLine(`line ${line}`)
    view.update(viewOptions({ search: search('line 99999') }))
    expect(await view.find(-1, false, new AbortController().signal)).toBe(99_999)
  })
})

describe('long lines', () => {
  const longLine = (line: number): string => JSON.stringify({ line, text: 'x'.repeat(60_000), end: 'here' })
  const largeWindow = { window: { start: 'end' as const, count: 40 } }

  it('are parsed across several frames', async () => {
    const { view, onChange, addLine } = setUp()
    for (let line = 0; line < 40; line++) addLine(longLine(line))
    view.update(viewOptions(largeWindow))
    const countParsed = (): number =>
      view.render().entries.filter(entry => entry.type === 'line' && entry.fields !== null).length
    let previousCount = countParsed()
    expect(previousCount).toBeGreaterThan(0)
    expect(previousCount).toBeLessThan(15)
    while (previousCount < 40) {
      onChange.mockClear()
      const parsedCount = countParsed()
      expect(parsedCount).toBeGreaterThan(previousCount)
      expect(parsedCount - previousCount).toBeLessThan(15)
      previousCount = parsedCount
      if (parsedCount < 40) await expect.poll(() => onChange).toHaveBeenCalled()
    }
    const lengths = view
      .render()
      .entries.map(entry => (entry.type === 'line' ? entry.truncatedLength : 0) + 4000)
    expect(lengths).toEqual(Array.from({ length: 40 }, (_, line) => longLine(line).length))
  })

  it('match on text beyond the displayed part', async () => {
    const { view, addLine } = setUp()
    for (let line = 0; line < 40; line++) addLine(longLine(line))
    view.update(viewOptions({ ...largeWindow, search: search('here') }))
    await vi.waitFor(() => expect(view.render().matchCount).toBe(40), { timeout: 20_000 })
    expect(view.render().entries.every(entry => entry.type === 'line' && entry.isMatch)).toBe(true)
  })

  it('render within the time budget while a search is active', async () => {
    const measureRenderMs = async (length: number): Promise<number> => {
      const { view, addLine } = setUp()
      const request = { text: '(x+)+y', isPattern: true, isCaseSensitive: true }
      for (let line = 0; line < 60; line++) addLine(JSON.stringify({ text: 'x'.repeat(length) }))
      view.update(viewOptions({ window: { start: 'end', count: 60 }, search: request }))
      const isFullyParsed = () =>
        view.render().entries.every(entry => entry.type === 'line' && entry.fields !== null)
      await vi.waitFor(() => expect(isFullyParsed()).toBe(true), { timeout: 20_000 })
      const timeFrames = (): number => {
        const start = performance.now()
        for (let count = 0; count < 200; count++) view.render()
        return performance.now() - start
      }
      view.close()
      return Math.min(...Array.from({ length: 5 }, timeFrames))
    }
    reportBudget(
      'logs.long-line-frames',
      (await measureRenderMs(60_000)) / (await measureRenderMs(3000)),
      'times',
      9,
    )
  })
})

describe('a line', () => {
  it('is truncated for display and reports the omitted length', () => {
    const { store, view } = setUp()
    store.addLine(0, Buffer.from(`x${'ü'.repeat(500_000)}`), 0, 9_000_000)
    const [entry] = view.render().entries
    expect(entry).toMatchObject({ type: 'line', truncatedLength: 500_001 - 4000 + 9_000_000 })
    expect(entry?.text).toBe(`x${'ü'.repeat(3999)}`)
  })

  it('has invalid UTF-8 and null bytes replaced', () => {
    const { store, view } = setUp()
    store.addLine(0, Buffer.from([0x61, 0xff, 0x62, 0x00, 0xc3]), 0)
    expect(view.render().entries[0]?.text).toBe('a\ufffdb\ufffd\ufffd')
  })

  it('keeps its colors when truncated and exposes JSON fields', () => {
    const { addLine, view } = setUp()
    addLine(`\u001b[31m${'r'.repeat(5000)}`)
    addLine('{"level":"warn","a":{"b":1}}')
    const [first, second] = view.render().entries
    expect(first).toMatchObject({ spans: [{ length: 4000, color: 1 }], truncatedLength: 1000 })
    expect(second).toMatchObject({ level: 'warn', fields: { level: 'warn', 'a.b': '1' } })
  })

  it('is shortened to keep a frame of 500 long lines small', () => {
    const { view, addLine } = setUp()
    for (let line = 0; line < 500; line++) addLine(JSON.stringify({ text: 'x'.repeat(20_000) }))
    view.update(viewOptions({ window: { start: 'end', count: 500 } }))
    expect(JSON.stringify(view.render()).length).toBeLessThan(2_000_000)
  })
})
