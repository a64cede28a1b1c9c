import { createRandom } from './celRandom.ts'

/** Any JSON value. */
export type Value = null | boolean | number | string | Value[] | { [name: string]: Value }
type ObjectValue = { [name: string]: Value }

/** A seeded source of random choices. */
export class SeededRandom {
  readonly #random: () => number

  constructor(seed: number) {
    this.#random = createRandom(seed)
  }

  below(limit: number): number {
    return Math.floor(this.#random() * limit)
  }

  isOneIn(chance: number): boolean {
    return this.below(chance) === 0
  }

  pick<T>(items: readonly T[]): T {
    const item = items[this.below(items.length)]
    if (item === undefined) throw new Error('cannot pick from an empty list')
    return item
  }
}

const scalars: readonly Value[] = [null, true, false, 0, 1, -3, 2.5, 'a', 'b', '', 'ä"<']

/** Generates a JSON value whose keys are likely to match the generated patch paths. */
export function randomValue(random: SeededRandom, depth = 3): Value {
  const kind = depth === 0 ? 2 : random.below(4)
  if (kind === 0) return Array.from({ length: random.below(4) }, () => randomElement(random, depth))
  if (kind === 1) return randomObject(random, depth)
  return random.pick(scalars)
}

/** The API server's JSON Patch library crashes on null list elements. */
function randomElement(random: SeededRandom, depth: number): Value {
  return randomValue(random, depth - 1) ?? 'x'
}

const keyNames = ['a', 'b', 'c', 'a/b', 'x~y', '0', '-1', '-']

export function randomObject(random: SeededRandom, depth = 3): ObjectValue {
  const object: ObjectValue = {}
  for (let remaining = random.below(4); remaining > 0; remaining -= 1)
    object[random.pick(keyNames)] = randomValue(random, depth - 1)
  return object
}

const pathTokens = [
  'a',
  'b',
  'c',
  'a~1b',
  'x~0y',
  '0',
  '1',
  '2',
  '3',
  '-1',
  '-2',
  '-4',
  '-',
  '+1',
  '01',
  'zz',
  '',
]

function randomPath(random: SeededRandom): string {
  if (random.isOneIn(20)) return random.pick(['', 'a', 'a/b', '/'])
  return Array.from({ length: 1 + random.below(3) }, () => `/${random.pick(pathTokens)}`).join('')
}

const patchOps = ['add', 'add', 'remove', 'replace', 'replace', 'move', 'copy', 'test', 'test']

/** Generates a JSON patch. Some operations are malformed. */
export function randomPatch(random: SeededRandom): Value[] {
  return Array.from({ length: 1 + random.below(3) }, () => {
    const operation: ObjectValue = {
      op: random.isOneIn(40) ? random.pick(['merge', 5, null]) : random.pick(patchOps),
    }
    if (!random.isOneIn(30)) operation.path = random.isOneIn(40) ? 7 : randomPath(random)
    if (!random.isOneIn(6)) operation.from = randomPath(random)
    if (!random.isOneIn(15)) operation.value = randomValue(random, 2)
    return operation
  })
}

type Schema = { [name: string]: Value }

const prefix = 'test.v1'
const reference = (name: string): Schema => ({
  allOf: [{ $ref: `#/components/schemas/${prefix}.${name}` }],
  default: {},
})

/** Schemas for a kind that covers every merge strategy. */
export const mergeSchemas: Schema = {
  [`${prefix}.Thing`]: {
    type: 'object',
    properties: {
      apiVersion: { type: 'string' },
      kind: { type: 'string' },
      spec: reference('Spec'),
    },
    'x-kubernetes-group-version-kind': [{ group: 'test', version: 'v1', kind: 'Thing' }],
  },
  [`${prefix}.Spec`]: {
    type: 'object',
    properties: {
      number: { type: 'integer', format: 'int32' },
      text: { type: 'string' },
      flag: { type: 'boolean' },
      timestamp: { type: 'string', format: 'date-time' },
      labels: { type: 'object', additionalProperties: { type: 'string' } },
      selector: reference('Selector'),
      atomic: { ...reference('Inner'), 'x-kubernetes-map-type': 'atomic' },
      inner: reference('Inner'),
      ports: {
        type: 'array',
        items: reference('Port'),
        'x-kubernetes-list-type': 'map',
        'x-kubernetes-list-map-keys': ['port', 'protocol'],
      },
      items: {
        type: 'array',
        items: reference('Inner'),
        'x-kubernetes-list-type': 'map',
        'x-kubernetes-list-map-keys': ['name'],
      },
      set: { type: 'array', items: { type: 'string' }, 'x-kubernetes-list-type': 'set' },
      numbers: { type: 'array', items: { type: 'integer' }, 'x-kubernetes-list-type': 'set' },
      args: { type: 'array', items: { type: 'string' } },
      patched: {
        type: 'array',
        items: reference('Inner'),
        'x-kubernetes-patch-strategy': 'merge',
        'x-kubernetes-patch-merge-key': 'name',
      },
      freeForm: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true },
      open: {
        type: 'object',
        properties: {
          text: { type: 'string' },
          inner: { type: 'object', properties: { n: { type: 'integer' } } },
        },
        'x-kubernetes-preserve-unknown-fields': true,
      },
      any: {},
      quantity: { allOf: [{ $ref: '#/components/schemas/io.k8s.apimachinery.pkg.api.resource.Quantity' }] },
      raw: { $ref: '#/components/schemas/io.k8s.apimachinery.pkg.runtime.RawExtension' },
    },
  },
  [`${prefix}.Selector`]: {
    type: 'object',
    'x-kubernetes-map-type': 'atomic',
    properties: { matchLabels: { type: 'object', additionalProperties: { type: 'string' } } },
  },
  [`${prefix}.Port`]: {
    type: 'object',
    properties: {
      port: { type: 'integer' },
      protocol: { type: 'string', default: 'TCP' },
      name: { type: 'string' },
    },
  },
  [`${prefix}.Inner`]: {
    type: 'object',
    properties: {
      name: { type: 'string' },
      image: { type: 'string' },
      n: { type: 'integer' },
      env: {
        type: 'array',
        items: reference('Inner'),
        'x-kubernetes-list-type': 'map',
        'x-kubernetes-list-map-keys': ['name'],
      },
      labels: { type: 'object', additionalProperties: { type: 'string' } },
    },
  },
  'io.k8s.apimachinery.pkg.api.resource.Quantity': { oneOf: [{ type: 'string' }, { type: 'number' }] },
  'io.k8s.apimachinery.pkg.runtime.RawExtension': { type: 'object' },
}

export const mergeRoot = `${prefix}.Thing`

/** Generates a Thing. About one in `invalidOneIn` has a mistyped or undeclared field. */
export function randomThing(
  random: SeededRandom,
  { invalidOneIn, duplicates }: { invalidOneIn: number; duplicates: boolean },
): ObjectValue {
  const spec: ObjectValue = {}
  const generators = Object.entries(thingFields)
  for (let remaining = 1 + random.below(4); remaining > 0; remaining -= 1) {
    const [name, make] = random.pick(generators)
    spec[name] = make(random, duplicates)
  }
  if (invalidOneIn > 0 && random.isOneIn(invalidOneIn)) {
    const [name] = random.pick(generators)
    return {
      apiVersion: 'test/v1',
      kind: 'Thing',
      spec: { [random.isOneIn(4) ? 'undeclared' : name]: randomValue(random, 2) },
    }
  }
  return { apiVersion: 'test/v1', kind: 'Thing', spec: random.isOneIn(30) ? null : spec }
}

const randomString = (random: SeededRandom): string => random.pick(['a', 'b', 'c', 'd', ''])
const randomLabels = (random: SeededRandom): Value =>
  random.isOneIn(12)
    ? null
    : Object.fromEntries(
        Array.from({ length: random.below(3) }, () => [randomString(random), randomString(random)]),
      )

function randomList(
  random: SeededRandom,
  make: () => Value,
  keyOf: (value: Value) => string,
  duplicates: boolean,
): Value {
  if (random.isOneIn(20)) return null
  const values = Array.from({ length: random.below(5) }, make)
  const seen = new Set<string>()
  return values.filter(value => {
    const key = keyOf(value)
    const isKept = duplicates || !seen.has(key)
    seen.add(key)
    return isKept
  })
}

function randomInner(random: SeededRandom, depth: number): Value {
  const value: ObjectValue = { name: random.pick(['a', 'b', 'c']) }
  if (random.isOneIn(2)) value.image = randomString(random)
  if (random.isOneIn(3)) value.n = random.isOneIn(6) ? null : random.below(3)
  if (random.isOneIn(4)) value.labels = randomLabels(random)
  if (depth > 0 && random.isOneIn(3))
    value.env = randomList(random, () => randomInner(random, depth - 1), nameOf, false)
  return value
}

const nameOf = (value: Value): string => JSON.stringify((value as ObjectValue).name ?? null)

function randomPort(random: SeededRandom): Value {
  const value: ObjectValue = {}
  if (!random.isOneIn(8)) value.port = random.pick([80, 81, 80.5])
  if (random.isOneIn(2)) value.protocol = random.pick(['TCP', 'UDP'])
  if (random.isOneIn(2)) value.name = randomString(random)
  return value
}

const portKey = (value: Value): string => {
  const { port = null, protocol = 'TCP' } = value as ObjectValue
  return JSON.stringify([port, protocol])
}

const thingFields: Readonly<Record<string, (random: SeededRandom, duplicates: boolean) => Value>> = {
  number: random => random.pick([1, 2, null]),
  text: random => random.pick(['x', 'y', null]),
  flag: random => random.pick([true, false]),
  timestamp: () => '2026-01-02T03:04:05Z',
  labels: randomLabels,
  inner: random => (random.isOneIn(10) ? {} : randomInner(random, 1)),
  atomic: random => (random.isOneIn(3) ? randomInner(random, 0) : null),
  selector: random => (random.isOneIn(3) ? { matchLabels: randomLabels(random) } : null),
  ports: (random, duplicates) => randomList(random, () => randomPort(random), portKey, duplicates),
  items: (random, duplicates) => randomList(random, () => randomInner(random, 1), nameOf, duplicates),
  patched: (random, duplicates) => randomList(random, () => randomInner(random, 0), nameOf, duplicates),
  set: (random, duplicates) => randomList(random, () => randomString(random), JSON.stringify, duplicates),
  numbers: (random, duplicates) => randomList(random, () => random.below(4), JSON.stringify, duplicates),
  args: random => (random.isOneIn(3) ? [randomString(random)] : null),
  freeForm: random => randomObject(random, 2),
  open: random => ({
    text: 'x',
    inner: { n: 1, ...(random.isOneIn(2) ? { more: randomValue(random, 1) } : {}) },
    other: randomValue(random, 2),
  }),
  any: random => randomValue(random, 2),
  quantity: random => random.pick(['1', 5]),
  raw: random => (random.isOneIn(4) ? randomObject(random, 1) : null),
}
