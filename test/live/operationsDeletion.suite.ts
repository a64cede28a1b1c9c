/** Checks deletion previews against real garbage collection, and explanations of stuck deletions. */

import { afterAll, beforeAll, expect, it } from 'vitest'
import type { DeletionPreview, Operation, Plan } from '#shared/ipc/index.ts'
import { type ObjectRef, refKey } from '#shared/kube/index.ts'
import { reportFigure } from './figures.ts'
import { connectEngine, type EngineUnderTest, eventually } from './operationsEngine.ts'
import { sharedCluster } from './sharedCluster.ts'

let harness: EngineUnderTest
const signal = new AbortController().signal

beforeAll(async () => {
  harness = await connectEngine(sharedCluster(), sharedCluster().kubeconfig)
  await harness.cluster.apply(gadgetCrd)
  await eventually('the custom kind is served', () => api().findKind('test.dev', 'Gadget') !== null)
})
afterAll(async () => {
  await harness?.stop()
})

const api = () => harness.engine.contexts.get(harness.context)
const deleteOperation = (overrides: Partial<Extract<Operation, { type: 'delete' }>> = {}): Operation => ({
  type: 'delete',
  propagation: 'Background',
  grace: -1, // Use each object's own grace period.
  preconditions: 'uid',
  ...overrides,
})
const consequenceText = ({ consequences }: Pick<Plan, 'consequences'>): string =>
  consequences.map(({ text }) => text).join('\n')

/** Lists the objects in a namespace, except kinds that controllers change on their own. */
async function listObjectKeys(namespace: string): Promise<ReadonlySet<string>> {
  const resourceNames = [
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
    resourceNames.map(async resourceName => {
      const { resource } = harness.ref(resourceName, 'x')
      const { items } = await api().list(resource, { namespace })
      return items.map(({ metadata }) => refKey({ resource, namespace, name: metadata.name }))
    }),
  )
  return new Set(lists.flat())
}

/** A controller adds this ConfigMap to each new namespace. */
const waitForRootCa = (namespace: string): Promise<void> =>
  eventually(
    'kube-root-ca.crt exists',
    async () => (await harness.find(harness.ref('configmaps', 'kube-root-ca.crt', namespace))) !== null,
  )

/** Creates an ownership tree rooted at the Deployment `top`. */
async function createOwnershipTree(namespace: string): Promise<void> {
  await harness.cluster.apply(ownershipObjects(namespace))
  await waitForRootCa(namespace)
  const uids = new Map<string, string>()
  for (const [kind, name] of [
    ['deployments.apps', 'top'],
    ['configmaps', 'child'],
    ['configmaps', 'other-owner'],
  ] as const) {
    const object = await harness.get(harness.ref(kind, name, namespace))
    uids.set(name, object.metadata.uid ?? '')
  }
  const rootOwner = {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    name: 'top',
    uid: uids.get('top'),
    blockOwnerDeletion: true,
  }
  const configMap = (name: string) => ({ apiVersion: 'v1', kind: 'ConfigMap', name, uid: uids.get(name) })
  const missingOwner = {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    name: 'missing',
    uid: '00000000-0000-4000-8000-000000000000',
  }
  await setOwners(namespace, 'configmap', 'child', [rootOwner])
  await setOwners(namespace, 'gadget', 'grandchild', [configMap('child')])
  // Survives, because it has another owner.
  await setOwners(namespace, 'secret', 'shared', [rootOwner, configMap('other-owner')])
  // Is deleted, because its other owner does not exist.
  await setOwners(namespace, 'secret', 'stale-owner', [rootOwner, missingOwner])
  await eventually(
    'the Pods exist',
    async () => [...(await listObjectKeys(namespace))].filter(key => key.includes('/pods|')).length === 2,
  )
}

async function setOwners(
  namespace: string,
  kind: string,
  name: string,
  ownerReferences: readonly unknown[],
): Promise<void> {
  const patch = JSON.stringify({ metadata: { ownerReferences } })
  const { code, stderr } = await harness.cluster.kubectl([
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
  await harness.cluster.apply(jobManifest)
  const listPods = async () =>
    (
      await api().list(harness.ref('pods', 'x').resource, {
        namespace: 'default',
        labelSelector: 'job-name=report',
      })
    ).items
  await eventually('the Pod exists', async () => (await listPods()).length === 1)
  const target = harness.ref('jobs.batch', 'report', 'default')
  const plan = await harness.plan(deleteOperation({ propagation: null }), target)
  expect(consequenceText(plan)).toMatch(
    /1 Pod will be orphaned\. The default propagation policy for a Job is Orphan/,
  )
  await (await harness.send(plan)).finished()
  await eventually('the Job is gone', async () => (await harness.find(target)) === null)
  expect(await listPods()).toHaveLength(1)
})

it("counts a namespace's objects, requires typed confirmation and explains a stuck deletion", async () => {
  await harness.cluster.apply(stuckNamespaceObjects)
  await waitForRootCa('stuck')
  const target = harness.ref('namespaces', 'stuck')
  const plan = await harness.plan(deleteOperation(), target)
  expect(consequenceText(plan)).toMatch(/All objects in namespace stuck will be deleted: .*3 ConfigMaps/)
  expect(consequenceText(plan)).toMatch(/The data in 1 PVC will be lost because the reclaim policy is Delete/)
  expect(consequenceText(plan)).toMatch(
    /Finalizer test\.dev\/hold blocks deletion of 1 ConfigMap until it is removed by an unknown controller/,
  )
  expect(plan.confirmation?.text).toBe('stuck')
  await expect(
    harness.engine.handlers['writes.send']({ plan: plan.id, typed: 'stuc' }, signal),
  ).rejects.toMatchObject({ body: { kind: 'invalid' } })
  expect((await harness.execute(deleteOperation(), target)).phase).toBe('done')
  const explainStuck = () =>
    harness.engine.handlers['operations.stuck']({ context: harness.context, ref: target }, signal)
  await eventually('the conditions report remaining finalizers', async () =>
    /NamespaceFinalizersRemaining|still have finalizers/.test(JSON.stringify(await explainStuck())),
  )
  const explanation = await explainStuck()
  expect(explanation?.finalizers).toMatchObject([
    { name: 'kubernetes', controller: expect.stringContaining('namespace controller') },
  ])
  const finalizerCause = explanation?.causes.find(({ text }) =>
    text.startsWith('Objects in the namespace still have finalizers'),
  )
  expect(finalizerCause?.refs.map(({ ref }) => ref.name)).toContain('blocked')
  const discoveryCause = explanation?.causes.find(({ text }) => text.includes('API discovery failed'))
  expect(discoveryCause?.refs.map(({ ref }) => ref.name)).toEqual(['v1.broken.test.dev'])
  const configMapExplanation = await harness.engine.handlers['operations.stuck'](
    { context: harness.context, ref: harness.ref('configmaps', 'blocked', 'stuck') },
    signal,
  )
  expect(configMapExplanation?.finalizers).toMatchObject([
    { name: 'test.dev/hold', controller: expect.stringMatching(/unknown controller; field manager: test/) },
  ])
  // Unblock the deletion by removing the finalizer and the unavailable APIService.
  const finalizerPlan = await harness.plan(
    { type: 'removeFinalizers', finalizers: ['test.dev/hold'] },
    harness.ref('configmaps', 'blocked', 'stuck'),
  )
  expect(finalizerPlan.confirmation?.text).toBe('blocked')
  expect(consequenceText(finalizerPlan)).toMatch(
    /If you remove the finalizer manually: Resources that the controller would clean up may be left behind/,
  )
  expect((await (await harness.send(finalizerPlan)).finished()).phase).toBe('done')
  const apiService = harness.ref('apiservices.apiregistration.k8s.io', 'v1.broken.test.dev')
  const apiServicePlan = await harness.plan(deleteOperation(), apiService)
  expect(consequenceText(apiServicePlan)).toMatch(/broken\.test\.dev\/v1 will no longer be served/)
  expect((await (await harness.send(apiServicePlan)).finished()).phase).toBe('done')
  await eventually('the namespace is gone', async () => (await harness.find(target)) === null)
})

// The garbage collector discovers new kinds every 30 s, so these run after the faster tests.
it.each(['Background', 'Foreground', 'Orphan'] as const)(
  '%s deletion removes exactly the previewed objects',
  async propagation => {
    const namespace = `delete-${propagation.toLowerCase()}`
    await createOwnershipTree(namespace)
    const target = harness.ref('deployments.apps', 'top', namespace)
    const preview: DeletionPreview = await harness.engine.handlers['operations.deletionPreview'](
      { context: harness.context, targets: [target], propagation },
      signal,
    )
    expect(preview.isComplete).toBe(true)
    const before = await listObjectKeys(namespace)
    const expected = new Set(
      [...before].filter(key => !preview.dependents.some(({ ref }) => refKey(ref) === key)),
    )
    expected.delete(refKey(target))
    expect(preview.dependents.length).toBe(propagation === 'Orphan' ? 0 : 6)
    expect((await harness.execute(deleteOperation({ propagation }), target)).phase).toBe('done')
    const arePreviewedDeleted = async (): Promise<boolean> =>
      [...(await listObjectKeys(namespace))].every(key => expected.has(key))
    await eventually('the previewed objects are deleted', arePreviewedDeleted)
    // Wait for the garbage collector to finish, so that any extra deletions are visible.
    await eventually(
      'the shared Secret has one owner left',
      async () =>
        propagation === 'Orphan' ||
        ((await harness.get(harness.ref('secrets', 'shared', namespace))).metadata.ownerReferences ?? [])
          .length === 1,
    )
    const after = await listObjectKeys(namespace)
    reportFigure(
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

it('reports forbidden kinds and marks the preview incomplete', async () => {
  await harness.cluster.apply(viewerObjects)
  const viewer = await connectEngine(harness.cluster, harness.cluster.userKubeconfig('viewer'))
  try {
    await expect.poll(() => viewer.find(viewer.ref('configmaps', 'readable', 'default'))).not.toBeNull()
    const preview = await viewer.engine.handlers['operations.deletionPreview'](
      {
        context: viewer.context,
        targets: [viewer.ref('configmaps', 'readable', 'default')],
        propagation: 'Background',
      },
      signal,
    )
    expect(preview.isComplete).toBe(false)
    expect(consequenceText(preview)).toMatch(/these resources could not be listed: .*pods/)
    const plan = await viewer.plan(deleteOperation(), viewer.ref('configmaps', 'readable', 'default'))
    expect((await viewer.forecast(plan)).gaps.join()).toMatch(/cannot list them: .*Deployment.*Pod/)
    expect(consequenceText(preview)).not.toMatch(/configmaps/)
  } finally {
    await viewer.stop()
  }
})

it('counts the custom resources that are deleted with a CRD', async () => {
  await harness.cluster.apply(gadgetManifests)
  const target: ObjectRef = harness.ref('customresourcedefinitions.apiextensions.k8s.io', 'gadgets.test.dev')
  const plan = await harness.plan(deleteOperation(), target)
  const total = (await api().list(harness.ref('gadgets.test.dev', 'x').resource)).items.length
  expect(consequenceText(plan)).toContain(`${total} Gadgets will be deleted across all namespaces.`)
  expect(plan.confirmation?.text).toBe('gadgets.test.dev')
  expect(
    await harness.engine.handlers['operations.stuck']({ context: harness.context, ref: target }, signal),
  ).toBeNull()
})

const createCoreObject = (kind: string, metadata: object, rest: object = {}) =>
  harness.cluster.apply(JSON.stringify({ apiVersion: 'v1', kind, metadata, ...rest }))
const gadgetCrdRef = () => harness.ref('customresourcedefinitions.apiextensions.k8s.io', 'gadgets.test.dev')

async function ownedBy(ref: ObjectRef) {
  const { apiVersion, kind, metadata } = await harness.get(ref)
  return { ownerReferences: [{ apiVersion, kind, name: metadata.name, uid: metadata.uid }] }
}

it('warns of PVC data loss and requires typed confirmation when deleting its owner or the CRD', async () => {
  const gadget = harness.ref('gadgets.test.dev', 'g1', 'default')
  const accessModes = ['ReadWriteOnce']
  const size = { storage: '1Gi' }
  await createCoreObject(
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
  await createCoreObject(
    'PersistentVolumeClaim',
    { name: 'owned', namespace: 'default', ...(await ownedBy(gadget)) },
    { spec: { accessModes, volumeName: 'owned', resources: { requests: size } } },
  )
  for (const target of [gadget, gadgetCrdRef()]) {
    const plan = await harness.plan(deleteOperation(), target)
    expect([consequenceText(plan), plan.confirmation?.text]).toEqual([
      expect.stringContaining('The data in 1 PVC will be lost'),
      target.name,
    ])
  }
})

it('includes an owned namespace and its contents', async () => {
  await createCoreObject('Namespace', { name: 'parent' })
  await createCoreObject('Namespace', {
    name: 'child',
    ...(await ownedBy(harness.ref('namespaces', 'parent'))),
  })
  await createCoreObject('Secret', { name: 'inside', namespace: 'child' })
  expect(consequenceText(await harness.plan(deleteOperation(), harness.ref('namespaces', 'parent')))).toMatch(
    /All objects in namespace child will be deleted: .*1 Secret/,
  )
})

it('retries only the failed deletions, with an updated preview', async () => {
  const refs = ['unchanged', 'changed'].map(name => harness.ref('configmaps', name, 'default'))
  const changedRef = harness.ref('configmaps', 'changed', 'default')
  for (const { name, namespace } of refs) await createCoreObject('ConfigMap', { name, namespace })
  const firstPlan = await harness.plan(deleteOperation({ preconditions: 'version' }), ...refs)
  await harness.execute({ type: 'labels', changes: { a: 'b' } }, changedRef)
  await createCoreObject('Secret', { name: 'later', namespace: 'default', ...(await ownedBy(changedRef)) })
  const { id } = await (await harness.send(firstPlan)).finished()
  const plan = await harness.engine.handlers['writes.planRetry']({ run: id }, signal)
  expect(plan).toMatchObject({ canSend: true, steps: [{ ref: changedRef }] })
  expect(consequenceText(plan)).toContain('1 Secret will also be deleted')
})

it('reports an unknown object count for a CRD with no served version', async () => {
  await harness.cluster.apply(gadgetCrd.replace('served: true', 'served: false'))
  await eventually('the kind is no longer served', () => api().findKind('test.dev', 'Gadget') === null)
  expect(consequenceText(await harness.plan(deleteOperation(), gadgetCrdRef()))).toContain(
    'Could not count them',
  )
})

const gadgetCrd = `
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

const ownershipObjects = (namespace: string): string => `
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
metadata: {name: other-owner, namespace: ${namespace}}
---
apiVersion: v1
kind: Secret
metadata: {name: shared, namespace: ${namespace}}
---
apiVersion: v1
kind: Secret
metadata: {name: stale-owner, namespace: ${namespace}}
---
apiVersion: test.dev/v1
kind: Gadget
metadata: {name: grandchild, namespace: ${namespace}}
`

const jobManifest = `
apiVersion: batch/v1
kind: Job
metadata: {name: report, namespace: default}
spec:
  template:
    spec: {restartPolicy: Never, terminationGracePeriodSeconds: 1, containers: [{name: main, image: x}]}
`

const stuckNamespaceObjects = `
apiVersion: v1
kind: Namespace
metadata: {name: stuck}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: blocked, namespace: stuck, finalizers: [test.dev/hold]}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: other, namespace: stuck}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: stuck-data}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  persistentVolumeReclaimPolicy: Delete
  storageClassName: ""
  claimRef: {namespace: stuck, name: data}
  hostPath: {path: /tmp/unused}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data, namespace: stuck}
spec:
  accessModes: [ReadWriteOnce]
  storageClassName: ""
  volumeName: stuck-data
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
  service: {namespace: stuck, name: missing}
  insecureSkipTLSVerify: true
`

const viewerObjects = `
apiVersion: v1
kind: ConfigMap
metadata: {name: readable, namespace: default}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: configmap-reader, namespace: default}
rules: [{apiGroups: [""], resources: [configmaps], verbs: [get, list]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: configmap-reader, namespace: default}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: configmap-reader}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: viewer}]
`

const gadgetManifests = [1, 2, 3]
  .map(
    number => `
apiVersion: test.dev/v1
kind: Gadget
metadata: {name: g${number}, namespace: default}
`,
  )
  .join('---')
