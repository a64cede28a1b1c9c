import { describe, expect, it } from 'vitest'
import { begin, ending, moved, positionAt, scrollOf, showing } from './position.ts'

/** Every fifth line wraps to three rows. */
const heightAt = (place: number): number => (place % 5 === 0 ? 60 : 20)

describe('moveBy', () => {
  it.each([
    ['moves within a tall line', { place: 0, offset: 0 }, 30, { place: 0, offset: 30 }],
    ['moves to the next line', { place: 0, offset: 50 }, 20, { place: 1, offset: 10 }],
    ['moves back across several lines', { place: 6, offset: 10 }, -80, { place: 4, offset: 10 }],
    ['stops at the start', { place: 2, offset: 0 }, -1000, begin],
    ['stops at the last line', { place: 98, offset: 0 }, 1000, { place: 99, offset: 19 }],
  ])('%s', (_rule, from, pixels, to) => {
    expect(moved(from, pixels, 100, heightAt)).toEqual(to)
  })

  it('returns to the same position after scrolling down and back up', () => {
    let position = { place: 40, offset: 0 }
    for (let step = 0; step < 50; step++) position = moved(position, 33, 1000, heightAt)
    for (let step = 0; step < 50; step++) position = moved(position, -33, 1000, heightAt)
    expect(position).toEqual({ place: 40, offset: 0 })
  })
})

describe('revealLine', () => {
  const from = { place: 10, offset: 0 }
  it.each([
    ['aligns a line above the viewport with the top', 7, { place: 7, offset: 0 }],
    ['does not move for a visible line', 12, from],
    ['aligns a line below the viewport with the bottom', 20, { place: 15, offset: 0 }],
    ['aligns a distant line with the bottom', 2000, { place: 1995, offset: 0 }],
  ])('%s', (_rule, place, wanted) => {
    expect(showing(from, place, 200, heightAt)).toEqual(wanted)
  })

  it('fully reveals a line that is clipped at the top', () => {
    expect(showing({ place: 10, offset: 30 }, 10, 200, heightAt)).toEqual({ place: 10, offset: 0 })
  })
})

it('aligns a line with the bottom edge', () => {
  const { place, offset } = ending(99, 200, heightAt)
  let height = -offset
  for (let at = place; at <= 99; at++) height += heightAt(at)
  expect(height).toBe(200)
  expect(ending(1, 200, heightAt)).toEqual(begin)
})

it('round-trips a position through a scroll offset', () => {
  for (const position of [begin, { place: 5, offset: 30 }, { place: 33, offset: 7 }]) {
    const again = positionAt(scrollOf(position, 20, heightAt), 20, 100, heightAt)
    expect(again.place).toBe(position.place)
    expect(again.offset).toBeCloseTo(position.offset, 6)
  }
  expect(positionAt(1e9, 20, 100, heightAt).place).toBe(99)
})
