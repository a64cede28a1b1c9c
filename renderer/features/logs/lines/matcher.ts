import { RE2JS } from 're2js'
import { AppError } from '#shared/errors/index.ts'
import type { LogSearch } from '#shared/ipc/index.ts'
import { compileSearch } from '#shared/logs/filter.ts'
import type { TextRange } from './segments.ts'

const maxMatchesPerLine = 200

/** Creates a linear-time matcher for a search. Returns null if the search is empty or invalid. */
export function createMatcher(search: LogSearch | null): ((text: string) => readonly TextRange[]) | null {
  if (search === null || search.text === '') return null
  const pattern = tryCompile(search)
  if (pattern === null) return null
  return text => {
    const ranges: TextRange[] = []
    const matcher = pattern.matcher(text)
    while (ranges.length < maxMatchesPerLine && matcher.find())
      if (matcher.end() > matcher.start()) ranges.push({ from: matcher.start(), to: matcher.end() })
    return ranges
  }
}

/** Returns the error message for an invalid pattern, or null if it is valid. */
export function getPatternError(search: LogSearch): string | null {
  try {
    compileSearch(search)
    return null
  } catch (error) {
    if (error instanceof AppError) return error.body.message
    throw error
  }
}

function tryCompile({ text, isPattern, isCaseSensitive }: LogSearch): RE2JS | null {
  const flags = isCaseSensitive ? 0 : RE2JS.CASE_INSENSITIVE
  try {
    return RE2JS.compile(isPattern ? text : RE2JS.quote(text), flags)
  } catch {
    return null
  }
}
