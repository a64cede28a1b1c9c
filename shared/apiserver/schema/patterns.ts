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

/** Why a pattern is none; null where it is one. */
export function patternFault(pattern: string): string | null {
  const known = compiled.memo(pattern)
  return typeof known === 'string' ? known : null
}

/** Whether it is found in the text, anywhere: RE2, whose time grows with the text alone. */
export function matches(pattern: string, text: string): boolean {
  const known = compiled.memo(pattern)
  return typeof known !== 'string' && known.matcher(text).find()
}
