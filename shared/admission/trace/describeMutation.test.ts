import { expect, it } from 'vitest'
import type { JsonObject } from '#shared/kube/index.ts'
import { describeMutation } from './describeMutation.ts'

const web: JsonObject = {
  metadata: { name: 'web', labels: { app: 'web' } },
  spec: { replicas: 1, containers: [{ name: 'web', image: 'a' }] },
}

it.each([
  ['a field', { ...web, spec: { ...(web.spec as object), replicas: 3 } }, 'Changes spec.replicas.'],
  [
    'items by their names',
    { ...web, spec: { replicas: 1, containers: [{ name: 'web', image: 'b' }, { name: 'side' }] } },
    'Adds spec.containers[name=side]. Changes spec.containers[name=web].image.',
  ],
  [
    'three changes and a count of the rest',
    { metadata: { name: 'web', labels: { a: '1', b: '2', c: '3', d: '4', app: 'web' } }, spec: web.spec },
    'Adds metadata.labels.a, metadata.labels.b and metadata.labels.c. Makes 1 more change.',
  ],
  [
    'equal number and bigint values',
    { ...web, spec: { ...(web.spec as object), replicas: 1n } },
    'Changes the object.',
  ],
])('describes a mutation: %s', (_name, after, sentence) => {
  expect(describeMutation(web, after as JsonObject)).toBe(sentence)
})

it('reports a very deeply nested change at the depth limit', () => {
  const nest = (leaf: number): JsonObject => {
    let value: unknown = leaf
    for (let level = 0; level < 9000; level++) value = { a: value }
    return { spec: value } as JsonObject
  }
  expect(describeMutation(nest(1), nest(2))).toMatch(/^Changes spec(\.a)+\.$/)
})
