import { describe, expect, it } from 'vitest'
import type { Fields } from '#shared/kube/index.ts'
import { validateCrd } from './problems.ts'

/** Kubernetes 1.36. */
const minorVersion = 36

const schemaWithRule = (rule: object, fieldSchema: object = { type: 'integer' }) => ({
  type: 'object',
  properties: {
    spec: { type: 'object', properties: { x: { ...fieldSchema, 'x-kubernetes-validations': [rule] } } },
  },
})
const createCrd = (...schemas: readonly object[]) => ({
  metadata: { name: 'things.example.com' },
  spec: {
    group: 'example.com',
    scope: 'Cluster',
    names: { kind: 'Thing', plural: 'things' },
    versions: schemas.map((schema, index) => ({
      name: `v${index}`,
      served: true,
      storage: index === 0,
      schema: { openAPIV3Schema: schema },
    })),
  },
})
const invalidFields = (object: Fields, old: Fields | null = null) =>
  validateCrd(object, minorVersion, old).map(({ field }) => field)

describe('CRD validation rules', () => {
  it('accepts rules that compile', () => {
    expect(validateCrd(createCrd(schemaWithRule({ rule: 'self > 1' })), minorVersion)).toEqual([])
  })

  it("reports the API server's message for a rule that does not compile", () => {
    const [problem] = validateCrd(createCrd(schemaWithRule({ rule: 'self == null' })), minorVersion)
    expect(problem?.message).toBe(
      'spec.validation.openAPIV3Schema.properties[spec].properties[x].x-kubernetes-validations[0].rule: Invalid value: {"Rule":"self == null","Message":"","MessageExpression":"","Reason":null,"FieldPath":"","OptionalOldSelf":null}: compilation failed: ERROR: <input>:1:6: found no matching overload for \'_==_\' applied to \'(int, null)\'\n | self == null\n | .....^',
    )
  })

  it('includes the version in the field path if schemas differ', () => {
    const twoVersions = createCrd(schemaWithRule({ rule: 'self > 1' }), schemaWithRule({ rule: 'self.y' }))
    expect(invalidFields(twoVersions)).toEqual([
      'spec.versions[1].schema.openAPIV3Schema.properties[spec].properties[x].x-kubernetes-validations[0].rule',
    ])
  })

  it('rejects a non-string messageExpression', () => {
    const [field] = invalidFields(createCrd(schemaWithRule({ rule: 'self > 1', messageExpression: 'self' })))
    expect(field).toMatch(/messageExpression$/)
  })

  it('checks rules in items and additionalProperties', () => {
    const rules = { 'x-kubernetes-validations': [{ rule: '1' }] }
    const schema = {
      type: 'object',
      properties: {
        list: { type: 'array', items: { type: 'string', ...rules } },
        map: { type: 'object', additionalProperties: { type: 'string', ...rules } },
      },
    }
    expect(invalidFields(createCrd(schema))).toHaveLength(2)
  })

  it.each([{}, { spec: null }, { spec: { versions: [null, 1, { schema: [] }] } }])(
    'rejects the malformed CRD %j',
    object => expect(validateCrd(object, minorVersion)).not.toEqual([]),
  )
})

it('requires the CRD name to be plural.group', () => {
  const { spec } = createCrd({ type: 'object' })
  const getMessages = (name: string) =>
    validateCrd({ metadata: { name }, spec }, minorVersion).map(({ message }) => message)
  expect(getMessages('things.example.com')).toEqual([])
  expect(getMessages('other.example.com')).toEqual([
    'metadata.name: Invalid value: "other.example.com": must be spec.names.plural+"."+spec.group',
  ])
})

it('rejects an unsupported reason', () => {
  const invalid = createCrd(schemaWithRule({ rule: 'self > 1', reason: 'Because' }))
  expect(validateCrd(invalid, minorVersion).map(({ message }) => message)).toEqual([
    'spec.validation.openAPIV3Schema.properties[spec].properties[x].x-kubernetes-validations[0].reason: Unsupported value: "Because": supported values: "FieldValueDuplicate", "FieldValueForbidden", "FieldValueInvalid", "FieldValueRequired"',
  ])
})

const withField = (x: object) => createCrd({ type: 'object', properties: { x } })
const withSpec = (crd: ReturnType<typeof createCrd>, spec: object) => ({
  ...crd,
  spec: { ...crd.spec, ...spec },
})
const fieldPath = 'spec.validation.openAPIV3Schema.properties[x]'
const plain = createCrd({ type: 'object' })

it.each([
  ['type', {}],
  ['items', { type: 'array' }],
  ['$ref', { $ref: 'a' }],
  ['pattern', { type: 'string', pattern: '(?=a)' }],
  ['anyOf[0].type', { type: 'string', anyOf: [{ type: 'string' }] }],
  ['default', { type: 'integer', maximum: 1, default: 2 }],
  ['default', { type: 'integer', default: 2, 'x-kubernetes-validations': [{ rule: 'self < 2' }] }],
  [
    'x-kubernetes-validations[0].messageExpression',
    {
      type: 'string',
      'x-kubernetes-validations': [{ rule: 'true', messageExpression: "self.matches(self) ? 'a' : 'b'" }],
    },
  ],
])('rejects %s in the schema %j', (field, schema) => {
  expect(invalidFields(withField(schema))[0]).toBe(`${fieldPath}.${field}`)
})

it.each([null, { labels: null }])('accepts a default with the embedded metadata %j', metadata => {
  const schema = {
    type: 'object',
    'x-kubernetes-embedded-resource': true,
    properties: { metadata: { type: 'object', properties: { labels: { type: 'object' } } } },
    default: { apiVersion: 'v1', kind: 'Pod', metadata },
  }
  expect(invalidFields(withField(schema))).toEqual([])
})

it.each([false, 1, 'a'])('ignores items: %j in a branch of an int-or-string', items => {
  const anyOf = [{ type: 'integer' }, { type: 'string', items }]
  expect(invalidFields(withField({ 'x-kubernetes-int-or-string': true, anyOf }))).toEqual([])
})

it('reports a field that cannot be decoded', () => {
  expect(validateCrd(withField({ type: 'string', required: true }), minorVersion)).toMatchObject([
    { stage: 'decode', message: expect.stringContaining('cannot unmarshal bool') },
  ])
})

it.each([500, 20_000])('does not throw on a schema with %i levels', depth => {
  let schema: object = {}
  for (let level = 0; level < depth; level++) schema = { type: 'array', items: schema }
  expect(invalidFields(withField(schema))).not.toEqual([])
})

describe('CRD updates', () => {
  it('treats a stored CRD without status as established and stored in its storage version', () => {
    const versions = [{ ...plain.spec.versions[0], name: 'v2' }]
    expect(invalidFields(withSpec(plain, { versions, scope: 'Namespaced' }), plain)).toEqual([
      'spec.scope',
      'status.storedVersions[0]',
    ])
  })

  it('ignores the status of the manifest', () => {
    const withStatus = { ...plain, status: { storedVersions: ['v0', 'v9'] } }
    expect(invalidFields(withStatus, plain)).toEqual([])
    expect(invalidFields(plain, withStatus)).toEqual(['status.storedVersions[1]'])
  })

  it('allows a new scope until the CRD is established', () => {
    const status = { conditions: [{ type: 'Established', status: 'False' }] }
    expect(invalidFields(withSpec(plain, { scope: 'Namespaced' }), { ...plain, status })).toEqual([])
  })

  const set = { type: 'array', 'x-kubernetes-list-type': 'set' }
  const conversion = (version: string, caBundle: string) => ({
    strategy: 'Webhook',
    webhook: { conversionReviewVersions: [version], clientConfig: { url: 'https://a.test', caBundle } },
  })

  it.each([
    ['an unknown type', withField({ type: 'int' })],
    ['an unpruned default', withField({ type: 'object', default: { kind: 'a' } })],
    ['a set of granular objects', withField({ ...set, items: { type: 'object' } })],
    ['a set of nullable items', withField({ ...set, items: { type: 'string', nullable: true } })],
    [
      'an expensive rule',
      createCrd(schemaWithRule({ rule: 'self.contains(self)' }, { type: 'string', maxLength: 10_000 })),
    ],
    ['a non-structural schema', withSpec(withField({}), { preserveUnknownFields: true })],
    [
      'no schema',
      withSpec(plain, { preserveUnknownFields: true, versions: [{ name: 'v0', storage: true }] }),
    ],
    ['an unknown review version', withSpec(plain, { conversion: conversion('v9', '') })],
    ['a placeholder CA', withSpec(plain, { conversion: conversion('v1', 'Cg==') })],
  ])('allows %s only if the stored CRD has the same mistake', (_, crd) => {
    expect(invalidFields(crd, plain)).not.toEqual([])
    expect(invalidFields(crd, crd)).toEqual([])
  })
})
