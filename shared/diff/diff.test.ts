import { describe, expect, it } from 'vitest'
import { formatPath, type KubeObject } from '#shared/kube/index.ts'
import { applyChanges } from './apply.ts'
import { type Change, listChanges } from './changes.ts'
import { compare } from './compare.ts'
import { getDefaultRules } from './defaults.ts'
import { diffLines, foldUnchanged } from './lines.ts'
import { createMergeSchema } from './mergeSchema.ts'
import { withoutServerFields } from './normalize.ts'
import { printYaml } from './yaml.ts'

/** Mulberry32, a small seeded PRNG. */
function createRandom(seed: number): () => number {
  let state = seed
  return () => {
    state = (state + 0x6d2b79f5) | 0
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state)
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 4294967296
  }
}

const sampleStrings = [
  'a',
  'no',
  '1',
  '',
  'on',
  '0644',
  'x: y',
  '# z',
  'two\nlines',
  'é',
  ' lead',
  'tail ',
  '__proto__',
  '1e3',
]

function randomValue(random: () => number, depth: number): unknown {
  const variant = Math.floor(random() * (depth > 0 ? 9 : 5))
  const count = Math.floor(random() * 4)
  if (variant === 0) return sampleStrings[Math.floor(random() * sampleStrings.length)]
  if (variant === 1) return Math.floor(random() * 10)
  if (variant === 2) return random() < 0.5
  if (variant === 3) return null
  if (variant === 4) return random() * 100
  if (variant === 5) return Array.from({ length: count }, () => randomValue(random, 0))
  if (variant === 6)
    return shuffle(['w', 'x', 'y', 'z'], random)
      .slice(0, count)
      .map(name => ({ name, value: randomValue(random, depth - 1) }))
  return Object.fromEntries(
    Array.from({ length: count }, () => [
      sampleStrings[Math.floor(random() * sampleStrings.length)] as string,
      randomValue(random, depth - 1),
    ]),
  )
}

function mutate(value: unknown, random: () => number): unknown {
  if (random() < 0.12) return randomValue(random, 2)
  if (Array.isArray(value)) {
    const items = value.filter(() => random() > 0.15).map(item => mutate(item, random))
    return random() < 0.3 ? shuffle(items, random) : items
  }
  if (typeof value === 'object' && value !== null)
    return Object.fromEntries(
      Object.entries(value)
        .filter(() => random() > 0.1)
        .map(([name, field]) => [name, mutate(field, random)]),
    )
  return value
}

function shuffle<T>(list: readonly T[], random: () => number): T[] {
  return list
    .map(item => ({ item, rank: random() }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ item }) => item)
}

const seeds = Array.from({ length: 400 }, (_, index) => index * 7919 + 1)

function randomPair(seed: number): readonly [unknown, unknown] {
  const random = createRandom(seed)
  const before = { root: randomValue(random, 5), more: randomValue(random, 4) }
  return [before, mutate(before, random)]
}

describe('randomized diffs', () => {
  it('applying the changes to the old value yields the new one', () => {
    for (const seed of seeds) {
      const [before, after] = randomPair(seed)
      expect(applyChanges(before, listChanges(compare(before, after))), `seed ${seed}`).toEqual(after)
    }
  })

  it('finds no changes between equal values', () => {
    for (const seed of seeds) {
      const [before] = randomPair(seed)
      expect(listChanges(compare(before, structuredClone(before))), `seed ${seed}`).toEqual([])
    }
  })

  it('swapping the inputs inverts the changes', () => {
    for (const seed of seeds) {
      const [before, after] = randomPair(seed)
      const inverted = listChanges(compare(before, after)).map(invert).map(describeChange).sort()
      const backward = listChanges(compare(after, before)).map(describeChange).sort()
      expect(backward, `seed ${seed}`).toEqual(inverted)
    }
  })

  it('renders each side like printYaml, with keyed lists in the new order', () => {
    for (const seed of seeds) {
      const [before, after] = randomPair(seed)
      const changes = listChanges(compare(before, after))
      const rows = diffLines(compare(before, after))
      expect(joinLines(rows.map(row => row.after)), `seed ${seed}`).toBe(printYaml(after))
      if (!changes.some(change => change.kind === 'moved'))
        expect(joinLines(rows.map(row => row.before)), `seed ${seed}`).toBe(printYaml(before))
    }
  })
})

function joinLines(sides: readonly ({ readonly text: string } | null)[]): string {
  return `${sides
    .filter(side => side !== null)
    .map(side => side.text)
    .join('\n')}\n`
}

function invert(change: Change): Change {
  switch (change.kind) {
    case 'added':
      return { kind: 'removed', path: change.path, before: change.after, index: change.index }
    case 'removed':
      return { kind: 'added', path: change.path, after: change.before, index: change.index }
    default:
      return { ...change, before: change.after, after: change.before } as Change
  }
}

function describeChange(change: Change): string {
  return JSON.stringify({ ...change, path: formatPath(change.path) })
}

const summarizeChanges = (before: unknown, after: unknown, options = {}): readonly string[] =>
  listChanges(compare(before, after, options)).map(change => `${change.kind} ${formatPath(change.path)}`)

describe('types and missing fields', () => {
  const cases: readonly [string, unknown, unknown, readonly string[]][] = [
    ['a number differs from a numeric string', { a: 1 }, { a: '1' }, ['changed a']],
    ['the string "no" is not false', { a: 'no' }, { a: false }, ['changed a']],
    ['null is not absent', { a: null }, {}, ['removed a']],
    ['null is not the empty string', { a: null }, { a: '' }, ['changed a']],
    ['an empty list is not an empty map', { a: [] }, { a: {} }, ['changed a']],
    ['key order is ignored', { a: 1, b: 2 }, { b: 2, a: 1 }, []],
    ['__proto__ is an ordinary key', JSON.parse('{"__proto__":1}'), {}, ['removed __proto__']],
  ]
  it.each(cases)('%s', (_name, before, after, expected) => {
    expect(summarizeChanges(before, after)).toEqual(expected)
  })
})

describe('lists', () => {
  it('pairs items by name without a schema', () => {
    const before = {
      containers: [
        { name: 'a', image: '1' },
        { name: 'b', image: '1' },
      ],
    }
    const after = { containers: [{ name: 'b', image: '2' }, { name: 'a', image: '1' }, { name: 'c' }] }
    expect(summarizeChanges(before, after)).toEqual([
      'changed containers[name=b].image',
      'added containers[name=c]',
      'moved containers',
    ])
  })

  const rootSchema = {
    type: 'object',
    properties: {
      ports: {
        type: 'array',
        'x-kubernetes-list-type': 'map',
        'x-kubernetes-list-map-keys': ['port', 'protocol'],
        items: { allOf: [{ $ref: '#/components/schemas/Port' }] },
      },
      finalizers: { type: 'array', 'x-kubernetes-list-type': 'set' },
      args: { type: 'array', 'x-kubernetes-list-type': 'atomic' },
      hosts: { type: 'array', 'x-kubernetes-patch-merge-key': 'ip', items: {} },
    },
  }
  const schema = createMergeSchema({
    root: 'Root',
    schemas: { Root: rootSchema, Port: { properties: { protocol: { default: 'TCP' } } } },
  })

  it('uses the default for an omitted key field', () => {
    const before = {
      ports: [
        { port: 53, name: 'old' },
        { port: 53, protocol: 'UDP' },
      ],
    }
    const after = {
      ports: [
        { port: 53, protocol: 'UDP' },
        { port: 53, protocol: 'TCP', name: 'new' },
      ],
    }
    const changes = listChanges(compare(before, after, { schema }))
    expect(changes.map(change => formatPath(change.path))).toEqual([
      'ports[port=53,protocol=TCP].name',
      'ports[port=53,protocol=TCP].protocol',
      'ports',
    ])
    expect(applyChanges(before, changes, schema)).toEqual(after)
  })

  it('honors set, atomic and merge-key list types', () => {
    expect(summarizeChanges({ finalizers: ['a', 'b'] }, { finalizers: ['b', 'c'] }, { schema })).toEqual([
      'removed finalizers[="a"]',
      'added finalizers[="c"]',
    ])
    expect(summarizeChanges({ args: ['a', 'b'] }, { args: ['b'] }, { schema })).toEqual(['changed args'])
    expect(
      summarizeChanges({ hosts: [{ ip: 'x', n: 1 }] }, { hosts: [{ ip: 'x', n: 2 }] }, { schema }),
    ).toEqual(['changed hosts[ip=x].n'])
  })

  it('treats a list with duplicate keys as atomic but still aligns its rows', () => {
    const before = {
      env: [
        { name: 'a', v: 1 },
        { name: 'a', v: 2 },
      ],
    }
    const after = {
      env: [
        { name: 'a', v: 1 },
        { name: 'a', v: 3 },
      ],
    }
    expect(summarizeChanges(before, after)).toEqual(['changed env'])
    expect(diffLines(compare(before, after)).filter(row => row.kind !== 'same')).toMatchObject([
      { kind: 'changed', before: { text: '  v: 2' }, after: { text: '  v: 3' } },
    ])
  })
})

describe('ignored fields', () => {
  const desired: KubeObject = {
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'ValidatingWebhookConfiguration',
    metadata: { name: 'x' },
    webhooks: [{ name: 'a.example.com', clientConfig: { service: { name: 's', namespace: 'n' } } }],
  }
  const live: KubeObject = {
    ...desired,
    metadata: { name: 'x', uid: '1', resourceVersion: '2', generation: 3, managedFields: [] },
    webhooks: [
      { name: 'b.example.com' },
      {
        name: 'a.example.com',
        clientConfig: { caBundle: 'Zm9v', service: { name: 's', namespace: 'n', port: 443 } },
        failurePolicy: 'Fail',
        timeoutSeconds: 10,
        namespaceSelector: {},
      },
    ],
  }
  it('ignores server fields and defaults, and identifies webhooks by name', () => {
    const options = { defaults: getDefaultRules(desired.kind) }
    expect(summarizeChanges(withoutServerFields(desired), withoutServerFields(live), options)).toEqual([
      'added webhooks[name=b.example.com]',
      'added webhooks[name=a.example.com].clientConfig.caBundle',
    ])
  })
})

describe('folding', () => {
  it('hides long unchanged runs and keeps three rows around a change', () => {
    const object = Object.fromEntries(Array.from({ length: 30 }, (_, index) => [`k${index + 10}`, index]))
    const rows = diffLines(compare(object, { ...object, k25: 'x' }))
    expect(foldUnchanged(rows)).toEqual([
      { type: 'fold', from: 0, to: 12 },
      { type: 'rows', from: 12, to: 19 },
      { type: 'fold', from: 19, to: 30 },
    ])
  })
})
