import type { Fields, Json, JsonObject } from '#shared/kube/index.ts'
import { widgetCrd } from '../../support/crdChanges.ts'
import type { SeededRandom } from '../patchRandom.ts'

interface Schema {
  [keyword: string]: unknown
  type?: string
  properties?: Record<string, Schema>
  items?: Schema
  additionalProperties?: Schema
  required?: string[]
}

export interface Version {
  name: string
  served: boolean
  storage: boolean
  subresources: { status?: object | undefined; scale?: object }
  schema: { openAPIV3Schema: Schema }
}

export const toCrd = (versions: readonly Version[]): Fields =>
  widgetCrd(versions.map(version => ({ ...version })))

function randomSchema(random: SeededRandom, depth: number): Schema {
  const child = (): Schema => randomSchema(random, depth - 1)
  const choices: (() => Schema)[] = [
    () => ({ type: 'integer' }),
    () => ({ type: 'string', maxLength: 20 }),
    () =>
      random.pick<Schema>([{ type: 'number' }, { type: 'boolean' }, { 'x-kubernetes-int-or-string': true }]),
    () => ({ type: 'array', maxItems: 8, items: child() }),
    () => ({ type: 'object', maxProperties: 8, additionalProperties: child() }),
    () => randomStruct(random, depth - 1),
    () => ({
      type: 'array',
      maxItems: 8,
      items: {
        type: 'object',
        required: ['a'],
        properties: { a: { type: 'string', maxLength: 20 }, b: child(), c: child() },
      },
      ...(random.isOneIn(3) ? {} : mapList),
    }),
  ]
  const schema = random.pick(choices.slice(0, depth > 0 ? undefined : 3))()
  if (random.isOneIn(8)) schema.nullable = true
  if (random.isOneIn(10)) schema.default = randomValue(random, schema)
  return schema
}

const mapList = { 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': ['a'] }
const preserve = 'x-kubernetes-preserve-unknown-fields'

const randomStruct = (random: SeededRandom, depth: number): Schema => ({
  type: 'object',
  properties: Object.fromEntries(['a', 'b', 'c'].map(name => [name, randomSchema(random, depth)])),
  ...(random.isOneIn(6) ? { [preserve]: true } : {}),
})

function randomValue(random: SeededRandom, schema: Schema): Json {
  const { type, items, properties, additionalProperties, required } = schema
  if (schema.nullable && random.isOneIn(3)) return null
  if (type === 'integer') return random.pick([-1, 0, 1, 2, 4, 7, 2 ** 33])
  if (type === 'number') return random.pick([0, 1.5, 2, 7])
  if (type === 'boolean') return random.isOneIn(2)
  if (type === 'string') return random.pick(['', 'a', 'b', 'abc', 'Ab', '1h', '1.2.3.4', '2024-02-29'])
  if (items) return Array.from({ length: random.below(4) }, () => randomValue(random, items))
  if (type !== 'object') return random.pick([1, 'a'])
  const fields = additionalProperties
    ? { a: additionalProperties, b: additionalProperties }
    : { ...(schema[preserve] ? { d: {} } : {}), ...properties }
  return Object.fromEntries(
    Object.entries(fields)
      .filter(([name]) => required?.includes(name) || !random.isOneIn(4))
      .map(([name, field]) => [name, randomValue(random, field)]),
  )
}

export function randomObject(random: SeededRandom, versions: readonly Version[]): JsonObject {
  const { name, schema } = random.pick(versions.filter(({ served }) => served))
  const { spec = {}, status } = schema.openAPIV3Schema.properties ?? {}
  return {
    apiVersion: `example.com/${name}`,
    spec: randomValue(random, spec),
    ...(status && random.isOneIn(2) ? { status: randomValue(random, status) } : {}),
  }
}

export function randomVersions(random: SeededRandom): readonly Version[] {
  const openAPIV3Schema = {
    type: 'object',
    properties: { spec: randomStruct(random, 2), status: randomStruct(random, 1) },
  }
  const subresources = random.isOneIn(2) ? { status: {} } : {}
  for (let count = random.below(4); count > 0; count--) changeSchema(random, openAPIV3Schema)
  return (random.isOneIn(3) ? ['v1', 'v2'] : ['v1']).map(name => ({
    name,
    served: true,
    storage: name === 'v1',
    subresources,
    schema: { openAPIV3Schema },
  }))
}

const rules = (...texts: string[]): Schema[] =>
  texts.map(rule => ({
    'x-kubernetes-validations': [{ rule, ...(rule.includes('hasValue') ? { optionalOldSelf: true } : {}) }],
  }))

const numberKeywords: readonly Schema[] = [
  ...[{ maximum: 1 }, { maximum: 4, exclusiveMaximum: true }, { minimum: 1 }, { multipleOf: 2 }],
  ...[
    { enum: [0, 1, 2] },
    { format: 'int32' },
    { type: 'integer' },
    { type: 'number' },
    { not: { enum: [2] } },
  ],
  ...rules('self < 4', 'self >= oldSelf', 'self > oldSelf', '4 / self > 0', 'oldSelf.hasValue() || self > 1'),
]

const keywordsByType: Readonly<Record<string, readonly Schema[]>> = {
  integer: numberKeywords,
  number: numberKeywords,
  string: [
    ...[{ maxLength: 2 }, { minLength: 2 }, { pattern: '^[a-z]+$' }, { enum: ['a', 'b', 'abc'] }],
    ...['date', 'ipv4', 'duration'].map(format => ({ format })),
    ...rules("self.startsWith('a')", 'self == oldSelf', "oldSelf != 'b'"),
  ],
  array: [
    ...[{ maxItems: 2 }, { minItems: 2 }, mapList],
    ...['set', 'atomic'].map(type => ({ 'x-kubernetes-list-type': type, 'x-kubernetes-list-map-keys': [] })),
    ...rules('size(self) != 1', 'self.all(x, has(x.b))', 'self == oldSelf', 'self[0] == self[1]'),
  ],
  object: [
    ...[{ required: ['a'] }, { required: ['a', 'b'] }, { maxProperties: 2 }, { minProperties: 2 }],
    ...['anyOf', 'oneOf', 'allOf'].map(keyword => ({
      [keyword]: [{ required: ['b'] }, { required: ['c'] }],
    })),
    ...[
      { [preserve]: true },
      { 'x-kubernetes-map-type': 'atomic' },
      { 'x-kubernetes-embedded-resource': true },
    ],
    ...rules('has(self.a)', '!has(self.b) || has(self.c)', 'self.a == self.a', 'self.b == oldSelf.b'),
  ],
}

const listNodes = ({ properties = {}, items, additionalProperties }: Schema): readonly Schema[] =>
  [...Object.values(properties), items, additionalProperties].flatMap(node =>
    node ? [node, ...listNodes(node)] : [],
  )

function changeSchema(random: SeededRandom, root: Schema): void {
  const nodes = listNodes(root)
  const node = random.pick(nodes)
  const fields = random.pick(nodes.flatMap(({ properties }) => properties ?? []))
  const removable = nodes.flatMap(owner =>
    Object.keys(owner)
      .filter(key => !/^(type|items|properties|max[A-Z].*)$/.test(key))
      .map(key => ({ owner, key })),
  )
  const choice = random.below(24)
  if (choice < 3) delete fields[random.pick(['a', 'b', 'c'])]
  else if (choice < 6) fields[random.pick(['a', 'b', 'c', 'd'])] = randomSchema(random, 1)
  else if (choice < 9) node.default = randomValue(random, node)
  else if (choice < 12 && removable.length > 0) {
    const { owner, key } = random.pick(removable)
    delete owner[key]
  } else if (choice === 12)
    Object.assign(
      root,
      random.pick([
        { required: ['status'] },
        ...rules('has(self.spec.a)', '!has(self.status) || has(self.status.b)'),
      ]),
    )
  else Object.assign(node, random.pick(keywordsByType[node.type ?? ''] ?? [{ nullable: true }]))
}

/** Makes one to three edits. The result may be an invalid CRD. */
export function changeVersions(random: SeededRandom, original: readonly Version[]): readonly Version[] {
  // The copy keeps a schema shared between versions, so that most edits affect all of them.
  const versions = structuredClone([...original])
  for (let count = 1 + random.below(3); count > 0; count--) {
    const version = random.pick(versions)
    const choice = random.below(30)
    if (choice === 0) version.served = !version.served
    else if (choice === 1) version.subresources.status = version.subresources.status ? undefined : {}
    else if (choice === 2)
      version.subresources.scale = { specReplicasPath: '.spec.a', statusReplicasPath: '.status.a' }
    else if (choice < 5) {
      const added = { ...structuredClone(version), name: `v${versions.length + 1}`, storage: false }
      versions.push(added)
      changeSchema(random, added.schema.openAPIV3Schema)
      if (choice === 3) for (const other of versions) other.storage = other === added
    } else if (choice < 9 && !version.storage) versions.splice(versions.indexOf(version), 1)
    else if (choice < 13 && !version.storage) for (const other of versions) other.storage = other === version
    else {
      if (random.isOneIn(3)) version.schema = structuredClone(version.schema)
      changeSchema(random, version.schema.openAPIV3Schema)
    }
  }
  return versions
}
