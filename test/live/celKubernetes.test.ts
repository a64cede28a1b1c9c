/** Compares the Kubernetes CEL libraries with the upstream implementation. */
import { readdirSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { caseFolder } from './celCases.ts'
import {
  diffKubernetesResults,
  evaluateCase,
  evaluateCasesInOracle,
  readKubernetesCases,
} from './celKubernetes.ts'
import { reportFigure } from './figures.ts'
import { oraclePath, requireOracle } from './prerequisites.ts'

/** Built by `node test/cluster/build.mjs cel`. */
const binary = oraclePath('cel')

const files = readdirSync(caseFolder)
  .filter(name => name.startsWith('k8s-') && name.endsWith('.txt'))
  .map(name => name.slice(0, -'.txt'.length))

describe('Kubernetes CEL libraries compared with upstream', () => {
  requireOracle('cel')
  let [totalCount, matchCount] = [0, 0]

  it.each(files)('agrees on types, values, errors and costs: %s', file => {
    const cases = readKubernetesCases(file)
    const expected = evaluateCasesInOracle(binary, cases)
    const mismatches = cases.flatMap((testCase, index) => {
      const diffs = diffKubernetesResults(expected[index] ?? { cost: 0 }, evaluateCase(testCase))
      return diffs.length === 0 ? [] : [`${testCase.expr}\n  ${diffs.join('\n  ')}`]
    })
    totalCount += cases.length
    matchCount += cases.length - mismatches.length
    expect(mismatches).toEqual([])
  })

  it('covers at least 600 expressions', () => {
    reportFigure('cel.kubernetes', `${matchCount}/${totalCount}`, 'expressions', 'all')
    expect(totalCount).toBeGreaterThanOrEqual(600)
  })
})
