import { expect, it } from 'vitest'
import { initialBounds, locateLine } from './locateLine.ts'

const createWindow = (lineNumbers: readonly number[], start: number, count: number) => ({
  start,
  entries: lineNumbers.slice(start, start + count).map(lineNumber => ({ seq: lineNumber })),
  total: lineNumbers.length,
})
const sequence = (step: number, length: number, from = 0): readonly number[] =>
  Array.from({ length }, (_, index) => from + index * step)

it.each([
  ['finds a line in the window', sequence(1, 1000, 500), 300, 820, 320],
  ['returns the next line for a filtered-out line', sequence(10, 100), 0, 15, 2],
  ['returns the first line for an evicted line', sequence(1, 1000, 500), 0, 12, 0],
  ['returns the last line for a future line', sequence(1, 100), 50, 1000, 99],
])('%s', (_rule, lineNumbers, start, lineNumber, index) => {
  expect(locateLine(createWindow(lineNumbers, start, 50), lineNumber)).toEqual({ type: 'found', index })
})

it('returns index 0 for an empty log', () => {
  expect(locateLine({ start: 0, entries: [], total: 0 }, 7)).toEqual({ type: 'found', index: 0 })
})

/** A deterministic, unevenly distributed subset of line numbers. */
const unevenLines = Array.from({ length: 300_000 }, (_, index) => index).filter(
  index => (index * 2654435761) % 7 < 2 || index % 100_000 < 20_000,
)

it.each([0, 1, 19_999, 60_000, 150_007, 299_990])(
  'finds line %d from a distant window in a few steps',
  lineNumber => {
    for (const from of [0, Math.floor(unevenLines.length / 2), unevenLines.length - 100]) {
      let start = from
      let bounds = initialBounds
      for (;;) {
        const result = locateLine(createWindow(unevenLines, start, 100), lineNumber, bounds)
        if (result.type === 'found') {
          const expected = unevenLines.findIndex(candidate => candidate >= lineNumber)
          expect(result.index).toBe(expected < 0 ? unevenLines.length - 1 : expected)
          break
        }
        start = result.start
        bounds = result.bounds
        expect(bounds.steps).toBeLessThan(16)
      }
    }
  },
)
