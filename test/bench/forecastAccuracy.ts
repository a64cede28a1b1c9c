/** Measures `gatehouse plan` on generated changes. test/support/forecast/README.md lists the options. */
import assert from 'node:assert/strict'
import { parseArgs } from 'node:util'
import { type Case, describeChange, describeHarm } from '../support/forecast/case.ts'
import { forecastWithPlan } from '../support/forecast/forecaster.ts'
import { replayCases, runCases } from '../support/forecast/runner.ts'
import { classify, type Result, score, summarize } from '../support/forecast/score.ts'
import { stopIdleHosts } from '../support/reusedProcess.ts'

const { values } = parseArgs({
  options: {
    seed: { type: 'string', default: '1' },
    start: { type: 'string', default: '0' },
    harmful: { type: 'string', default: '100' },
    harmless: { type: 'string', default: '200' },
    batch: { type: 'string', default: '30' },
    only: { type: 'string' },
    verbose: { type: 'boolean' },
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
  if (values.verbose || ['harm missed', 'false alarm'].includes(score(result) ?? ''))
    for (const line of compareWithHarm(result)) process.stdout.write(`    ${line.trim()}\n`)
}

function compareWithHarm({ harms, forecast }: Result): readonly string[] {
  const { breaks = [], rejections = [], incomplete = [] } = forecast ?? {}
  return [
    ...(harms ?? []).map(harm => `harm: ${describeHarm(harm)}: ${harm.evidence}`),
    ...breaks.map(({ when, title, detail, cause, chain, affects }) => {
      const names = new Set([cause, ...chain, ...affects].map(({ kind, name }) => `${kind}/${name}`))
      return `break: ${when} ${title} (${[...names].join(', ')}): ${detail}`
    }),
    ...rejections.map(rejection => `rejection: ${JSON.stringify(rejection)}`),
    ...incomplete.map(gap => `incomplete: ${gap}`),
  ]
}

function isChosen(recorded: Case): boolean {
  return new RegExp(values.only ?? '').test(
    `${recorded.id} ${classify(recorded)} ${describeChange(recorded.change)}`,
  )
}

assert(values.replay || !values.only, '--only requires --replay.')
const results = values.replay
  ? await replayCases(values.replay, { forecaster: forecastWithPlan, filter: isChosen, onResult: print })
  : await runCases({
      seed: integer('seed'),
      start: integer('start'),
      batchSize: integer('batch', 1),
      minHarmful: integer('harmful'),
      minHarmless: integer('harmless'),
      recordFolder: values.record,
      forecaster: forecastWithPlan,
      onResult: print,
    })
stopIdleHosts()
process.stdout.write(`${JSON.stringify(summarize(results), null, 2)}\n`)
