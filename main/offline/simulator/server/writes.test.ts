import { describe, expect, it } from 'vitest'
import { openWatch } from '#test/support/simulator/client.ts'
import { appsPath, configMap, setUpWritableCluster, shopPath } from '#test/support/simulator/writes.ts'

const cluster = setUpWritableCluster()
const mergePatch = 'application/merge-patch+json'
const configMaps = { group: '', resource: 'configmaps' }
const pdbsPath = '/apis/policy/v1/namespaces/shop/poddisruptionbudgets'

describe('create and update', () => {
  it('stores the object with a UID and notifies watchers', async () => {
    const watch = openWatch(
      cluster.socket,
      `${shopPath}/configmaps?watch=1&resourceVersion=${cluster.store.version}`,
    )
    const created = await cluster.send('POST', `${shopPath}/configmaps`, configMap('stored'))
    expect(created.status, JSON.stringify(created.body)).toBe(201)
    expect(created.body.metadata).toMatchObject({
      namespace: 'shop',
      uid: expect.stringMatching(/^[0-9a-f-]{36}$/),
      creationTimestamp: expect.stringMatching(/Z$/),
    })
    const fetched = await cluster.send('GET', `${shopPath}/configmaps/stored`)
    expect(fetched.body).toEqual(created.body)
    await cluster.send('PATCH', `${shopPath}/configmaps/stored`, { data: { c: 'd' } }, mergePatch)
    await cluster.send('DELETE', `${shopPath}/configmaps/stored`)
    const events = await watch.waitForLines(3)
    watch.abort()
    await watch.ended
    expect(events.map(({ type }) => type)).toEqual(['ADDED', 'MODIFIED', 'DELETED'])
    expect(cluster.store.get(configMaps, 'shop', 'stored')).toBeNull()
  })

  it('keeps the resource version on a no-op update', async () => {
    const created = await cluster.send('POST', `${shopPath}/configmaps`, configMap('same'))
    const noOpPatch = await cluster.send(
      'PATCH',
      `${shopPath}/configmaps/same`,
      { data: { a: 'b' } },
      mergePatch,
    )
    expect(noOpPatch.body.metadata.resourceVersion).toBe(created.body.metadata.resourceVersion)
  })

  it('rejects a stale resource version', async () => {
    const created = await cluster.send('POST', `${shopPath}/configmaps`, configMap('raced'))
    await cluster.send('PATCH', `${shopPath}/configmaps/raced`, { data: { x: '1' } }, mergePatch)
    const stale = await cluster.send('PUT', `${shopPath}/configmaps/raced`, {
      ...created.body,
      data: { y: '2' },
    })
    expect([stale.status, stale.body.message]).toEqual([
      409,
      'Operation cannot be fulfilled on configmaps "raced": the object has been modified; please apply your changes to the latest version and try again',
    ])
    expect(cluster.store.get(configMaps, 'shop', 'raced')?.data).toEqual({ a: 'b', x: '1' })
  })

  it('rejects a create that sets resourceVersion', async () => {
    const body = configMap('versioned', { resourceVersion: '7' })
    expect((await cluster.send('POST', `${shopPath}/configmaps`, body)).status).toBe(500)
  })

  it('stores nothing on a dry run', async () => {
    const before = cluster.store.version
    await cluster.send('POST', `${shopPath}/configmaps?dryRun=All`, configMap('dry-run'))
    expect(cluster.store.version).toBe(before)
  })

  it('stores nothing when an admission policy denies the request', async () => {
    const image = 'registry.lanternfish.example/shop/web:latest'
    const patch = { spec: { template: { spec: { containers: [{ name: 'web', image }] } } } }
    const type = 'application/strategic-merge-patch+json'
    const before = cluster.store.version
    const rejected = await cluster.send('PATCH', `${appsPath}/shop/deployments/web`, patch, type)
    expect([rejected.status, rejected.body.message]).toEqual([
      403,
      expect.stringContaining('denied the request'),
    ])
    expect(cluster.store.version).toBe(before)
  })

  it('increments the generation for spec changes but not status changes', async () => {
    const path = `${appsPath}/shop/deployments/cart`
    const before = (await cluster.send('GET', path)).body.metadata.generation ?? 0
    const specUpdate = await cluster.send('PATCH', path, { spec: { minReadySeconds: 1 } }, mergePatch)
    expect(specUpdate.body.metadata.generation).toBe(before + 1)
    const statusUpdate = await cluster.send(
      'PATCH',
      `${path}/status`,
      { status: { collisionCount: 1 } },
      mergePatch,
    )
    expect([statusUpdate.status, statusUpdate.body.metadata.generation]).toEqual([200, before + 1])
  })
})

describe('delete', () => {
  const withFinalizer = (name: string) => configMap(name, { finalizers: ['example.com/wait'] })

  it('waits until the last finalizer is removed', async () => {
    await cluster.send('POST', `${shopPath}/configmaps`, withFinalizer('terminating'))
    const path = `${shopPath}/configmaps/terminating`
    const deleted = await cluster.send('DELETE', path)
    expect([deleted.status, deleted.body.metadata]).toMatchObject([
      200,
      { deletionTimestamp: expect.any(String), deletionGracePeriodSeconds: 0 },
    ])
    const labelPatch = await cluster.send('PATCH', path, { metadata: { labels: { app: 'web' } } }, mergePatch)
    expect(labelPatch.status).toBe(200)
    await cluster.send('PATCH', path, { metadata: { finalizers: null } }, mergePatch)
    expect((await cluster.send('GET', path)).status).toBe(404)
  })

  it('rejects failed UID and resourceVersion preconditions', async () => {
    await cluster.send('POST', `${shopPath}/configmaps`, configMap('guarded'))
    const path = `${shopPath}/configmaps/guarded`
    const wrongUid = await cluster.send('DELETE', path, { preconditions: { uid: 'other' } })
    const stale = await cluster.send('DELETE', path, { preconditions: { resourceVersion: '1' } })
    expect([wrongUid.status, stale.status]).toEqual([409, 409])
    expect((await cluster.send('GET', path)).status).toBe(200)
  })

  it('deletes the objects that match a label selector', async () => {
    for (const name of ['config-1', 'config-2', 'config-3'])
      await cluster.send(
        'POST',
        `${shopPath}/configmaps`,
        configMap(name, { labels: { index: name.slice(-1) } }),
      )
    const list = await cluster.send('DELETE', `${shopPath}/configmaps?labelSelector=index+in+(1,2)`)
    expect((list.body.items as readonly unknown[]).length).toBe(2)
    const remaining = ['config-1', 'config-2', 'config-3'].filter(
      name => cluster.store.get(configMaps, 'shop', name) !== null,
    )
    expect(remaining).toEqual(['config-3'])
  })

  it('rejects propagationPolicy combined with orphanDependents', async () => {
    const body = { propagationPolicy: 'Orphan', orphanDependents: true }
    expect((await cluster.send('DELETE', `${shopPath}/configmaps/raced`, body)).status).toBe(422)
  })
})

describe('subresources', () => {
  it('reads and writes the scale subresource', async () => {
    const path = `${appsPath}/platform/deployments/image-verifier/scale`
    const before = await cluster.send('GET', path)
    expect(before.body.kind).toBe('Scale')
    const response = await cluster.send('PUT', path, { ...before.body, spec: { replicas: 3 } })
    expect([response.status, response.body.spec], JSON.stringify(response.body)).toEqual([
      200,
      { replicas: 3 },
    ])
    expect((await cluster.send('GET', path)).body.spec).toEqual({ replicas: 3 })
  })

  it('issues a token that is marked as simulated', async () => {
    const path = `${shopPath}/serviceaccounts/default/token`
    const body = { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenRequest', spec: { audiences: ['x'] } }
    const response = await cluster.send('POST', path, body)
    expect([response.status, response.body.status]).toMatchObject([
      201,
      { token: expect.stringMatching(/^simulated-token/), expirationTimestamp: expect.stringMatching(/Z$/) },
    ])
  })

  it("returns the API server's error for an eviction that violates a PDB", async () => {
    const [pod] = cluster.store
      .collection({ group: '', resource: 'pods' })
      .list('shop')
      .filter(({ metadata }) => metadata.labels?.['app.kubernetes.io/name'] === 'web')
    const name = pod?.metadata.name ?? ''
    const pdb = {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: { name: 'strict' },
      spec: { maxUnavailable: 0, selector: { matchLabels: { pdb: 'strict' } } },
    }
    expect((await cluster.send('POST', pdbsPath, pdb)).status).toBe(201)
    await cluster.send(
      'PATCH',
      `${shopPath}/pods/${name}`,
      { metadata: { labels: { pdb: 'strict' } } },
      mergePatch,
    )
    const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name, namespace: 'shop' } }
    const getPdbStatus = () =>
      cluster.store.get({ group: 'policy', resource: 'poddisruptionbudgets' }, 'shop', 'strict')?.status
    await expect.poll(getPdbStatus).toMatchObject({ disruptionsAllowed: 0, currentHealthy: 1 })
    // Delete the sample's PDBs, because eviction fails if more than one matches the Pod.
    const samplePdbs = cluster.store
      .collection({ group: 'policy', resource: 'poddisruptionbudgets' })
      .list('shop')
      .filter(({ metadata }) => metadata.name !== 'strict')
    for (const { metadata } of samplePdbs) await cluster.send('DELETE', `${pdbsPath}/${metadata.name}`)
    const rejected = await cluster.send('POST', `${shopPath}/pods/${name}/eviction`, eviction)
    expect([rejected.status, rejected.body.message, rejected.body.details]).toEqual([
      429,
      "Cannot evict pod as it would violate the pod's disruption budget.",
      {
        causes: [
          {
            reason: 'DisruptionBudget',
            message: 'The disruption budget strict needs 3 healthy pods and has 1 currently',
          },
        ],
      },
    ])
    await cluster.send('DELETE', `${pdbsPath}/strict`)
    expect((await cluster.send('POST', `${shopPath}/pods/${name}/eviction`, eviction)).status).toBe(201)
    const getPod = () => cluster.store.get({ group: '', resource: 'pods' }, 'shop', name)
    await expect.poll(getPod).toBeNull()
  })
})

describe('server-side apply', () => {
  const applyPatch = 'application/apply-patch+yaml'
  const path = `${shopPath}/configmaps/applied`
  const yaml = (data: string) =>
    `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: applied\n# a YAML comment\ndata:\n  ${data}\n`

  it('creates a missing object and preserves unspecified fields', async () => {
    const created = await cluster.send('PATCH', `${path}?fieldManager=one`, yaml('a: "1"'), applyPatch)
    expect([created.status, created.body.data], JSON.stringify(created.body)).toEqual([201, { a: '1' }])
    const patched = await cluster.send('PATCH', path, { data: { b: '2' } }, mergePatch)
    expect(patched.body.data).toEqual({ a: '1', b: '2' })
    const second = await cluster.send('PATCH', `${path}?fieldManager=one`, yaml('a: "3"'), applyPatch)
    expect([second.status, second.body.data]).toEqual([200, { a: '3', b: '2' }])
  })

  it('requires a field manager, valid YAML and no managedFields', async () => {
    const withoutManager = await cluster.send('PATCH', path, yaml('a: "1"'), applyPatch)
    const invalidYaml = await cluster.send('PATCH', `${path}?fieldManager=one`, 'a: [', applyPatch)
    const bodyWithManagedFields = {
      ...configMap('applied'),
      metadata: { name: 'applied', managedFields: [{ manager: 'x' }] },
    }
    const withManagedFields = await cluster.send(
      'PATCH',
      `${path}?fieldManager=one`,
      bodyWithManagedFields,
      applyPatch,
    )
    expect([withoutManager.status, invalidYaml.status, withManagedFields.status]).toEqual([422, 400, 400])
  })

  it('rejects force for other patch types', async () => {
    const response = await cluster.send('PATCH', `${path}?force=true`, { data: {} }, mergePatch)
    expect(response.status).toBe(422)
  })
})

describe('pods', () => {
  it('can be bound only once, and are deleted immediately with a zero grace period', async () => {
    // The sample's signature webhook has no ready endpoints, which blocks new Pods.
    const group = 'admissionregistration.k8s.io'
    const resource = 'validatingwebhookconfigurations'
    for (const { metadata } of cluster.store.collection({ group, resource }).list())
      await cluster.send('DELETE', `/apis/${group}/v1/${resource}/${metadata.name}`)
    const podsPath = '/api/v1/namespaces/kube-system/pods'
    const body = {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'bound' },
      spec: {
        schedulerName: 'other-scheduler',
        containers: [{ name: 'main', image: 'registry.lanternfish.example/shop/web:2.14.1' }],
      },
    }
    const created = await cluster.send('POST', podsPath, body)
    expect([created.status, created.body.status], JSON.stringify(created.body)).toMatchObject([
      201,
      { phase: 'Pending' },
    ])
    const binding = {
      apiVersion: 'v1',
      kind: 'Binding',
      metadata: { name: 'bound' },
      target: { name: 'mill-b1' },
    }
    expect((await cluster.send('POST', `${podsPath}/bound/binding`, binding)).status).toBe(201)
    const second = await cluster.send('POST', `${podsPath}/bound/binding`, binding)
    expect([second.status, second.body.message]).toEqual([
      409,
      'Operation cannot be fulfilled on pods/binding "bound": pod bound is already assigned to node "mill-b1"',
    ])
    await cluster.send('DELETE', `${podsPath}/bound?gracePeriodSeconds=0`)
    expect((await cluster.send('GET', `${podsPath}/bound`)).status).toBe(404)
  })
})
