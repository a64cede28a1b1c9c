/** A small sample of the generated fix test. test/support/forecast/README.md describes the full run. */

import { expect, it } from 'vitest'
import { isInChain, isRestored, listNewHarms, runRepairs } from '../support/forecast/repair.ts'

it('traces random changes to the changed object, and repairs them without new harm', async () => {
  const repairs = await runRepairs({ seed: 1, start: 14, batchSize: 4 })
  expect(repairs).toHaveLength(4)
  expect(repairs.filter(repair => !isInChain(repair) || !isRestored(repair))).toEqual([])
  expect(repairs.flatMap(listNewHarms)).toEqual([])
}, 600_000)
