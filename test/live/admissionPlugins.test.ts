import { setTimeout } from 'node:timers/promises'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { withDefaults } from '#shared/apiserver/defaults/decode.ts'
import type { AdmissionPlugin } from '#shared/apiserver/plugins/admissionPlugin.ts'
import { authorize } from '#shared/apiserver/plugins/authorization.ts'
import { finalPlugins, mutatingPlugins, validatingPlugins } from '#shared/apiserver/plugins/chain.ts'
import type { ClusterState, TraceRequest } from '#shared/apiserver/request/types.ts'
import type { JsonObject } from '#shared/kube/index.ts'
import { type Cluster, startCluster } from '../cluster/harness/index.ts'
import { createClusterState, createRequest } from '../support/admission/pluginCluster.ts'
import { reportFigure } from './figures.ts'

/** Compares the admission plugins' mutations and error messages with dry runs on a real server. */

let cluster: Cluster
let clusterState: ClusterState

const resourcesToLoad = [
  'namespaces',
  'limitranges',
  'resourcequotas',
  'serviceaccounts',
  'priorityclasses',
  'runtimeclasses',
  'storageclasses',
  'ingressclasses',
  'roles',
  'rolebindings',
  'clusterroles',
  'clusterrolebindings',
]

interface ObjectList {
  readonly items: readonly { readonly kind: string }[]
}

beforeAll(async () => {
  cluster = await startCluster({ profile: 'default' })
  await cluster.apply(setupManifests)
  const listObjects = async (): Promise<ObjectList> => {
    const { stdout, stderr } = await cluster.kubectl(['get', resourcesToLoad.join(','), '-A', '-o', 'json'])
    if (stdout === '') throw new Error(stderr)
    return JSON.parse(stdout) as ObjectList
  }
  let list = await listObjects()
  // Wait for the controllers to compute quota usage and create the default ServiceAccounts.
  for (const deadline = Date.now() + 60_000; !isSettled(list); ) {
    if (Date.now() > deadline) throw new Error('timed out waiting for the controllers')
    await setTimeout(500)
    list = await listObjects()
  }
  clusterState = createClusterState(...Map.groupBy(list.items, item => item.kind))
})
afterAll(() => cluster?.stop())

function isSettled({ items }: ObjectList): boolean {
  const texts = items.map(item => JSON.stringify(item))
  const hasServiceAccounts = ['shop', 'limited', 'strict'].every(name =>
    texts.some(text => text.includes(`"name":"default","namespace":"${name}"`)),
  )
  // The quota counts kube-root-ca.crt, which another controller creates.
  return hasServiceAccounts && texts.some(text => text.includes('"used":{"count/configmaps":"1"'))
}

const setupManifests = `
apiVersion: v1
kind: Namespace
metadata: {name: shop}
---
apiVersion: v1
kind: Namespace
metadata: {name: limited}
---
apiVersion: v1
kind: Namespace
metadata: {name: strict, labels: {pod-security.kubernetes.io/enforce: restricted}}
---
apiVersion: v1
kind: LimitRange
metadata: {name: limits, namespace: limited}
spec:
  limits:
  - {type: Container, max: {cpu: "2"}, defaultRequest: {cpu: 100m, memory: 64Mi}}
  - {type: PersistentVolumeClaim, max: {storage: 2Gi}}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: quota, namespace: limited}
spec: {hard: {requests.cpu: "1", count/configmaps: "1", services.nodeports: "1"}}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: puller, namespace: shop}
imagePullSecrets: [{name: registry}]
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: no-token, namespace: shop}
automountServiceAccountToken: false
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: high}
value: 1000
preemptionPolicy: Never
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: normal}
value: 10
globalDefault: true
---
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata: {name: fast}
handler: fast
overhead: {podFixed: {cpu: 250m}}
scheduling: {nodeSelector: {disk: fast}, tolerations: [{key: fast, operator: Exists}]}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: standard, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
provisioner: example.com/disk
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: front, annotations: {ingressclass.kubernetes.io/is-default-class: "true"}}
spec: {controller: example.com/front}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: pods, namespace: shop}
rules:
- {apiGroups: [""], resources: [pods], verbs: [patch]}
- {apiGroups: [rbac.authorization.k8s.io], resources: [roles, rolebindings], verbs: [create]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: pods, namespace: shop}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: pods}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: ada}, {apiGroup: rbac.authorization.k8s.io, kind: User, name: bob}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: dangling, namespace: shop}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: missing}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: bob}]
`

const container: JsonObject = { name: 'c', image: 'example.com/x:1' }
const withRequests = (requests: JsonObject): JsonObject => ({ ...container, resources: { requests } })
const pod = (namespace: string, spec: JsonObject = {}, name = 'p'): JsonObject => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, namespace },
  spec: { containers: [container], ...spec },
})
const manifest = (apiVersion: string, kind: string, namespace: string, fields: JsonObject): JsonObject => ({
  apiVersion,
  kind,
  metadata: { name: 'x', ...(namespace === '' ? {} : { namespace }) },
  ...fields,
})
const pvcFields = (storage: string, fields: JsonObject = {}): JsonObject => ({
  spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage } }, ...fields },
})
const bindingTo = (kind: string, name: string): JsonObject => ({
  roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind, name },
  subjects: [{ apiGroup: 'rbac.authorization.k8s.io', kind: 'User', name: 'eve' }],
})
const restrictedContext: JsonObject = {
  allowPrivilegeEscalation: false,
  runAsNonRoot: true,
  seccompProfile: { type: 'RuntimeDefault' },
  capabilities: { drop: ['ALL'] },
}
const deploymentFields = (spec: JsonObject): JsonObject => ({
  spec: {
    selector: { matchLabels: { app: 'x' } },
    template: { metadata: { labels: { app: 'x' } }, spec: { containers: [container], ...spec } },
  },
})

const requests: readonly (readonly [string, JsonObject])[] = [
  ['a bare pod', pod('shop')],
  [
    'pull secrets',
    pod('shop', { serviceAccountName: 'puller', initContainers: [{ ...container, name: 'i' }] }),
  ],
  ['no token', pod('shop', { serviceAccountName: 'no-token' })],
  ['a missing ServiceAccount', pod('shop', { serviceAccountName: 'missing' })],
  ['a priority class', pod('shop', { priorityClassName: 'high' })],
  ['a missing PriorityClass', pod('shop', { priorityClassName: 'missing' })],
  ['a conflicting priority', pod('shop', { priority: 7 })],
  [
    'tolerations',
    pod('shop', { tolerations: [{ key: 'node.kubernetes.io/not-ready', operator: 'Exists' }] }),
  ],
  ['a runtime class', pod('shop', { runtimeClassName: 'fast', nodeSelector: { zone: 'a' } })],
  ['a missing RuntimeClass', pod('shop', { runtimeClassName: 'missing' })],
  [
    'a nodeSelector that conflicts with the RuntimeClass',
    pod('shop', { runtimeClassName: 'fast', nodeSelector: { disk: 'slow' } }),
  ],
  ['a conflicting overhead', pod('shop', { runtimeClassName: 'fast', overhead: { cpu: '1' } })],
  ['overhead without a class', pod('shop', { overhead: { cpu: '1' } })],
  ['a missing namespace', pod('missing')],
  ['LimitRange defaults', pod('limited')],
  ['above a limit', pod('limited', { containers: [{ ...container, resources: { limits: { cpu: '3' } } }] })],
  ['above a quota', pod('limited', { containers: [withRequests({ cpu: '1500m' })] })],
  ['within a quota', pod('limited', { containers: [withRequests({ cpu: '1' })] })],
  ['too many objects', manifest('v1', 'ConfigMap', 'limited', { data: { a: 'b' } })],
  [
    'too many node ports',
    manifest('v1', 'Service', 'limited', {
      spec: {
        type: 'NodePort',
        ports: [
          { name: 'a', port: 1 },
          { name: 'b', port: 2 },
        ],
      },
    }),
  ],
  ['a PVC', manifest('v1', 'PersistentVolumeClaim', 'shop', pvcFields('1Gi'))],
  [
    'a PVC without a class',
    manifest('v1', 'PersistentVolumeClaim', 'shop', pvcFields('1Gi', { storageClassName: '' })),
  ],
  ['a PVC above a limit', manifest('v1', 'PersistentVolumeClaim', 'limited', pvcFields('5Gi'))],
  [
    'an ingress',
    manifest('networking.k8s.io/v1', 'Ingress', 'shop', {
      spec: { defaultBackend: { service: { name: 'web', port: { number: 80 } } } },
    }),
  ],
  [
    'a PersistentVolume',
    manifest('v1', 'PersistentVolume', '', {
      spec: { capacity: { storage: '1Gi' }, accessModes: ['ReadWriteOnce'], hostPath: { path: '/x' } },
    }),
  ],
  ['a node', manifest('v1', 'Node', '', {})],
  [
    'a second default PriorityClass',
    manifest('scheduling.k8s.io/v1', 'PriorityClass', '', { value: 1, globalDefault: true }),
  ],
  ['a Pod that violates Pod Security', pod('strict')],
  [
    'a Pod that satisfies Pod Security',
    pod('strict', { containers: [{ ...container, securityContext: restrictedContext }] }),
  ],
  [
    'a Pod template that violates Pod Security',
    manifest('apps/v1', 'Deployment', 'strict', deploymentFields({ hostPID: true })),
  ],
  [
    'a namespace with an invalid Pod Security level',
    manifest('v1', 'Namespace', '', {
      metadata: { name: 'x', labels: { 'pod-security.kubernetes.io/enforce': 'hard' } },
    }),
  ],
]

const resourceByKind: Readonly<Record<string, string>> = {
  Pod: 'pods',
  ConfigMap: 'configmaps',
  Service: 'services',
  PersistentVolumeClaim: 'persistentvolumeclaims',
  Ingress: 'ingresses',
  PersistentVolume: 'persistentvolumes',
  Node: 'nodes',
  PriorityClass: 'priorityclasses',
  Deployment: 'deployments',
  Namespace: 'namespaces',
  Role: 'roles',
  RoleBinding: 'rolebindings',
}

interface Metadata {
  readonly name: string
  readonly namespace?: string
}

function toCreateRequest(object: JsonObject, overrides: Partial<TraceRequest> = {}): TraceRequest {
  const [version = '', group = ''] = String(object.apiVersion).split('/').reverse()
  const kind = { group, version, kind: String(object.kind) }
  const metadata = object.metadata as unknown as Metadata
  return createRequest(withDefaults(kind, object).object, {
    kind,
    resource: { group, version, resource: resourceByKind[kind.kind] ?? '' },
    name: metadata.name,
    namespace: kind.kind === 'Namespace' ? metadata.name : (metadata.namespace ?? ''),
    user: { username: 'root', groups: ['system:masters'] },
    ...overrides,
  })
}

interface Outcome {
  /** Empty if the request is allowed. */
  readonly message: string
  readonly warnings: readonly string[]
  readonly object: unknown
}

function predict(request: TraceRequest): Outcome {
  const warnings: string[] = []
  let object = request.object
  const run = (plugins: readonly AdmissionPlugin[]): string => {
    for (const plugin of plugins) {
      const result = plugin.run(request, object, clusterState)
      object = result.object
      warnings.push(...(result.warnings ?? []))
      if (result.denied !== undefined) return result.denied.message
    }
    return ''
  }
  const message = run(mutatingPlugins) || run(validatingPlugins) || run(finalPlugins)
  if (message !== '' || object === null) return { message, warnings, object: null }
  return { message, warnings, object: normalize(withDefaults(request.kind, object).object) }
}

async function dryRun(object: JsonObject): Promise<Outcome> {
  const args = ['create', '--dry-run=server', '-o', 'json', '-f', '-', '--validate=false']
  const { stdout, stderr, code } = await cluster.kubectl(args, { input: JSON.stringify(object) })
  const warnings = [...stderr.matchAll(/^Warning: (.*)$/gm)].map(match => match[1] ?? '')
  if (code === 0) return { message: '', warnings, object: normalize(JSON.parse(stdout) as JsonObject) }
  return { message: extractMessage(stderr), warnings, object: null }
}

/** Extracts the API server's message from kubectl's output. */
const extractMessage = (stderr: string): string =>
  stderr
    .replaceAll(/^Warning: .*\n/gm, '')
    .trim()
    .replace(/^Error from server[^:]*: /, '')
    .replace(/^error when creating "STDIN": /, '')
    .replace(/^The Namespace "x" is invalid: /, 'Namespace "x" is invalid: ')

/** Keeps only the fields that plugins mutate, and masks random name suffixes. */
function normalize(object: JsonObject): unknown {
  const text = JSON.stringify(object).replaceAll(/kube-api-access-[a-z0-9]{5}/g, 'kube-api-access-xxxxx')
  const { metadata, spec } = JSON.parse(text) as Record<string, Record<string, unknown>>
  const { annotations, finalizers } = metadata ?? {}
  return { annotations, finalizers, spec }
}

describe('simulated admission compared with a real server', () => {
  it('produces the same mutations, warnings and errors', async () => {
    const mismatchedTitles = new Set<string>()
    const mismatches: string[] = []
    for (const [title, object] of requests) {
      const expected = await dryRun(object)
      const actual = predict(toCreateRequest(object))
      const parts = ['message', 'warnings', 'object'] as const
      for (const part of parts) {
        const [serverJson, predictedJson] = [expected[part], actual[part]].map(value =>
          JSON.stringify(sortKeys(value)),
        )
        if (serverJson === predictedJson) continue
        mismatchedTitles.add(title)
        mismatches.push(`${title}, ${part}:\n  ${serverJson}\n  ${predictedJson}`)
      }
    }
    reportFigure(
      'admission.gates.real',
      `${requests.length - mismatchedTitles.size}/${requests.length}`,
      'requests',
      'all',
    )
    expect(mismatches).toEqual([])
  })

  it.each([
    ['pods', 'delete', ['delete', 'pod', 'p', '-n', 'shop', '--as=ada']],
    ['pods', 'delete', ['delete', 'pod', 'p', '-n', 'shop', '--as=bob']],
    ['nodes', 'get', ['get', 'node', 'p', '--as=ada']],
  ])(
    'returns the same Forbidden message for resource %s, verb %s and kubectl arguments %j',
    async (resource, verb, args) => {
      const { stderr } = await cluster.kubectl(args)
      const isNamespaced = resource === 'pods'
      const request = toCreateRequest(pod('shop'), {
        operation: verb === 'delete' ? 'DELETE' : 'CONNECT',
        verb,
        resource: { group: '', version: 'v1', resource },
        namespace: isNamespaced ? 'shop' : '',
        user: { username: args.at(-1)?.replace('--as=', '') ?? '', groups: ['system:authenticated'] },
      })
      expect(authorize(request, clusterState).denied?.message).toBe(extractMessage(stderr))
    },
  )

  it.each([
    [
      'a role with additional permissions',
      'Role',
      { rules: [{ apiGroups: [''], resources: ['pods', 'secrets'], verbs: ['patch', 'get', 'list'] }] },
    ],
    [
      'a role with the user’s own permissions',
      'Role',
      { rules: [{ apiGroups: [''], resources: ['pods'], verbs: ['patch'] }] },
    ],
    ['a binding to a ClusterRole', 'RoleBinding', bindingTo('ClusterRole', 'system:basic-user')],
    ['a binding to a missing role', 'RoleBinding', bindingTo('Role', 'missing')],
    ['a binding to the user’s own role', 'RoleBinding', bindingTo('Role', 'pods')],
  ])('matches the privilege escalation check for %s', async (_, kind, fields) => {
    const object = manifest('rbac.authorization.k8s.io/v1', kind, 'shop', fields)
    for (const user of ['ada', 'bob']) {
      const args = ['create', '--dry-run=server', '-f', '-', `--as=${user}`, '--validate=false']
      const { stderr } = await cluster.kubectl(args, { input: JSON.stringify(object) })
      const groups = ['system:authenticated']
      const { message } = predict(toCreateRequest(object, { user: { username: user, groups } }))
      expect(message).toBe(extractMessage(stderr))
    }
  })

  it('denies an apply if the user can patch but not create', async () => {
    const args = ['apply', '--server-side', '--dry-run=server', '-f', '-', '--as=ada', '--validate=false']
    const { stderr } = await cluster.kubectl(args, { input: JSON.stringify(pod('shop')) })
    const user = { username: 'ada', groups: ['system:authenticated'] }
    const { denied, steps } = authorize(toCreateRequest(pod('shop'), { verb: 'patch', user }), clusterState)
    expect(denied?.message).toBe(extractMessage(stderr))
    expect(steps[0]?.reason).toContain(
      'RBAC: allowed by RoleBinding "pods/shop" of Role "pods" to User "ada"',
    )
  })
})

function sortKeys(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sortKeys)
  if (typeof value !== 'object' || value === null) return value
  const entries = Object.entries(value).filter(([, item]) => item !== undefined)
  return Object.fromEntries(
    entries.toSorted(([a], [b]) => (a < b ? -1 : 1)).map(([key, item]) => [key, sortKeys(item)]),
  )
}
