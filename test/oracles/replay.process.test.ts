/** Replays recorded Kyverno and Gatekeeper responses. Re-record with `npm run soak -- --engines --record`. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { Opa } from '#main/platform/opa/opa.ts'
import { findOpa } from '#main/platform/opa/program.ts'
import { compareWithRecording } from './compareWithRecording.ts'
import { scenarios } from './scenarios.ts'

const shouldSkipOpa = findOpa('', process.env.PATH ?? '') === null && process.env.CI === undefined

test.for([
  ['kyverno', { allowed: 135, denied: 57, unknown: 8 }, 113],
  ['gatekeeper', { allowed: 164, denied: 29, unknown: 7 }, 122],
  ['kyverno-classic', { allowed: 95, denied: 205 }, 207],
  ['kyverno-exceptions', { allowed: 143, denied: 57 }, 57],
  ['kyverno-subresources', { allowed: 77, denied: 23 }, 31],
  ['gatekeeper-expansion', { allowed: 167, denied: 33 }, 46],
  ['gatekeeper-subresources', { allowed: 72, denied: 28 }, 28],
] as const)(
  'agrees with %s on the recorded requests',
  { timeout: 60_000 },
  async ([name, verdicts, attributedCount], { skip }) => {
    const scenario = scenarios[name]
    skip(scenario.engine === 'gatekeeper' && shouldSkipOpa, 'opa is not installed')
    const file = join(import.meta.dirname, `../cases/engines/${name}.json`)
    const opa = new Opa({ configuredPath: () => '', env: process.env })
    expect(await compareWithRecording(scenario, JSON.parse(readFileSync(file, 'utf8')), opa)).toEqual({
      verdicts,
      attributed: attributedCount,
      differences: [],
    })
  },
)
