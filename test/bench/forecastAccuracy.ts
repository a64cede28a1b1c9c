/** Measures a forecaster on generated changes. test/support/forecast/README.md lists the options. */
import assert from 'node:assert/strict'
import { pathToFileURL } from 'node:url'
import { parseArgs } from 'node:util'
import { describeChange, describeHarm } from '../support/forecast/case.ts'
import { type Forecaster, replayCases, runCases } from '../support/forecast/runner.ts'
import { classify, type Result, score, summarize } from '../support/forecast/score.ts'

const { values } = parseArgs({
  options: {
    seed: { type: 'string', default: '1' },
    start: { type: 'string', default: '0' },
    harmful: { type: 'string', default: '100' },
    harmless: { type: 'string', default: '200' },
    batch: { type: 'string', default: '30' },
    forecaster: { type: 'string' },
    record: { type: 'string' },
    replay: { type: 'string' },
  },
})

function integer(name: keyof typeof values, min = 0): number {
  const value = Number(values[name])
  assert(Number.isInteger(value) && value >= min, `--${name} must be an integer of at least ${min}.`)
  return value
}

function print(result: Result): void {
  const harms = result.harms?.map(describeHarm).sort().join(', ')
  process.stdout.write(
    `${result.id} [${score(result) ?? classify(result)}] ${describeChange(result.change)}${harms ? ` → ${harms}` : ''}\n`,
  )
}

const forecaster: Forecaster | undefined =
  values.forecaster && (await import(pathToFileURL(values.forecaster).href)).forecast
assert(forecaster || !values.forecaster, `${values.forecaster} must export a function named forecast.`)
const results = values.replay
  ? await replayCases(values.replay, forecaster)
  : await runCases({
      seed: integer('seed'),
      start: integer('start'),
      batchSize: integer('batch', 1),
      minHarmful: integer('harmful'),
      minHarmless: integer('harmless'),
      recordFolder: values.record,
      forecaster,
      onResult: print,
    })
if (values.replay) results.forEach(print)
process.stdout.write(`${JSON.stringify(summarize(results), null, 2)}\n`)
