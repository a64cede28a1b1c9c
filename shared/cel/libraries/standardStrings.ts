import { types } from '../check/types.ts'
import type { CostFunction, FunctionDefinition } from '../run/functions.ts'
import { firstArgumentCost, sizeOf, traversalCost } from '../run/sizes.ts'
import { compilePattern } from '../values/patterns.ts'
import { CelError, type Result, type Value } from '../values/value.ts'
import { patternCost } from './costs.ts'
import { globalFunction, memberFunction } from './define.ts'
import { missingTraitError, noSuchOverload } from './traits.ts'

const { bool, string } = types

const containsCost: CostFunction = ([text, part]) => traversalCost(sizeOf(text)) * traversalCost(sizeOf(part))

/** The added 1 keeps the cost nonzero for an empty string. */
const matchCost: CostFunction = ([text, pattern]) => patternCost(sizeOf(text), sizeOf(pattern))

function matches(text: string, pattern: string): Result {
  const regex = compilePattern(pattern)
  return regex instanceof CelError ? regex : regex.test(text)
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
  definePredicate('endsWith', firstArgumentCost, (text, suffix) => text.endsWith(suffix)),
  definePredicate('startsWith', firstArgumentCost, (text, prefix) => text.startsWith(prefix)),
  globalFunction('matches', [string, string], bool, matches, matchOptions),
  memberFunction('matches', [string, string], bool, matches, {
    cost: matchCost,
    ...matchOptions,
  }),
]
