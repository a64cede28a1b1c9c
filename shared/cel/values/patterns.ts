import { LRUCache } from 'lru-cache'
import { RE2JS } from 're2js'
import { errorMessage } from '#shared/errors/index.ts'
import { CelError } from './value.ts'

const cache = new LRUCache<string, RE2JS | CelError>({ max: 500, memoMethod: compile })

/** Compiles and caches an RE2 pattern. Matching runs in linear time. */
export function compilePattern(pattern: string): RE2JS | CelError {
  return cache.memo(pattern)
}

function compile(pattern: string): RE2JS | CelError {
  try {
    return RE2JS.compile(pattern)
  } catch (error) {
    return new CelError(errorMessage(error))
  }
}
