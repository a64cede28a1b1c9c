import { describe, expect, it } from 'vitest'
import { listFunctions } from '#shared/cel/kubernetes/index.ts'
import { type CompletionSources, getCelSuggestions } from './completion.ts'

const sources: CompletionSources = {
  functions: listFunctions(36),
  variables: ['image'],
  params: {
    root: 'Limit',
    schemas: {
      Limit: { properties: { spec: { type: 'object', properties: { maxReplicas: { type: 'integer' } } } } },
    },
  },
  schema: {
    root: 'Pod',
    schemas: {
      Pod: {
        properties: {
          metadata: { allOf: [{ $ref: '#/components/schemas/Meta' }], description: 'Object metadata' },
          spec: { $ref: '#/components/schemas/Spec' },
        },
      },
      Meta: {
        type: 'object',
        properties: {
          name: { type: 'string' },
          labels: { type: 'object', additionalProperties: { type: 'string' } },
        },
      },
      Spec: {
        type: 'object',
        properties: { containers: { type: 'array', items: { $ref: '#/components/schemas/Container' } } },
      },
      Container: {
        type: 'object',
        properties: { image: { type: 'string' }, ports: { type: 'array', items: { type: 'object' } } },
      },
      Loop: { $ref: '#/components/schemas/Loop' },
    },
  },
}

const getSuggestedLabels = (text: string, customSources = sources) =>
  getCelSuggestions(text, customSources)?.options.map(({ label }) => label) ?? null

describe('CEL completion', () => {
  it.each([
    ['', ['object', 'request', 'authorizer', 'has', 'quantity']],
    ['obj', ['object']],
    ['object.', ['metadata', 'spec']],
    ['object.metadata.', ['name', 'labels']],
    ['object.metadata.na', ['name']],
    ['object.metadata.name.', ['startsWith', 'matches']],
    ["object.metadata.labels['a'].", ['startsWith']],
    ['object.spec.containers.', ['all', 'exists', 'size']],
    ['object.spec.containers[0].', ['image', 'ports']],
    ['object.spec.?containers[0].?', ['image']],
    ['object.spec.containers.all(c, c.', ['image', 'ports']],
    ['object.spec.containers.all(c, has(c.image) && c.image.', ['startsWith']],
    ['object.spec.containers.all(c, ', ['c', 'object']],
    ['request.', ['operation', 'userInfo']],
    ['request.userInfo.', ['username', 'groups']],
    ['variables.', ['image']],
    ['params.', ['spec']],
    ['object.spec.replicas <= params.spec.', ['maxReplicas']],
    ['oldObject.spec.', ['containers']],
    ['1 < 2 && ', ['object']],
  ])('after %j, suggests %j', (text, expected) =>
    expect(getSuggestedLabels(text)).toEqual(expect.arrayContaining(expected)),
  )

  it.each([
    ['object.metadata.name.', 'all'],
    ['object.spec.containers.all(c, true) && ', 'c'],
    ['request.', 'startsWith'],
    ['params.', 'metadata'],
  ])('after %j, does not suggest %s', (text, label) => expect(getSuggestedLabels(text)).not.toContain(label))

  it.each(["'obje", '12', 'object ', '"a'])('suggests nothing after %j', text =>
    expect(getSuggestedLabels(text)).toBeNull(),
  )

  it('replaces the word that is being typed', () => {
    expect(getCelSuggestions('object.metadata.na', sources)?.from).toBe('object.metadata.'.length)
  })

  it.each([
    ['a __proto__ field', 'object.__proto__.', sources],
    ['a constructor field', 'object.constructor.', sources],
    [
      'a circular $ref',
      'object.',
      { ...sources, schema: { root: 'Loop', schemas: sources.schema?.schemas ?? {} } },
    ],
    ['a root schema named __proto__', 'object.', { ...sources, schema: { root: '__proto__', schemas: {} } }],
    ['deeply nested calls', 'object.a('.repeat(2000), sources],
    ['unbalanced brackets', ']]]].', sources],
  ] as const)('does not throw on %s', (_, text, customSources) =>
    expect(() => getSuggestedLabels(text, customSources)).not.toThrow(),
  )
})
