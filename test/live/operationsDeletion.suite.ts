/** Checks deletion previews against real garbage collection, and explanations of stuck deletions. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { DeletionPreview, Operation, Plan } from '#shared/ipc/index.ts'
import { type ObjectRef, refKey } from '#shared/kube/index.ts'
import { figure } from './figures.ts'
import { type EngineUnderTest, engineOn, eventually } from './operationsEngine.ts'
import { sharedCluster } from './sharedCluster.ts'

let test: EngineUnderTest
const signal = new AbortController().signal

beforeAll(async () => {
  test = await engineOn(sharedCluster(), sharedCluster().kubeconfig)
  await test.cluster.apply(definition)
  await eventually('the custom kind is served', () => api().findKind('test.dev', 'Gadget') !== null)
})
afterAll(async () => {
  await test?.stop()
})

const api = () => test.engine.contexts.get(test.context)
const remove = (more: Partial<Extract<Operation, { type: 'delete' }>> = {}): Operation => ({
  type: 'delete',
  propagation: 'Background',
  grace: -1,
  preconditions: 'uid',
  ...more,
})
const texts = ({ consequences }: Pick<Plan, 'consequences'>): string =>
  consequences.map(({ text }) => text).join('\n')

/** Lists the objects in a namespace, except kinds that controllers change on their own. */
async function contentOf(namespace: string): Promise<ReadonlySet<string>> {
  const kinds = [
    'deployments.apps',
    'replicasets.apps',
    'pods',
    'configmaps',
    'secrets',
    'gadgets.test.dev',
    'jobs.batch',
    'services',
  ]
  const lists = await Promise.all(
    kinds.map(async kind => {
      const { resource } = test.ref(kind, 'x')
      const { items } = await api().list(resource, { namespace })
      return items.map(({ metadata }) => refKey({ resource, namespace, name: metadata.name }))
    }),
  )
  return new Set(lists.flat())
}

/** A controller adds this ConfigMap to each new namespace. */
const untilRootCa = (namespace: string): Promise<void> =>
  eventually(
    'kube-root-ca.crt exists',
    async () => (await test.find(test.ref('configmaps', 'kube-root-ca.crt', namespace))) !== null,
  )

/** Creates an ownership tree rooted at the Deployment `top`. */
async function makeOwned(namespace: string): Promise<void> {
  await test.cluster.apply(family(namespace))
  await untilRootCa(namespace)
  const uids = new Map<string, string>()
  for (const [kind, name] of [
    ['deployments.apps', 'top'],
    ['configmaps', 'child'],
    ['configmaps', 'elsewhere'],
  ] as const) {
    const object = await test.get(test.ref(kind, name, namespace))
    uids.set(name, object.metadata.uid ?? '')
  }
  const top = {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    name: 'top',
    uid: uids.get('top'),
    blockOwnerDeletion: true,
  }
  const configMap = (name: string) => ({ apiVersion: 'v1', kind: 'ConfigMap', name, uid: uids.get(name) })
  const gone = {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    name: 'never-was',
    uid: '00000000-0000-4000-8000-000000000000',
  }
  await own(namespace, 'configmap', 'child', [top])
  await own(namespace, 'gadget', 'grandchild', [configMap('child')])
  // Survives, because it has another owner.
  await own(namespace, 'secret', 'shared', [top, configMap('elsewhere')])
  // Is deleted, because its other owner does not exist.
  await own(namespace, 'secret', 'left', [top, gone])
  await eventually(
    'the Pods exist',
    async () => [...(await contentOf(namespace))].filter(key => key.includes('/pods|')).length === 2,
  )
}

async function own(
  namespace: string,
  kind: string,
  name: string,
  ownerReferences: readonly unknown[],
): Promise<void> {
  const patch = JSON.stringify({ metadata: { ownerReferences } })
  const { code, stderr } = await test.cluster.kubectl([
    'patch',
    kind,
    name,
    '-n',
    namespace,
    '--type',
    'merge',
    '-p',
    patch,
  ])
  if (code !== 0) throw new Error(stderr)
}

it('warns that deleting a Job orphans its Pods by default', async () => {
  await test.cluster.apply(job)
  const pods = async () =>
    (
      await api().list(test.ref('pods', 'x').resource, {
        namespace: 'default',
        labelSelector: 'job-name=leaver',
      })
    ).items
  await eventually('the Pod exists', async () => (await pods()).length === 1)
  const target = test.ref('jobs.batch', 'leaver', 'default')
  const plan = await test.plan(remove({ propagation: null }), target)
  expect(texts(plan)).toMatch(/1 Pod will be orphaned\. The default propagation policy for a Job is Orphan/)
  await (await test.send(plan)).over()
  await eventually('the Job is gone', async () => (await test.find(target)) === null)
  expect(await pods()).toHaveLength(1)
})

it("counts a namespace's objects, requires typed confirmation and explains a stuck deletion", async () => {
  await test.cluster.apply(full)
  await untilRootCa('full')
  const target = test.ref('namespaces', 'full')
  const plan = await test.plan(remove(), target)
  expect(texts(plan)).toMatch(/All objects in namespace full will be deleted: .*3 ConfigMaps/)
  expect(texts(plan)).toMatch(/The data in 1 PVC will be lost because the reclaim policy is Delete/)
  expect(texts(plan)).toMatch(
    /Finalizer test\.dev\/hold blocks deletion of 1 ConfigMap until it is removed by an unknown controller/,
  )
  expect(plan.typed?.text).toBe('full')
  await expect(
    test.engine.handlers['writes.send']({ plan: plan.id, typed: 'ful' }, signal),
  ).rejects.toMatchObject({ body: { kind: 'invalid' } })
  expect((await test.carryOut(remove(), target)).phase).toBe('done')
  const stuck = () => test.engine.handlers['operations.stuck']({ context: test.context, ref: target }, signal)
  await eventually('the conditions report remaining finalizers', async () =>
    /NamespaceFinalizersRemaining|still have finalizers/.test(JSON.stringify(await stuck())),
  )
  const explained = await stuck()
  expect(explained?.finalizers).toMatchObject([
    { name: 'kubernetes', owner: expect.stringContaining('namespace controller') },
  ])
  const remaining = explained?.causes.find(({ text }) =>
    text.startsWith('Objects in the namespace still have finalizers'),
  )
  expect(remaining?.refs.map(({ ref }) => ref.name)).toContain('held')
  const broken = explained?.causes.find(({ text }) => text.includes('API discovery failed'))
  expect(broken?.refs.map(({ ref }) => ref.name)).toEqual(['v1.broken.test.dev'])
  const held = await test.engine.handlers['operations.stuck'](
    { context: test.context, ref: test.ref('configmaps', 'held', 'full') },
    signal,
  )
  expect(held?.finalizers).toMatchObject([
    { name: 'test.dev/hold', owner: expect.stringMatching(/unknown controller; field manager: test/) },
  ])
  // Unblock the deletion by removing the finalizer and the unavailable APIService.
  const free = await test.plan(
    { type: 'removeFinalizers', finalizers: ['test.dev/hold'] },
    test.ref('configmaps', 'held', 'full'),
  )
  expect(free.typed?.text).toBe('held')
  expect(texts(free)).toMatch(
    /If you remove the finalizer manually: Resources that the controller would clean up may be left behind/,
  )
  expect((await (await test.send(free)).over()).phase).toBe('done')
  const service = test.ref('apiservices.apiregistration.k8s.io', 'v1.broken.test.dev')
  const unserved = await test.plan(remove(), service)
  expect(texts(unserved)).toMatch(/broken\.test\.dev\/v1 will no longer be served/)
  expect((await (await test.send(unserved)).over()).phase).toBe('done')
  await eventually('the namespace is gone', async () => (await test.find(target)) === null)
})

// The garbage collector discovers new kinds every 30 s, so these run after the faster tests.
it.each(['Background', 'Foreground', 'Orphan'] as const)(
  '%s deletion removes exactly the previewed objects',
  async propagation => {
    const namespace = `goes-${propagation.toLowerCase()}`
    await makeOwned(namespace)
    const target = test.ref('deployments.apps', 'top', namespace)
    const preview: DeletionPreview = await test.engine.handlers['operations.deletionPreview'](
      { context: test.context, targets: [target], propagation },
      signal,
    )
    expect(preview.isComplete).toBe(true)
    const before = await contentOf(namespace)
    const expected = new Set(
      [...before].filter(key => !preview.dependents.some(({ ref }) => refKey(ref) === key)),
    )
    expected.delete(refKey(target))
    expect(preview.dependents.length).toBe(propagation === 'Orphan' ? 0 : 6)
    expect((await test.carryOut(remove({ propagation }), target)).phase).toBe('done')
    const isSettled = async (): Promise<boolean> =>
      [...(await contentOf(namespace))].every(key => expected.has(key))
    await eventually('the previewed objects are deleted', isSettled)
    // Wait for the garbage collector to finish, so that any extra deletions are visible.
    await eventually(
      'the shared Secret has one owner left',
      async () =>
        propagation === 'Orphan' ||
        ((await test.get(test.ref('secrets', 'shared', namespace))).metadata.ownerReferences ?? []).length ===
          1,
    )
    const after = await contentOf(namespace)
    figure(
      `operations.deletionPreview${propagation}`,
      `${after.size}/${expected.size}`,
      'objects left',
      'all',
    )
    expect([...after].sort()).toEqual([...expected].sort())
    if (propagation === 'Foreground')
      expect(preview.dependents.filter(({ isBlocking }) => isBlocking).map(({ ref }) => ref.name)).toContain(
        'child',
      )
  },
)

it('names forbidden kinds and marks the preview incomplete', async () => {
  await test.cluster.apply(seldom)
  const viewer = await engineOn(test.cluster, test.cluster.userKubeconfig('viewer'))
  try {
    await expect.poll(() => viewer.find(viewer.ref('configmaps', 'seen', 'default'))).not.toBeNull()
    const preview = await viewer.engine.handlers['operations.deletionPreview'](
      {
        context: viewer.context,
        targets: [viewer.ref('configmaps', 'seen', 'default')],
        propagation: 'Background',
      },
      signal,
    )
    expect(preview.isComplete).toBe(false)
    expect(texts(preview)).toMatch(/these resources could not be listed: .*pods/)
    expect(texts(preview)).not.toMatch(/configmaps/)
  } finally {
    await viewer.stop()
  }
})

it('counts the custom resources that are deleted with a CRD', async () => {
  await test.cluster.apply(gadgets)
  const target: ObjectRef = test.ref('customresourcedefinitions.apiextensions.k8s.io', 'gadgets.test.dev')
  const plan = await test.plan(remove(), target)
  const total = (await api().list(test.ref('gadgets.test.dev', 'x').resource)).items.length
  expect(texts(plan)).toContain(`${total} Gadgets will be deleted across all namespaces.`)
  expect(plan.typed?.text).toBe('gadgets.test.dev')
  expect(
    await test.engine.handlers['operations.stuck']({ context: test.context, ref: target }, signal),
  ).toBeNull()
})

const make = (kind: string, metadata: object, rest: object = {}) =>
  test.cluster.apply(JSON.stringify({ apiVersion: 'v1', kind, metadata, ...rest }))
const gadgetDefinition = () => test.ref('customresourcedefinitions.apiextensions.k8s.io', 'gadgets.test.dev')

async function ownedBy(ref: ObjectRef) {
  const { apiVersion, kind, metadata } = await test.get(ref)
  return { ownerReferences: [{ apiVersion, kind, name: metadata.name, uid: metadata.uid }] }
}

it('warns of PVC data loss and requires typed confirmation when deleting its owner or the CRD', async () => {
  const gadget = test.ref('gadgets.test.dev', 'g1', 'default')
  const [accessModes, size] = [['ReadWriteOnce'], { storage: '1Gi' }]
  await make(
    'PersistentVolume',
    { name: 'owned' },
    {
      spec: {
        accessModes,
        capacity: size,
        persistentVolumeReclaimPolicy: 'Delete',
        hostPath: { path: '/tmp/owned' },
      },
    },
  )
  await make(
    'PersistentVolumeClaim',
    { name: 'owned', namespace: 'default', ...(await ownedBy(gadget)) },
    { spec: { accessModes, volumeName: 'owned', resources: { requests: size } } },
  )
  for (const target of [gadget, gadgetDefinition()]) {
    const plan = await test.plan(remove(), target)
    expect([texts(plan), plan.typed?.text]).toEqual([
      expect.stringContaining('The data in 1 PVC will be lost'),
      target.name,
    ])
  }
})

it('includes an owned namespace and its contents', async () => {
  await make('Namespace', { name: 'parent' })
  await make('Namespace', { name: 'child', ...(await ownedBy(test.ref('namespaces', 'parent'))) })
  await make('Secret', { name: 'inside', namespace: 'child' })
  expect(texts(await test.plan(remove(), test.ref('namespaces', 'parent')))).toMatch(
    /All objects in namespace child will be deleted: .*1 Secret/,
  )
})

it('retries only the failed deletions, with an updated preview', async () => {
  const refs = ['calm', 'changed'].map(name => test.ref('configmaps', name, 'default'))
  const changed = test.ref('configmaps', 'changed', 'default')
  for (const { name, namespace } of refs) await make('ConfigMap', { name, namespace })
  const first = await test.plan(remove({ preconditions: 'version' }), ...refs)
  await test.carryOut({ type: 'labels', changes: { a: 'b' } }, changed)
  await make('Secret', { name: 'later', namespace: 'default', ...(await ownedBy(changed)) })
  const { id } = await (await test.send(first)).over()
  const plan = await test.engine.handlers['writes.planRetry']({ run: id }, signal)
  expect(plan).toMatchObject({ canSend: true, steps: [{ ref: changed }] })
  expect(texts(plan)).toContain('1 Secret will also be deleted')
})

it('reports an unknown object count for a CRD with no served version', async () => {
  await test.cluster.apply(definition.replace('served: true', 'served: false'))
  await eventually('the kind is no longer served', () => api().findKind('test.dev', 'Gadget') === null)
  expect(texts(await test.plan(remove(), gadgetDefinition()))).toContain('Could not count them')
})

const definition = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: gadgets.test.dev}
spec:
  group: test.dev
  scope: Namespaced
  names: {plural: gadgets, singular: gadget, kind: Gadget}
  versions:
    - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
`

const family = (namespace: string): string => `
apiVersion: v1
kind: Namespace
metadata: {name: ${namespace}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: top, namespace: ${namespace}}
spec:
  replicas: 2
  selector: {matchLabels: {app: top}}
  template:
    metadata: {labels: {app: top}}
    spec: {terminationGracePeriodSeconds: 1, containers: [{name: main, image: x}]}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: child, namespace: ${namespace}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: elsewhere, namespace: ${namespace}}
---
apiVersion: v1
kind: Secret
metadata: {name: shared, namespace: ${namespace}}
---
apiVersion: v1
kind: Secret
metadata: {name: left, namespace: ${namespace}}
---
apiVersion: test.dev/v1
kind: Gadget
metadata: {name: grandchild, namespace: ${namespace}}
`

const job = `
apiVersion: batch/v1
kind: Job
metadata: {name: leaver, namespace: default}
spec:
  template:
    spec: {restartPolicy: Never, terminationGracePeriodSeconds: 1, containers: [{name: main, image: x}]}
`

const full = `
apiVersion: v1
kind: Namespace
metadata: {name: full}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: held, namespace: full, finalizers: [test.dev/hold]}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: other, namespace: full}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: full-data}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  persistentVolumeReclaimPolicy: Delete
  storageClassName: ""
  claimRef: {namespace: full, name: data}
  hostPath: {path: /nowhere}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data, namespace: full}
spec:
  accessModes: [ReadWriteOnce]
  storageClassName: ""
  volumeName: full-data
  resources: {requests: {storage: 1Gi}}
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1.broken.test.dev}
spec:
  group: broken.test.dev
  version: v1
  groupPriorityMinimum: 100
  versionPriority: 100
  service: {namespace: full, name: nobody}
  insecureSkipTLSVerify: true
`

const seldom = `
apiVersion: v1
kind: ConfigMap
metadata: {name: seen, namespace: default}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: sees-config, namespace: default}
rules: [{apiGroups: [""], resources: [configmaps], verbs: [get, list]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: sees-config, namespace: default}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: sees-config}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: viewer}]
`

const gadgets = [1, 2, 3]
  .map(
    number => `
apiVersion: test.dev/v1
kind: Gadget
metadata: {name: g${number}, namespace: default}
`,
  )
  .join('---')
