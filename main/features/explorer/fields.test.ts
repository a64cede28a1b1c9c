import { describe, expect, it } from 'vitest'
import type { KindSchema } from '#shared/ipc/index.ts'
import { diffSchemas, getFieldDetails, getFieldVersion, searchFields, walkFields } from './fields.ts'

const reference = (name: string) => ({ $ref: `#/components/schemas/${name}` })

const createSchema = (extraFields: Record<string, unknown> = {}): KindSchema => ({
  root: 'x.Thing',
  schemas: {
    'x.Thing': {
      type: 'object',
      required: ['spec'],
      properties: {
        spec: { allOf: [reference('x.Spec')], default: {}, description: 'The desired state.' },
      },
    },
    'x.Spec': {
      type: 'object',
      required: ['mode'],
      properties: {
        mode: { type: 'string', enum: ['a', 'b'], default: 'a' },
        size: {
          type: 'integer',
          format: 'int32',
          minimum: 1,
          'x-kubernetes-validations': [{ rule: 'self > 0', message: 'too small' }],
        },
        parts: {
          type: 'array',
          items: { allOf: [reference('x.Part')], default: {} },
          'x-kubernetes-list-type': 'map',
          'x-kubernetes-list-map-keys': ['name'],
        },
        labels: { type: 'object', additionalProperties: { type: 'string' } },
        nested: reference('x.Spec'),
        port: { 'x-kubernetes-int-or-string': true },
        ...extraFields,
      },
    },
    'x.Part': {
      type: 'object',
      properties: { name: { type: 'string', description: 'Identifies the item.' } },
    },
  },
})

describe('getFieldDetails', () => {
  it('returns the type, default, enum values, constraints and rules', () => {
    const { field, fields } = getFieldDetails(createSchema(), ['spec'])
    expect(field).toMatchObject({
      type: 'Spec',
      isRequired: true,
      defaultValue: '{}',
      documentation: 'The desired state.',
    })
    const findField = (name: string) => fields.find(child => child.name === name)
    expect(findField('mode')).toMatchObject({
      type: 'string',
      isRequired: true,
      choices: ['a', 'b'],
      defaultValue: '"a"',
    })
    expect(findField('size')).toMatchObject({
      constraints: ['at least 1'],
      rules: [{ rule: 'self > 0', message: 'too small' }],
    })
    expect(findField('parts')).toMatchObject({
      type: 'list of Part',
      listType: 'map',
      listKeys: ['name'],
      hasFields: true,
    })
    expect(findField('labels')?.type).toBe('map of string')
    expect(findField('port')?.type).toBe('integer or string')
  })

  it("finds a list item's field with or without the [] path segment", () => {
    expect(getFieldDetails(createSchema(), ['spec', 'parts', 'name']).field.documentation).toBe(
      'Identifies the item.',
    )
    expect(getFieldDetails(createSchema(), ['spec', 'parts', '[]', 'name']).field.documentation).toBe(
      'Identifies the item.',
    )
  })

  it('lists the valid fields when a field is not found', () => {
    expect(() => getFieldDetails(createSchema(), ['spec', 'mood'])).toThrow(
      /Field spec\.mood not found.*Fields of spec: labels, mode/,
    )
    expect(() => getFieldDetails(createSchema(), ['constructor'])).toThrow(/Field constructor not found/)
  })
})

it('marks recursive types and visits each field once', () => {
  expect(getFieldDetails(createSchema(), ['spec', 'nested']).field.isRecursive).toBe(true)
  const paths = [...walkFields(createSchema())].map(({ path }) => path.join('.'))
  expect(paths).toContain('spec.nested')
  expect(paths).not.toContain('spec.nested.mode')
  expect(new Set(paths).size).toBe(paths.length)
})

it('searches field names and documentation', () => {
  expect(searchFields(createSchema(), 'name').map(({ path }) => path.join('.'))).toEqual([
    'spec.parts.[].name',
  ])
  expect(searchFields(createSchema(), 'identifies item')[0]?.name).toBe('name')
  expect(searchFields(createSchema(), 'nonexistent')).toEqual([])
})

it('reports a field in each version and the differences between versions', () => {
  const v2 = createSchema({ size: { type: 'string' }, extra: { type: 'boolean' } })
  expect(getFieldVersion('v2', v2, ['spec', 'extra'])).toEqual({
    version: 'v2',
    isServed: true,
    type: 'boolean',
  })
  expect(getFieldVersion('v1', createSchema(), ['spec', 'extra']).type).toBe('')
  expect(diffSchemas(createSchema(), v2)).toEqual([
    { path: ['spec', 'extra'], change: 'added', detail: '' },
    {
      path: ['spec', 'size'],
      change: 'changed',
      detail: 'type integer (int32) → string; constraints at least 1 → none',
    },
  ])
})
