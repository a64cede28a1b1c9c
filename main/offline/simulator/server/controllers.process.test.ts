import { describe, expect, it } from 'vitest'
import type { KubeObject } from '#shared/kube/index.ts'
import { at, listOf } from '#shared/kube/index.ts'
import { appsPath, configMap, setUpWritableCluster, shopPath } from '#test/support/simulator/writes.ts'
import type { StoredResource } from '../store/index.ts'
import { toText } from '../tables/index.ts'

const cluster = setUpWritableCluster()
const mergePatchType = 'application/merge-patch+json'
const pollOptions = { timeout: 30_000 }
const coreResource = (resource: string): StoredResource => ({ group: '', resource })
const appsResource = (resource: string): StoredResource => ({ group: 'apps', resource })
const crdsPath = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions'

const find = (resource: StoredResource, name: string, namespace = 'shop'): KubeObject | null =>
  cluster.store.get(resource, namespace, name)
const listPods = (app: string, namespace = 'shop'): readonly KubeObject[] =>
  cluster.store
    .collection(coreResource('pods'))
    .list(namespace)
    .filter(({ metadata }) => (metadata.labels?.['app.kubernetes.io/name'] ?? metadata.labels?.app) === app)
const isReady = (pod: KubeObject): boolean =>
  listOf(at(pod, 'status', 'conditions')).some(
    condition => at(condition, 'type') === 'Ready' && at(condition, 'status') === 'True',
  )
const countReadyPods = (app: string, namespace = 'shop'): number =>
  listPods(app, namespace).filter(isReady).length

async function create(path: string, body: object): Promise<KubeObject> {
  const response = await cluster.send('POST', path, body)
  expect(response.status, JSON.stringify(response.body)).toBe(201)
  return response.body
}

const ownedBy = ({ apiVersion, kind, metadata }: KubeObject, overrides: object = {}) => ({
  ownerReferences: [{ apiVersion, kind, name: metadata.name, uid: metadata.uid, ...overrides }],
})
const findConfigMap = (name: string) => find(coreResource('configmaps'), name)

describe('garbage collection', () => {
  const configMapsPath = `${shopPath}/configmaps`

  it('deletes dependents after the owner with background propagation', async () => {
    const owner = await create(configMapsPath, configMap('background-owner'))
    await create(configMapsPath, configMap('background-child', ownedBy(owner)))
    await cluster.send('DELETE', `${configMapsPath}/background-owner`)
    expect(findConfigMap('background-owner')).toBeNull()
    await expect.poll(() => findConfigMap('background-child'), pollOptions).toBeNull()
  })

  it('deletes dependents before the owner with foreground propagation', async () => {
    const owner = await create(configMapsPath, configMap('foreground-owner'))
    const child = { ...ownedBy(owner, { blockOwnerDeletion: true }), finalizers: ['example.com/wait'] }
    await create(configMapsPath, configMap('foreground-child', child))
    const response = await cluster.send('DELETE', `${configMapsPath}/foreground-owner`, {
      propagationPolicy: 'Foreground',
    })
    expect(response.body.metadata.finalizers).toEqual(['foregroundDeletion'])
    const getDeletionTimestamp = () =>
      find(coreResource('configmaps'), 'foreground-child')?.metadata.deletionTimestamp
    await expect.poll(getDeletionTimestamp, pollOptions).toEqual(expect.any(String))
    expect(findConfigMap('foreground-owner')).not.toBeNull()
    await cluster.send(
      'PATCH',
      `${configMapsPath}/foreground-child`,
      { metadata: { finalizers: null } },
      mergePatchType,
    )
    await expect.poll(() => findConfigMap('foreground-owner'), pollOptions).toBeNull()
  })

  it('keeps orphaned dependents and removes their owner references', async () => {
    const owner = await create(configMapsPath, configMap('orphan-owner'))
    await create(configMapsPath, configMap('orphan-child', ownedBy(owner)))
    await cluster.send('DELETE', `${configMapsPath}/orphan-owner`, { propagationPolicy: 'Orphan' })
    await expect.poll(() => findConfigMap('orphan-owner'), pollOptions).toBeNull()
    expect(findConfigMap('orphan-child')?.metadata.ownerReferences).toBeUndefined()
  })
})

describe('namespace controller', () => {
  it('creates default objects, deletes content and reports what blocks deletion', async () => {
    // The sample's namespace webhook has an expired certificate, which blocks new namespaces.
    const webhooksPath = '/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations'
    for (const { metadata } of cluster.store
      .collection({ group: 'admissionregistration.k8s.io', resource: 'validatingwebhookconfigurations' })
      .list())
      await cluster.send('DELETE', `${webhooksPath}/${metadata.name}`)
    await create('/api/v1/namespaces', { metadata: { name: 'temporary' } })
    await expect
      .poll(() => find(coreResource('serviceaccounts'), 'default', 'temporary'), pollOptions)
      .not.toBeNull()
    const configMapsPath = '/api/v1/namespaces/temporary/configmaps'
    await create(configMapsPath, configMap('stuck', { finalizers: ['example.com/wait'] }))
    const response = await cluster.send('DELETE', '/api/v1/namespaces/temporary')
    expect(response.body.status).toMatchObject({ phase: 'Terminating' })
    const getConditionMessages = () =>
      listOf(at(find(coreResource('namespaces'), 'temporary', ''), 'status', 'conditions'))
        .filter(condition => at(condition, 'status') === 'True')
        .map(condition => toText(at(condition, 'message')))
    await expect
      .poll(getConditionMessages, pollOptions)
      .toEqual([
        'Some resources are remaining: configmaps. has 1 resource instances',
        'Some content in the namespace has finalizers remaining: example.com/wait in 1 resource instances',
      ])
    expect((await cluster.send('POST', configMapsPath, configMap('late'))).status).toBe(403)
    await cluster.send('PATCH', `${configMapsPath}/stuck`, { metadata: { finalizers: null } }, mergePatchType)
    await expect.poll(() => find(coreResource('namespaces'), 'temporary', ''), pollOptions).toBeNull()
  })
})

describe('CRD controller', () => {
  const names = { kind: 'Lamp', plural: 'lamps', singular: 'lamp' }
  const schema = {
    openAPIV3Schema: {
      type: 'object',
      properties: { spec: { type: 'object', properties: { lit: { type: 'boolean' } } } },
    },
  }
  const crd = {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: 'lamps.light.example' },
    spec: {
      group: 'light.example',
      scope: 'Namespaced',
      names,
      versions: [{ name: 'v1', served: true, storage: true, schema }],
    },
  }
  it('serves the kind until the CRD is deleted', async () => {
    const lampsPath = '/apis/light.example/v1/namespaces/shop/lamps'
    expect((await cluster.send('GET', '/apis/light.example/v1')).status).toBe(404)
    await create(crdsPath, crd)
    const getCrd = () =>
      find(
        { group: 'apiextensions.k8s.io', resource: 'customresourcedefinitions' },
        'lamps.light.example',
        '',
      )
    await expect
      .poll(
        () => listOf(at(getCrd(), 'status', 'conditions')).map(condition => at(condition, 'type')),
        pollOptions,
      )
      .toEqual(['NamesAccepted', 'Established'])
    const index = await cluster.send('GET', '/openapi/v3')
    expect(Object.keys(index.body.paths as object)).toContain('apis/light.example/v1')
    const lamp = {
      apiVersion: 'light.example/v1',
      kind: 'Lamp',
      metadata: { name: 'a' },
      spec: { lit: true },
    }
    await create(lampsPath, lamp)
    expect((await cluster.send('GET', `${lampsPath}/a`)).body.spec).toEqual({ lit: true })
    await cluster.send('DELETE', `${crdsPath}/lamps.light.example`)
    await expect.poll(getCrd, pollOptions).toBeNull()
    expect((await cluster.send('GET', '/apis/light.example/v1')).status).toBe(404)
  })
})

describe('workload controllers', () => {
  it('scales a Deployment onto schedulable nodes', async () => {
    await cluster.send('PATCH', '/api/v1/nodes/mill-a1', { spec: { unschedulable: true } }, mergePatchType)
    const oldPodNames = new Set(listPods('web').map(({ metadata }) => metadata.name))
    const scale = await cluster.send(
      'PATCH',
      `${appsPath}/shop/deployments/web/scale`,
      { spec: { replicas: 6 } },
      mergePatchType,
    )
    expect(scale.body.spec).toEqual({ replicas: 6 })
    await expect.poll(() => countReadyPods('web'), pollOptions).toBe(6)
    const newPods = listPods('web').filter(({ metadata }) => !oldPodNames.has(metadata.name))
    expect(newPods.length).toBeGreaterThan(0)
    expect(newPods.map(pod => at(pod, 'spec', 'nodeName'))).not.toContain('mill-a1')
    const getStatus = () => find(appsResource('deployments'), 'web')?.status
    await expect
      .poll(getStatus, pollOptions)
      .toMatchObject({ replicas: 6, updatedReplicas: 6, availableReplicas: 6 })
    const listEndpoints = () =>
      cluster.store
        .collection({ group: 'discovery.k8s.io', resource: 'endpointslices' })
        .list('shop')
        .filter(({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === 'web')
        .flatMap(slice => listOf(slice.endpoints))
    await expect.poll(() => listEndpoints().length, pollOptions).toBe(6)
    // Scaling does not trigger a rollout, so the existing Pods remain.
    expect(listPods('web').filter(({ metadata }) => oldPodNames.has(metadata.name)).length).toBe(
      oldPodNames.size,
    )
    await cluster.send('PATCH', '/api/v1/nodes/mill-a1', { spec: { unschedulable: null } }, mergePatchType)
  })

  it('replaces all Pods on restart and reuses the old ReplicaSet on rollback', async () => {
    // Use kube-system, where the sample's sidecar injector does not annotate templates.
    const name = 'coredns'
    const getDeployment = () => find(appsResource('deployments'), name, 'kube-system')
    const getRevision = (): number =>
      Number(getDeployment()?.metadata.annotations?.['deployment.kubernetes.io/revision'])
    const countReplicaSets = () =>
      cluster.store
        .collection(appsResource('replicasets'))
        .list('kube-system')
        .filter(({ metadata }) => metadata.ownerReferences?.some(owner => owner.name === name)).length
    const oldPodNames = new Set(listPods(name, 'kube-system').map(({ metadata }) => metadata.name))
    const [initialCount, initialRevision] = [countReplicaSets(), getRevision()]
    const restartPatch = (time: string | null) => ({
      spec: { template: { metadata: { annotations: { 'kubectl.kubernetes.io/restartedAt': time } } } },
    })
    const path = `${appsPath}/kube-system/deployments/${name}`
    const restarted = await cluster.send('PATCH', path, restartPatch('2026-01-01T00:00:00Z'), mergePatchType)
    expect(restarted.status).toBe(200)
    const countOldPods = () =>
      listPods(name, 'kube-system').filter(({ metadata }) => oldPodNames.has(metadata.name)).length
    await expect.poll(countOldPods, { timeout: 60_000 }).toBe(0)
    await expect.poll(() => countReadyPods(name, 'kube-system'), pollOptions).toBe(2)
    expect([countReplicaSets(), getRevision()]).toEqual([initialCount + 1, initialRevision + 1])
    await cluster.send('PATCH', path, restartPatch(null), mergePatchType)
    await expect.poll(getRevision, pollOptions).toBe(initialRevision + 2)
    expect(countReplicaSets()).toBe(initialCount + 1)
  }, 120_000)

  it('replaces a deleted Pod', async () => {
    await expect.poll(() => countReadyPods('web'), { timeout: 60_000 }).toBe(6)
    const [pod] = listPods('web')
    const response = await cluster.send('DELETE', `${shopPath}/pods/${pod?.metadata.name}`)
    expect(response.body.metadata.deletionTimestamp).toEqual(expect.any(String))
    await expect.poll(() => find(coreResource('pods'), pod?.metadata.name ?? ''), pollOptions).toBeNull()
    await expect.poll(() => countReadyPods('web'), pollOptions).toBe(6)
  }, 90_000)

  it('scales a StatefulSet at the highest ordinal', async () => {
    const [statefulSet] = cluster.store.collection(appsResource('statefulsets')).list('shop')
    const name = statefulSet?.metadata.name ?? ''
    const replicas = Number(at(statefulSet, 'spec', 'replicas'))
    const path = `${appsPath}/shop/statefulsets/${name}`
    await cluster.send('PATCH', path, { spec: { replicas: replicas + 1 } }, mergePatchType)
    const getLastPod = () => find(coreResource('pods'), `${name}-${replicas}`)
    await expect
      .poll(() => getLastPod() !== null && isReady(getLastPod() as KubeObject), pollOptions)
      .toBe(true)
    await cluster.send('PATCH', path, { spec: { replicas } }, mergePatchType)
    await expect.poll(getLastPod, pollOptions).toBeNull()
  })

  it('runs a Job to completion unless it is suspended', async () => {
    const job = (name: string, overrides: object) => ({
      apiVersion: 'batch/v1',
      kind: 'Job',
      metadata: { name },
      spec: {
        ...overrides,
        template: {
          spec: {
            restartPolicy: 'Never',
            containers: [{ name: 'main', image: 'registry.lanternfish.example/shop/web:2.14.1' }],
          },
        },
      },
    })
    const jobsPath = '/apis/batch/v1/namespaces/platform/jobs'
    const jobsResource = { group: 'batch', resource: 'jobs' }
    const activeJob = await create(jobsPath, job('active', {}))
    expect(at(activeJob, 'spec', 'selector', 'matchLabels')).toEqual({
      'batch.kubernetes.io/controller-uid': activeJob.metadata.uid,
    })
    await create(jobsPath, job('suspended', { suspend: true }))
    const getStatus = (name: string) => find(jobsResource, name, 'platform')?.status
    await expect
      .poll(() => getStatus('active'), pollOptions)
      .toMatchObject({ succeeded: 1, completionTime: expect.any(String) })
    expect(getStatus('suspended')).toMatchObject({ conditions: [{ type: 'Suspended', status: 'True' }] })
    await cluster.send('PATCH', `${jobsPath}/suspended`, { spec: { suspend: false } }, mergePatchType)
    await expect.poll(() => getStatus('suspended'), pollOptions).toMatchObject({ succeeded: 1 })
    // Deleting a Job orphans its Pods by default.
    await cluster.send('DELETE', `${jobsPath}/active`)
    await expect.poll(() => find(jobsResource, 'active', 'platform'), pollOptions).toBeNull()
    const orphanedPods = cluster.store
      .collection(coreResource('pods'))
      .list('platform')
      .filter(({ metadata }) => metadata.labels?.['job-name'] === 'active')
    expect(orphanedPods.length).toBe(1)
  }, 90_000)

  it('ignores workloads that no client has modified', () => {
    const crashing = listPods('fraud-check', 'payments')
    expect(crashing).not.toHaveLength(0)
    expect(crashing.every(pod => pod.metadata.deletionTimestamp === undefined)).toBe(true)
  })
})

it('protects a PVC that is in use, then deletes it with its volume', async () => {
  const getPvc = () => find(coreResource('persistentvolumeclaims'), 'data-ledger-0', 'payments')
  const volumeName = toText(at(getPvc(), 'spec', 'volumeName'))
  await cluster.send('DELETE', '/api/v1/namespaces/payments/persistentvolumeclaims/data-ledger-0')
  await new Promise(resolve => setTimeout(resolve, 400))
  expect(getPvc()?.metadata.finalizers).toEqual(['kubernetes.io/pvc-protection'])
  await cluster.send('DELETE', `${appsPath}/payments/statefulsets/ledger`)
  await expect
    .poll(() => [getPvc(), find(coreResource('persistentvolumes'), volumeName, '')], pollOptions)
    .toEqual([null, null])
})
