/** Write sequences for comparing the in-memory server with a real one. Each uses its own objects. */

interface ApiObject {
  readonly apiVersion: string
  readonly kind: string
  readonly metadata: Readonly<Record<string, unknown>>
  readonly [field: string]: unknown
}

export interface Step {
  readonly method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE'
  readonly path: string
  /** A string is sent without JSON encoding. */
  readonly body?: unknown
  /** Builds the body from the last successful response. */
  readonly buildBody?: (previous: ApiObject) => unknown
  /** The Content-Type header. Defaults to JSON. */
  readonly type?: string
  /** Retry until the response has this status code. */
  readonly untilStatus?: number
  /** Retry until the response contains this text. */
  readonly untilContains?: string
}

export interface Sequence {
  readonly name: string
  readonly steps: readonly Step[]
}

const core = '/api/v1/namespaces/writes'
const configMaps = `${core}/configmaps`
const deployments = '/apis/apps/v1/namespaces/writes/deployments'
const jobs = '/apis/batch/v1/namespaces/writes/jobs'
const crds = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions'
const mergePatch = 'application/merge-patch+json'
const jsonPatch = 'application/json-patch+json'
const strategicPatch = 'application/strategic-merge-patch+json'
const applyPatch = 'application/apply-patch+yaml'

const configMap = (name: string, metadata: object = {}, data: object = { a: 'b' }) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, ...metadata },
  data,
})
const withFinalizer = { finalizers: ['example.com/wait'] }
const template = (image: string) => ({
  metadata: { labels: { app: 'x' } },
  spec: { containers: [{ name: 'main', image }] },
})
const deployment = (name: string) => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name },
  spec: { replicas: 0, selector: { matchLabels: { app: 'x' } }, template: template('i:1') },
})
const ownedBy = (previous: ApiObject, overrides: object = {}) => ({
  ownerReferences: [
    {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      name: previous.metadata.name,
      uid: previous.metadata.uid,
      ...overrides,
    },
  ],
})
const lamps = '/apis/light.example/v1/namespaces/writes/lamps'
const lamp = (metadata: object) => ({
  apiVersion: 'light.example/v1',
  kind: 'Lamp',
  metadata,
  spec: { lit: true },
})
const lampCrd = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'lamps.light.example' },
  spec: {
    group: 'light.example',
    scope: 'Namespaced',
    names: { kind: 'Lamp', listKind: 'LampList', plural: 'lamps', singular: 'lamp' },
    versions: [
      {
        name: 'v1',
        served: true,
        storage: true,
        schema: {
          openAPIV3Schema: {
            type: 'object',
            properties: { spec: { type: 'object', properties: { lit: { type: 'boolean' } } } },
          },
        },
      },
    ],
  },
}

export const sequences: readonly Sequence[] = [
  {
    name: 'create, merge patch and JSON patch by different managers',
    steps: [
      { method: 'POST', path: `${configMaps}?fieldManager=one`, body: configMap('managed') },
      {
        method: 'PATCH',
        path: `${configMaps}/managed?fieldManager=two`,
        type: mergePatch,
        body: { data: { c: 'd' } },
      },
      {
        method: 'PATCH',
        path: `${configMaps}/managed?fieldManager=three`,
        type: jsonPatch,
        body: [{ op: 'replace', path: '/data/a', value: 'z' }],
      },
      {
        method: 'PATCH',
        path: `${configMaps}/managed`,
        type: mergePatch,
        body: { metadata: { labels: { l: '1' } } },
      },
      { method: 'GET', path: `${configMaps}/managed` },
    ],
  },
  {
    name: 'apply: create, change, remove a field, conflict, force',
    steps: [
      {
        method: 'PATCH',
        path: `${configMaps}/applied?fieldManager=one`,
        type: applyPatch,
        body: configMap('applied', {}, { a: '1', b: '2' }),
      },
      {
        method: 'PATCH',
        path: `${configMaps}/applied?fieldManager=one`,
        type: applyPatch,
        body: configMap('applied', {}, { a: '3' }),
      },
      {
        method: 'PATCH',
        path: `${configMaps}/applied?fieldManager=two`,
        type: applyPatch,
        body: configMap('applied', {}, { a: '4' }),
      },
      {
        method: 'PATCH',
        path: `${configMaps}/applied?fieldManager=two&force=true`,
        type: applyPatch,
        body: configMap('applied', {}, { a: '4' }),
      },
      { method: 'GET', path: `${configMaps}/applied` },
      { method: 'PATCH', path: `${configMaps}/applied`, type: applyPatch, body: configMap('applied') },
    ],
  },
  {
    name: 'creating and scaling a Deployment',
    steps: [
      { method: 'POST', path: `${deployments}?fieldManager=one`, body: deployment('scaled') },
      {
        method: 'PATCH',
        path: `${deployments}/scaled/scale?fieldManager=two`,
        type: mergePatch,
        body: { spec: { replicas: 0 } },
      },
    ],
  },
  {
    name: 'a stale resourceVersion, and a resourceVersion on create',
    steps: [
      { method: 'POST', path: configMaps, body: configMap('raced') },
      { method: 'PUT', path: `${configMaps}/raced`, body: configMap('raced', { resourceVersion: '1' }) },
      {
        method: 'PUT',
        path: `${configMaps}/raced`,
        buildBody: previous => ({ ...previous, data: { a: 'updated' } }),
      },
      { method: 'POST', path: configMaps, body: configMap('versioned', { resourceVersion: '1' }) },
      { method: 'POST', path: configMaps, body: configMap('raced') },
    ],
  },
  {
    name: 'deletion blocked by a finalizer',
    steps: [
      { method: 'POST', path: configMaps, body: configMap('blocked', withFinalizer) },
      { method: 'DELETE', path: `${configMaps}/blocked` },
      {
        method: 'PATCH',
        path: `${configMaps}/blocked`,
        type: mergePatch,
        body: { metadata: { labels: { updated: 'true' } } },
      },
      {
        method: 'PATCH',
        path: `${configMaps}/blocked`,
        type: mergePatch,
        body: { metadata: { finalizers: null } },
      },
      { method: 'GET', path: `${configMaps}/blocked` },
    ],
  },
  {
    name: 'delete preconditions',
    steps: [
      { method: 'POST', path: configMaps, body: configMap('guarded') },
      { method: 'DELETE', path: `${configMaps}/guarded`, body: { preconditions: { uid: 'other' } } },
      { method: 'DELETE', path: `${configMaps}/guarded`, body: { preconditions: { resourceVersion: '1' } } },
      { method: 'DELETE', path: `${configMaps}/guarded` },
    ],
  },
  {
    name: 'background deletion',
    steps: [
      { method: 'POST', path: configMaps, body: configMap('background') },
      {
        method: 'POST',
        path: configMaps,
        buildBody: previous => configMap('background-child', ownedBy(previous)),
      },
      { method: 'DELETE', path: `${configMaps}/background` },
      { method: 'GET', path: `${configMaps}/background-child`, untilStatus: 404 },
    ],
  },
  {
    name: 'orphan deletion',
    steps: [
      { method: 'POST', path: configMaps, body: configMap('owner') },
      { method: 'POST', path: configMaps, buildBody: previous => configMap('orphan', ownedBy(previous)) },
      { method: 'DELETE', path: `${configMaps}/owner`, body: { propagationPolicy: 'Orphan' } },
      { method: 'GET', path: `${configMaps}/owner`, untilStatus: 404 },
      { method: 'GET', path: `${configMaps}/orphan` },
    ],
  },
  {
    name: 'foreground deletion',
    steps: [
      { method: 'POST', path: configMaps, body: configMap('foreground') },
      {
        method: 'POST',
        path: configMaps,
        buildBody: previous =>
          configMap('foreground-child', {
            ...ownedBy(previous, { blockOwnerDeletion: true }),
            ...withFinalizer,
          }),
      },
      { method: 'DELETE', path: `${configMaps}/foreground`, body: { propagationPolicy: 'Foreground' } },
      { method: 'GET', path: `${configMaps}/foreground-child`, untilContains: '"deletionTimestamp"' },
      {
        method: 'PATCH',
        path: `${configMaps}/foreground-child`,
        type: mergePatch,
        body: { metadata: { finalizers: null } },
      },
      { method: 'GET', path: `${configMaps}/foreground`, untilStatus: 404 },
    ],
  },
  {
    name: 'generated Job labels',
    steps: [
      {
        method: 'POST',
        path: `${jobs}?fieldManager=one`,
        body: {
          apiVersion: 'batch/v1',
          kind: 'Job',
          metadata: { name: 'once' },
          spec: {
            suspend: true,
            template: { spec: { restartPolicy: 'Never', containers: [{ name: 'main', image: 'i:1' }] } },
          },
        },
      },
      { method: 'DELETE', path: `${jobs}/once`, body: { propagationPolicy: 'Background' } },
    ],
  },
  {
    name: 'binding a missing Pod',
    steps: [
      {
        method: 'POST',
        path: `${core}/pods/none/binding`,
        body: {
          apiVersion: 'v1',
          kind: 'Binding',
          metadata: { name: 'none' },
          target: { kind: 'Node', name: 'n' },
        },
      },
    ],
  },
  {
    name: 'creating and deleting a CRD',
    steps: [
      { method: 'POST', path: crds, body: lampCrd },
      { method: 'GET', path: lamps, untilStatus: 200 },
      { method: 'POST', path: `${lamps}?fieldManager=one`, body: lamp({ name: 'a' }) },
      { method: 'PUT', path: `${lamps}/a`, body: lamp({ name: 'a' }) },
      {
        method: 'PATCH',
        path: `${lamps}/a?fieldManager=two`,
        type: applyPatch,
        body: lamp({ name: 'a', labels: { by: 'two' } }),
      },
      { method: 'PATCH', path: `${lamps}/a`, type: strategicPatch, body: { spec: { lit: false } } },
      { method: 'GET', path: `${crds}/lamps.light.example`, untilContains: '"Established"' },
      { method: 'DELETE', path: `${crds}/lamps.light.example` },
      { method: 'GET', path: `${crds}/lamps.light.example`, untilStatus: 404 },
    ],
  },
  {
    name: 'namespace deletion blocked by a finalizer',
    steps: [
      {
        method: 'POST',
        path: '/api/v1/namespaces?fieldManager=one',
        body: { metadata: { name: 'temporary' } },
      },
      { method: 'GET', path: '/api/v1/namespaces/temporary/serviceaccounts/default', untilStatus: 200 },
      { method: 'GET', path: '/api/v1/namespaces/temporary/configmaps/kube-root-ca.crt', untilStatus: 200 },
      {
        method: 'POST',
        path: '/api/v1/namespaces/temporary/configmaps?fieldManager=one',
        body: configMap('stuck', withFinalizer),
      },
      { method: 'DELETE', path: '/api/v1/namespaces/temporary' },
      {
        method: 'GET',
        path: '/api/v1/namespaces/temporary',
        untilContains: 'configmaps. has 1 resource instances',
      },
      { method: 'POST', path: '/api/v1/namespaces/temporary/configmaps', body: configMap('late') },
      {
        method: 'PATCH',
        path: '/api/v1/namespaces/temporary/configmaps/stuck',
        type: mergePatch,
        body: { metadata: { finalizers: null } },
      },
      { method: 'GET', path: '/api/v1/namespaces/temporary', untilStatus: 404 },
    ],
  },
  {
    name: 'invalid option combinations',
    steps: [
      {
        method: 'DELETE',
        path: `${configMaps}/x`,
        body: { propagationPolicy: 'Orphan', orphanDependents: true },
      },
      { method: 'PATCH', path: `${configMaps}/raced?force=true`, type: mergePatch, body: {} },
      { method: 'POST', path: `${configMaps}?dryRun=Some`, body: configMap('x') },
    ],
  },
]
