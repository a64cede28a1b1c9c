import { expect, it } from 'vitest'
import { readCustomKind } from '#shared/apiserver/schema/crd.ts'
import { readStructural } from '#shared/apiserver/schema/structuralSchema.ts'
import { objectOf } from '#shared/kube/index.ts'
import { generateValue, randomCrdSchema } from '#test/live/customRandom.ts'
import { SeededRandom } from '#test/live/patchRandom.ts'
import { widgetCrd } from '#test/support/crdChanges.ts'
import { createDecoder } from './decoder.ts'

it('decodes random objects like CustomKind, and does not copy a decoded object', () => {
  const random = new SeededRandom(1)
  for (let count = 0; count < 1000; count++) {
    const schema = randomCrdSchema(random)
    const object = { ...objectOf(generateValue(random, schema, 8)), metadata: { name: 'a' } }
    const kind = readCustomKind(widgetCrd([{ name: 'v1', schema: { openAPIV3Schema: schema } }]), 'v1')
    const decode = createDecoder(readStructural(schema), { prunes: true, defaults: true })
    const resource = { ...object, apiVersion: 'example.com/v1', kind: 'Widget' }
    expect(decode(resource)).toEqual(kind?.pruneAndDefault(resource).object)
  }
  const decoded = { spec: [{ a: 1 }] }
  const schema = readStructural({ properties: { spec: { items: { properties: { a: { default: 2 } } } } } })
  expect(createDecoder(schema, { prunes: true, defaults: true })(decoded)).toBe(decoded)
})
