import { type Fields, isMapping, ownValue } from '#shared/kube/index.ts'
import { quoteGo } from '#shared/text/index.ts'
import { rootFailure, SchemaResult } from './failures.ts'

/** Checks `anyOf`, `oneOf`, `allOf` and `not`. */
export function checkCombinations(
  schema: Fields,
  path: string,
  check: (branch: Fields) => SchemaResult,
): SchemaResult {
  const combined = new SchemaResult()
  checkAnyOf(
    getBranches(schema, 'anyOf').map(branch => () => check(branch)),
    path,
    combined,
  )
  checkOneOf(getBranches(schema, 'oneOf').map(check), path, combined)
  checkAllOf(getBranches(schema, 'allOf').map(check), path, combined)
  const notSchema = ownValue(schema, 'not')
  if (isMapping(notSchema) && check(notSchema).isValid)
    combined.add(rootFailure(`${quoteGo(path)} must not validate the schema (not)`))
  combined.matchCount += 1
  return combined
}

function getBranches(schema: Fields, name: string): readonly Fields[] {
  const value = ownValue(schema, name)
  return Array.isArray(value) ? value.filter(isMapping) : []
}

/** Returns the result with the highest match count. The first one wins a tie. */
function findBestMatch(results: readonly SchemaResult[]): SchemaResult | null {
  return results.reduce<SchemaResult | null>(
    (best, result) => (best === null || result.matchCount > best.matchCount ? result : best),
    null,
  )
}

function checkAnyOf(checks: readonly (() => SchemaResult)[], path: string, combined: SchemaResult): void {
  if (checks.length === 0) return
  const failed: SchemaResult[] = []
  for (const run of checks) {
    const result = run()
    if (result.isValid) {
      combined.merge(result)
      return
    }
    failed.push(result)
  }
  combined.add(rootFailure(`${quoteGo(path)} must validate at least one schema (anyOf)`))
  const best = findBestMatch(failed)
  if (best !== null) combined.merge(best)
}

function checkOneOf(results: readonly SchemaResult[], path: string, combined: SchemaResult): void {
  if (results.length === 0) return
  const valid = results.filter(({ isValid }) => isValid)
  const [first] = valid
  if (valid.length === 1 && first !== undefined) {
    combined.merge(first)
    return
  }
  const detail = valid.length === 0 ? 'Found none valid' : `Found ${valid.length} valid alternatives`
  combined.add(rootFailure(`${quoteGo(path)} must validate one and only one schema (oneOf). ${detail}`))
  // If several branches are valid, errors from the other branches are not reported.
  const best = valid.length === 0 ? findBestMatch(results) : null
  if (best !== null) combined.merge(best)
}

function checkAllOf(results: readonly SchemaResult[], path: string, combined: SchemaResult): void {
  if (results.length === 0) return
  for (const result of results) combined.merge(result)
  const validCount = results.filter(({ isValid }) => isValid).length
  if (validCount === results.length) return
  combined.add(
    rootFailure(
      `${quoteGo(path)} must validate all the schemas (allOf)${validCount === 0 ? '. None validated' : ''}`,
    ),
  )
}
