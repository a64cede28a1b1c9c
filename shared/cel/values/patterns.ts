import { LRUCache } from 'lru-cache'
import { RE2JS } from 're2js'
import { errorMessage } from '#shared/errors/index.ts'
import { CelError } from './value.ts'

const compiled = new LRUCache<string, RE2JS | CelError>({ max: 500, memoMethod: compile })

/** A pattern in RE2’s syntax, which takes linear time whatever the text. */
export function compilePattern(pattern: string): RE2JS | CelError {
  return compiled.memo(pattern)
}

function compile(pattern: string): RE2JS | CelError {
  try {
    return RE2JS.compile(pattern)
  } catch (error) {
    return new CelError(errorMessage(error))
  }
}
