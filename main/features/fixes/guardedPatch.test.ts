import { expect, it } from 'vitest'
import { applyJsonPatch } from '#shared/apiserver/patch/jsonPatch.ts'
import type { Json } from '#shared/kube/index.ts'
import { object } from '#test/support/platform/objects.ts'
import { pick, seededRandom } from '#test/support/random.ts'
import { createGuardedPatch } from './guardedPatch.ts'

const withSpec = (spec: unknown) => object('v1', 'Service', 'shop/web', { spec })
const apply = (before: unknown, after: unknown, live = before) =>
  applyJsonPatch(withSpec(live) as unknown as Json, createGuardedPatch(withSpec(before), withSpec(after)))

it('turns any object into any other', () => {
  const random = seededRandom(54)
  const draw = (depth: number): unknown => {
    if (depth === 0 || random() < 0.2) return pick(random, ['a', 'b', 1, false])
    const keys = ['name', 'a/b', '~', 'port'].filter(() => random() < 0.7)
    return depth === 2 ? keys.map(() => draw(1)) : Object.fromEntries(keys.map(key => [key, draw(depth - 1)]))
  }
  for (let run = 0; run < 300; run++) {
    const after = draw(3)
    expect(apply(draw(3), after)).toEqual({ type: 'patched', document: withSpec(after) })
  }
})

it.each([
  ['failed', 'the value has changed', [{ name: 'a', targetPort: 3 }]],
  ['failed', 'another item has taken its place', [{ name: 'b', targetPort: 1 }]],
  ['failed', 'the added field has been set', [{ name: 'a', targetPort: 1, protocol: 'UDP' }]],
  ['patched', 'only another field has changed', [{ name: 'a', targetPort: 1, nodePort: 5 }]],
])('is %s if %s', (type, _title, live) => {
  expect(
    apply([{ name: 'a', targetPort: 1 }], [{ name: 'a', targetPort: 2, protocol: 'TCP' }], live).type,
  ).toBe(type)
})
