import { findStructName, type GoType, getStruct, listBuiltInKinds } from '#shared/apiserver/defaults/table.ts'
import { createRandom } from './celRandom.ts'

type Json = null | boolean | number | string | readonly Json[] | { readonly [name: string]: Json }

const quantities: readonly Json[] = [
  ...[
    '1',
    '1000m',
    '0',
    '100m',
    '0.5',
    '1.5',
    '1Gi',
    '1.5Gi',
    '1024Ki',
    '1025Ki',
    '1536Mi',
    '500Mi',
    '128974848',
  ],
  ...[
    '129e6',
    '1e3',
    '1E',
    '123M',
    '0.1Gi',
    '2000000',
    '1500',
    '+5',
    '05',
    '1.500',
    '-1',
    '-0.5Gi',
    '100k',
    '12e-1',
  ],
  ...[
    '1000000m',
    '8Ei',
    '9223372036854775807',
    '0.000000001',
    '3.2Ki',
    '1023',
    '0.5Ki',
    '10E',
    '1000Ki',
    '0Mi',
  ],
  ...[2, 0.5, 0, 1000, 1.25, 4096],
]
/** Quantities with sub-milli precision, which resource lists round up. */
const tinyQuantities: readonly Json[] = ['1n', '100u', '1500u', '0.0001', '999999n', '1.0001', '-100u']
const times = [
  '2026-01-02T03:04:05Z',
  '2026-01-02T03:04:05+02:00',
  '2026-01-02T03:04:05.678Z',
  '0001-01-01T00:00:00Z',
]
const microTimes = [
  '2026-01-02T03:04:05.000006Z',
  '2026-01-02T03:04:05.123456-07:00',
  '0001-01-01T00:00:00.000000Z',
]
const images: readonly Json[] = [
  ...[
    'nginx',
    'nginx:latest',
    'nginx:1.25',
    'ghcr.io/a/b',
    'ghcr.io/a/b:v1',
    'localhost:5000/x',
    'localhost/x:latest',
  ],
  ...[
    'docker.io/x',
    'A/b',
    'a/B',
    'x:',
    '',
    'Nginx',
    `x@sha256:${'a'.repeat(64)}`,
    `x:latest@sha256:${'a'.repeat(64)}`,
  ],
  ...[
    `x@md5:${'a'.repeat(32)}`,
    'a'.repeat(64),
    'x y',
    'a/b/c:d.e',
    'index.docker.io/x',
    '[::1]:5000/x',
    'x_y__z--w',
  ],
]

/** Values that affect defaulting, by field name. */
const valuesByField: ReadonlyMap<string, readonly Json[]> = new Map(
  Object.entries({
    type: [
      ...[
        'RollingUpdate',
        'RollingUpdate',
        'Recreate',
        'OnDelete',
        'ClusterIP',
        'NodePort',
        'LoadBalancer',
        'ExternalName',
      ],
      ...[
        'Container',
        'Container',
        'Container',
        'Pod',
        'Resource',
        'ContainerResource',
        'Object',
        'External',
        'Pods',
      ],
    ],
    kind: ['User', 'Group', 'ServiceAccount', 'ConfigMap'],
    image: images,
    reference: images,
    protocol: ['TCP', 'UDP'],
    sessionAffinity: ['None', 'ClientIP'],
    restartPolicy: ['Always', 'Never', 'OnFailure'],
    allocationMode: ['ExactCount', 'All'],
    name: ['a', 'b', 'cpu', 'main'],
    podIP: ['10.0.0.1', '10.0.0.2'],
    ip: ['10.0.0.1', '10.0.0.2'],
    podCIDR: ['10.0.0.0/24', '10.1.0.0/24'],
    terminationGracePeriodSeconds: [0, 5, -1],
    'LimitRangeItem.type': ['Container', 'Container', 'Pod'],
  }),
)

const mapKeys = {
  resources: ['cpu', 'memory', 'hugepages-2Mi', 'example.com/gpu', 'ephemeral-storage'],
  annotations: [
    ...['a', 'deprecated.daemonset.template.generation', 'deprecated.deployment.rollback.to'],
    ...['pod.beta.kubernetes.io/init-containers', 'autoscaling.alpha.kubernetes.io/behavior'],
  ],
  other: ['a', 'app', '__proto__', 'constructor'],
}

const commonKinds = new Set([
  ...[
    'Pod',
    'Deployment',
    'DaemonSet',
    'StatefulSet',
    'ReplicaSet',
    'ReplicationController',
    'Job',
    'CronJob',
  ],
  ...[
    'Service',
    'Secret',
    'Node',
    'LimitRange',
    'PersistentVolume',
    'HorizontalPodAutoscaler',
    'NetworkPolicy',
  ],
  ...[
    'CustomResourceDefinition',
    'ResourceClaim',
    'RoleBinding',
    'Ingress',
    'ValidatingWebhookConfiguration',
  ],
])

/** Union-like structs, which normally have at most one field set. */
const sparseStructs = new Set(['Volume', 'PersistentVolumeSpec'])

const invalidValues: readonly Json[] = [
  1.5,
  'x',
  '',
  true,
  false,
  [],
  {},
  ['x'],
  [1],
  { a: 1 },
  { a: 'x' },
  [{}],
  2 ** 40,
  -1,
  '1',
]

/**
 * Generates seeded random objects of built-in kinds. `invalidRate` is the fraction of values that may fail to
 * decode.
 */
export class ObjectGenerator {
  readonly #random: () => number
  readonly #kinds = listBuiltInKinds()
  /** The most common kinds and those with special defaulting rules. */
  readonly #commonKinds = this.#kinds.filter(({ kind }) => commonKinds.has(kind))

  readonly #invalidRate: number

  constructor(seed: number, invalidRate = 0) {
    this.#random = createRandom(seed)
    this.#invalidRate = invalidRate
  }

  object(kindIndex: number): { readonly apiVersion: string; readonly kind: string; readonly object: Json } {
    const candidateIndex = Math.floor(kindIndex / 2)
    const candidates = kindIndex % 2 === 0 ? this.#kinds : this.#commonKinds
    const { apiVersion, kind } = candidates[candidateIndex % candidates.length] ?? {
      apiVersion: 'v1',
      kind: 'Pod',
    }
    const fields = this.#struct(findStructName(apiVersion, kind) ?? 'Pod', 0, this.#pick([0.2, 0.4, 0.7]))
    return { apiVersion, kind, object: { ...(fields as object), apiVersion, kind } }
  }

  #pick<T>(candidates: readonly T[]): T {
    return candidates[Math.floor(this.#random() * candidates.length)] as T
  }

  #struct(name: string, depth: number, density: number): Json {
    const fields: Record<string, Json> = {}
    // JSONSchemaProps is recursive.
    if (depth > 14) return fields
    const fieldChance = sparseStructs.has(name) ? density / 10 : depth > 6 ? density / 3 : density
    for (const { name: field, type } of getStruct(name).fields) {
      if (this.#random() > (depth === 0 ? 0.8 : fieldChance)) continue
      const fieldKey = valuesByField.has(`${name}.${field}`) ? `${name}.${field}` : field
      fields[field] = this.#random() < 0.05 ? null : this.#maybeInvalid(type, depth, density, fieldKey)
    }
    if (this.#random() < 0.1) fields.unknownField = 1
    return fields
  }

  #maybeInvalid(type: GoType, depth: number, density: number, field: string): Json {
    const isInvalid = this.#invalidRate > 0 && this.#random() < this.#invalidRate
    return isInvalid ? this.#pick(invalidValues) : this.#value(type, depth, density, field)
  }

  #map(type: GoType, depth: number, density: number, candidates: readonly string[]): Json {
    const selectedKeys = candidates.filter(() => this.#random() < 0.4)
    return Object.fromEntries(selectedKeys.map(key => [key, this.#value(type, depth, density, key)]))
  }

  #text(field: string): Json {
    if (/^deprecated\./.test(field))
      return this.#pick(['1', '007', '+3', ''].filter(text => text !== '' || !field.includes('daemonset')))
    if (field.startsWith('autoscaling.')) return '{}'
    return this.#random() < 0.1 ? '' : this.#pick(valuesByField.get(field) ?? ['x', 'y', 'ä"<&>'])
  }

  #value(type: GoType, depth: number, density: number, field: string): Json {
    switch (type.kind) {
      case 'string':
        return this.#text(field)
      case 'bool':
        return this.#random() < 0.5
      case 'int32':
      case 'int64':
        return this.#pick(valuesByField.get(field) ?? [0, 1, 2, 80, 443, -1])
      case 'uint8':
        return this.#pick([0, 1, 200])
      case 'float':
        return this.#pick([0, 1, 1.5, -0.25])
      case 'bytes':
        return this.#pick(['', 'YQ==', 'YWI=', 'YWJj', 'YR==', 'YW\nJj'])
      case 'time':
        return this.#pick(times)
      case 'microTime':
        return this.#pick(microTimes)
      case 'quantity':
        return this.#pick(quantities)
      case 'resources':
        return Object.fromEntries(
          mapKeys.resources
            .filter(() => this.#random() < 0.4)
            .map(key => [key, this.#pick(this.#random() < 0.1 ? tinyQuantities : quantities)]),
        )
      case 'intOrString':
        return this.#pick([0, 1, 8080, '', '25%', 'http'])
      case 'raw':
        return this.#pick<Json>([{ a: 1, b: [null, { c: 'x' }] }, 'x', 1, [], {}, true])
      default:
        return this.#nested(type, depth, density, field)
    }
  }

  #nested(type: GoType, depth: number, density: number, field: string): Json {
    switch (type.kind) {
      case 'pointer':
        return this.#value(type.element, depth, density, field)
      case 'list': {
        const length = this.#pick([0, 1, 1, 2])
        return Array.from({ length }, () =>
          this.#random() < 0.02 ? null : this.#value(type.element, depth + 1, density, field),
        )
      }
      case 'map':
        return this.#map(
          type.element,
          depth + 1,
          density,
          field === 'annotations' ? mapKeys.annotations : mapKeys.other,
        )
      case 'struct':
        return this.#struct(type.name, depth + 1, density)
      default:
        return this.#schemaUnion(type, depth, density)
    }
  }

  #schemaUnion({ kind }: GoType, depth: number, density: number): Json {
    if (depth > 12) return kind === 'schemaOrBool'
    if (kind === 'schemaOrBool' && this.#random() < 0.5) return this.#random() < 0.5
    if (kind === 'schemaOrStringArray' && this.#random() < 0.5) return this.#pick<Json>([['a', 'b'], [], 'x'])
    const schema = () => this.#struct('JSONSchemaProps', depth + 2, density / 2)
    return kind === 'schemaOrList' && this.#random() < 0.5 ? [schema(), schema()] : schema()
  }
}
