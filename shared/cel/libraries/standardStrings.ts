import { types } from '../check/types.ts'
import type { CostFunction, FunctionDefinition } from '../run/functions.ts'
import { patternFactor, sizeOf, traversalFactor } from '../run/sizes.ts'
import { compilePattern } from '../values/patterns.ts'
import { CelError, type Result, type Value } from '../values/value.ts'
import { globalFunction, memberFunction } from './define.ts'
import { missingTraitError, noSuchOverload } from './traits.ts'

export { compilePattern }

const { bool, string } = types

const traversalCost: CostFunction = ([text]) => Math.ceil(sizeOf(text) * traversalFactor)

const containsCost: CostFunction = ([text, part]) =>
  Math.ceil(sizeOf(text) * traversalFactor) * Math.ceil(sizeOf(part) * traversalFactor)

/** The added 1 keeps the cost nonzero for an empty string. */
const matchCost: CostFunction = ([text, pattern]) =>
  Math.ceil((1 + sizeOf(text)) * traversalFactor) * Math.ceil(sizeOf(pattern) * patternFactor)

function matches(text: string, pattern: string): Result {
  const regex = compilePattern(pattern)
  return regex instanceof CelError ? regex : regex.matcher(text).find()
}

/** Upstream uses one implementation for both overloads, which accepts only strings. */
function matchesDynamic([text = null, pattern = null]: readonly Value[]): Result {
  if (typeof text !== 'string') return missingTraitError('matches', text)
  return typeof pattern === 'string' ? matches(text, pattern) : noSuchOverload()
}

const matchOptions = { patternIndex: 1, singletonBinding: matchesDynamic } as const

const definePredicate = (name: string, cost: CostFunction, test: (text: string, part: string) => boolean) =>
  memberFunction(name, [string, string], bool, test, { cost, omitTypesInError: true })

export const standardStringLibrary: readonly FunctionDefinition[] = [
  definePredicate('contains', containsCost, (text, part) => text.includes(part)),
  definePredicate('endsWith', traversalCost, (text, suffix) => text.endsWith(suffix)),
  definePredicate('startsWith', traversalCost, (text, prefix) => text.startsWith(prefix)),
  globalFunction('matches', [string, string], bool, matches, matchOptions),
  memberFunction('matches', [string, string], bool, matches, {
    cost: matchCost,
    ...matchOptions,
  }),
]
