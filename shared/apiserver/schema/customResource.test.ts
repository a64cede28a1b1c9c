import { describe, expect, it } from 'vitest'
import { createThing, createThingCrd, createThingKind } from '#test/support/admission/customKind.ts'
import { convertCustomResource, readCustomKind } from './crd.ts'
import { toErrorStatus } from './problem.ts'

const messagesOf = (outcome: {
  readonly errors: readonly { readonly message: string }[]
}): readonly string[] => outcome.errors.map(({ message }) => message)

describe('decoding a custom resource', () => {
  const customKind = createThingKind({
    defaulted: { type: 'string', default: 'd' },
    nested: { type: 'object', default: {}, properties: { deep: { type: 'integer', default: 1 } } },
    nullable: { type: 'string', nullable: true, default: 'd' },
    plain: { type: 'string' },
    schemaless: {
      type: 'object',
      'x-kubernetes-preserve-unknown-fields': true,
      properties: { a: { type: 'object', properties: {} } },
    },
    list: { type: 'array', items: { type: 'object', properties: { a: { type: 'string' } } } },
    embedded: {
      type: 'object',
      'x-kubernetes-embedded-resource': true,
      properties: { spec: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } },
    },
  })

  it.each([
    ['applies nested defaults', {}, { defaulted: 'd', nested: { deep: 1 }, nullable: 'd' }],
    [
      'treats a disallowed null as unset',
      { defaulted: null, plain: null },
      { defaulted: 'd', nested: { deep: 1 }, nullable: 'd' },
    ],
    [
      'keeps null in a nullable field',
      { nullable: null },
      { defaulted: 'd', nested: { deep: 1 }, nullable: null },
    ],
    [
      'honors x-kubernetes-preserve-unknown-fields',
      { schemaless: { b: 1, a: { c: 1 } } },
      { defaulted: 'd', nested: { deep: 1 }, nullable: 'd', schemaless: { b: 1, a: {} } },
    ],
  ])('%s', (_, spec, expected) => {
    expect(customKind.pruneAndDefault(createThing(spec)).object.spec).toEqual(expected)
  })

  it('drops unknown fields and reports them in order', () => {
    const { object, problems } = customKind.pruneAndDefault(
      createThing(
        {
          list: [{ a: 'x' }, { b: 1 }],
          foo: 1,
          embedded: { apiVersion: 'v1', kind: 'Pod', extra: 1, metadata: { name: 'a' } },
        },
        { foo: 1 },
      ),
    )
    expect(problems.map(({ message }) => message)).toEqual([
      'unknown field "metadata.foo"',
      'unknown field "spec.embedded.extra"',
      'unknown field "spec.foo"',
      'unknown field "spec.list[1].b"',
    ])
    expect(object).toMatchObject({
      metadata: { name: 't' },
      spec: { list: [{ a: 'x' }, {}], embedded: { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a' } } },
    })
    expect(object.metadata).not.toHaveProperty('foo')
  })

  it('applies defaults after a mutation but prunes only on storage', () => {
    const mutated = createThing({ plain: null, foo: 1, defaulted: null }, { labels: {}, foo: 1 })
    const defaulted = customKind.withDefaults(mutated)
    expect(defaulted.spec).toEqual({
      plain: null,
      foo: 1,
      defaulted: 'd',
      nested: { deep: 1 },
      nullable: 'd',
    })
    expect(defaulted.metadata).toEqual(mutated.metadata)
    const { object, problem } = customKind.roundTrip(defaulted)
    expect(problem).toBeUndefined()
    expect(object.spec).toEqual({ defaulted: 'd', nested: { deep: 1 }, nullable: 'd' })
    expect(object.metadata).toEqual({ name: 't', namespace: 'n' })
  })

  it('prunes with the storage version schema and reports unconvertible metadata', () => {
    const openSchema = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true }
    const narrowSchema = { type: 'object', properties: { spec: { type: 'object', properties: { a: {} } } } }
    const versions = [
      { name: 'v1', schema: { openAPIV3Schema: openSchema } },
      { name: 'v2', storage: true, schema: { openAPIV3Schema: narrowSchema } },
    ]
    const malformed = createThing({ a: 1, b: 1 }, { labels: { a: 1, b: 'x' }, annotations: { c: 'd' } })
    const expectedMetadata = { name: 't', namespace: 'n', annotations: { c: 'd' } }
    expect(customKind.roundTrip(malformed).object.metadata).toEqual(expectedMetadata)
    const twoVersionKind = readCustomKind(createThingCrd(openSchema, { versions }), 'v1')
    expect(twoVersionKind?.roundTrip(createThing({ a: 1, b: 1 })).object.spec).toEqual({ a: 1 })
    expect(twoVersionKind?.roundTrip(malformed).problem?.message).toBe(
      'json: cannot unmarshal number into Go struct field ObjectMeta.labels of type string',
    )
  })

  it('rejects mistyped metadata as a bad request', () => {
    const { problems } = customKind.pruneAndDefault(createThing({}, { labels: { a: 1 } }))
    expect(
      toErrorStatus(problems, { group: 'example.com', version: 'v1', kind: 'Thing', name: 't' }),
    ).toEqual({
      code: 400,
      reason: 'BadRequest',
      message:
        'Thing in version "v1" cannot be handled as a Thing: json: cannot unmarshal number into Go struct field ObjectMeta.labels of type string',
    })
  })
})

describe('checking a custom resource against its schema', () => {
  it.each([
    [
      { type: 'integer' },
      'x',
      'spec.a: Invalid value: "string": spec.a in body must be of type integer: "string"',
    ],
    [{ type: 'string', enum: ['x', 'y'] }, 'z', 'spec.a: Unsupported value: "z": supported values: "x", "y"'],
    [
      { type: 'integer', minimum: 2 },
      1,
      'spec.a: Invalid value: 1: spec.a in body should be greater than or equal to 2',
    ],
    [
      { type: 'integer', maximum: 2, exclusiveMaximum: true },
      2,
      'spec.a: Invalid value: 2: spec.a in body should be less than 2',
    ],
    [
      { type: 'integer', multipleOf: 2 },
      3,
      'spec.a: Invalid value: 3: spec.a in body should be a multiple of 2',
    ],
    [
      { type: 'integer', format: 'int32' },
      2 ** 40,
      '<nil>: Invalid value: "": Checked value must be of type integer with format int32 in spec.a',
    ],
    [
      { type: 'string', pattern: '^a$' },
      'b',
      'spec.a: Invalid value: "b": spec.a in body should match \'^a$\'',
    ],
    [
      { type: 'string', minLength: 2 },
      'b',
      'spec.a: Invalid value: "b": spec.a in body should be at least 2 chars long',
    ],
    [{ type: 'string', maxLength: 2 }, 'abc', 'spec.a: Too long: may not be more than 2 bytes'],
    [
      { type: 'string', format: 'date-time' },
      'x',
      'spec.a: Invalid value: "x": spec.a in body must be of type date-time: "x"',
    ],
    [
      { type: 'array', maxItems: 1, items: { type: 'string' } },
      ['a', 'b'],
      'spec.a: Too many: 2: must have at most 1 item',
    ],
    [
      { type: 'array', uniqueItems: true, items: { type: 'string' } },
      ['a', 'a'],
      'spec.a: Invalid value: "": spec.a in body shouldn\'t contain duplicates',
    ],
    [
      { type: 'array', 'x-kubernetes-list-type': 'set', items: { type: 'string' } },
      ['a', 'a'],
      'spec.a[1]: Duplicate value: "a"',
    ],
    [
      {
        type: 'array',
        'x-kubernetes-list-type': 'map',
        'x-kubernetes-list-map-keys': ['k'],
        items: { type: 'object', properties: { k: { type: 'string' } } },
      },
      [{ k: 'a' }, { k: 'a' }],
      'spec.a[1]: Duplicate value: {"k":"a"}',
    ],
    [
      { type: 'object', required: ['b'], properties: { b: { type: 'string' } } },
      {},
      'spec.a.b: Required value',
    ],
    [
      { 'x-kubernetes-int-or-string': true },
      true,
      'spec.a: Invalid value: "boolean": spec.a in body must be of type integer,string: "boolean"',
    ],
    [
      { type: 'string', not: { enum: ['a'] } },
      'a',
      '<nil>: Invalid value: "": "spec.a" must not validate the schema (not)',
    ],
    [
      { type: 'string', oneOf: [{ minLength: 1 }, { maxLength: 9 }] },
      'a',
      '<nil>: Invalid value: "": "spec.a" must validate one and only one schema (oneOf). Found 2 valid alternatives',
    ],
  ])('the schema %j rejects the value %j', (schema, value, message) => {
    expect(messagesOf(createThingKind({ a: schema }).validate(createThing({ a: value }), null))).toEqual([
      message,
    ])
  })

  it.each([
    [{ name: 'A' }, /^metadata\.name: Invalid value: "A": a lowercase RFC 1123 subdomain must consist of/],
    [{ namespace: '' }, /^metadata\.namespace: Required value$/],
    [{ labels: { a: 'x y' } }, /^metadata\.labels: Invalid value: "x y": a valid label must be/],
    [
      { annotations: { 'a/b/c': '' } },
      /^metadata\.annotations: Invalid value: "a\/b\/c": a valid label key must consist of/,
    ],
    [{ finalizers: ['x y'] }, /^metadata\.finalizers: Invalid value: "x y": name part must consist of/],
    [
      { ownerReferences: [{ apiVersion: 'v1', kind: 'A', name: 'a' }] },
      /^metadata\.ownerReferences\.uid: Invalid value: "": must not be empty$/,
    ],
  ])('rejects metadata %j', (metadata, message) => {
    expect(messagesOf(createThingKind({}).validate(createThing({}, metadata), null))).toEqual([
      expect.stringMatching(message),
    ])
  })

  it('accepts an invalid value that is unchanged', () => {
    const customKind = createThingKind({ a: { type: 'integer', maximum: 5 }, b: { type: 'string' } })
    const old = createThing({ a: 9, b: 'x' })
    expect(messagesOf(customKind.validate(createThing({ a: 9, b: 'y' }), old))).toEqual([])
    expect(messagesOf(customKind.validate(createThing({ a: 8, b: 'x' }), old))).toHaveLength(1)
  })

  it('combines all errors into one status', () => {
    const { errors } = createThingKind({ a: { type: 'integer' } }, { required: ['b'] }).validate(
      createThing({ a: 'x' }),
      null,
    )
    expect(toErrorStatus(errors, { group: 'example.com', version: 'v1', kind: 'Thing', name: 't' })).toEqual({
      code: 422,
      reason: 'Invalid',
      message:
        'Thing.example.com "t" is invalid: [spec.a: Invalid value: "string": spec.a in body must be of type integer: "string", spec.b: Required value]',
      causes: [
        {
          reason: 'FieldValueTypeInvalid',
          message: 'Invalid value: "string": spec.a in body must be of type integer: "string"',
          field: 'spec.a',
        },
        { reason: 'FieldValueRequired', message: 'Required value', field: 'spec.b' },
      ],
    })
  })
})

describe('CEL validation rules', () => {
  const rule = (rule: string, overrides: object = {}): object => ({
    'x-kubernetes-validations': [{ rule, ...overrides }],
  })
  const setSchema = { type: 'array', 'x-kubernetes-list-type': 'set', items: { type: 'string' } }

  it.each([
    [
      'sets are equal in any order',
      createThingKind({ a: setSchema, b: setSchema }, rule('self.a == self.b')),
      { a: ['x', 'y'], b: ['y', 'x'] },
      [],
    ],
    [
      'sets with different elements are not equal',
      createThingKind({ a: setSchema, b: setSchema }, rule('self.a == self.b')),
      { a: ['x', 'y'], b: ['x', 'z'] },
      ['spec: Invalid value: failed rule: self.a == self.b'],
    ],
    [
      'has() is false for null',
      createThingKind({ s: { type: 'string', nullable: true } }, rule('!has(self.s)')),
      { s: null },
      [],
    ],
    [
      'has() is true for a string',
      createThingKind({ s: { type: 'string', nullable: true } }, rule('!has(self.s)')),
      { s: 'x' },
      ['spec: Invalid value: failed rule: !has(self.s)'],
    ],
    [
      'includes a scalar value in the message',
      createThingKind({ x: { type: 'integer', ...rule('self < 5') } }),
      { x: 8 },
      ['spec.x: Invalid value: 8: failed rule: self < 5'],
    ],
    [
      'uses messageExpression, reason and fieldPath',
      createThingKind(
        { x: { type: 'integer' } },
        rule('self.x < 5', {
          message: 'm',
          messageExpression: '"x is " + string(self.x)',
          reason: 'FieldValueForbidden',
          fieldPath: '.x',
        }),
      ),
      { x: 8 },
      ['spec.x: Forbidden: x is 8'],
    ],
    [
      'falls back to message if messageExpression returns a line break',
      createThingKind(
        { x: { type: 'integer' } },
        rule('self.x < 5', { message: 'm', messageExpression: '"a\\nb"' }),
      ),
      { x: 8 },
      ['spec: Invalid value: m'],
    ],
    [
      'reports evaluation errors',
      createThingKind({ x: { type: 'array', items: { type: 'integer' } } }, rule('self.x[3] == 1')),
      { x: [1] },
      ['spec: Invalid value: "object": index out of bounds: 3 evaluating rule: self.x[3] == 1'],
    ],
  ])('%s', (_, customKind, spec, errors) => {
    expect(messagesOf(customKind.validateRules(createThing(spec), null))).toEqual(errors)
  })

  it('runs oldSelf rules only on update', () => {
    const customKind = createThingKind({ v: { type: 'integer' } }, rule('self.v >= oldSelf.v'))
    const old = createThing({ v: 5 })
    expect(messagesOf(customKind.validateRules(createThing({ v: 1 }), null))).toEqual([])
    expect(messagesOf(customKind.validateRules(createThing({ v: 4 }), old))).toHaveLength(1)
    expect(messagesOf(customKind.validateRules(createThing({ v: 5 }), old))).toEqual([])
  })

  it('runs optionalOldSelf rules on create too', () => {
    const customKind = createThingKind(
      { v: { type: 'integer' } },
      rule('oldSelf.hasValue() || self.v == 1', { optionalOldSelf: true }),
    )
    expect(messagesOf(customKind.validateRules(createThing({ v: 2 }), null))).toHaveLength(1)
    expect(messagesOf(customKind.validateRules(createThing({ v: 2 }), createThing({ v: 5 })))).toEqual([])
  })

  it('downgrades failures in unchanged values to warnings', () => {
    const fieldRuleKind = createThingKind({
      x: { type: 'integer', ...rule('self < 5') },
      o: { type: 'string' },
    })
    const specRuleKind = createThingKind(
      { x: { type: 'integer' }, o: { type: 'string' } },
      rule('self.x < 5'),
    )
    const old = createThing({ x: 9, o: 'a' })
    const siblingChanged = createThing({ x: 9, o: 'b' })
    const labeled = createThing({ x: 9, o: 'a' }, { labels: { a: 'b' } })
    expect(fieldRuleKind.validateRules(siblingChanged, old)).toEqual({
      errors: [],
      warnings: ['spec.x: Invalid value: 9: failed rule: self < 5'],
    })
    expect(messagesOf(fieldRuleKind.validateRules(createThing({ x: 8, o: 'b' }), old))).toHaveLength(1)
    expect(messagesOf(specRuleKind.validateRules(siblingChanged, old))).toHaveLength(1)
    expect(specRuleKind.validateRules(labeled, old)).toEqual({
      errors: [],
      warnings: ['spec: Invalid value: failed rule: self.x < 5'],
    })
  })

  it.each([
    [34, 'spec.x: Invalid value: "integer": failed rule: self < 5'],
    [35, 'spec.x: Invalid value: 8: failed rule: self < 5'],
  ])('uses the message format of Kubernetes 1.%d', (minor, message) => {
    const properties = { x: { type: 'integer', ...rule('self < 5') } }
    const schema = { type: 'object', properties: { spec: { type: 'object', properties } } }
    const customKind = readCustomKind(createThingCrd(schema), 'v1', { minor })
    expect(messagesOf(customKind?.validateRules(createThing({ x: 8 }), null) ?? { errors: [] })).toEqual([
      message,
    ])
  })

  it('never ratchets root rules', () => {
    const schema = {
      type: 'object',
      properties: { spec: { type: 'object', properties: { x: { type: 'integer' } } } },
      ...rule('self.spec.x < 5'),
    }
    const customKind = readCustomKind(createThingCrd(schema), 'v1')
    const outcome = customKind?.validateRules(
      createThing({ x: 9 }, { labels: { a: 'b' } }),
      createThing({ x: 9 }),
    )
    expect(outcome?.errors.map(({ message }) => message)).toEqual([
      '<nil>: Invalid value: failed rule: self.spec.x < 5',
    ])
  })

  it('stops when the cost budget is exhausted', () => {
    const longStringSchema = { type: 'string', maxLength: 8000 }
    const rules = Array.from({ length: 30 }, () => ({ rule: 'self.s.contains(self.s + "y")' }))
    const customKind = createThingKind({ s: longStringSchema }, { 'x-kubernetes-validations': rules })
    const errors = messagesOf(customKind.validateRules(createThing({ s: 'x'.repeat(8000) }), null))
    expect(errors.at(-1)).toBe(
      'spec: Invalid value: "object": validation failed due to running out of cost budget, no further validation rules will be run',
    )
    expect(errors.length).toBeLessThan(30)
  })

  it('skips rules if the object has schema errors', () => {
    const customKind = createThingKind({ a: { type: 'integer' } }, rule('self.a < 5'))
    expect(messagesOf(customKind.validateAll(createThing({ a: 'x' }), null)).at(-1)).toBe(
      '<nil>: Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete validation',
    )
  })
})

describe('preparing a write', () => {
  const customKind = createThingKind({ a: { type: 'integer' } })
  const old = {
    ...createThing({ a: 1 }, { uid: 'u', generation: 4, creationTimestamp: '2026-01-01T00:00:00Z' }),
    status: { ready: true },
  }

  it('preserves the status on an object update', () => {
    const prepared = customKind.prepare({ ...createThing({ a: 2 }), status: { ready: false } }, old, '')
    expect(prepared).toMatchObject({
      spec: { a: 2 },
      status: { ready: true },
      metadata: { uid: 'u', generation: 5 },
    })
  })

  it('changes only the status on a status update', () => {
    const prepared = customKind.prepare(
      { ...createThing({ a: 2 }, { labels: { x: 'y' } }), status: { ready: false } },
      old,
      'status',
    )
    expect(prepared).toEqual({ ...old, status: { ready: false } })
  })

  it('clears the status and sets generation 1 on create', () => {
    const prepared = customKind.prepare({ ...createThing({ a: 2 }), status: { ready: true } }, null, '')
    expect(prepared).not.toHaveProperty('status')
    expect(prepared.metadata).toMatchObject({ generation: 1 })
  })
})

describe('version conversion', () => {
  const createTwoVersionCrd = (strategy: string): object =>
    createThingCrd({}, { versions: [{ name: 'v1' }, { name: 'v2' }], conversion: { strategy } })

  it('changes only apiVersion unless a webhook is required', () => {
    const noConversionKind = readCustomKind(createTwoVersionCrd('None'), 'v1')
    const webhookKind = readCustomKind(createTwoVersionCrd('Webhook'), 'v1')
    if (noConversionKind === null || webhookKind === null) throw new Error('CRD has no version v1')
    expect(convertCustomResource(noConversionKind, createThing({}), 'v2')).toMatchObject({
      apiVersion: 'example.com/v2',
      kind: 'Thing',
    })
    expect(convertCustomResource(webhookKind, createThing({}), 'v2')).toBeNull()
    expect(convertCustomResource(noConversionKind, createThing({}), 'v3')).toBeNull()
  })

  it.each([
    [{}],
    [{ spec: null }],
    [{ spec: { versions: 'x' } }],
    [{ spec: { versions: [null, { name: 5 }] } }],
    [createTwoVersionCrd('None')],
  ])('returns null for a version that is missing from %j', crd => {
    expect(readCustomKind(crd, 'v9')).toBeNull()
  })
})
