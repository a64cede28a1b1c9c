import { types } from '../check/types.ts'
import type { FunctionDefinition } from '../run/functions.ts'
import { StringList } from '../values/containers.ts'
import { compilePattern } from '../values/patterns.ts'
import { CelError, type Result } from '../values/value.ts'
import { regexCost } from './costs.ts'
import { memberFunction } from './define.ts'

const { int, string } = types

const illegalRegexError = ({ message }: CelError): CelError => new CelError(`Illegal regex: ${message}`)

function find(text: string, pattern: string): Result {
  const regex = compilePattern(pattern)
  if (regex instanceof CelError) return illegalRegexError(regex)
  const matcher = regex.matcher(text)
  return matcher.find() ? (matcher.group() ?? '') : ''
}

/** Returns up to `limit` non-overlapping matches, or all of them if `limit` is negative. */
function findAll(text: string, pattern: string, limit = -1n): Result {
  const regex = compilePattern(pattern)
  if (regex instanceof CelError) return illegalRegexError(regex)
  const matches: string[] = []
  const matcher = regex.matcher(text)
  let previousEnd = -1
  while ((limit < 0n || matches.length < limit) && matcher.find()) {
    // Like Go, skip an empty match that directly follows another match.
    if (matcher.start() === matcher.end() && matcher.start() === previousEnd) continue
    previousEnd = matcher.end()
    matches.push(matcher.group() ?? '')
  }
  return new StringList(matches)
}

/** `patternIndex` identifies the regex argument, which is compiled before evaluation if it is constant. */
const searchOptions = { ...regexCost, patternIndex: 1 } as const

export const regexFunctions: readonly FunctionDefinition[] = [
  memberFunction('find', [string, string], string, find, searchOptions),
  memberFunction('findAll', [string, string], types.list(string), findAll, searchOptions),
  memberFunction('findAll', [string, string, int], types.list(string), findAll, searchOptions),
]
