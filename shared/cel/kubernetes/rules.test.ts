import { describe, expect, it } from 'vitest'
import type { CelError } from '../values/value.ts'
import { declareSchema, escapeName, RuleCompiler, readSchema, unescapeName } from './index.ts'

describe('field name escaping', () => {
  it.each([
    ['a-b', 'a__dash__b'],
    ['a.b', 'a__dot__b'],
    ['a/b', 'a__slash__b'],
    ['a__b', 'a__underscores__b'],
    ['namespace', '__namespace__'],
    ['namespaces', 'namespaces'],
  ])('round-trips %s as %s', (name, escaped) => {
    expect(escapeName(name)).toBe(escaped)
    expect(unescapeName(escaped)).toBe(name)
  })

  it.each(['', '1a', 'a b', 'é', 'a$'])('cannot escape %j', name => {
    expect(escapeName(name)).toBeNull()
  })

  it.each(['__unknown__', 'a__if__', '__namespace__x'])('cannot unescape %s', text => {
    expect(unescapeName(text)).toBeNull()
  })
})

function createCompiler(schema: unknown, hasOptionalOldSelf = false): RuleCompiler {
  return new RuleCompiler({ minor: 36, schema, isRoot: false, hasOptionalOldSelf })
}

function evaluate(compiler: RuleCompiler, expression: string, input: { self: unknown; oldSelf?: unknown }) {
  const rule = compiler.compileRule(expression)
  expect(rule?.error).toBeNull()
  return rule === null ? null : compiler.evaluate(rule, input).result
}

const integerObjectSchema = { type: 'object', properties: { i: { type: 'integer' } } }

describe('RuleCompiler', () => {
  it('requires a bool result and a string message', () => {
    const compiler = createCompiler(integerObjectSchema)
    expect(compiler.compileRule('self.i')?.error).toBe('cel expression must evaluate to a bool')
    expect(compiler.compileMessage('self.i')?.error).toBe('messageExpression must evaluate to a string')
    expect(compiler.compileMessage('self.unknown')?.error).toMatch(/^messageExpression compilation failed: /)
  })

  it('reports whether a rule uses oldSelf', () => {
    const compiler = createCompiler(integerObjectSchema)
    expect(compiler.compileRule('self.i > 1')?.usesOldSelf).toBe(false)
    expect(compiler.compileRule('[1].all(x, self.i > oldSelf.i)')?.usesOldSelf).toBe(true)
  })

  it('supports optionalOldSelf', () => {
    const compiler = createCompiler(integerObjectSchema, true)
    const mustIncrease = 'oldSelf.i.optMap(old, self.i > old).orValue(true)'
    expect(evaluate(compiler, mustIncrease, { self: { i: 1 } })).toBe(true)
    expect(evaluate(compiler, mustIncrease, { self: { i: 1 }, oldSelf: { i: 2 } })).toBe(false)
  })

  it('returns null for untyped schemas', () => {
    expect(createCompiler({ 'x-kubernetes-preserve-unknown-fields': true }).compileRule('true')).toBeNull()
    expect(createCompiler({ type: 'array', items: {} }).compileRule('true')).toBeNull()
  })

  it('returns an error for data that does not match the schema', () => {
    const compiler = createCompiler({ type: 'array', items: { type: 'string' } })
    const result = evaluate(compiler, "self == ['a']", { self: [null] })
    expect((result as CelError).message).toBe('invalid data, got null for schema with nullable=false')
    expect(evaluate(compiler, "self.exists(x, x == 'b')", { self: [null, 'b'] })).toBe(true)
  })
})

describe('schema parsing', () => {
  it('supports recursive schemas', () => {
    const tree = { type: 'object', properties: { child: { $ref: '#/tree' }, n: { type: 'integer' } } }
    const schema = readSchema({ $ref: '#/tree' }, () => tree)
    const declared = declareSchema(schema, 'Tree', false)
    expect([...(declared?.structs.get('Tree')?.keys() ?? [])]).toEqual(['child', 'n'])
    expect(declared?.structs.get('Tree.child')?.size).toBe(0)
  })

  it.each([null, 5, [], 'x', { type: 7, properties: 3, items: [], additionalProperties: true }])(
    'tolerates the malformed input %j',
    json => {
      expect(() => declareSchema(readSchema(json), 'T', true)).not.toThrow()
    },
  )

  it('does not overflow the stack on a deeply nested schema', () => {
    let deepSchema: unknown = { type: 'string' }
    for (let level = 0; level < 5000; level++) deepSchema = { type: 'array', items: deepSchema }
    expect(() => readSchema(deepSchema)).not.toThrow()
  })

  it('supports properties named __proto__ and constructor', () => {
    const schema = readSchema(
      JSON.parse(
        '{"type":"object","properties":{"__proto__":{"type":"string"},"constructor":{"type":"integer"}}}',
      ),
    )
    expect([...(schema.properties?.keys() ?? [])]).toEqual(['__proto__', 'constructor'])
  })
})
