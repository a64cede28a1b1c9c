import { expect, it } from 'vitest'
import { kinds } from '#shared/kinds/index.ts'
import { Overlay } from '#shared/overlay/index.ts'
import { createModel, summarize } from '#test/support/clusterModel.ts'
import { object } from '#test/support/platform/objects.ts'
import { gadget, gadgetCrd } from '#test/support/upgradeObjects.ts'
import { internKind, linkByName, podKind, secretKind } from './index.ts'

const secret = object('v1', 'Secret', 'shop/db')

it('knows the state of a planned object, but not of its unreadable siblings', () => {
  const model = createModel([secret], { hidden: { Secret: 'unreadable' } }).with(
    new Overlay([{ before: secret, after: null }]),
  )
  expect(model.isMissing(linkByName(model, kinds.secret, 'shop', 'db'))).toBe(true)
  expect(model.isMissing(linkByName(model, kinds.secret, 'shop', 'other'))).toBe(false)
  expect(model.list(secretKind, 'shop').availability).toBe('unreadable')
})

it('serves the kind of a planned CRD', () => {
  const custom = gadget('red', {})
  const kind = internKind({ group: custom.apiVersion.split('/')[0] ?? '', kind: custom.kind })
  const model = createModel([])
  const planned = model.with(new Overlay([gadgetCrd(), custom].map(after => ({ before: null, after }))))
  expect(model.list(kind, '').availability).toBe('notServed')
  expect(planned.list(kind, '')).toMatchObject({ availability: 'known', resources: [{ name: 'red' }] })
})

it('keeps planned objects with the same generateName apart', () => {
  const change = { before: null, after: object('v1', 'Pod', 'shop/', {}, { generateName: 'web-' }) }
  expect(
    createModel([])
      .with(new Overlay([change, change]))
      .list(podKind, 'shop').resources,
  ).toHaveLength(2)
})

it.each([
  ['a volume', { volumeMounts: [{ name: 'v' }] }, false],
  ['a subPath mount', { volumeMounts: [{ name: 'v' }, { name: 'v', subPath: 'key' }] }, true],
  [
    'a volume and a variable',
    { volumeMounts: [{ name: 'v' }], envFrom: [{ secretRef: { name: 'db', optional: true } }] },
    true,
  ],
])('finds a Pod that uses a Secret through %s', (_name, container, isReadAtStart) => {
  const spec = { containers: [container], volumes: [{ name: 'v', secret: { secretName: 'db' } }] }
  const model = createModel(['shop/web', 'other/web'].map(id => object('v1', 'Pod', id, { spec })))
  expect(model.findReferrers(summarize(secret), podKind).resources).toMatchObject([
    { namespace: 'shop', links: [{ isOptional: false, isReadAtStart }] },
  ])
})
