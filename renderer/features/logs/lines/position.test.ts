import { describe, expect, it } from 'vitest'
import { alignBottom, fromScrollTop, moveBy, revealLine, startPosition, toScrollTop } from './position.ts'

/** Every fifth line wraps to three rows. */
const heightAt = (index: number): number => (index % 5 === 0 ? 60 : 20)

describe('moveBy', () => {
  it.each([
    ['moves within a tall line', { index: 0, offset: 0 }, 30, { index: 0, offset: 30 }],
    ['moves to the next line', { index: 0, offset: 50 }, 20, { index: 1, offset: 10 }],
    ['moves back across several lines', { index: 6, offset: 10 }, -80, { index: 4, offset: 10 }],
    ['stops at the start', { index: 2, offset: 0 }, -1000, startPosition],
    ['stops at the last line', { index: 98, offset: 0 }, 1000, { index: 99, offset: 19 }],
  ])('%s', (_title, from, pixels, expected) => {
    expect(moveBy(from, pixels, 100, heightAt)).toEqual(expected)
  })

  it('returns to the same position after scrolling down and back up', () => {
    let position = { index: 40, offset: 0 }
    for (let step = 0; step < 50; step++) position = moveBy(position, 33, 1000, heightAt)
    for (let step = 0; step < 50; step++) position = moveBy(position, -33, 1000, heightAt)
    expect(position).toEqual({ index: 40, offset: 0 })
  })
})

describe('revealLine', () => {
  const from = { index: 10, offset: 0 }
  it.each([
    ['aligns a line above the viewport with the top', 7, { index: 7, offset: 0 }],
    ['does not move for a visible line', 12, from],
    ['aligns a line below the viewport with the bottom', 20, { index: 15, offset: 0 }],
    ['aligns a distant line with the bottom', 2000, { index: 1995, offset: 0 }],
  ])('%s', (_title, index, expected) => {
    expect(revealLine(from, index, 200, heightAt)).toEqual(expected)
  })

  it('fully reveals a line that is clipped at the top', () => {
    expect(revealLine({ index: 10, offset: 30 }, 10, 200, heightAt)).toEqual({ index: 10, offset: 0 })
  })
})

it('aligns a line with the bottom edge', () => {
  const { index, offset } = alignBottom(99, 200, heightAt)
  let height = -offset
  for (let i = index; i <= 99; i++) height += heightAt(i)
  expect(height).toBe(200)
  expect(alignBottom(1, 200, heightAt)).toEqual(startPosition)
})

it('round-trips a position through a scroll offset', () => {
  for (const position of [startPosition, { index: 5, offset: 30 }, { index: 33, offset: 7 }]) {
    const restored = fromScrollTop(toScrollTop(position, 20, heightAt), 20, 100, heightAt)
    expect(restored.index).toBe(position.index)
    expect(restored.offset).toBeCloseTo(position.offset, 6)
  }
  expect(fromScrollTop(1e9, 20, 100, heightAt).index).toBe(99)
})
