import { describe, expect, it } from 'vitest'
import type { JsonObject } from '#shared/kube/index.ts'
import { createThing, createThingCrd, createThingKind } from '#test/support/admission/customKind.ts'
import { reportBudget } from '#test/support/budget.ts'
import { validateBuiltInSchema } from './builtIn.ts'
import { readCustomKind } from './crd.ts'
import { matchesFormat } from './formats.ts'

const createNested = (levels: number, leaf: unknown): unknown => {
  let value = leaf
  for (let level = 0; level < levels; level += 1) value = level % 2 === 0 ? [value] : { a: value }
  return value
}

describe('untrusted cluster data', () => {
  const malformedSchemas: readonly unknown[] = [
    null,
    'x',
    [],
    {
      type: ['object'],
      properties: 5,
      required: [1, null],
      items: 'x',
      additionalProperties: 'x',
      enum: 'x',
    },
    {
      type: 'object',
      properties: { spec: null, metadata: { properties: { name: 5 } } },
      'x-kubernetes-validations': [null, {}, { rule: 5 }],
    },
    {
      properties: JSON.parse(
        '{"__proto__":{"default":{"polluted":true}},"constructor":{"type":"string","default":"x"}}',
      ),
    },
    {
      type: 'object',
      allOf: [null, 5, { $ref: '#/definitions/x' }],
      anyOf: {},
      oneOf: 'x',
      not: [],
      pattern: '(',
      multipleOf: 0,
    },
    {
      type: 'object',
      properties: {
        spec: { type: 'string', pattern: '(', 'x-kubernetes-validations': [{ rule: 'self.(' }] },
      },
    },
    {
      type: 'array',
      items: { type: 'array' },
      'x-kubernetes-list-type': 'map',
      'x-kubernetes-list-map-keys': [1, {}],
    },
  ]
  const malformedObjects: readonly unknown[] = [
    {},
    { metadata: 'x', spec: 'x' },
    {
      metadata: {
        name: 5,
        labels: [],
        annotations: { a: {} },
        ownerReferences: [null, 5],
        managedFields: [{}],
        finalizers: {},
      },
    },
    JSON.parse(
      '{"__proto__":{"polluted":true},"spec":{"__proto__":[],"constructor":{"prototype":{"polluted":true}}},"metadata":{"__proto__":1}}',
    ),
    { spec: [null, [undefined], { a: Number.NaN, b: Number.POSITIVE_INFINITY, c: 2 ** 70 }] },
    { spec: createNested(5000, 'x'), status: createNested(5000, null) },
  ]

  it.each(malformedSchemas.map((schema, index) => [index, schema] as const))(
    'does not throw on malformed CRD schema %d',
    (_, schema) => {
      const customKind = readCustomKind(createThingCrd(schema), 'v1')
      for (const object of malformedObjects as readonly JsonObject[])
        for (const old of [null, ...(malformedObjects as readonly JsonObject[])]) {
          const decoded = customKind?.pruneAndDefault(object)
          if (customKind !== null) expect(customKind.roundTrip(customKind.withDefaults(object))).toBeDefined()
          for (const subresource of ['', 'status']) {
            const prepared = customKind?.prepare(decoded?.object ?? object, old, subresource)
            expect(
              customKind?.validateAll(
                { ...prepared, apiVersion: 'example.com/v1', kind: 'Thing' },
                old,
                subresource,
              ),
            ).toBeDefined()
          }
        }
      expect(({} as { polluted?: unknown }).polluted).toBeUndefined()
      expect(
        validateBuiltInSchema({ root: 'a', schemas: { a: schema } }, malformedObjects[4] as JsonObject, {
          isUpdate: false,
        }),
      ).toBeInstanceOf(Array)
    },
  )

  it.each([
    'date',
    'duration',
    'email',
    'hostname',
    'uri',
    'cidr',
    'ipv6',
    'byte',
    'creditcard',
    'isbn',
    'mac',
    'rgbcolor',
  ])('checks a long text against format %s without overflowing the stack', format => {
    const start = performance.now()
    for (const part of ['1', '1 ', 'a', 'a.', ':', '/', '-', '1:', 'rgb(1,'])
      expect(() => matchesFormat(format, `${part.repeat(100_000)}!`)).not.toThrow()
    reportBudget('schema.long-text', performance.now() - start, 'ms', 5000)
  })

  it('rejects very long names and labels', () => {
    const name = `${'a.'.repeat(100_000)}!`
    const start = performance.now()
    expect(
      createThingKind({}).validate(createThing({}, { name, labels: { [name]: name } }), null).errors.length,
    ).toBeGreaterThan(3)
    reportBudget('schema.long-name', performance.now() - start, 'ms', 3000)
  })
})
