import { expect, it } from 'vitest'
import { createOperator, createRoleBinding, createWorkload } from '#test/support/driftApplications.ts'
import { type Options, toColumn, toMatrix } from '#test/support/driftColumns.ts'
import { applyEdits, type Edits } from '#test/support/driftFamilies.ts'
import { describeApplication, foldItems } from './rows.ts'

const toRows = (reference: Edits, other: Edits, options?: Options) =>
  foldItems(toMatrix(toColumn('staging', reference), toColumn('prod', other, options)).items)
const describeRows = (...args: Parameters<typeof toRows>) =>
  toRows(...args).map(row => `${row.cells[0]?.state}: ${describeApplication(row, 1)}`)
const cart = { cart: createWorkload('cart', 'cart:2') }
const unfinished = 'unknown: Unfinished rollout to 2'

it.each([
  ['docker.io/library/cart:2', {}, 'same: 2'],
  ['cart:1', {}, 'different: 1'],
  ['mirror:5000/cart', {}, 'different: latest'],
  ['mirror/cart:2', {}, 'different: 2 · 1 workload differs'],
  ['cart:2@sha256:0123456789abcdef', {}, 'different: 2@0123456789ab'],
  ['cart:2', { updatedReplicas: 1 }, unfinished],
  ['cart:2', { replicas: 3 }, unfinished],
  ['cart:2', { observedGeneration: 0 }, unfinished],
  ['cart:2', { replicas: 1, updatedReplicas: 1 }, 'same: 2'],
  ['cart:2', { readyReplicas: 0 }, 'same: No ready Pods for 2'],
  ['cart:3', { updatedReplicas: 0 }, 'different: Unfinished rollout to 3'],
])('describes %s with status %j', (image, status, expected) => {
  expect(describeRows(cart, { cart: createWorkload('cart', image, status) })).toEqual([expected])
})

it.each([
  ['StatefulSet', { updatedReplicas: 1 }],
  [
    'DaemonSet',
    { desiredNumberScheduled: 3, currentNumberScheduled: 3, updatedNumberScheduled: 2, numberReady: 3 },
  ],
])('detects the old Pods of a %s', (kind, status) => {
  const objects = { cart: { ...createWorkload('cart', 'cart:2', status), kind } }
  expect(describeRows(objects, objects)).toEqual([unfinished])
})

it.each([
  [['shop'], null, 'missing: Not installed'],
  [['labs'], null, 'unknown: Unknown'],
  [['shop'], 1, 'unknown: Unknown'],
])('reads a list that covers %j and is stale since %s', (readIn, staleSince, expected) => {
  const partialError = { kind: 'denied', message: 'Forbidden.' } as const
  const lists = { Deployment: { state: 'known', items: [], staleSince, partialError, readIn } } as const
  expect(describeRows(cart, {}, { lists })).toEqual([expected])
})

it.each<[string, Edits, string[]]>([
  ['nothing in a plain upgrade', {}, []],
  ['a failurePolicy', { 'webhook webhooks 0 failurePolicy': 'Ignore' }, ['widget-checks']],
  ['a deleted webhook', { webhook: undefined }, ['widget-checks']],
  ['a wildcard', { 'role rules 0 verbs': ['*'] }, ['widget-manager']],
  ['another application', { 'role metadata labels': { app: 'other' } }, ['widget-manager']],
  [
    'another version',
    { 'role metadata labels': { app: 'widgets', 'app.kubernetes.io/version': '0.9' } },
    ['widget-manager'],
  ],
])('keeps a separate row for %s', (_, edits, expected) => {
  const rows = toRows(createOperator(true), applyEdits(createOperator(false), edits))
  expect(rows.map(({ object }) => object.name)).toEqual(['widgets', ...expected])
})

it('does not fold an object that also differs in a cluster with the same version', () => {
  const edited = applyEdits(createOperator(true), { 'role rules 0 verbs': ['delete'] })
  const { items } = toMatrix(
    toColumn('a', createOperator(true)),
    toColumn('b', createOperator(false)),
    toColumn('c', edited),
  )
  expect(foldItems(items).map(({ object }) => object.name)).toEqual(['widgets', 'widget-manager'])
})

it('keeps the programs of one Kustomization apart', () => {
  const labels = { 'kustomize.toolkit.fluxcd.io/name': 'apps' }
  const objects = {
    a: createWorkload('a', 'a:1', {}, { labels }),
    b: createWorkload('b', 'b:2', {}, { labels }),
  }
  expect(describeRows(objects, objects)).toEqual(['same: 1', 'same: 2'])
})

it('distinguishes a Role from a ClusterRole of the same name', () => {
  const objects = { binding: createRoleBinding('view') }
  const [row] = toRows(objects, applyEdits(objects, { 'binding roleRef kind': 'Role' }))
  expect(row?.cells[0]?.differences[0]?.summary).toBe('roleRef.kind Role here, ClusterRole in staging')
})

it('sorts applications by the namespace and name that their rows show', () => {
  const create = (name: string, namespace: string, app: string) => ({
    ...createWorkload(name, 'cart:2'),
    metadata: { name, namespace, labels: { app } },
  })
  const objects = { a: create('a', 'shop', 'y'), b: create('b', 'shop', 'x'), c: create('c', 'labs', 'z') }
  expect(toRows(objects, objects).map(({ object }) => object.name)).toEqual(['z', 'x', 'y'])
})
