import { beforeEach, describe, expect, it } from 'vitest'
import { reportBudget } from '#test/support/budget.ts'
import { createTestEnvironment, evaluateOn } from '#test/support/cel.ts'

const nest = (depth: number, wrap: (inner: string) => string, leaf: string): string => {
  let text = leaf
  for (let count = 0; count < depth; count++) text = wrap(text)
  return text
}

beforeEach(() => {
  const start = performance.now()
  return () => reportBudget('cel.hostile-expression', performance.now() - start, 'ms', 5000)
})

const largeObject = { list: Array.from({ length: 100_000 }, (_, index) => index), text: 'a'.repeat(500_000) }

describe('hostile expressions', () => {
  it.each([
    ['a 1 MB expression', '1 + '.repeat(250_000), 'code point size exceeds limit'],
    ['deeply nested parentheses', `${'('.repeat(40_000)}1`, 'recursion limit exceeded: 250'],
    ['deeply nested lists', '['.repeat(49_000) + ']'.repeat(49_000), 'recursion limit exceeded: 250'],
    ['a long sum', `1${'+1'.repeat(40_000)}`, 'max recursion depth exceeded'],
    ['a long path', `a${'.b'.repeat(45_000)}`, 'max recursion depth exceeded'],
    ['exponentially expanding macros', `optional.of(1)${'.optMap(x, x)'.repeat(60)}`, 'nodes'],
    ['invalid characters', '@'.repeat(90_000), 'more errors were truncated'],
    ['operators without operands', '& '.repeat(45_000), 'token recognition error'],
    [
      'thousands of undeclared names',
      Array.from({ length: 9000 }, (_, index) => `a${index}`).join('||'),
      'more errors were truncated',
    ],
    ['a regex with too many states', "'a'.matches('((a{1,100}){1,100}){1,100}')", 'invalid matches argument'],
  ])('rejects %s', (_, source, expectedMessage) => {
    const { message } = createTestEnvironment().compile(source)
    expect(message.includes(expectedMessage), message.slice(0, 200)).toBe(true)
  })

  it.each([
    ['nested macros', nest(12, inner => `object.list.all(x, ${inner})`, 'true'), 'cost limit exceeded'],
    [
      'exponential list growth',
      nest(40, inner => `[${inner}].map(l, l + l)[0]`, '[1,2,3]'),
      'exceeds the Gatehouse limit',
    ],
    [
      'exponential string growth',
      nest(40, inner => `[${inner}].map(l, l + l)[0]`, "'abcdefghij'"),
      'cost limit exceeded',
    ],
    [
      'repeated comparisons of large lists',
      'object.list.all(x, object.list == object.list)',
      'cost limit exceeded',
    ],
  ])('aborts %s', (_, source, expectedMessage) => {
    expect(evaluateOn(createTestEnvironment().compile(source), largeObject).result).toMatchObject({
      message: expect.stringContaining(expectedMessage),
    })
  })

  it.each([
    ['backtracking-prone patterns', "object.text.matches('(a*)*(a|aa)*b')", false],
    ['a filter over a long list', 'object.list.filter(x, x % 2 == 0).size() == 50000', true],
    ['a long list of constants', `[${'1,'.repeat(49_000)}1].size() == 49001`, true],
    ['thousands of operands', `${'true && '.repeat(11_000)}true`, true],
  ])('evaluates %s', (_, source, expected) => {
    const compiled = createTestEnvironment().compile(source)
    expect(evaluateOn(compiled, largeObject, { costLimit: 10_000_000 }).result).toBe(expected)
  })

  it('treats Object.prototype names as ordinary keys', () => {
    const specialKeys = JSON.parse('{"__proto__": {"a": 1}, "constructor": 2}')
    const evaluate = (source: string) =>
      evaluateOn(createTestEnvironment().compile(source), specialKeys).result
    expect(evaluate('object.constructor == 2')).toBe(true)
    expect(evaluate('has(object.toString)')).toBe(false)
    expect(evaluate('object.__proto__.a == 1')).toBe(true)
  })
})
