import { describe, expect, it } from 'vitest'
import { wholeTextLocation } from '#renderer/components/cel/locations.ts'
import type { EvaluatedExpression } from '#shared/ipc/index.ts'
import {
  findSubexpressionAt,
  formatLineHints,
  getIssueMarks,
  getLineHints,
  getSubexpressions,
} from './hints.ts'

const source = "object.spec.replicas < 5 &&\n  object.metadata.name != 'x'"
const subexpression = (snippet: string, text: string) => {
  const start = source.indexOf(snippet)
  return { start, end: start + snippet.length, text }
}
const expression: EvaluatedExpression = {
  field: 'expression',
  source,
  type: 'bool',
  result: { type: 'value', text: 'true' },
  cost: 5,
  explanation: source,
  parts: [
    { start: 0, end: source.length, text: 'true' },
    subexpression('object.spec.replicas < 5', 'true'),
    subexpression('object', '{…}'),
    subexpression('object.spec', '{…}'),
    subexpression('object.spec.replicas', '3'),
    subexpression('object.metadata.name', `"${'x'.repeat(100)}"`),
  ],
  issues: [],
}
const location = wholeTextLocation(source)

it('omits line hints for errors and flags the failing subexpression', () => {
  const failing: EvaluatedExpression = {
    ...expression,
    source: 'object.spec.x > 1',
    result: { type: 'error', message: "expression 'object.spec.x > 1' resulted in error: no such key: x" },
    parts: [
      { start: 0, end: 13, text: 'no such key: x' },
      { start: 0, end: 6, text: '{…}' },
    ],
  }
  const failingLocation = wholeTextLocation(failing.source)
  expect(getLineHints(failing, failingLocation)).toEqual([])
  expect(getSubexpressions(failing, failingLocation).map(({ isError }) => isError)).toEqual([true, false])
})

describe('value hints', () => {
  it('shows the truncated value of the longest path at the end of each line', () => {
    const lines = [...formatLineHints(source, getLineHints(expression, location))]
    expect(lines[0]).toEqual([source.indexOf('\n'), 'object.spec.replicas = 3'])
    expect(lines[1]?.[0]).toBe(source.length)
    expect(lines[1]?.[1]).toMatch(/^object\.metadata\.name = "x+…$/)
  })

  it.each([
    ['replicas', '3'],
    ['< 5', 'true'],
    ['&&', 'true'],
  ])('resolves %j to the value of the smallest enclosing subexpression: %s', (snippet, value) => {
    expect(
      findSubexpressionAt(getSubexpressions(expression, location), source.indexOf(snippet) + 1)?.value,
    ).toBe(value)
  })

  it('shows no values after the text has changed', () => {
    const changedLocation = wholeTextLocation(`${source} `)
    expect(getLineHints(expression, changedLocation)).toEqual([])
    expect(getSubexpressions(expression, changedLocation)).toEqual([])
  })
})

describe('issue marks', () => {
  const marksAt = (offset: number) =>
    getIssueMarks({ ...expression, issues: [{ message: 'invalid', line: 1, column: 1, offset }] }, location)

  it("marks from the issue's offset to the end of the token", () => {
    for (const token of ['.replicas', '&&', '!=', '<']) {
      const [mark] = marksAt(source.indexOf(token))
      expect(source.slice(mark?.start, mark?.end)).toBe(token)
    }
  })

  it('marks an issue at the end of the text and skips one without an offset', () => {
    expect(marksAt(source.length)[0]?.start).toBe(source.length - 1)
    expect(marksAt(-1)).toEqual([])
  })
})
