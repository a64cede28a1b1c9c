/** Scores the health rules against Argo CD's test cases. docs/development/accuracy.md describes the method. */
import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { healthOf } from '#shared/kinds/index.ts'
import { type KubeObject, listAt, textAt } from '#shared/kube/index.ts'
import { readValues } from '#shared/manifest/objects.ts'
import { sharedFolder } from '#test/support/sharedFolder.ts'

const archive = join(sharedFolder, 'suites/argo-cd-health.tar.gz')

interface Result {
  readonly group: string
  readonly expected: string
  readonly actual: string | null
  /** The state computed by the generic rules alone, using an unknown API group. */
  readonly genericState: string | null
}

/** One case has a duplicate key, which Gatehouse rejects. It gets no state and counts as a disagreement. */
function readFirstDocument(file: string): KubeObject {
  const parsed = readValues(readFileSync(file, 'utf8'))
  return (parsed.ok ? parsed.values.find(value => value !== null) : {}) as KubeObject
}

function runSuite(): readonly Result[] {
  const folder = mkdtempSync(join(tmpdir(), 'argo-health-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  execFileSync('tar', ['-xzf', archive, '-C', folder])
  const root = join(folder, 'argo-cd-health/resource_customizations')
  return readdirSync(root, { recursive: true, encoding: 'utf8' })
    .filter(file => file.endsWith('health_test.yaml'))
    .flatMap(file =>
      listAt(readFirstDocument(join(root, file)), 'tests').map(entry => {
        const object = readFirstDocument(
          join(root, dirname(file), textAt(entry, 'inputPath') || textAt(entry, 'inputpath')),
        )
        return {
          group: dirname(dirname(file)),
          expected: textAt(entry, 'healthStatus', 'status').toLowerCase().replace('missing', 'unknown'),
          actual: healthOf(object).state,
          genericState: healthOf({ ...object, apiVersion: 'unseen.example.com/v1' }).state,
        }
      }),
    )
}

function percent(results: readonly Result[], predicate: (result: Result) => boolean): number {
  return (100 * results.filter(predicate).length) / results.length
}

function computeScores(results: readonly Result[]) {
  const filterByExpected = (state: string) => results.filter(({ expected }) => expected === state)
  return {
    genericAgreement: percent(results, ({ genericState, expected }) => genericState === expected),
    agreement: percent(results, ({ actual, expected }) => actual === expected),
    missRate: percent(filterByExpected('degraded'), ({ actual }) => actual === 'healthy'),
    falseAlarmRate: percent(
      filterByExpected('healthy'),
      ({ actual }) => actual === 'progressing' || actual === 'degraded',
    ),
  }
}

test.skipIf(!existsSync(archive))(
  'agrees with the health checks of Argo CD',
  () => {
    const results = runSuite()
    const totals = computeScores(results)
    // Benchmark output: `figure <name> <value> <unit> must <threshold>`.
    console.log(`figure health.general-agreement ${totals.genericAgreement.toFixed(1)} % must 60`)
    console.log(`figure health.agreement ${totals.agreement.toFixed(1)} % must 75`)
    console.log(`figure health.degraded-shown-healthy ${totals.missRate.toFixed(1)} % must 4`)
    console.log(`figure health.healthy-shown-unhealthy ${totals.falseAlarmRate.toFixed(1)} % must 8`)
    // Splits the cases into two stable halves by API group, and scores each half separately.
    const halves = Map.groupBy(
      results,
      ({ group }) => createHash('sha256').update(group).digest().readUInt8() % 2,
    )
    for (const [half, halfResults] of halves) {
      const scores = Object.entries(computeScores(halfResults)).map(
        ([name, value]) => `${name} ${value.toFixed(1)}%`,
      )
      console.log(`Half ${half + 1} (${halfResults.length} cases): ${scores.join(', ')}`)
    }
    expect(results).toHaveLength(808)
    expect(totals.genericAgreement).toBeGreaterThanOrEqual(60)
    expect(totals.agreement).toBeGreaterThanOrEqual(75)
    expect(totals.missRate).toBeLessThanOrEqual(4)
    expect(totals.falseAlarmRate).toBeLessThanOrEqual(8)
  },
  60_000,
)
