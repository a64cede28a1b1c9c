/** Runs the test suites of kyverno/policies and gatekeeper-library. docs/development/accuracy.md has the results. */
import { execFileSync } from 'node:child_process'
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative, sep } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { Opa } from '#main/platform/opa/opa.ts'
import { sharedFolder } from '#test/support/sharedFolder.ts'
import { countOutcomes } from './testReport.ts'
import { findSuites, runSuites, type TestResult } from './testSuites.ts'

const archivePath = (name: string): string => join(sharedFolder, `suites/${name}.tar.gz`)

async function runArchivedSuite(
  name: string,
  env = process.env,
  expectedErrors: readonly string[] = [],
): Promise<readonly TestResult[]> {
  const folder = mkdtempSync(join(tmpdir(), 'policy-suite-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  execFileSync('tar', ['-xzf', archivePath(name), '-C', folder])
  const root = join(folder, name)
  const { results, errors } = await runSuites(findSuites([root]), new Opa({ configuredPath: () => '', env }))
  expect(errors.map(({ file, message }) => `${relative(root, file).split(sep)[1]}: ${message}`)).toEqual(
    expectedErrors,
  )
  return results.map(result => ({
    ...result,
    file: relative(root, result.file).split(sep).slice(0, 2).join('/'),
  }))
}

test.runIf(existsSync(archivePath('kyverno-policies')))(
  'matches the Kyverno policy library’s expected results, except for known differences',
  { timeout: 120_000 },
  async () => {
    const results = await runArchivedSuite('kyverno-policies', process.env, [
      'ensure-production-matches-staging: results must have at least one entry.',
    ])
    const isCel = ({ file }: TestResult): boolean => /-(cel|vpol|mpol)\//.test(file)
    expect(countOutcomes(results.filter(isCel))).toEqual({ passed: 2308, failed: 4, undetermined: 0 })
    // `kyverno test` accepts these expectations without checking them.
    expect(
      results.filter(({ outcome }) => outcome === 'failed').map(({ file, message }) => `${file}: ${message}`),
    ).toEqual([
      ...Array(4).fill(
        'istio/add-ambient-mode-namespace: Policy add-ambient-mode-namespace has no rule check-ambient-mode-enabled.',
      ),
      expect.stringMatching(
        /^other-cel\/memory-requests-equal-limits: Expected pass, .* batch\/v1beta1\/CronJob\.$/,
      ),
      'other-mpol/prepend-image-registry: patchedResources contains no Pod myfailedpod.',
      'other-mpol/prepend-image-registry: patchedResources contains no Pod withoutinitcontainer.',
      expect.stringMatching(
        /^other\/memory-requests-equal-limits: Expected pass, .* batch\/v1beta1\/CronJob\.$/,
      ),
      'psa-mpol/add-psa-labels: Expected fail, but got pass: The mutations apply.',
    ])
    expect(countOutcomes(results.filter(result => !isCel(result)))).toEqual({
      passed: 1288,
      failed: 5,
      undetermined: 71,
    })
    // Every result of a validation rule is determined.
    const undetermined = results.filter(({ outcome }) => outcome === 'undetermined')
    expect(undetermined.filter(({ message }) => !/mutate|generat/i.test(message))).toEqual([])
  },
)

test.runIf(existsSync(archivePath('gatekeeper-library')))(
  'matches the Gatekeeper library’s expected results, with and without OPA',
  { timeout: 120_000 },
  async () => {
    // With an empty environment, OPA is not found, so Rego cases are undetermined.
    expect(countOutcomes(await runArchivedSuite('gatekeeper-library', {}))).toEqual({
      passed: 120,
      failed: 0,
      undetermined: 86,
    })
    expect(countOutcomes(await runArchivedSuite('gatekeeper-library'))).toEqual({
      passed: 206,
      failed: 0,
      undetermined: 0,
    })
  },
)
