import { describe, expect, it } from 'vitest'
import {
  apiVersions,
  clusterScoped,
  crashing,
  deployment,
  engine,
  findNode,
  formatEdges,
  getProblems,
  hoursAgo,
  namespaceMap,
  object,
  objectMap,
  openSnapshot,
  podSpec,
  podSpecWithEnvFrom,
  running,
  setUpEngine,
} from '#test/support/snapshotMaps.ts'

setUpEngine()

describe('object map', () => {
  const web = [
    ...deployment('web', [running, running, crashing], { spec: podSpecWithEnvFrom('env', 'missing') }),
    object('ConfigMap/env'),
    object('Service/web', { spec: { selector: { app: 'web' } } }),
    object('Service/external', { spec: {} }),
    object('Ingress/web', { spec: { defaultBackend: { service: { name: 'web' } } } }),
    object('HorizontalPodAutoscaler/web', {
      spec: { scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' } },
    }),
  ]

  it('shows children, references and dependents, and separates own health from descendant health', async () => {
    const context = await openSnapshot(web)
    const openCountBefore = engine.watches.openCount
    const map = await objectMap(context, 'Deployment/web')
    expect(formatEdges(map)).toEqual([
      'Deployment/web owns ReplicaSet/web-1',
      'Deployment/web reads ConfigMap/env',
      'Deployment/web reads ConfigMap/missing (Not found)',
      'HorizontalPodAutoscaler/web scales Deployment/web',
      'Ingress/web routes to Service/web',
      'ReplicaSet/web-1 owns 2 Pods',
      'ReplicaSet/web-1 owns Pod/web-1-2',
      'Service/web selects Deployment/web',
    ])
    expect(findNode(map, 'Deployment', 'web')).toMatchObject({
      health: { state: 'progressing' },
      descendantHealth: 'degraded',
      cause: { title: 'Container app of Deployment web keeps crashing' },
    })
    expect(engine.watches.openCount).toBe(openCountBefore)

    const podEdges = formatEdges(await objectMap(context, 'Pod/web-1-2'))
    expect(podEdges).toContain('Deployment/web owns ReplicaSet/web-1')
    expect(podEdges.filter(edge => edge.startsWith('ReplicaSet'))).toEqual([
      'ReplicaSet/web-1 owns Pod/web-1-2',
    ])
    expect(formatEdges(await objectMap(context, 'ConfigMap/env'))).toEqual([
      'Deployment/web reads ConfigMap/env',
    ])
  })

  it('does not report an object as missing if its kind could not be read', async () => {
    const map = await objectMap(
      await openSnapshot(deployment('web', [running], { spec: podSpecWithEnvFrom('env') })),
      'Deployment/web',
    )
    expect(findNode(map, 'ConfigMap', 'env')).toMatchObject({ type: 'unknown', health: { state: 'unknown' } })
    expect(findNode(map, 'Deployment', 'web')).toMatchObject({ cause: null, descendantHealth: 'unknown' })
  })

  it('treats an owner with another UID as missing', async () => {
    const orphan = object('Pod/x', { owner: 'ReplicaSet/web-1', spec: podSpec(), status: running })
    const context = await openSnapshot([orphan, object('ReplicaSet/web-1', { metadata: { uid: 'new' } })])
    expect(formatEdges(await objectMap(context, 'Pod/x'))).toEqual([
      'ReplicaSet/web-1 (Not found) owns Pod/x',
    ])
  })

  it('follows a webhook to the Service in the named namespace', async () => {
    const webhooks = [{ name: 'a.b.c', clientConfig: { service: { namespace: 'shop', name: 'web' } } }]
    const sameNamedService = object('Service/web', { metadata: { namespace: 'other', uid: 'other-uid' } })
    const context = await openSnapshot([
      ...web,
      sameNamedService,
      object('ValidatingWebhookConfiguration/guard', { webhooks }),
    ])
    const map = await objectMap(context, 'ValidatingWebhookConfiguration/guard')
    expect(findNode(map, 'Service', 'web')?.object?.namespace).toBe('shop')
    expect(formatEdges(map)).toContain('ReplicaSet/web-1 owns Pod/web-1-2')
  })

  it('links a StatefulSet to its volumes, and a custom resource to the objects it owns', async () => {
    const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data-0' } }]
    const context = await openSnapshot([
      object('Shop/s'),
      object('StatefulSet/db', { owner: 'Shop/s' }),
      object('Pod/db-0', { owner: 'StatefulSet/db', spec: podSpec({ volumes }), status: running }),
      object('PersistentVolumeClaim/data-0', { spec: { volumeName: 'pv' }, status: { phase: 'Bound' } }),
      object('PersistentVolume/pv', { spec: { storageClassName: 'fast' } }),
      object('StorageClass/fast'),
    ])
    expect(formatEdges(await objectMap(context, 'Shop/s'))).toEqual([
      'PersistentVolume/pv uses class StorageClass/fast',
      'PersistentVolumeClaim/data-0 bound to PersistentVolume/pv',
      'Pod/db-0 mounts PersistentVolumeClaim/data-0',
      'Shop/s owns StatefulSet/db',
      'StatefulSet/db owns Pod/db-0',
    ])
  })

  it('follows a policy to its bindings and their parameters', async () => {
    const binding = (name: string, spec: object) =>
      object(`ValidatingAdmissionPolicyBinding/${name}`, { spec })
    const items = [
      object('ValidatingAdmissionPolicy/limit', {
        spec: { paramKind: { apiVersion: 'v1', kind: 'ConfigMap' } },
      }),
      binding('named', { policyName: 'limit', paramRef: { name: 'limits', namespace: 'shop' } }),
      binding('anywhere', { policyName: 'limit', paramRef: { name: 'other' } }),
      binding('unrelated', { policyName: 'other' }),
    ]
    expect(
      formatEdges(
        await objectMap(await openSnapshot(items, ['ConfigMap']), 'ValidatingAdmissionPolicy/limit'),
      ),
    ).toEqual([
      'ValidatingAdmissionPolicyBinding/anywhere binds ValidatingAdmissionPolicy/limit',
      'ValidatingAdmissionPolicyBinding/anywhere uses parameters ConfigMap/other',
      'ValidatingAdmissionPolicyBinding/named binds ValidatingAdmissionPolicy/limit',
      'ValidatingAdmissionPolicyBinding/named uses parameters ConfigMap/limits (Not found)',
    ])
  })
})

describe('namespace map', () => {
  const helmAnnotations = {
    'meta.helm.sh/release-name': 'checkout',
    'meta.helm.sh/release-namespace': 'shop',
  }
  const argoAnnotations = (name: string) => ({
    'argocd.argoproj.io/tracking-id': `search:apps/Deployment:shop/${name}`,
  })
  const fluxLabels = {
    'kustomize.toolkit.fluxcd.io/name': 'blog',
    'kustomize.toolkit.fluxcd.io/namespace': 'flux-system',
  }
  const items = [
    ...deployment('api', [crashing, crashing, running], {
      annotations: helmAnnotations,
      spec: podSpecWithEnvFrom('a', 'b', 'shared'),
    }),
    ...deployment('search', [running], {
      annotations: argoAnnotations('search'),
      spec: podSpecWithEnvFrom('shared'),
    }),
    ...deployment('copy', [running], { annotations: argoAnnotations('search') }),
    ...deployment('blog', [running], { labels: fluxLabels }),
    ...['a', 'b'].map(name => object(`ConfigMap/${name}`, { annotations: helmAnnotations })),
    object('ConfigMap/hook', { labels: { 'app.kubernetes.io/instance': 'checkout' } }),
    object('ConfigMap/checkout-migrate', { annotations: { 'helm.sh/hook': 'pre-upgrade' } }),
    object('ConfigMap/shared', { labels: { 'app.kubernetes.io/instance': 'common' } }),
  ]

  it('groups by release, GitOps object or label, and expands only failing groups', async () => {
    const map = await namespaceMap(await openSnapshot(items), { expanded: ['apps/Deployment|shop/api'] })
    expect(
      map.groups.map(item => [item.title, item.application?.source, item.state, item.count, item.isExpanded]),
    ).toEqual([
      ['checkout', 'Helm release', 'degraded', 9, true],
      ['blog', 'Flux Kustomization', 'healthy', 3, false],
      ['common', 'Labels', null, 1, false],
      ['search', 'Argo CD', 'healthy', 3, false],
      ['shop (other objects)', undefined, 'healthy', 3, false],
    ])
    expect(formatEdges(map)).toEqual([
      'Deployment/api owns ReplicaSet/api-1',
      'Deployment/api reads 2 ConfigMaps',
      'Deployment/api reads ConfigMap/shared',
      'ReplicaSet/api-1 owns 2 Pods',
      'ReplicaSet/api-1 owns Pod/api-1-2',
    ])
  })

  it('puts a Service, Ingress and autoscaler without labels into the group of their workload', async () => {
    const context = await openSnapshot([
      ...deployment('web', [running], { annotations: helmAnnotations }),
      object('Service/front', { spec: { selector: { app: 'web' } } }),
      object('Ingress/site', { spec: { defaultBackend: { service: { name: 'front' } } } }),
      object('HorizontalPodAutoscaler/h', {
        spec: { scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' } },
      }),
    ])
    expect((await namespaceMap(context)).groups).toMatchObject([{ title: 'checkout', count: 6 }])
  })

  it('expands grouped Pods, searches by name, filters to problems and groups by namespace', async () => {
    const context = await openSnapshot(items)
    const stack = findNode(await namespaceMap(context), 'Pod', '2 Pods')!.id
    expect(findNode(await namespaceMap(context, { expanded: [stack] }), 'Pod', 'api-1-0')?.stack).toBe(stack)
    const searchResult = await namespaceMap(context, { find: 'BLOG-1-0' })
    expect(searchResult.groups.map(({ title }) => title)).toEqual(['blog'])
    expect(searchResult.groups[0]?.nodes.filter(item => item.isMatch).map(item => item.title)).toEqual([
      'blog-1-0',
    ])
    const failing = await namespaceMap(context, { problemsOnly: true })
    expect(formatEdges(failing)).toEqual(['Deployment/api owns 2 Pods'])
    expect((await namespaceMap(context, { groupBy: 'namespace' })).groups).toMatchObject([
      { title: 'shop', count: 19 },
    ])
  })

  it('reports an ownership cycle and draws the rest', async () => {
    const failing = { status: { conditions: [{ type: 'Ready', status: 'False', reason: 'Failed' }] } }
    const context = await openSnapshot([
      ...items,
      object('Shop/a', { owner: 'Shop/b', ...failing }),
      object('Shop/b', { owner: 'Shop/a', ...failing }),
      object('Shop/self', { owner: 'Shop/self' }),
    ])
    for (const map of [await namespaceMap(context), await objectMap(context, 'Shop/a')]) {
      expect(map.notices).toEqual([expect.stringContaining('form a cycle')])
      expect(formatEdges(map)).toEqual(expect.arrayContaining(['Shop/a owns Shop/b', 'Shop/b owns Shop/a']))
    }
    expect((await getProblems(context)).map(({ code }) => code).sort()).toEqual(['crash', 'status'])
  })

  it.each([
    { spec: null, status: 'x' },
    { spec: { selector: 3, template: [], volumes: {} }, webhooks: {} },
    {
      spec: { template: { spec: { containers: [null, 3], volumes: [[]] } } },
      status: { conditions: [null], containerStatuses: [7] },
    },
  ])('draws malformed objects: %j', async malformed => {
    const kinds = [...Object.keys(apiVersions), 'Pod', 'Service'].filter(
      kind => !clusterScoped.test(kind) && kind !== 'EndpointSlice',
    )
    const context = await openSnapshot(kinds.map(kind => object(`${kind}/malformed`, malformed)))
    expect(
      (await namespaceMap(context, { find: 'malformed' })).groups.flatMap(({ nodes }) => nodes),
    ).toHaveLength(kinds.length)
  })
})

describe('problems', () => {
  it('ignores past failures, and references that are optional or unused', async () => {
    const job = (name: string, type: string, hours: number) =>
      object(`Job/${name}`, {
        owner: 'CronJob/report',
        metadata: { creationTimestamp: hoursAgo(hours) },
        spec: { template: { metadata: { labels: {} }, spec: podSpec() } },
        status: { conditions: [{ type, status: 'True' }] },
      })
    const failedStatus = {
      phase: 'Failed',
      containerStatuses: [{ name: 'app', state: { terminated: { exitCode: 1 } } }],
    }
    const optionalVolumeSpec = podSpec({
      containers: [{ name: 'app', volumeMounts: [{ name: 'a' }] }],
      volumes: [{ name: 'a', configMap: { name: 'extra', optional: true } }],
    })
    const objects = [
      ...deployment('web', [running], { spec: optionalVolumeSpec }),
      ...deployment('scaled-down', [], { spec: podSpecWithEnvFrom('missing') }),
      object('Pod/evicted', {
        owner: 'ReplicaSet/web-1',
        spec: podSpec(),
        status: { phase: 'Failed', reason: 'Evicted' },
      }),
      object('Service/scaled-down', { spec: { selector: { app: 'scaled-down' } } }),
      object('CronJob/report'),
      job('old', 'Failed', 3),
      object('Pod/old-x', { owner: 'Job/old', spec: podSpec(), status: failedStatus }),
    ]
    expect(
      await getProblems(await openSnapshot([...objects, job('new', 'Complete', 2)], ['ConfigMap'])),
    ).toEqual([])
    expect(await getProblems(await openSnapshot(objects, ['ConfigMap']))).toMatchObject([
      { code: 'crash', affected: [{ name: 'report' }] },
    ])
  })

  it('lists a workload with an empty status as unknown', async () => {
    const context = await openSnapshot([object('Deployment/draft', { status: {}, spec: { replicas: 1 } })])
    expect(await getProblems(context)).toMatchObject([
      { state: 'unknown', responsibleObject: { name: 'draft' } },
    ])
  })

  it('attributes workload and Argo CD Application failures to a single failed node', async () => {
    const conditions = [{ type: 'Ready', status: 'False', lastTransitionTime: hoursAgo(1) }]
    const onNode = { spec: podSpec({ nodeName: 'n1' }) }
    const notReady = { ...running, conditions }
    const resources = [{ group: 'apps', kind: 'Deployment', namespace: 'shop', name: 'a' }]
    const context = await openSnapshot([
      ...deployment('a', [notReady, notReady], onNode),
      ...deployment('b', [notReady], onNode),
      object('Node/n1', { status: { conditions: [{ type: 'Ready', status: 'Unknown' }] } }),
      object('Application/a', {
        spec: { destination: { name: 'in-cluster' } },
        status: { health: { status: 'Degraded' }, resources },
      }),
    ])
    expect(await getProblems(context)).toMatchObject([
      { code: 'node', responsibleObject: { name: 'n1' }, podCount: 3, affectedCount: 4 },
    ])
  })

  it('lists the sync error of an Argo CD Application separately from its failing workload', async () => {
    const resources = [{ group: 'apps', kind: 'Deployment', namespace: 'shop', name: 'a' }]
    const conditions = [{ type: 'ComparisonError', message: 'authentication required' }]
    const context = await openSnapshot([
      ...deployment('a', [crashing]),
      object('Application/a', {
        spec: { destination: { name: 'in-cluster' } },
        status: { conditions, resources },
      }),
    ])
    expect(await getProblems(context)).toMatchObject([
      { detail: 'authentication required', harm: 'blocked' },
      { code: 'crash', harm: 'down' },
    ])
  })

  it('lists the missing Secret of a running workload', async () => {
    const spec = podSpec({ containers: [{ name: 'app', envFrom: [{ secretRef: { name: 'missing' } }] }] })
    const context = await openSnapshot(deployment('a', [running], { spec }), ['Secret'])
    expect(await getProblems(context)).toMatchObject([{ title: 'Secret missing not found' }])
  })

  it('does not count a finished Pod as the backend of a Service', async () => {
    const context = await openSnapshot([
      object('Service/api', { spec: { selector: { app: 'api' } } }),
      object('Pod/migration', { labels: { app: 'api' }, spec: podSpec(), status: { phase: 'Succeeded' } }),
    ])
    expect(await getProblems(context)).toMatchObject([{ code: 'selector' }])
  })

  it('does not blame a quota that has been deleted', async () => {
    const conditions = [
      { type: 'ReplicaFailure', status: 'True', message: 'exceeded quota: old, requested: pods=1' },
    ]
    const context = await openSnapshot(
      [object('ReplicaSet/a', { spec: { replicas: 1 }, status: { conditions } })],
      ['ResourceQuota'],
    )
    expect(await getProblems(context)).toMatchObject([{ code: 'retry', responsibleObject: { name: 'a' } }])
  })
})
