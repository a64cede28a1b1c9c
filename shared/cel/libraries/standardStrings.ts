import { types } from '../check/types.ts'
import type { Cost, FunctionDefinition } from '../run/functions.ts'
import { patternFactor, sizeOf, traversalFactor } from '../run/sizes.ts'
import { compilePattern } from '../values/patterns.ts'
import { CelError, type Result, type Value } from '../values/value.ts'
import { global, member } from './define.ts'
import { missingTraitError, noSuchOverload } from './traits.ts'

export { compilePattern }

const { bool, string } = types

const traversalCost: Cost = ([text]) => Math.ceil(sizeOf(text) * traversalFactor)

const containsCost: Cost = ([text, part]) =>
  Math.ceil(sizeOf(text) * traversalFactor) * Math.ceil(sizeOf(part) * traversalFactor)

/** The added 1 keeps the cost nonzero for an empty string. */
const matchCost: Cost = ([text, pattern]) =>
  Math.ceil((1 + sizeOf(text)) * traversalFactor) * Math.ceil(sizeOf(pattern) * patternFactor)

function matches(text: string, pattern: string): Result {
  const expression = compilePattern(pattern)
  return expression instanceof CelError ? expression : expression.matcher(text).find()
}

/** Upstream uses one implementation for both overloads, which accepts only strings. */
function matchesDynamic([text = null, pattern = null]: readonly Value[]): Result {
  if (typeof text !== 'string') return missingTraitError('matches', text)
  return typeof pattern === 'string' ? matches(text, pattern) : noSuchOverload()
}

const matchOptions = { patternIndex: 1, singleton: matchesDynamic } as const

const definePredicate = (
  name: string,
  id: string,
  cost: Cost,
  test: (text: string, part: string) => boolean,
) => member(name, id, [string, string], bool, test, { cost, isUnguarded: true })

export const standardStringLibrary: readonly FunctionDefinition[] = [
  definePredicate('contains', 'contains_string', containsCost, (text, part) => text.includes(part)),
  definePredicate('endsWith', 'ends_with_string', traversalCost, (text, end) => text.endsWith(end)),
  definePredicate('startsWith', 'starts_with_string', traversalCost, (text, start) => text.startsWith(start)),
  global('matches', 'matches', [string, string], bool, matches, matchOptions),
  member('matches', 'matches_string', [string, string], bool, matches, { cost: matchCost, ...matchOptions }),
]
