import { expect, it } from 'vitest'
import { type Shape, shapeOfSchema } from '#shared/diff/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { configurationFor, conflictsOfUpdate } from './configuration.ts'
import { migrateToServerSide } from './kubectl.ts'
import { managersOf, released } from './owners.ts'
import { predictApply, predictUpdate } from './predict.ts'

const shape: Shape = shapeOfSchema({
  root: 'root',
  schemas: {
    root: {
      properties: {
        metadata: { properties: { labels: { additionalProperties: { type: 'string' } } } },
        data: { additionalProperties: { type: 'string' } },
      },
    },
  },
})

const now = '2026-01-01T00:00:00Z'
const later = '2026-01-01T00:01:00Z'

const configMap = (data: Readonly<Record<string, string>>): KubeObject =>
  ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'x' }, data }) as KubeObject

const apply = (live: KubeObject | null, data: Record<string, string>, manager = 'me', force = false) =>
  predictApply({ live, applied: configMap(data), manager, force, shape, now: live === null ? now : later })

it('an apply that creates owns what it set, and names belong to nobody', () => {
  expect(apply(null, { a: '1' }).object.metadata.managedFields).toEqual([
    {
      manager: 'me',
      operation: 'Apply',
      apiVersion: 'v1',
      time: now,
      fieldsType: 'FieldsV1',
      fieldsV1: { 'f:data': { 'f:a': {} } },
    },
  ])
})

it('a field that the applier drops goes away where nobody else owns it', () => {
  const live = apply(null, { a: '1', b: '2' }).object
  expect(apply(live, { a: '1' }).object).toMatchObject({ metadata: { name: 'x' }, data: { a: '1' } })
  const shared = apply(live, { b: '2' }, 'other').object
  expect(apply(shared, { a: '1' }).object).toMatchObject({ data: { a: '1', b: '2' } })
})

it('a change of what another owns conflicts, and force takes it', () => {
  const live = apply(null, { a: '1' }, 'other').object
  expect(apply(live, { a: '2' })).toEqual({
    object: live,
    conflicts: [{ path: ['data', 'a'], managers: ['other'] }],
  })
  const taken = apply(live, { a: '2' }, 'me', true).object
  expect(managersOf(taken)(['data', 'a'])).toEqual(['me'])
})

it('the same apply once more changes nothing, the time included', () => {
  const live = apply(null, { a: '1' }).object
  expect(apply(live, { a: '1' }).object).toEqual(live)
})

it('an update takes what it changes', () => {
  const live = apply(null, { a: '1', b: '2' }, 'other').object
  const updated = predictUpdate({
    live,
    updated: { ...live, data: { a: '3', b: '2' } } as KubeObject,
    manager: 'me',
    shape,
    now: later,
  })
  expect(['a', 'b'].flatMap(key => managersOf(updated)(['data', key]))).toEqual(['me', 'other'])
})

it('after migration from client-side apply, a dropped field goes away', () => {
  const live = predictUpdate({
    ...{ live: null, shape, now, manager: 'kubectl-client-side-apply' },
    updated: configMap({ a: '1', b: '2' }),
  })
  expect(apply(live, { a: '1' }).object).toMatchObject({ data: { a: '1', b: '2' } })
  const migration = { manager: 'me', ownManager: 'gatehouse', shape }
  const migrated = migrateToServerSide(live, migration)
  expect(apply(migrated, { a: '1' }).object).toMatchObject({ data: { a: '1' } })
  expect((apply(migrated, { a: '1' }).object as { data?: object }).data).toEqual({ a: '1' })
  expect(migrateToServerSide(migrated, migration)).toBe(migrated)
})

it('a field that is released keeps its value when it is left out', () => {
  const live = released(apply(null, { a: '1', b: '2' }).object, 'me', [['data', 'b']])
  expect(apply(live, { a: '1' }).object.data).toEqual({ a: '1', b: '2' })
  expect(released(live, 'me', [['data', 'b']])).toBe(live)
})

it('what is applied for an edit is what differs and what was applied before; no apply removes what is another’s', () => {
  const live = apply(apply(null, { a: '1', b: '2' }, 'other').object, { c: '3' }).object
  const wish = (data: Record<string, string>) => ({ live, wanted: configMap(data), manager: 'me', shape })
  expect(configurationFor(wish({ a: '9', b: '2', c: '3' }))).toEqual(configMap({ a: '9', c: '3' }))
  expect(configurationFor(wish({ a: '1', b: '2', d: '4' }))).toEqual(configMap({ d: '4' }))
  expect(configurationFor(wish({ a: '1', c: '3' }))).toBeNull()
  expect(conflictsOfUpdate(wish({ a: '1', c: '9' }))).toEqual([{ path: ['data', 'b'], managers: ['other'] }])
})
