import { expect, it } from 'vitest'
import { formatPath } from '#shared/kube/index.ts'
import { applyChanges } from './apply.ts'
import { listChanges } from './changes.ts'
import { compare } from './compare.ts'
import { mergeThreeWay } from './merge.ts'
import { createMergeSchema, type MergeSchema } from './mergeSchema.ts'

const schema: MergeSchema = createMergeSchema({
  root: 'root',
  schemas: {
    root: {
      properties: {
        cpu: { $ref: '#/components/schemas/io.k8s.apimachinery.pkg.api.resource.Quantity' },
        limits: { additionalProperties: { 'x-kubernetes-int-or-string': true, pattern: '([KMGTPE]i)' } },
        port: { format: 'int-or-string' },
        selector: { 'x-kubernetes-map-type': 'atomic', additionalProperties: { type: 'string' } },
        args: { type: 'array', 'x-kubernetes-list-type': 'atomic', items: { type: 'string' } },
        finalizers: { type: 'array', 'x-kubernetes-list-type': 'set', items: { type: 'string' } },
        ports: {
          type: 'array',
          'x-kubernetes-list-type': 'map',
          'x-kubernetes-list-map-keys': ['port', 'protocol'],
          items: { properties: { port: {}, protocol: { default: 'TCP' }, name: {} } },
        },
        labels: { additionalProperties: { type: 'string' } },
      },
    },
    'io.k8s.apimachinery.pkg.api.resource.Quantity': { type: 'string' },
  },
})

const merge = (base: object, mine: object, theirs: object) => {
  const { merged, conflicts } = mergeThreeWay({ base, mine, theirs, shape: schema })
  return [merged, conflicts.map(({ path }) => formatPath(path))]
}

it.each([
  [
    'merges sibling fields',
    { labels: { a: '1' } },
    { labels: { a: '1', b: '2' } },
    { labels: { a: '1', c: '3' } },
    { labels: { a: '1', b: '2', c: '3' } },
    [],
  ],
  [
    'merges a map added by both sides',
    {},
    { labels: { b: '2' } },
    { labels: { c: '3' } },
    { labels: { b: '2', c: '3' } },
    [],
  ],
  [
    'conflicts on different values for one field',
    { labels: { a: '1' } },
    { labels: { a: '2' } },
    { labels: { a: '3' } },
    { labels: { a: '2' } },
    ['labels.a'],
  ],
  [
    'accepts identical changes',
    { labels: { a: '1' } },
    { labels: { a: '2' } },
    { labels: { a: '2' } },
    { labels: { a: '2' } },
    [],
  ],
  [
    'conflicts if one side removes a field that the other changes',
    { labels: { a: '1' } },
    { labels: {} },
    { labels: { a: '3' } },
    { labels: {} },
    ['labels.a'],
  ],
  [
    'conflicts on an atomic map',
    { selector: { a: '1' } },
    { selector: { a: '1', b: '2' } },
    { selector: { a: '1', c: '3' } },
    { selector: { a: '1', b: '2' } },
    ['selector'],
  ],
  [
    'conflicts on an atomic list',
    { args: ['a'] },
    { args: ['a', 'b'] },
    { args: ['a', 'c'] },
    { args: ['a', 'b'] },
    ['args'],
  ],
  [
    'merges a set',
    { finalizers: ['x'] },
    { finalizers: ['x', 'mine'] },
    { finalizers: ['theirs'] },
    { finalizers: ['mine', 'theirs'] },
    [],
  ],
  [
    'merges keyed items with a defaulted key field',
    { ports: [{ port: 80, protocol: 'TCP' }] },
    { ports: [{ port: 80, name: 'web' }] },
    { ports: [{ port: 80, protocol: 'TCP' }, { port: 81 }] },
    { ports: [{ port: 80, name: 'web' }, { port: 81 }] },
    [],
  ],
  [
    'prefers a value change to a quantity notation change',
    { cpu: '1' },
    { cpu: '2' },
    { cpu: '1000m' },
    { cpu: '2' },
    [],
  ],
  ['accepts equivalent quantities', { cpu: '1' }, { cpu: '2000m' }, { cpu: '2' }, { cpu: '2000m' }, []],
  [
    'keeps a change from string to number',
    { port: '80' },
    { port: 80 },
    { port: '80', cpu: 1 },
    { port: 80, cpu: 1 },
    [],
  ],
  ['compares int-or-string by value', { port: 80 }, { port: '81' }, { port: '80' }, { port: '81' }, []],
])('%s', (_name, base, mine, theirs, merged, conflicts) => {
  expect(merge(base, mine, theirs)).toEqual([merged, conflicts])
})

/** Mulberry32, a small seeded PRNG. */
function createRandom(seed: number): () => number {
  let state = seed
  return () => {
    state = (state + 0x6d2b79f5) | 0
    let next = Math.imul(state ^ (state >>> 15), 1 | state)
    next = (next + Math.imul(next ^ (next >>> 7), 61 | next)) ^ next
    return ((next ^ (next >>> 14)) >>> 0) / 4294967296
  }
}

function randomObject(random: () => number): Record<string, unknown> {
  const randomArray = <T>(make: () => T): T[] => Array.from({ length: Math.floor(random() * 4) }, make)
  const randomLetter = () => 'abcdef'[Math.floor(random() * 6)] as string
  const object: Record<string, unknown> = {
    labels: Object.fromEntries(randomArray(() => [randomLetter(), randomLetter()])),
    args: randomArray(randomLetter),
    finalizers: [...new Set(randomArray(randomLetter))],
    ports: [
      ...new Map(
        randomArray(() => Math.floor(random() * 5)).map(port => [
          port,
          { port, protocol: 'TCP', name: randomLetter() },
        ]),
      ).values(),
    ],
    deep: { one: randomLetter(), list: randomArray(() => ({ value: randomLetter() })) },
  }
  for (const name of Object.keys(object)) if (random() < 0.2) delete object[name]
  return object
}

it.each([
  ['local reorder', ['a', 'b'], ['b', 'a'], ['a', 'b'], ['b', 'a']],
  ['local reorder, remote addition', ['a', 'b'], ['b', 'a'], ['a', 'b', 'z'], ['b', 'z', 'a']],
  ['remote reorder', ['a', 'b'], ['a', 'b'], ['b', 'a'], ['b', 'a']],
  ['remote reorder, local addition', ['a', 'b'], ['a', 'b', 'z'], ['b', 'a'], ['b', 'z', 'a']],
])('uses the item order of the side that reordered: %s', (_name, base, mine, theirs, order) => {
  const objectWithItems = (names: readonly string[], value: string) => ({
    list: names.map(name => ({ name, value: name === 'a' ? value : '' })),
  })
  const { merged } = mergeThreeWay({
    base: objectWithItems(base, '1'),
    mine: objectWithItems(mine, '1'),
    theirs: objectWithItems(theirs, '2'),
  })
  expect((merged as { list: readonly { name: string }[] }).list.map(({ name }) => name)).toEqual(order)
})

it('satisfies merge invariants for random objects', () => {
  for (let seed = 1; seed <= 600; seed++) {
    const random = createRandom(seed)
    const [base, mine, theirs] = [randomObject(random), randomObject(random), randomObject(random)]
    const runMerge = (original: object, local: object, remote: object) =>
      mergeThreeWay({ base: original, mine: local, theirs: remote, shape: schema })
    expect(runMerge(base, base, theirs).merged, `seed ${seed}: no local changes`).toEqual(theirs)
    expect(runMerge(base, mine, base), `seed ${seed}: no remote changes`).toMatchObject({
      merged: mine,
      conflicts: [],
    })
    expect(runMerge(base, mine, mine), `seed ${seed}: identical changes`).toMatchObject({
      merged: mine,
      conflicts: [],
    })
    const conflictPaths = (result: ReturnType<typeof runMerge>) =>
      result.conflicts.map(({ path }) => formatPath(path)).sort()
    expect(conflictPaths(runMerge(base, mine, theirs)), `seed ${seed}: symmetric conflicts`).toEqual(
      conflictPaths(runMerge(base, theirs, mine)),
    )
    const remerged = runMerge(base, runMerge(base, mine, theirs).merged as object, theirs)
    expect(remerged.merged, `seed ${seed}: merged twice`).toEqual(runMerge(base, mine, theirs).merged)
  }
})

it('round-trips random objects through applyChanges', () => {
  for (let seed = 1; seed <= 600; seed++) {
    const random = createRandom(seed)
    const [before, after] = [randomObject(random), randomObject(random)]
    for (const optionalSchema of [schema, undefined]) {
      const changes = listChanges(
        compare(before, after, optionalSchema === undefined ? {} : { schema: optionalSchema }),
      )
      expect(applyChanges(before, changes, optionalSchema), `seed ${seed}`).toEqual(after)
    }
  }
})

it('ignores notation differences at any depth', () => {
  const manifest = { cpu: 0.7, port: 80, limits: { memory: '1024Mi' } }
  const stored = { cpu: '700m', port: '80', limits: { memory: '1Gi' } }
  expect(merge(manifest, {}, stored)).toEqual([{}, []])
  expect(compare(manifest, stored, { schema, ignoreNotation: true }).type).toBe('same')
  expect(
    listChanges(compare(manifest, { ...stored, cpu: '701m', port: [80] }, { schema, ignoreNotation: true })),
  ).toHaveLength(2)
})

it.each([
  ['mappings', (inner: unknown) => ({ inner })],
  ['lists', (inner: unknown) => [inner]],
])('merges %s nested 20,000 levels deep', (_name, wrap) => {
  const nest = (leaf: number) => Array.from({ length: 20_000 }).reduce(wrap, leaf)
  const [base, theirs] = [nest(1), nest(3)]
  expect(mergeThreeWay({ base, mine: nest(1), theirs }).merged === theirs).toBe(true)
  expect(mergeThreeWay({ base, mine: nest(2), theirs }).conflicts.length).toBe(1)
})
