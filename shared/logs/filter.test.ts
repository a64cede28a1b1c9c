import { describe, expect, it } from 'vitest'
import { AppError } from '#shared/errors/index.ts'
import type { LogFilter } from '#shared/ipc/index.ts'
import { ContextLines } from './contextLines.ts'
import { parseJsonFields } from './fields.ts'
import { compileFilter, compileSearch } from './filter.ts'

const emptyFilter: LogFilter = {
  text: '',
  isPattern: false,
  isCaseSensitive: false,
  isInverted: false,
  levels: [],
  fields: [],
  hidden: [],
  around: 0, // Context lines around each match.
}
const matches = (filter: Partial<LogFilter>, line: string) => {
  const { matchesText, matchesFields } = compileFilter({ ...emptyFilter, ...filter })
  return (matchesText?.(line) ?? true) && (matchesFields?.(line) ?? true)
}

describe('text filters', () => {
  it.each<[Partial<LogFilter>, string, boolean]>([
    [{ text: 'ERR' }, 'an error', true],
    [{ text: 'ERR', isCaseSensitive: true }, 'an error', false],
    [{ text: 'a.c' }, 'abc', false],
    [{ text: 'a.c', isPattern: true }, 'abc', true],
    [{ text: '^A', isPattern: true }, 'abc', true],
    [{ text: '^A', isPattern: true, isCaseSensitive: true }, 'abc', false],
    [{ text: 'x', isInverted: true }, 'abc', true],
    [{ text: 'B', isInverted: true }, 'abc', false],
    [{ text: 'ü' }, 'ÜBER', true],
  ])('the filter %j applied to %j returns %s', (filter, line, expected) =>
    expect(matches(filter, line)).toBe(expected),
  )

  it.each([
    ['a(b', 'missing closing ), opened at character 2'],
    ['a)b', 'at character 2'],
    ['x[z-a]', 'at character 3 (z-a)'],
    ['a**', 'at character'],
    ['(?=x)', 'at character'],
  ])('rejects the pattern %s with the error position', (text, message) => {
    expect(() => compileSearch({ text, isPattern: true, isCaseSensitive: false })).toThrow(AppError)
    expect(() => compileSearch({ text, isPattern: true, isCaseSensitive: false })).toThrow(message)
  })

  it('finishes a pattern that would backtrack exponentially', () => {
    const isMatch = compileSearch({ text: '(a+)+$', isPattern: true, isCaseSensitive: true })
    expect(isMatch?.(`${'a'.repeat(10_000)}!`)).toBe(false)
  })
})

describe('JSON fields', () => {
  const line =
    '{"msg":"x","http":{"status":500,"path":"/Cart"},"a.b":1,"list":[1,{"c":2}],"none":null,"nested":{"empty":{}}}'

  it('flattens nested keys with dots', () => {
    expect(parseJsonFields(line)).toEqual({
      msg: 'x',
      'http.status': '500',
      'http.path': '/Cart',
      'a.b': '1',
      list: '[1,{"c":2}]',
      none: 'null',
      'nested.empty': '{}',
    })
  })

  it.each(['not JSON', '[1]', '{"a":1', '"a"', '{}x', ''])('returns null for %j', text =>
    expect(parseJsonFields(text)).toBeNull(),
  )

  it('preserves large integers and enforces size limits', () => {
    expect(parseJsonFields('{"id":12345678901234567890}')).toEqual({
      id: process.versions.node.startsWith('20.') ? '12345678901234567000' : '12345678901234567890',
    })
    const wideLine = JSON.stringify(
      Object.fromEntries(Array.from({ length: 1000 }, (_, index) => [`k${index}`, index])),
    )
    expect(Object.keys(parseJsonFields(wideLine) ?? {})).toHaveLength(100)
    expect(parseJsonFields(JSON.stringify({ a: 'x'.repeat(100_000) }))?.a).toHaveLength(2001)
  })

  it('treats __proto__ as an ordinary key', () => {
    expect(Object.entries(parseJsonFields('{"__proto__":"x"}') ?? {})).toEqual([['__proto__', 'x']])
  })

  it('stops flattening at the depth limit', () => {
    expect(parseJsonFields(`{"a":${'['.repeat(100_000)}${']'.repeat(100_000)}}`)).toBeDefined()
    expect(parseJsonFields(`${'{"a":'.repeat(20)}1${'}'.repeat(20)}`)).toEqual({
      'a.a.a.a.a': `${'{"a":'.repeat(15)}1${'}'.repeat(15)}`,
    })
  })

  it.each<[LogFilter['fields'][number], boolean]>([
    [{ key: 'http.status', how: 'is', value: '500' }, true],
    [{ key: 'http.status', how: 'is', value: '50' }, false],
    [{ key: 'http.path', how: 'contains', value: 'cart' }, true],
    [{ key: 'a.b', how: 'exists', value: '' }, true],
    [{ key: 'missing', how: 'exists', value: '' }, false],
    [{ key: 'missing', how: 'differs', value: 'x' }, true],
    [{ key: 'msg', how: 'differs', value: 'x' }, false],
    [{ key: 'toString', how: 'exists', value: '' }, false],
  ])('evaluates the field condition %j as %s', (condition, expected) => {
    expect(matches({ fields: [condition] }, line)).toBe(expected)
    expect(matches({ fields: [condition] }, 'not JSON')).toBe(condition.how === 'differs')
  })
})

it('emits context lines around each match without duplicates', () => {
  const visibleLines = (size: number, matchedLines: readonly number[]) => {
    const context = new ContextLines(size)
    const lines: number[] = []
    for (let line = 0; line < 20; line++) {
      if (matchedLines.includes(line)) lines.push(...context.addMatch(), line)
      else if (context.addNonMatch(line)) lines.push(line)
    }
    return lines
  }
  expect(visibleLines(0, [5])).toEqual([5])
  expect(visibleLines(2, [5])).toEqual([3, 4, 5, 6, 7])
  expect(visibleLines(2, [5, 8])).toEqual([3, 4, 5, 6, 7, 8, 9, 10])
  expect(visibleLines(3, [0, 19])).toEqual([0, 1, 2, 3, 16, 17, 18, 19])
})
