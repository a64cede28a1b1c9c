import { expect, it } from 'vitest'
import { getRangeAtEnd, getRangeFrom, getWindowAround, getWindowAtEnd } from './range.ts'

const viewportHeight = 600
const lineHeight = 20

it.each([
  [0, 1000, { first: 0, last: 39 }],
  [500, 1000, { first: 492, last: 539 }],
  [990, 1000, { first: 982, last: 1000 }],
  [0, 0, { first: 0, last: 0 }],
  [50, 10, { first: 10, last: 10 }],
])('renders the viewport plus overscan from line %d of %d', (index, total, range) => {
  expect(getRangeFrom(index, viewportHeight, lineHeight, total)).toEqual(range)
})

it('renders the last lines when scrolled to the end', () => {
  expect(getRangeAtEnd(viewportHeight, lineHeight, 1000)).toEqual({ first: 961, last: 1000 })
  expect(getRangeAtEnd(viewportHeight, lineHeight, 5)).toEqual({ first: 0, last: 5 })
})

it('requests a new window only when the range nears its edge', () => {
  const initialWindow = getWindowAround(
    getWindowAtEnd(viewportHeight, lineHeight),
    { first: 492, last: 539 },
    10_000,
  )
  expect(initialWindow).toEqual({ start: 422, count: 188 })
  expect(getWindowAround(initialWindow, { first: 500, last: 547 }, 10_000)).toBe(initialWindow)
  expect(getWindowAround(initialWindow, { first: 560, last: 607 }, 10_000)).not.toBe(initialWindow)
})

it('needs no margin at the start or end of the log', () => {
  const atStart = { start: 0, count: 200 }
  expect(getWindowAround(atStart, { first: 0, last: 40 }, 10_000)).toBe(atStart)
  const atEnd = { start: 800, count: 200 }
  expect(getWindowAround(atEnd, { first: 960, last: 1000 }, 1000)).toBe(atEnd)
})

it('caps the window at the protocol limit', () => {
  expect(getWindowAround({ start: 'end', count: 40 }, { first: 0, last: 400 }, 10_000).count).toBe(500)
  expect(getWindowAtEnd(100_000, lineHeight).count).toBe(500)
})
