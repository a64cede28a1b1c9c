import { expect, it } from 'vitest'
import { describePendingRequest, healthOf } from '#shared/kinds/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import {
  crashing,
  deployment,
  findNode,
  getProblems,
  hoursAgo,
  namespaceMap,
  object,
  objectMap,
  openSnapshot,
  running,
  setUpEngine,
} from '#test/support/snapshotMaps.ts'

setUpEngine()

const ready = (reason = '', message = '', hours = 1) => ({
  conditions: [
    {
      type: 'Ready',
      status: reason ? 'False' : 'True',
      reason,
      message,
      lastTransitionTime: hoursAgo(hours),
    },
  ],
})
const kustomization = (name: string, spec: object, status: object) =>
  object(`Kustomization/${name}`, { apiVersion: 'kustomize.toolkit.fluxcd.io/v1', spec, status })
const source = (id: string, spec: object, status: object) =>
  object(id, { apiVersion: 'source.toolkit.fluxcd.io/v1', spec, status })
const waiting = (name: string, dependency: string, hours = 1) =>
  kustomization(
    name,
    { dependsOn: [{ name: dependency }] },
    ready('DependencyNotReady', `dependency 'shop/${dependency}' is not ready`, hours),
  )
const sourceRef = { kind: 'GitRepository', name: 'git' }
const quotaError =
  'Service/other/web dry-run failed (Forbidden): services "web" is forbidden: exceeded quota: small, requested: services=1, used: services=1, limited: services=1'

it.each([
  ['a missing dependency', [waiting('a', 'b'), waiting('b', 'gone')], ['Kustomization gone not found: 2']],
  [
    'a suspended dependency',
    [waiting('a', 'b'), waiting('b', 'c'), kustomization('c', { suspend: true }, {})],
    ['Kustomization c is suspended and blocks other deliveries: 2'],
  ],
  [
    'a cycle',
    [waiting('a', 'c'), waiting('c', 'b'), waiting('b', 'c')],
    ['Kustomization b is in a dependency cycle: 3'],
  ],
  ['a dependency on itself', [waiting('a', 'a')], ['Kustomization a is in a dependency cycle: 1']],
  [
    'a parent that waits for its dependent',
    [
      waiting('b', 'a'),
      kustomization(
        'a',
        {},
        {
          ...ready('HealthCheckFailed', "timeout waiting for: [Kustomization/shop/b status: 'InProgress']"),
          inventory: { entries: [{ id: 'shop_b_kustomize.toolkit.fluxcd.io_Kustomization' }] },
        },
      ),
    ],
    ['Kustomization a is in a dependency cycle: 2'],
  ],
  ['a short wait', [waiting('a', 'b', 0), kustomization('b', {}, ready())], []],
  [
    'a long wait',
    [waiting('a', 'b'), kustomization('b', {}, ready())],
    ['Kustomization a is waiting for a dependency: 1'],
  ],
  [
    'a suspended dependency that blocks nothing',
    [
      kustomization('a', { dependsOn: [{ name: 'b' }] }, ready()),
      kustomization('b', { suspend: true }, ready()),
    ],
    [],
  ],
  [
    'a long chain',
    Array.from({ length: 3000 }, (_, index) => waiting(`k${index}`, `k${index + 1}`)),
    ['Kustomization k3000 not found: 3000'],
  ],
  [
    'a suspended source without an artifact',
    [
      source('GitRepository/git', { suspend: true }, {}),
      kustomization('a', { sourceRef }, ready('ArtifactFailed', 'Source artifact not found')),
    ],
    ['GitRepository git is suspended and blocks other deliveries: 1'],
  ],
  [
    'a chart that cannot be built',
    [
      source('GitRepository/git', {}, ready()),
      source('HelmChart/shop-a', { sourceRef }, ready('InvalidChartReference')),
      object('HelmRelease/a', {
        apiVersion: 'helm.toolkit.fluxcd.io/v2',
        spec: { chart: { spec: { sourceRef } } },
        status: { ...ready('SourceNotReady'), helmChart: 'shop/shop-a' },
      }),
    ],
    ['HelmChart shop-a is degraded: InvalidChartReference: 2'],
  ],
  [
    'a quota in the target namespace',
    [
      object('ResourceQuota/small', {
        metadata: { namespace: 'other' },
        spec: { hard: { services: '1' } },
        status: { hard: { services: '1' }, used: { services: '1' } },
      }),
      kustomization('a', {}, ready('ReconciliationFailed', quotaError)),
    ],
    ['ResourceQuota small blocks Kustomization a: 1'],
  ],
  [
    'a denial in another cluster',
    [
      kustomization(
        'a',
        { kubeConfig: { secretRef: { name: 'remote' } } },
        ready('ReconciliationFailed', quotaError),
      ),
    ],
    ['Kustomization a is degraded: ReconciliationFailed: 1'],
  ],
])('diagnoses %s', async (_, objects, expected) => {
  const problems = await getProblems(await openSnapshot(objects))
  expect(problems.map(({ title, affectedCount }) => `${title}: ${affectedCount}`)).toEqual(expected)
})

it('shows that a failing source holds a Ready consumer at an old revision', async () => {
  const context = await openSnapshot([
    source('GitRepository/git', {}, ready('GitOperationFailed')),
    kustomization('a', { sourceRef }, { ...ready(), lastAppliedRevision: `main@sha1:${'c'.repeat(40)}` }),
  ])
  expect(await getProblems(context)).toMatchObject([
    { affectedCount: 2, harm: 'blocked', evidence: [{ text: expect.stringContaining('stays at ccccccc') }] },
  ])
  expect(findNode(await objectMap(context, 'Kustomization/a'), 'Kustomization', 'a')).toMatchObject({
    health: { reason: 'Source failing' },
    sync: 'applied ccccccc',
  })
  const { groups } = await namespaceMap(context, { summarize: { namespaces: [] } })
  expect(groups.find(({ title }) => title === 'a')?.state).toBe('degraded')
})

const healed = { phase: 'Succeeded', operation: { sync: { autoHealAttemptsCount: 9 } } }
const failedHook = { resources: [{ hookType: 'PostSync', hookPhase: 'Failed' }] }

it.each([
  ['OutOfSync', { phase: 'Running', retryCount: 2, finishedAt: hoursAgo(0) }, true, 'SyncRetrying'],
  ['OutOfSync', { phase: 'Running', retryCount: 2, message: 'waiting for healthy state' }, true, 'Syncing'],
  ['Synced', { phase: 'Succeeded', retryCount: 2, finishedAt: hoursAgo(0) }, true, 'Healthy'],
  ['Synced', { phase: 'Failed' }, true, 'Healthy'],
  ['Synced', { phase: 'Failed', syncResult: { ...failedHook, revision: 'new' } }, true, 'SyncFailed'],
  ['Synced', { phase: 'Failed', syncResult: { ...failedHook, revision: 'old' } }, true, 'Healthy'],
  ['OutOfSync', healed, true, 'OutOfSync'],
  ['OutOfSync', healed, false, 'Healthy'],
  ['OutOfSync', { ...healed, syncResult: { revision: 'old' } }, true, 'Healthy'],
])(
  'rates a %s Application with the operation %j and selfHeal %s as %s',
  (status, operationState, selfHeal, reason) => {
    const application = object('Application/a', {
      spec: { syncPolicy: { automated: { selfHeal } } },
      status: {
        health: { status: 'Healthy' },
        sync: { status, revision: 'new' },
        operationState,
        resources: [{ status }],
      },
    })
    expect(healthOf(application as KubeObject).reason).toBe(reason)
  },
)

const instance = { 'app.kubernetes.io/instance': 'api' }
const managed = [{ group: 'apps', kind: 'Deployment', namespace: 'shop', name: 'api' }]

it.each([
  [{ app: 'api' }, { namespace: 'team' }, [], 0],
  [{ app: 'api' }, { namespace: 'shop' }, [], 0],
  [instance, { namespace: 'team' }, [], 0],
  [instance, { namespace: 'shop', name: 'remote' }, managed, 0],
  [instance, { namespace: 'shop' }, [], 1],
  [{ app: 'api' }, { namespace: 'team' }, managed, 1],
])(
  'groups labels %j with an Application for %j that lists %j: %i',
  async (labels, destination, resources, count) => {
    const context = await openSnapshot([
      ...deployment('api', [running], { labels }),
      object('Application/api', {
        spec: { destination: { name: 'in-cluster', ...destination } },
        status: { resources },
      }),
    ])
    const { groups } = await namespaceMap(context, { summarize: { namespaces: [] } })
    expect(groups.find(({ application }) => application?.source === 'Argo CD')?.summary?.workloadCount).toBe(
      count,
    )
  },
)

it('rates a manifest as unknown, and a new delivery as progressing', async () => {
  const apiVersion = 'kustomize.toolkit.fluxcd.io/v1'
  const metadata = { uid: undefined, creationTimestamp: undefined }
  const context = await openSnapshot([
    object('Application/a', { metadata }),
    object('Kustomization/b', { apiVersion, metadata }),
    object('Kustomization/c', { apiVersion }),
  ])
  const { groups } = await namespaceMap(context, { summarize: { namespaces: [] } })
  expect(Object.fromEntries(groups.map(({ title, state }) => [title, state]))).toEqual({
    a: 'unknown',
    b: 'unknown',
    c: 'progressing',
  })
  expect(await getProblems(context)).toEqual([])
})

it.each([
  ['for source 2 of 2: authentication required', 'cannot read repository https://example.com/b'],
  ['authentication required', 'cannot read a repository'],
  [
    'Failed to load target state: for source 1 of 2: bad YAML',
    'cannot load manifests from https://example.com/a',
  ],
  ['Failed to load live state', 'cannot sync: ComparisonError'],
])('names the failure of a Healthy Application: %s', async (message, title) => {
  const application = object('Application/a', {
    spec: { sources: ['a', 'b'].map(name => ({ repoURL: `https://user:planted@example.com/${name}` })) },
    status: { health: { status: 'Healthy' }, conditions: [{ type: 'ComparisonError', message }] },
  })
  expect(await getProblems(await openSnapshot([application]))).toMatchObject([
    { title: `Application a ${title}`, harm: 'blocked', blocksRequests: false },
  ])
})

it('keeps an outage Down if it also fails a delivery', async () => {
  const status = {
    ...ready('HealthCheckFailed'),
    inventory: { entries: [{ id: 'shop_api_apps_Deployment' }] },
  }
  const context = await openSnapshot([kustomization('a', {}, status), ...deployment('api', [crashing])])
  expect(await getProblems(context)).toMatchObject([{ harm: 'down', affectedCount: 2 }])
})

const requested = { 'reconcile.fluxcd.io/requestedAt': 'now' }

it.each([
  ['Kustomization', { annotations: requested }, 'Reconcile'],
  ['Kustomization', { annotations: requested, status: { lastHandledReconcileAt: 'now' } }, undefined],
  ['HelmRelease', { annotations: { ...requested, 'reconcile.fluxcd.io/resetAt': 'now' } }, 'Retry'],
  ['Application', { annotations: { 'argocd.argoproj.io/refresh': 'hard' } }, 'Refresh'],
  ['Application', { operation: {} }, 'Sync'],
  ['Application', { operation: {}, status: { operationState: { phase: 'Running' } } }, undefined],
])('finds the pending request of a %s with %j', (kind, fields, request) => {
  expect(describePendingRequest(object(`${kind}/a`, fields))?.split(' ')[0]).toBe(request)
})
