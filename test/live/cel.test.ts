import { describe, expect, it } from 'vitest'
import { reportBudget } from '../support/budget.ts'
import { listCoreFiles, readCaseObject, readCases, readKnownDifferences } from './celCases.ts'
import { type CelQuery, diffResults, evaluateInOracle, evaluateLocally } from './celCompare.ts'
import { evaluateOn, getEnvironment } from './celEnvironment.ts'
import { ExpressionGenerator } from './celRandom.ts'
import { reportFigure } from './figures.ts'
import { oraclePath, requireOracle } from './prerequisites.ts'

/** The oracle: a Go program that runs upstream CEL. Built by `node test/cluster/build.mjs cel`. */
const oracleBinary = oraclePath('cel')

/** The oracle takes at least 4 ms per expression, and a file has up to 3,000. */
const timeoutMs = 600_000

const { text: objectJson, value: inputObject } = readCaseObject()

/** Returns the differences from the oracle for each expression. */
function compareWithOracle(queries: readonly CelQuery[]): readonly (readonly string[])[] {
  const results = evaluateInOracle(oracleBinary, objectJson, queries)
  return queries.map(({ expr, version, isNew }, index) => {
    const compiled = getEnvironment(version, isNew).compile(expr)
    const expected = results[index]
    if (expected === undefined) return ['the oracle returned no result']
    return diffResults(
      expected,
      evaluateLocally(compiled, program => evaluateOn(inputObject, program)),
    )
  })
}

const formatMismatches = (queries: readonly CelQuery[], diffs: readonly (readonly string[])[]) =>
  queries.flatMap(({ expr, version }, index) =>
    diffs[index]?.length ? [`${expr} [${version}]\n${diffs[index].join('\n')}`] : [],
  )

/** Returns the microseconds per call in the fastest round, to reduce noise from machine load. */
function benchmark(runs: number, run: () => unknown): number {
  let bestUs = Number.POSITIVE_INFINITY
  for (let round = 0; round < 20; round++) {
    const startedAt = performance.now()
    for (let count = 0; count < runs; count++) run()
    bestUs = Math.min(bestUs, ((performance.now() - startedAt) / runs) * 1000)
  }
  return bestUs
}

describe('CEL performance', () => {
  it('compiles and evaluates a typical rule', () => {
    const source = "object.spec.template.spec.containers.all(c, c.image.startsWith('x'))"
    const containers = ['a', 'b', 'c'].map(name => ({ name, image: `x/${name}:1` }))
    const pod = { spec: { template: { spec: { containers } } } }
    const compiled = getEnvironment('1.36', false).compile(source)
    const compileUs = benchmark(100, () => getEnvironment('1.36', false).compile(source))
    const evaluateUs = benchmark(2000, () => evaluateOn(pod, compiled))
    expect(evaluateOn(pod, compiled)).toMatchObject({ result: true })
    reportBudget('cel.compile', compileUs, 'us', 500)
    reportBudget('cel.evaluate', evaluateUs, 'us', 10)
  })
})

describe('CEL compared with upstream', () => {
  requireOracle('cel')
  const knownDifferences = readKnownDifferences()
  const reproducedDifferences = new Set<string>()
  let totalCount = 0
  let matchCount = 0

  it.each(listCoreFiles())('agrees on types, values, errors and costs: %s', { timeout: timeoutMs }, file => {
    const cases = readCases(file)
    const diffs = compareWithOracle(cases)
    const newDiffs = cases.map(({ expr }, index) => (knownDifferences.has(expr) ? [] : (diffs[index] ?? [])))
    cases.forEach(({ expr }, index) => {
      if (knownDifferences.has(expr) && diffs[index]?.length) reproducedDifferences.add(expr)
    })
    totalCount += cases.length
    matchCount += diffs.filter(({ length }) => length === 0).length
    expect(formatMismatches(cases, newDiffs)).toEqual([])
  })

  it('reproduces every known difference', () => {
    expect([...knownDifferences.keys()].filter(expr => !reproducedDifferences.has(expr))).toEqual([])
    expect(totalCount).toBeGreaterThan(1000)
    reportFigure('cel.core', `${matchCount + reproducedDifferences.size}/${totalCount}`, 'expressions', 'all')
    reportFigure('cel.core.known-differences', reproducedDifferences.size, 'expressions', '<= 20')
  })

  it('agrees on random expressions', { timeout: timeoutMs }, () => {
    const seed = Number(process.env.CEL_SEED ?? 20_260_101)
    const count = Number(process.env.CEL_COUNT ?? 500)
    const generator = new ExpressionGenerator(seed)
    const queries = Array.from({ length: count }, () => ({
      expr: generator.expression(),
      version: '1.36',
      isNew: false,
    }))
    const mismatches = formatMismatches(queries, compareWithOracle(queries))
    reportFigure('cel.random', `${count - mismatches.length}/${count}`, `expressions of seed ${seed}`, 'all')
    expect(mismatches).toEqual([])
  })
})
