import { Buffer } from 'node:buffer'
import { describe, expect, it } from 'vitest'
import { LineSplitter } from './lineSplitter.ts'
import { LineStore } from './lineStore.ts'
import { NumberList } from './numberList.ts'
import { SeenLines } from './seenLines.ts'
import { TimestampParser } from './timestamps.ts'

describe('LineSplitter', () => {
  const split = (parts: readonly string[], maxBytes = 1000) => {
    const splitter = new LineSplitter(maxBytes)
    const lines: [string, number][] = []
    const onLine = (line: Buffer, truncatedBytes: number): void =>
      void lines.push([line.toString(), truncatedBytes])
    for (const part of parts) splitter.push(Buffer.from(part), onLine)
    splitter.flush(onLine)
    return lines
  }

  it.each<[string, readonly string[], readonly [string, number][]]>([
    [
      'splits a single chunk',
      ['a\nb\n'],
      [
        ['a', 0],
        ['b', 0],
      ],
    ],
    [
      'joins lines across chunks',
      ['a', 'b\nc', '', 'd\n'],
      [
        ['ab', 0],
        ['cd', 0],
      ],
    ],
    [
      'keeps empty lines',
      ['\n\na\n'],
      [
        ['', 0],
        ['', 0],
        ['a', 0],
      ],
    ],
    [
      'flushes a last line without a newline',
      ['a\nb'],
      [
        ['a', 0],
        ['b', 0],
      ],
    ],
  ])('%s', (_label, parts, lines) => expect(split(parts)).toEqual(lines))

  it('truncates long lines and counts the dropped bytes', () => {
    expect(split(['abcdef\ngh\n'], 4)).toEqual([
      ['abcd', 2],
      ['gh', 0],
    ])
    expect(split(['ab', 'cd', 'ef', 'g\nh'], 4)).toEqual([
      ['abcd', 3],
      ['h', 0],
    ])
  })

  it('truncates a 10 MB line to 1 MB', () => {
    const lines = split([...Array.from({ length: 160 }, () => 'x'.repeat(65_536)), '\n'], 1_048_576)
    expect(lines.map(([line, truncatedBytes]) => [line.length, truncatedBytes])).toEqual([
      [1_048_576, 9_437_184],
    ])
  })
})

describe('TimestampParser', () => {
  const read = (line: string) => new TimestampParser().parse(Buffer.from(line))

  it.each([
    ['2026-01-02T03:04:05.123456789Z text', 31, '2026-01-02T03:04:05Z', 123_456_789],
    ['2026-01-02T03:04:05Z text', 21, '2026-01-02T03:04:05Z', 0],
    ['2026-01-02T03:04:05.1+02:00 text', 28, '2026-01-02T01:04:05Z', 100_000_000],
    ['2026-01-02T03:04:05.000000001-05:30 x', 36, '2026-01-02T08:34:05Z', 1],
    ['2026-01-02T03:04:05.5Z ', 23, '2026-01-02T03:04:05Z', 500_000_000],
  ])('parses %j', (line, prefixLength, time, nanosecond) =>
    expect(read(line)).toEqual({ prefixLength, second: Date.parse(time) / 1000, nanosecond }),
  )

  it.each([
    '',
    'text',
    '2026-01-02 03:04:05Z x',
    '2026-01-02T03:04:05.1 x',
    '2026-01-02T0x:04:05Z x',
    '2026-01-02T03:04:05Zx',
  ])('finds no timestamp in %j', line => expect(read(line).prefixLength).toBe(0))
})

describe('LineStore', () => {
  const addLine = (store: LineStore, text: string, source = 0): void =>
    store.addLine(source, Buffer.from(text), 0)

  it('numbers log lines and notices in one sequence', () => {
    const store = new LineStore()
    store.addLine(3, Buffer.from('2026-01-02T03:04:05Z [error] a'), 21)
    store.addNotice({ source: null, text: 'a gap', tone: 'warning' })
    addLine(store, 'info: b')
    const block = store.blockAt(0)
    expect([block.text(0).toString(), block.time(0), block.source(0)]).toEqual([
      '[error] a',
      '2026-01-02T03:04:05Z',
      3,
    ])
    expect(store.noticeAt(1)?.text).toBe('a gap')
    expect([store.firstSeq, store.endSeq, store.lineCount, store.totalLines]).toEqual([0, 3, 2, 2])
  })

  it('evicts the oldest blocks at the byte limit and counts dropped lines', () => {
    const store = new LineStore({ bytes: 4 * 1024 * 1024, lines: 1_000_000 })
    for (let line = 0; line < 100_000; line++) addLine(store, `line ${line} ${'x'.repeat(100)}`)
    expect(store.bytes).toBeLessThanOrEqual(4 * 1024 * 1024)
    expect(store.lineCount + store.droppedLines).toBe(100_000)
    expect(store.droppedLines).toBeGreaterThan(50_000)
    expect(store.firstSeq).toBe(store.droppedLines)
    expect(store.blockAt(store.firstSeq).text(store.firstSeq).toString()).toMatch(
      new RegExp(`^line ${store.firstSeq} `),
    )
    expect(store.blockAt(99_999).text(99_999).toString()).toMatch(/^line 99999 /)
    expect([...store.levelCounts].reduce((sum, count) => sum + count)).toBe(store.lineCount)
  })

  it('enforces the line limit and stores a line of the maximum length', () => {
    const store = new LineStore({ bytes: 64 * 1024 * 1024, lines: 10_000 })
    for (let line = 0; line < 30_000; line++) addLine(store, 'x')
    expect(store.lineCount).toBeLessThanOrEqual(10_000)
    addLine(store, 'y'.repeat(1024 * 1024))
    expect(store.blockAt(30_000).text(30_000)).toHaveLength(1024 * 1024)
  })

  it('keeps a snapshot readable after eviction', () => {
    const store = new LineStore({ bytes: 64 * 1024 * 1024, lines: 5000 })
    for (let line = 0; line < 5000; line++) addLine(store, `line ${line}`)
    const { blocks, firstSeq } = store.snapshot()
    for (let line = 0; line < 20_000; line++) addLine(store, 'later')
    expect(store.firstSeq).toBeGreaterThan(firstSeq)
    expect(blocks[0]?.text(firstSeq).toString()).toBe(`line ${firstSeq}`)
  })
})

it('NumberList supports binary search and dropping from the front', () => {
  const list = new NumberList()
  for (let number = 0; number < 50_000; number++) list.push(number * 3)
  expect([list.at(0), list.at(49_999), list.lowerBound(30), list.lowerBound(31)]).toEqual([
    0, 149_997, 10, 11,
  ])
  expect(list.dropBelow(90_000)).toBe(30_000)
  expect([list.length, list.at(0), list.lowerBound(90_000), list.dropBelow(90_000)]).toEqual([
    20_000, 90_000, 0, 0,
  ])
  list.push(200_000)
  expect(list.at(list.length - 1)).toBe(200_000)
})

describe('SeenLines', () => {
  const line = (second: number, text: string): string =>
    `2026-01-02T03:04:${String(second).padStart(2, '0')}.5Z ${text}`
  const parser = new TimestampParser()
  const setUp = () => {
    const seen = new SeenLines()
    const add = (text: string) => seen.add(Buffer.from(text), parser.parse(Buffer.from(text)))
    return { seen, add }
  }

  it('drops repeats, matching identical lines by count', () => {
    const { seen, add } = setUp()
    for (const text of ['a', 'b', 'b']) add(line(5, text))
    seen.resume()
    expect(['a', 'b', 'b', 'b', 'c'].map(text => add(line(5, text)))).toEqual([
      'repeat',
      'repeat',
      'repeat',
      'new',
      'new',
    ])
  })

  it('resumes one second before the last line', () => {
    const { seen, add } = setUp()
    expect(seen.resumeFromSeconds).toBeNull()
    add(line(5, 'a'))
    add(line(9, 'b'))
    expect(seen.resumeFromSeconds).toBe(Date.parse('2026-01-02T03:04:08Z') / 1000)
  })

  it('reports a gap once if the resumed log does not overlap', () => {
    const { seen, add } = setUp()
    add(line(5, 'a'))
    seen.resume()
    expect([seen.hasGap, add(line(6, 'x')), add(line(6, 'y')), seen.hasGap]).toEqual([
      true,
      'gap',
      'new',
      false,
    ])
  })

  it('drops lines older than the first line', () => {
    const { seen, add } = setUp()
    add('2026-01-02T03:04:05.7Z first')
    seen.resume()
    expect([add('2026-01-02T03:04:05.2Z before'), add('2026-01-02T03:04:05.7Z first')]).toEqual([
      'repeat',
      'repeat',
    ])
    expect(add('2026-01-02T03:04:05.8Z next')).toBe('new')
  })

  it('recognizes repeats of slightly out-of-order lines', () => {
    const { seen, add } = setUp()
    for (const [second, text] of [
      [5, 'a'],
      [6, 'b'],
      [5, 'late'],
      [6, 'c'],
    ] as const)
      add(line(second, text))
    seen.resume()
    expect([add(line(5, 'a')), add(line(6, 'b')), add(line(5, 'late')), add(line(6, 'c'))]).toEqual([
      'repeat',
      'repeat',
      'repeat',
      'repeat',
    ])
    expect(seen.hasGap).toBe(false)
  })

  it('warns if the clock moves backward', () => {
    const { seen, add } = setUp()
    add(line(50, 'a'))
    add(line(10, 'b'))
    expect(seen.takeWarning()).toContain('moved back by 40 s')
  })

  it('does not require overlap after a restart', () => {
    const { seen, add } = setUp()
    add(line(5, 'a'))
    seen.onRestart()
    expect(seen.resumeFromSeconds).toBeNull()
    seen.resume()
    expect([add(line(5, 'a')), add(line(3, 'earlier timestamp'))]).toEqual(['repeat', 'new'])
  })
})
