import { expect, it } from 'vitest'
import { mergeOrder, moveItem, reconcileOrder } from './order.ts'

it('keeps the saved order and appends new elements', () => {
  expect(mergeOrder(['b', 'a'], ['a', 'c', 'b', 'd'])).toEqual(['b', 'a', 'c', 'd'])
})

it.each([
  [0, 2, ['b', 'c', 'a']],
  [2, 0, ['c', 'a', 'b']],
  [1, 0, ['b', 'a', 'c']],
  [1, -5, ['b', 'a', 'c']],
  [1, 9, ['a', 'c', 'b']],
])('moves index %d to %d', (from, to, expected) => {
  expect(moveItem(['a', 'b', 'c'], from, to)).toEqual(expected)
})

it('returns the same array if nothing moves', () => {
  const list = ['a', 'b']
  expect(moveItem(list, 0, -1)).toBe(list)
  expect(moveItem(list, 5, 0)).toBe(list)
})

it.each([
  ['adds a new element', ['a'], ['a'], ['a', 'b'], ['a', 'b']],
  ['drops a removed element', ['a', 'b'], ['a', 'b'], ['b'], ['b']],
  ['does not re-add an element whose removal is pending', ['a'], ['a', 'b'], ['a', 'b'], ['a']],
  ['keeps an element from the previous session', ['old', 'a'], [], ['a'], ['old', 'a']],
  ['keeps the order if nothing changed', ['a', 'old'], ['a'], ['a'], ['a', 'old']],
])('%s', (_, saved, previous, current, expected) => {
  expect(reconcileOrder(saved, new Set(previous), current)).toEqual(expected)
})
