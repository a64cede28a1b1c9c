import { expect, it } from 'vitest'
import type { JsonObject } from '#shared/kube/index.ts'
import { describeMutation } from './describeMutation.ts'

const web: JsonObject = {
  metadata: { name: 'web', labels: { app: 'web' } },
  spec: { replicas: 1, containers: [{ name: 'web', image: 'a' }] },
}

it.each([
  [
    'describes a changed field',
    { ...web, spec: { ...(web.spec as object), replicas: 3 } },
    'Changes spec.replicas.',
  ],
  [
    'identifies list items by name',
    { ...web, spec: { replicas: 1, containers: [{ name: 'web', image: 'b' }, { name: 'proxy' }] } },
    'Adds spec.containers[name=proxy]. Changes spec.containers[name=web].image.',
  ],
  [
    'lists three changes and counts the rest',
    { metadata: { name: 'web', labels: { a: '1', b: '2', c: '3', d: '4', app: 'web' } }, spec: web.spec },
    'Adds metadata.labels.a, metadata.labels.b and metadata.labels.c. Makes 1 more change.',
  ],
  [
    'lists no field if a number becomes an equal bigint',
    { ...web, spec: { ...(web.spec as object), replicas: 1n } },
    'Changes the object.',
  ],
])('%s', (_name, after, sentence) => {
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
