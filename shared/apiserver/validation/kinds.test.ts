import { describe, expect, it } from 'vitest'
import { withDefaults } from '#shared/apiserver/defaults/decode.ts'
import { objectOf } from '#shared/kube/index.ts'
import { validateKind } from './kinds.ts'

const groupsByKind: Readonly<Record<string, string>> = { Deployment: 'apps', Job: 'batch', CronJob: 'batch' }

function validate(kindName: string, fields: object, old?: object, options: object = {}) {
  const kind = { group: groupsByKind[kindName] ?? '', version: 'v1', kind: kindName }
  const createObject = (overrides: object) =>
    withDefaults(kind, objectOf({ metadata: { name: 'a' }, ...overrides })).object
  return validateKind({
    kind,
    schemaName: `io.k8s.api.${kind.group || 'core'}.v1.${kindName}`,
    subresource: '',
    minor: 36,
    object: createObject(fields),
    old: old === undefined ? null : createObject(old),
    isDryRun: false,
    isPatch: false,
    ...options,
  })
}

const errorMessages = (...args: Parameters<typeof validate>): readonly string[] =>
  validate(...args).problems.map(({ message }) => message)
const errorPaths = (...args: Parameters<typeof validate>): readonly string[] =>
  validate(...args).problems.map(({ field }) => field)

const keyFormatMessage =
  "a valid config key must consist of alphanumeric characters, '-', '_' or '.' (e.g. 'key.name',  or 'KEY_NAME',  or 'key-name', regex used for validation is '[-._a-zA-Z0-9]+')"

it.each([
  ['.a-B_1.txt', []],
  ['a/b~c', [keyFormatMessage]],
  ['', [keyFormatMessage]],
  ['..', ["must not be '..'"]],
  ['.', ["must not be '.'"]],
  ['..a', ["must not start with '..'"]],
  ['../a', [keyFormatMessage, "must not start with '..'"]],
  ['k'.repeat(254), ['must be no more than 253 characters']],
])('validates the ConfigMap or Secret key %j as a file name', (key, errors) => {
  for (const kind of ['ConfigMap', 'Secret'])
    expect(errorMessages(kind, { data: { [key]: 'eA==' } })).toEqual(
      errors.map(error => `data[${key}]: Invalid value: ${JSON.stringify(key)}: ${error}`),
    )
})

it('rejects a key that is in both data and binaryData', () => {
  expect(errorMessages('ConfigMap', { data: { a: 'x' }, binaryData: { a: 'eA==', 'b ': '' } })).toEqual([
    'data[a]: Invalid value: "a": duplicate of key present in binaryData',
    `binaryData[b ]: Invalid value: "b ": ${keyFormatMessage}`,
  ])
})

const immutableMessage = 'Forbidden: field is immutable when `immutable` is set'

it.each([
  ['ConfigMap', { data: { a: '2' } }, { data: { a: '1' } }, []],
  ['ConfigMap', { immutable: true, data: {} }, { immutable: true }, []],
  [
    'ConfigMap',
    { immutable: true, data: { a: '2' } },
    { immutable: true, data: { a: '1' } },
    [`data: ${immutableMessage}`],
  ],
  [
    'ConfigMap',
    { binaryData: { a: '' } },
    { immutable: true },
    [`immutable: ${immutableMessage}`, `binaryData: ${immutableMessage}`],
  ],
  [
    'Secret',
    { data: { a: 'eA==' } },
    { immutable: true },
    [`immutable: ${immutableMessage}`, `data: ${immutableMessage}`],
  ],
  ['Secret', { type: 'b' }, { type: 'a' }, ['type: Invalid value: "b": field is immutable']],
] as const)('validates an update of a %s to %j from %j', (kind, updated, old, expected) => {
  expect(errorMessages(kind, updated, old)).toEqual(expected)
})

const container = { name: 'a', image: 'i' }
const podSpec = { containers: [container] }

const deployment = (spec: object, pod: object = podSpec) => ({
  spec: {
    selector: { matchLabels: { a: 'b' } },
    template: { metadata: { labels: { a: 'b' } }, spec: pod },
    ...spec,
  },
})

it.each([
  [deployment({ replicas: -1 }), 'spec.replicas: Invalid value: -1: must be greater than or equal to 0'],
  [
    deployment({ selector: { matchLabels: { a: 'c' } } }),
    'spec.template.metadata.labels: Invalid value: {"a":"b"}: `selector` does not match template `labels`',
  ],
  [
    deployment({}, { ...podSpec, volumes: [{ name: 'y', emptyDir: {}, hostPath: {} }] }),
    'spec.template.spec.volumes[0].hostPath: Forbidden: may not specify more than 1 volume type',
  ],
])('denies the Deployment %j', (object, message) => {
  expect(errorMessages('Deployment', object)).toEqual([message])
})

it.each([
  [{}, ['spec.ports: Required value']],
  [{ ports: [] }, ['spec.ports: Required value']],
  [{ type: 'ExternalName', externalName: 'example.com.' }, []],
  [{ clusterIP: 'None' }, []],
  [{ ports: [{ port: 80 }] }, []],
  [
    { ports: [{ port: 99999, targetPort: 80 }] },
    ['spec.ports[0].port: Invalid value: 99999: must be between 1 and 65535, inclusive'],
  ],
])('checks the ports of the Service %j', (spec, expected) => {
  expect(errorMessages('Service', { spec })).toEqual(expected)
})

it('checks the node port range only outside dry runs, and states the assumption', () => {
  const service = { spec: { type: 'NodePort', ports: [{ port: 80, nodePort: 8080 }] } }
  expect(validate('Service', service).assumptions).toEqual([
    expect.stringContaining('--service-node-port-range'),
  ])
  expect(errorMessages('Service', service, undefined, { isDryRun: true })).toEqual([])
  expect(errorMessages('Service', service, service)).toEqual([])
})

it.each([
  ['@hourly', true],
  ['@every 90m', true],
  ['0 */6 ? JAN-jun,12 sun', true],
  ['5/10 * * * *', true],
  ['0 24 * * *', false],
  ['0 0 * * 7', false],
  ['*/0 * * * *', false],
  ['@reboot', false],
  ['TZ=UTC 0 0 * * *', false],
])('validates the CronJob schedule %j (valid: %s)', (schedule, isValid) => {
  const jobTemplate = { spec: { template: { spec: { ...podSpec, restartPolicy: 'Never' } } } }
  expect(errorPaths('CronJob', { spec: { schedule, jobTemplate } })).toEqual(isValid ? [] : ['spec.schedule'])
})

describe('updates', () => {
  it('rejects a selector change', () => {
    const old = deployment({ selector: { matchLabels: { a: 'b', c: 'd' } } })
    for (const isPatch of [false, true])
      expect(errorMessages('Deployment', deployment({}), old, { isPatch })).toEqual([
        'spec.selector: Invalid value: {"matchLabels":{"a":"b"}}: field is immutable',
      ])
  })

  it('ignores errors that the stored object already has', () => {
    const pod = { ...podSpec, hostname: 'Not_valid' }
    expect(errorPaths('Deployment', deployment({ replicas: -1 }, pod), deployment({}, pod))).toEqual([
      'spec.replicas',
    ])
  })

  it('compares quantities by value', () => {
    const claim = (storage: string) => ({
      spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage } } },
    })
    const boundClaim = { ...claim('1Gi'), status: { phase: 'Bound', capacity: { storage: '1Gi' } } }
    expect(errorPaths('PersistentVolumeClaim', claim('1073741824'), claim('1Gi'))).toEqual([])
    expect(errorPaths('PersistentVolumeClaim', claim('2Gi'), claim('1Gi'))).toEqual(['spec'])
    expect(errorPaths('PersistentVolumeClaim', claim('2Gi'), boundClaim)).toEqual([])
    expect(errorPaths('PersistentVolumeClaim', claim('1Mi'), boundClaim)).toEqual([
      'spec.resources.requests.storage',
    ])
  })

  it('compares non-quantity fields exactly, even if they look like quantities', () => {
    const pod = (value: string, cpu: string) => ({
      spec: { containers: [{ ...container, env: [{ name: 'V', value }], resources: { limits: { cpu } } }] },
    })
    expect(errorPaths('Pod', pod('1.1', '1000m'), pod('1.1', '1'))).toEqual([])
    expect(errorPaths('Pod', pod('1.10', '1'), pod('1.1', '1'))).toEqual(['spec'])
    const deploymentWithVersion = (version: string) =>
      deployment({
        selector: { matchLabels: { version } },
        template: { metadata: { labels: { version } }, spec: podSpec },
      })
    expect(errorPaths('Deployment', deploymentWithVersion('1.10'), deploymentWithVersion('1.1'))).toEqual([
      'spec.selector',
    ])
  })

  it('allows a Pod patch to omit fields that the cluster added', () => {
    const stored = {
      spec: {
        nodeName: 'node-1',
        tolerations: [{ operator: 'Exists' }],
        volumes: [{ name: 'token' }],
        containers: [
          { name: 'proxy', image: 'p' },
          { ...container, volumeMounts: [{ name: 'token', mountPath: '/t' }] },
        ],
      },
    }
    const withContainer = (change: object) => ({ spec: { containers: [{ ...container, ...change }] } })
    expect(errorPaths('Pod', withContainer({ image: 'j' }), stored, { isPatch: true })).toEqual([])
    expect(errorPaths('Pod', withContainer({ args: ['x'] }), stored, { isPatch: true })).toEqual(['spec'])
    expect(errorPaths('Pod', withContainer({}), stored)).toEqual(['spec.containers'])
  })
})

it("validates only a subresource's writable fields and marks the result as not modeled", () => {
  const pod = { spec: { containers: [{ name: 'a' }], ephemeralContainers: [{ name: 'debug' }] } }
  const old = { spec: podSpec }
  expect(validate('Pod', pod, old, { subresource: 'status' })).toMatchObject({
    isModeled: false,
    problems: [],
  })
  expect(errorPaths('Pod', pod, old, { subresource: 'ephemeralcontainers' })).toEqual([
    'spec.ephemeralContainers[0].image',
  ])
})
