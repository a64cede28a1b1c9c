import { LRUCache } from 'lru-cache'
import { RE2JS } from 're2js'
import { errorMessage } from '#shared/errors/index.ts'

/** Compiled patterns, or the error message of an invalid one. */
const compiled = new LRUCache<string, RE2JS | string>({ max: 500, memoMethod: compile })

function compile(pattern: string): RE2JS | string {
  try {
    return RE2JS.compile(pattern)
  } catch (error) {
    return errorMessage(error)
  }
}

/** Returns null if the pattern is valid. */
export function patternFault(pattern: string): string | null {
  const known = compiled.memo(pattern)
  return typeof known === 'string' ? known : null
}

/** Unanchored match. RE2 runs in time linear in the length of the text. */
export function matches(pattern: string, text: string): boolean {
  const known = compiled.memo(pattern)
  return typeof known !== 'string' && known.matcher(text).find()
}
