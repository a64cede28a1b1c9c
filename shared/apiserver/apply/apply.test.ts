import { expect, it } from 'vitest'
import { createMergeSchema, type MergeSchema } from '#shared/diff/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { buildApplyConfiguration, findUpdateConflicts } from './configuration.ts'
import { migrateToServerSide } from './kubectl.ts'
import { createManagerLookup, releaseFields } from './owners.ts'
import { predictApply, predictUpdate } from './predict.ts'

/** The merge schema for server-side apply. */
const shape: MergeSchema = createMergeSchema({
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

const apply = (live: KubeObject | null, data: Record<string, string>, manager = 'deployer', force = false) =>
  predictApply({
    live,
    applied: configMap(data),
    manager,
    force,
    schema: shape,
    now: live === null ? now : later,
  })

it('owns the applied fields on create, except the name', () => {
  expect(apply(null, { a: '1' }).object.metadata.managedFields).toEqual([
    {
      manager: 'deployer',
      operation: 'Apply',
      apiVersion: 'v1',
      time: now,
      fieldsType: 'FieldsV1',
      fieldsV1: { 'f:data': { 'f:a': {} } },
    },
  ])
})

it('removes an omitted field unless another manager owns it', () => {
  const live = apply(null, { a: '1', b: '2' }).object
  expect(apply(live, { a: '1' }).object).toMatchObject({ metadata: { name: 'x' }, data: { a: '1' } })
  const coOwnedObject = apply(live, { b: '2' }, 'other').object
  expect(apply(coOwnedObject, { a: '1' }).object).toMatchObject({ data: { a: '1', b: '2' } })
})

it('conflicts with another manager unless forced', () => {
  const live = apply(null, { a: '1' }, 'other').object
  expect(apply(live, { a: '2' })).toEqual({
    object: live,
    conflicts: [{ path: ['data', 'a'], managers: ['other'] }],
  })
  const forced = apply(live, { a: '2' }, 'deployer', true).object
  expect(createManagerLookup(forced)(['data', 'a'])).toEqual(['deployer'])
})

it('leaves the object and timestamp unchanged on a repeated apply', () => {
  const live = apply(null, { a: '1' }).object
  expect(apply(live, { a: '1' }).object).toEqual(live)
})

it('takes ownership of the fields that an update changes', () => {
  const live = apply(null, { a: '1', b: '2' }, 'other').object
  const updated = predictUpdate({
    live,
    updated: { ...live, data: { a: '3', b: '2' } } as KubeObject,
    manager: 'deployer',
    schema: shape,
    now: later,
  })
  expect(['a', 'b'].flatMap(key => createManagerLookup(updated)(['data', key]))).toEqual([
    'deployer',
    'other',
  ])
})

it('removes an omitted field after migration from client-side apply', () => {
  const live = predictUpdate({
    live: null,
    schema: shape,
    now,
    manager: 'kubectl-client-side-apply',
    updated: configMap({ a: '1', b: '2' }),
  })
  expect(apply(live, { a: '1' }).object).toMatchObject({ data: { a: '1', b: '2' } })
  const migration = { manager: 'deployer', ownManager: 'gatehouse', schema: shape }
  const migrated = migrateToServerSide(live, migration)
  expect(apply(migrated, { a: '1' }).object).toMatchObject({ data: { a: '1' } })
  expect((apply(migrated, { a: '1' }).object as { data?: object }).data).toEqual({ a: '1' })
  expect(migrateToServerSide(migrated, migration)).toBe(migrated)
})

it('keeps an omitted field after the manager gives up ownership of it', () => {
  const live = releaseFields(apply(null, { a: '1', b: '2' }).object, 'deployer', [['data', 'b']])
  expect(apply(live, { a: '1' }).object.data).toEqual({ a: '1', b: '2' })
  expect(releaseFields(live, 'deployer', [['data', 'b']])).toBe(live)
})

it('builds a minimal apply configuration unless another manager’s field is removed', () => {
  const live = apply(apply(null, { a: '1', b: '2' }, 'other').object, { c: '3' }).object
  const editRequest = (data: Record<string, string>) => ({
    live,
    desired: configMap(data),
    manager: 'deployer',
    schema: shape,
  })
  expect(buildApplyConfiguration(editRequest({ a: '9', b: '2', c: '3' }))).toEqual(
    configMap({ a: '9', c: '3' }),
  )
  expect(buildApplyConfiguration(editRequest({ a: '1', b: '2', d: '4' }))).toEqual(configMap({ d: '4' }))
  expect(buildApplyConfiguration(editRequest({ a: '1', c: '3' }))).toBeNull()
  expect(findUpdateConflicts(editRequest({ a: '1', c: '9' }))).toEqual([
    { path: ['data', 'b'], managers: ['other'] },
  ])
})
