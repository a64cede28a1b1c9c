import { expect, it } from 'vitest'
import { type AxisChange, chooseSpan, positionChanges } from './axis.ts'

const change = (time: number, label = `${time}`): AxisChange => ({ time, label, detail: label, url: '' })

it.each([
  [[5], '10m'],
  [[0.4, 0.5, 1.6], '2m'],
  [[-1], '1m'],
  [[12, 38, 50_000], '45m'],
  [[5, 200, 300], '6h'],
  [[1e6], '30d'],
])('shows problems that began %j minutes ago on an axis of %s', (ages, id) => {
  expect(
    chooseSpan(
      ages.map(age => -age * 60_000),
      0,
    ).id,
  ).toBe(id)
})

it('merges close changes, and drops old and repeated ones', () => {
  const marks = positionChanges([change(50), change(51), change(50), change(-1)], 100, 100)
  expect(marks).toMatchObject([{ position: 0.5, others: [{ time: 51 }] }])
})

it('keeps labels apart and inside the axis, even if the server clock is ahead', () => {
  const marks = positionChanges(
    [change(105, 'checkout deployed'), change(90, 'frontend deployed'), change(0)],
    100,
    100,
  )
  expect(marks.map(({ labelStart }) => labelStart)).toEqual([0, null, 0.8])
})
