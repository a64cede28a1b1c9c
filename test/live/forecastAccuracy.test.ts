/** A small sample of the generated forecast test. test/support/forecast/README.md describes the full run. */

import { expect, it } from 'vitest'
import { describeChange } from '../support/forecast/case.ts'
import { forecastWithPlan } from '../support/forecast/forecaster.ts'
import { runBatch } from '../support/forecast/runner.ts'
import { score, summarize } from '../support/forecast/score.ts'
import { isSoak } from '../support/soak.ts'

it('names the harm of random changes, and raises no false alarm', async () => {
  const results = await runBatch({
    seed: 2,
    start: 8,
    batchSize: isSoak ? 40 : 10,
    forecaster: forecastWithPlan,
  })
  const wrong = results.filter(result => score(result) === 'harm missed' || score(result) === 'false alarm')
  expect(wrong.map(({ change }) => describeChange(change))).toEqual([])
  const { harmful = 0, harmless = 0 } = summarize(results)
  expect(Math.min(harmful, harmless)).toBeGreaterThan(2)
}, 600_000)
