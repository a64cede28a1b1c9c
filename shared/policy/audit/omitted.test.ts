import { expect, it } from 'vitest'
import { describeOmittedFindings } from './omitted.ts'

it.each([
  [{ findings: 5, omitted: 0 }, []],
  [
    { findings: 201_000, omitted: 1000 },
    ['Exports include only the first 200,000 findings. 1,000 more are counted but not listed.'],
  ],
])('describes omitted findings for %j', (totals, expected) =>
  expect(describeOmittedFindings(totals)).toEqual(expected),
)
