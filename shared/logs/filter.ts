import { RE2JS } from 're2js'
import { AppError } from '#shared/errors/index.ts'
import type { LogFilter, LogLevelName, LogSearch } from '#shared/ipc/index.ts'
import { getJsonField } from './fields.ts'

/** Runs in linear time for any pattern. */
export type TextMatcher = (text: string) => boolean

export interface CompiledFilter {
  /** True if the filter matches every line. */
  readonly isEmpty: boolean
  /** Null matches any text. Already accounts for `isInverted`. */
  readonly matchesText: TextMatcher | null
  /** Null matches any level. */
  readonly levels: ReadonlySet<LogLevelName | null> | null
  /** Null if there are no field conditions. */
  readonly matchesFields: TextMatcher | null
  /** IDs of excluded sources. */
  readonly hiddenSources: ReadonlySet<number>
  readonly contextLines: number
}

/** @throws AppError `invalid` for an invalid regular expression */
export function compileFilter(filter: LogFilter): CompiledFilter {
  const { text, levels, fields, hidden, isInverted } = filter
  const matches = text === '' ? null : createTextMatcher(filter)
  return {
    isEmpty: text === '' && levels.length === 0 && fields.length === 0 && hidden.length === 0,
    matchesText: matches === null || !isInverted ? matches : line => !matches(line),
    levels: levels.length === 0 ? null : new Set(levels.map(level => (level === 'none' ? null : level))),
    matchesFields: fields.length === 0 ? null : createFieldsMatcher(fields),
    hiddenSources: new Set(hidden),
    contextLines: text === '' ? 0 : filter.around,
  }
}

/**
 * Returns null for an empty search.
 * @throws AppError `invalid` for an invalid regular expression
 */
export function compileSearch(search: LogSearch | null): TextMatcher | null {
  return search === null || search.text === '' ? null : createTextMatcher(search)
}

function createTextMatcher({ text, isPattern, isCaseSensitive }: LogSearch): TextMatcher {
  if (isPattern) {
    const pattern = compilePattern(text, isCaseSensitive)
    return line => pattern.test(line)
  }
  if (isCaseSensitive) return line => line.includes(text)
  const lower = text.toLowerCase()
  return line => line.toLowerCase().includes(lower)
}

/** RE2 prevents catastrophic backtracking. */
function compilePattern(pattern: string, isCaseSensitive: boolean): RE2JS {
  try {
    return RE2JS.compile(pattern, isCaseSensitive ? 0 : RE2JS.CASE_INSENSITIVE)
  } catch (error) {
    throw new AppError(
      {
        kind: 'invalid',
        reason: 'InvalidPattern',
        message: `Invalid regular expression: ${describePatternError(pattern, error)}. Use RE2 syntax, or turn off Regex to search for plain text.`,
      },
      { cause: error },
    )
  }
}

/** Describes the error and its 1-based position. */
function describePatternError(pattern: string, error: unknown): string {
  const details = error as { readonly error?: unknown; readonly input?: unknown }
  const reason = typeof details.error === 'string' ? details.error : 'syntax error'
  const fragment = typeof details.input === 'string' ? details.input.replace(/^\(\?i\)/, '') : ''
  if (fragment === '' || fragment === pattern) return `${reason}${locateUnbalancedParen(pattern, reason)}`
  const index = pattern.indexOf(fragment)
  return index < 0 ? reason : `${reason} at character ${index + 1} (${fragment})`
}

/** RE2 reports the whole pattern for an unbalanced parenthesis, so find its position here. */
function locateUnbalancedParen(pattern: string, reason: string): string {
  const openIndices: number[] = []
  for (let index = 0; index < pattern.length; index++) {
    const character = pattern[index]
    if (character === '\\') index++
    else if (character === '(') openIndices.push(index)
    else if (character === ')' && openIndices.pop() === undefined) return ` at character ${index + 1}`
  }
  const last = openIndices.at(-1)
  return last === undefined || !reason.includes(')') ? '' : `, opened at character ${last + 1}`
}

type FieldTerm = LogFilter['fields'][number]

function createFieldsMatcher(terms: readonly FieldTerm[]): TextMatcher {
  const matchers = terms.map(createFieldMatcher)
  return line => matchers.every(matches => matches(line))
}

function createFieldMatcher({ key, how, value }: FieldTerm): TextMatcher {
  // Skip JSON parsing unless the line contains the key's last segment.
  const keySuffix = JSON.stringify(key.slice(key.lastIndexOf('.') + 1)).slice(1)
  const getValue = (line: string): string | undefined =>
    line.includes(keySuffix) ? getJsonField(line, key) : undefined
  switch (how) {
    case 'is':
      return line => getValue(line) === value
    case 'differs':
      return line => getValue(line) !== value
    case 'contains': {
      const lower = value.toLowerCase()
      return line => getValue(line)?.toLowerCase().includes(lower) === true
    }
    case 'exists':
      return line => getValue(line) !== undefined
  }
}
