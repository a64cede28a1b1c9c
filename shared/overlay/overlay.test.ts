import { expect, it } from 'vitest'
import { itemsOf, type KubeObject, type ObjectListState } from '#shared/kube/index.ts'
import { seededRandom } from '#test/support/random.ts'
import { type ObjectChange, Overlay, type OverlayQuery } from './index.ts'

type Store = Map<string, KubeObject>
type Choose = <Item>(items: readonly Item[]) => Item

const types = [
  { group: '', kind: 'Service', apiVersions: ['v1'], namespaces: ['a', 'b'] },
  {
    group: 'example.com',
    kind: 'Service',
    apiVersions: ['example.com/v1', 'example.com/v2'],
    namespaces: ['a', 'b'],
  },
  { group: '', kind: 'Node', apiVersions: ['v1'], namespaces: [''] },
]
const names = ['x', 'y', 'z']
const labelSelectors: Readonly<Record<string, (object: KubeObject) => boolean>> = {
  '': () => true,
  'tier=web': ({ metadata }) => metadata.labels?.tier === 'web',
  '!tier': ({ metadata }) => metadata.labels?.tier === undefined,
}
const fieldSelectors: typeof labelSelectors = {
  '': () => true,
  'metadata.name=x': ({ metadata }) => metadata.name === 'x',
  'metadata.name!=x': ({ metadata }) => metadata.name !== 'x',
  'type=one,metadata.name==y': ({ metadata, type }) => type === 'one' && metadata.name === 'y',
}
const known = (items: readonly KubeObject[]): ObjectListState => ({ state: 'known', staleSince: null, items })
const toSortedJson = (items: Iterable<unknown>): readonly string[] =>
  [...items].map(item => JSON.stringify(item)).sort()

/** Creates, replaces or deletes an object in the store. */
function writeRandom(store: Store, choose: Choose): ObjectChange {
  const { group, kind, apiVersions, namespaces } = choose(types)
  const namespace = choose(namespaces)
  const labels = choose<Record<string, string>>([{}, { tier: 'web' }, { tier: 'db' }])
  const metadata = { name: choose(names), labels, ...(namespace && { namespace }) }
  const object: KubeObject = { apiVersion: choose(apiVersions), kind, metadata, type: choose(['one', 'two']) }
  const key = `${group} ${kind} ${namespace} ${metadata.name}`
  const before = store.get(key) ?? null
  const after = choose([object, object, null])
  if (after === null) store.delete(key)
  else store.set(key, after)
  return { before, after }
}

function createRandomQuery(choose: Choose): Required<OverlayQuery> {
  const { group, kind, namespaces } = choose(types)
  return {
    group,
    kind,
    namespace: choose(['', ...namespaces]),
    name: choose(['', '', '', ...names]),
    labelSelector: choose(['', ...Object.keys(labelSelectors)]),
    fieldSelector: choose(['', '', ...Object.keys(fieldSelectors)]),
  }
}

function listStore(store: Store, query: Required<OverlayQuery>): readonly KubeObject[] {
  return [...store]
    .filter(
      ([key]) =>
        key.startsWith(`${query.group} ${query.kind} ${query.namespace}`) && key.endsWith(query.name),
    )
    .map(([, object]) => object)
    .filter(
      object =>
        labelSelectors[query.labelSelector]?.(object) && fieldSelectors[query.fieldSelector]?.(object),
    )
}

it('agrees with a store to which random writes are really applied', () => {
  for (let seed = 0; seed < 150; seed++) {
    const random = seededRandom(seed)
    const choose: Choose = items => items[Math.floor(random() * items.length)]!
    const expectSame = (actual: Iterable<unknown>, expected: Iterable<unknown>): void =>
      expect(toSortedJson(actual), `seed ${seed}`).toEqual(toSortedJson(expected))
    const store: Store = new Map()
    for (let count = 0; count < 15; count++) writeRandom(store, choose)
    const original: Store = new Map(store)
    const reads = Array.from({ length: 10 }, () => createRandomQuery(choose)).map(query => ({
      query,
      list: known(listStore(original, query)),
    }))
    const overlay = new Overlay([])
    const stack: Overlay[] = []
    for (let round = 0; round < 3; round++) {
      const changes = Array.from({ length: choose([1, 4, 12]) }, () => writeRandom(store, choose))
      for (const change of changes) overlay.add(change)
      stack.push(new Overlay(changes))
      for (const { query, list } of reads) {
        const expected = listStore(store, query)
        expectSame(itemsOf(overlay.apply(list, query)), expected)
        expectSame(itemsOf(stack.reduce((lower, layer) => layer.apply(lower, query), list)), expected)
        const withoutCluster = overlay.apply({ state: 'loading' }, query)
        if (withoutCluster.state === 'known') expectSame(withoutCluster.items, expected)
      }
    }
    const netChanges = [...new Set([...original.keys(), ...store.keys()])]
      .map(key => ({ before: original.get(key) ?? null, after: store.get(key) ?? null }))
      .filter(({ before, after }) => before !== after)
    expectSame(overlay.changes, netChanges)
    expectSame(overlay.getObjects([...original.values()], 'after'), store.values())
    expectSame(overlay.getObjects([...store.values()], 'before'), original.values())
  }
})

const pod: KubeObject = { apiVersion: 'v1', kind: 'Pod', metadata: { namespace: 'a', name: 'x' } }
const pods: OverlayQuery = { group: '', kind: 'Pod', namespace: 'a' }
const error = { kind: 'denied', message: 'Forbidden.' } as const
const createOverlay = (...objects: readonly KubeObject[]): Overlay =>
  new Overlay(objects.map(after => ({ before: null, after })))

it.each<ObjectListState>([{ state: 'loading' }, { state: 'unreadable', error }])(
  'leaves a list $state, unless the query names a changed object',
  list => {
    const overlay = createOverlay(pod)
    expect(overlay.apply(list, pods)).toBe(list)
    expect(overlay.apply(list, { ...pods, name: 'y' })).toBe(list)
    expect(overlay.apply(list, { ...pods, fieldSelector: 'metadata.name=x' })).toEqual(known([pod]))
  },
)

it('never makes a partial or stale list complete or current', () => {
  const overlay = createOverlay(pod)
  const list: ObjectListState = { state: 'known', items: [], staleSince: 5, partialError: error }
  expect(overlay.apply(list, pods)).toEqual({ ...list, items: [pod] })
  expect(overlay.apply({ state: 'unreadable', error }, pods, { keepPlanned: true })).toEqual({
    ...known([pod]),
    partialError: error,
  })
})

it('keeps the identity of lists that a write does not concern', () => {
  const overlay = createOverlay(pod)
  const list = known([])
  const result = overlay.apply(list, pods)
  overlay.add({ before: null, after: { ...pod, kind: 'Secret' } })
  expect(overlay.apply(list, pods)).toBe(result)
  for (const other of [{ kind: 'Node' }, { namespace: 'b' }, { labelSelector: 'tier' }])
    expect(overlay.apply(list, { ...pods, ...other })).toBe(list)
})

it('keeps objects with generated names apart', () => {
  const unnamed: KubeObject = { ...pod, metadata: { namespace: 'a', name: '' } }
  expect(itemsOf(createOverlay(unnamed, unnamed).apply(known([]), pods))).toHaveLength(2)
})
