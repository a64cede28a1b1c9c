import { describe, expect, it } from 'vitest'
import { computeReplacement } from '#renderer/components/ui/replacement.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { createYamlDocument } from './document.ts'
import { FieldDocs } from './fieldDocs.ts'

const object: KubeObject = {
  apiVersion: 'v1',
  kind: 'Thing',
  metadata: {
    name: 'x',
    managedFields: [
      {
        manager: 'kubectl',
        operation: 'Apply',
        time: '2026-01-01T00:00:00Z',
        fieldsV1: { 'f:spec': { 'f:list': {} } },
      },
    ],
  },
  spec: { list: [{ name: 'a' }] },
}

describe('YAML document', () => {
  it('includes managedFields only on request and maps lines to field paths', () => {
    const doc = createYamlDocument(object, false)
    expect(doc.text).not.toContain('managedFields')
    expect(createYamlDocument(object, true).text).toContain('managedFields')
    const line = doc.text.split('\n').indexOf('  - name: a') + 1
    expect(doc.pathAt(line)).toEqual(['spec', 'list', 0, 'name'])
    expect(doc.pathAt(999)).toEqual([])
  })

  it.each([
    ['abc', 'abc', null],
    ['abc', 'axc', { from: 1, to: 2, insert: 'x' }],
    ['aaa', 'aaaa', { from: 3, to: 3, insert: 'a' }],
    ['abcd', 'ad', { from: 1, to: 3, insert: '' }],
  ])('computes a single replacement from %s to %s', (before, after, expected) => {
    expect(computeReplacement(before, after)).toEqual(expected)
  })
})

describe('field documentation', () => {
  const schema = {
    root: 'Thing',
    schemas: {
      Thing: { properties: { spec: { $ref: '#/components/schemas/Spec' } } },
      Spec: {
        properties: {
          list: {
            type: 'array',
            description: 'A list.',
            items: { properties: { name: { type: 'string' } } },
          },
        },
      },
    },
  }
  it('combines type, description and owners', () => {
    const docs = new FieldDocs(schema, object)
    expect(docs.at(['spec', 'list'])).toMatchObject({
      path: 'spec.list',
      type: 'list of object',
      description: 'A list.',
      owners: [{ manager: 'kubectl', operation: 'Apply' }],
    })
    expect(docs.at(['spec', 'list', 0, 'name'])).toMatchObject({
      path: 'spec.list[0].name',
      type: 'string',
      owners: [{ manager: 'kubectl' }],
    })
  })

  it('returns an empty type and description without a schema', () => {
    expect(new FieldDocs(null, object).at(['spec'])).toMatchObject({ type: '', description: '' })
    expect(new FieldDocs(null, object).at([])).toBeNull()
  })
})
