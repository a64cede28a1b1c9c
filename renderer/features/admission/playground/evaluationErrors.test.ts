import { describe, expect, it } from 'vitest'
import { describeIssue } from '#shared/policy/authoring/issues.ts'
import { formatEvaluationError } from './evaluationErrors.ts'

const eofMessage = "Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', NUM_FLOAT}"

describe('compile errors', () => {
  it.each([
    ['foo(', eofMessage, "Unexpected end of expression: missing ')'."],
    ["[1, '(', ", eofMessage, "Unexpected end of expression: missing ']'."],
    ['a +', eofMessage, 'Unexpected end of expression.'],
    ['a b', "Syntax error: extraneous input 'b'", "Syntax error: extraneous input 'b'"],
  ])('describes the syntax error in %j', (source, message, expected) => {
    expect(describeIssue(message, source)).toBe(expected)
  })
})

describe('evaluation errors', () => {
  const schema = { root: 'a', schemas: { a: { properties: { replicas: {}, selector: {} } }, b: null } }
  const expressionWithoutParts = { source: 'x', parts: [] }

  it.each([
    ['replicaz', 'no such key: replicaz. Did you mean replicas?'],
    ['template', 'no such key: template'],
  ])('formats the error for the missing key %j as %j', (key, expected) => {
    expect(formatEvaluationError(`no such key: ${key}`, expressionWithoutParts, schema)).toBe(expected)
    expect(formatEvaluationError(`no such key: ${key}`, expressionWithoutParts, null)).toBe(
      `no such key: ${key}`,
    )
  })

  it('reports the operand types when no overload matches', () => {
    const source = 'object.metadata.name + 1 == 2'
    const message = 'no such overload'
    // The source range of each subexpression, with its value or error as `text`.
    const parts = [
      { start: 0, end: source.length, text: message },
      { start: 0, end: 24, text: message },
      { start: 0, end: 20, text: '"web"' },
      { start: 0, end: 15, text: '{…}' },
      { start: 23, end: 24, text: '1' },
    ]
    const rawMessage = `expression '${source}' resulted in error: ${message}`
    expect(formatEvaluationError(rawMessage, { source, parts }, null)).toBe('no such overload: string + int')
    expect(formatEvaluationError(message, expressionWithoutParts, null)).toBe(message)
  })
})
