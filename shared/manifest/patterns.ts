import { LRUCache } from 'lru-cache'
import { RE2JS } from 're2js'
import { errorMessage } from '#shared/errors/index.ts'

/** Compiled patterns, or the error message of an invalid one. */
const cache = new LRUCache<string, RE2JS | string>({ max: 500, memoMethod: compile })

function compile(pattern: string): RE2JS | string {
  try {
    return RE2JS.compile(pattern)
  } catch (error) {
    return errorMessage(error)
  }
}

/** Returns null if the pattern is valid. */
export function getPatternError(pattern: string): string | null {
  const regex = cache.memo(pattern)
  return typeof regex === 'string' ? regex : null
}

/** Unanchored match. RE2 runs in time linear in the length of the text. */
export function matchesPattern(pattern: string, text: string): boolean {
  const regex = cache.memo(pattern)
  return typeof regex !== 'string' && regex.matcher(text).find()
}
