import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { AuditView, TraceView } from '#shared/ipc/index.ts'
import { type Client, connectClient } from '../client/index.ts'
import { pause } from './browser.ts'
import { report, reportSpread } from './figures.ts'
import { type MeasuredApp, startMeasuredApp, withFolder } from './product.ts'

const objectCount = 10_000
const policyCount = 50
const webhookCount = 200
const timeoutMs = 120_000

const generate = <T>(count: number, make: (index: number) => T): T[] =>
  Array.from({ length: count }, (_, index) => make(index))
const objectMeta = (name: string, overrides: object = {}) => ({
  name,
  uid: `uid-${name}`,
  resourceVersion: '1',
  creationTimestamp: '2026-01-01T00:00:00Z',
  ...overrides,
})
const apiVersion = 'admissionregistration.k8s.io/v1'

/**
 * Measures tracing one object against 200 webhooks and 50 policies, and auditing 10,000 objects against 50
 * policies, on a snapshot. Also reports main-process stalls and cancellation time.
 */
export function benchAudit(): Promise<void> {
  return withFolder(async folder => {
    const app = await startMeasuredApp({})
    try {
      const client = await connectClient(app.url)
      const context = await openSnapshot(client, join(folder.path, 'cluster.json'), false)
      await measureTrace(client, context, app)
      await measureAudit(client, context, app)
      await measureCancel(client, context)
      const distinct = await openSnapshot(client, join(folder.path, 'distinct.json'), true)
      report('audit.10000x50.distinct', (await runAudit(client, distinct)).durationMs / 1000, 's')
      client.close()
    } finally {
      await app.stop()
    }
  })
}

/** @param isDistinct whether each policy has expressions of its own, so that no result can be reused */
async function openSnapshot(client: Client, file: string, isDistinct: boolean): Promise<string> {
  await writeFile(file, JSON.stringify({ apiVersion: 'v1', kind: 'List', items: clusterItems(isDistinct) }))
  const { context } = await client.call('snapshots.add', { paths: [file] })
  await client.call('contexts.open', { context })
  await client
    .open('snapshots.list', {})
    .until(
      list => list.some(snapshot => snapshot.context === context && snapshot.status.phase === 'ready'),
      timeoutMs,
    )
  return context
}

async function runAudit(client: Client, context: string): Promise<AuditView> {
  const stream = client.open('admission.audit', { context })
  const view = await stream.until(hasEnded, timeoutMs)
  stream.close()
  if (view.state !== 'done') throw new Error(`the audit is ${view.state}: ${view.error?.message ?? ''}`)
  return view
}

async function measureTrace(client: Client, context: string, app: MeasuredApp): Promise<void> {
  const createQuery = (replicas: number) => ({
    operation: 'CREATE' as const,
    resource: { group: 'apps', version: 'v1', resource: 'deployments' },
    subresource: '',
    namespace: 'n1',
    name: '',
    object: { type: 'text' as const, text: JSON.stringify(deployment(1, replicas)) },
    user: null,
    assumeWebhooks: 'unknown' as const,
  })
  const isTraced = (view: TraceView) => view.state === 'traced'
  const stream = client.open('admission.trace', { context, query: createQuery(1) })
  const first = await stream.until(isTraced, timeoutMs)
  if (first.state !== 'traced') throw new Error('expected a trace')
  report('trace.matched.webhooks', first.matched.webhooks, 'webhooks')
  report('trace.matched.policies', first.matched.policies, 'policies')
  await app.monitorEventLoop()
  const computeTimes: number[] = []
  const roundTripTimes: number[] = []
  for (let iteration = 2; iteration < 40; iteration++) {
    const start = performance.now()
    stream.update({ query: createQuery(iteration) })
    const view = await stream.until(
      update =>
        update.state === 'traced' &&
        JSON.stringify(update.trace.objects[0]).includes(`"replicas":${iteration}`),
      timeoutMs,
    )
    roundTripTimes.push(performance.now() - start)
    if (view.state === 'traced') computeTimes.push(view.durationMs)
  }
  const { longestTask } = await app.loopStats()
  stream.close()
  reportSpread('trace.200x50.computed', computeTimes, '50')
  reportSpread('trace.200x50.asked-to-shown', roundTripTimes)
  report('trace.main-thread.longest-task', longestTask, 'ms', '20')
}

async function measureAudit(client: Client, context: string, app: MeasuredApp): Promise<void> {
  await app.monitorEventLoop()
  const view = await runAudit(client, context)
  const { longestTask } = await app.loopStats()
  report('audit.10000x50', view.durationMs / 1000, 's', '2')
  report('audit.objects', view.totals.objects, 'objects')
  report('audit.evaluations', view.totals.evaluations, 'evaluations')
  report('audit.findings', view.totals.findings, 'findings')
  report('audit.main-thread.longest-task', longestTask, 'ms', '20')
}

async function measureCancel(client: Client, context: string): Promise<void> {
  const stream = client.open('admission.audit', { context })
  await stream.until(view => view.done > 500 || hasEnded(view), timeoutMs)
  await pause(50)
  const start = performance.now()
  stream.update({ cancelled: true })
  const view = await stream.until(hasEnded, timeoutMs)
  report('audit.cancelled', performance.now() - start, 'ms', '2000')
  report('audit.cancelled.objects', view.done, 'objects')
  stream.close()
}

const hasEnded = ({ state }: AuditView): boolean => state !== 'loading' && state !== 'running'

function clusterItems(isDistinct: boolean): readonly object[] {
  return [
    ...['kube-system', ...generate(20, index => `n${index}`)].map(name => ({
      apiVersion: 'v1',
      kind: 'Namespace',
      metadata: objectMeta(name, { labels: { 'kubernetes.io/metadata.name': name, tier: name.at(-1) } }),
      status: { phase: 'Active' },
    })),
    ...generate(objectCount, index => deployment(index, index % 7)),
    ...generate(policyCount, index => policy(index, isDistinct ? ` // ${index}` : '')),
    ...generate(policyCount, index => ({
      apiVersion,
      kind: 'ValidatingAdmissionPolicyBinding',
      metadata: objectMeta(`b${index}`),
      spec: { policyName: `p${index}`, validationActions: ['Deny'] },
    })),
    ...generate(10, index => configuration('MutatingWebhookConfiguration', `m${index}`)),
    ...generate(10, index => configuration('ValidatingWebhookConfiguration', `v${index}`)),
  ]
}

function deployment(index: number, replicas: number): object {
  const labels = { app: `a${index}` }
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: objectMeta(`d${index}`, {
      namespace: `n${index % 20}`,
      labels: { ...labels, team: `t${index % 9}` },
    }),
    spec: {
      replicas,
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: {
          containers: generate(2, container => ({
            name: `c${container}`,
            image: `registry.example/app${index % 50}:v${container}`,
            resources: { requests: { cpu: '100m', memory: '64Mi' }, limits: { memory: '128Mi' } },
          })),
        },
      },
    },
  }
}

/** Typical policy checks: labels, replicas, images and resources. */
const expressions = [
  'has(object.metadata.labels) && "team" in object.metadata.labels',
  'object.spec.replicas <= 5',
  'object.spec.template.spec.containers.all(c, c.image.startsWith("registry.example/"))',
  'object.spec.template.spec.containers.all(c, !c.image.endsWith(":latest"))',
  'object.spec.template.spec.containers.all(c, has(c.resources.limits) && "memory" in c.resources.limits)',
  'variables.names.all(n, n.matches("^[a-z][a-z0-9]*$"))',
] as const

function policy(index: number, suffix: string): object {
  return {
    apiVersion,
    kind: 'ValidatingAdmissionPolicy',
    metadata: objectMeta(`p${index}`),
    spec: {
      failurePolicy: 'Fail',
      matchConstraints: {
        namespaceSelector: {
          matchExpressions: [{ key: 'tier', operator: 'NotIn', values: [`${index % 20}`] }],
        },
        resourceRules: [
          {
            apiGroups: ['apps'],
            apiVersions: ['v1'],
            operations: ['CREATE', 'UPDATE'],
            resources: ['deployments'],
          },
        ],
      },
      variables: [{ name: 'names', expression: 'object.spec.template.spec.containers.map(c, c.name)' }],
      validations: [0, 1, 2].map(offset => ({
        expression: `${expressions[(index + offset) % expressions.length]}${suffix}`,
        message: `rule ${(index + offset) % expressions.length}`,
      })),
    },
  }
}

function configuration(kind: string, name: string): object {
  return {
    apiVersion,
    kind,
    metadata: objectMeta(name),
    webhooks: generate(webhookCount / 20, index => ({
      name: `w${index}.${name}.example.com`,
      rules: [
        {
          apiGroups: index % 2 === 0 ? ['apps'] : [''],
          apiVersions: ['*'],
          operations: ['CREATE', 'UPDATE'],
          resources: index % 2 === 0 ? ['deployments', 'statefulsets'] : ['pods'],
        },
      ],
      namespaceSelector: { matchExpressions: [{ key: 'tier', operator: 'NotIn', values: [`${index}`] }] },
      matchConditions: index % 4 === 0 ? [{ name: 'named', expression: 'object.metadata.name != "x"' }] : [],
      sideEffects: 'None',
      admissionReviewVersions: ['v1'],
      failurePolicy: 'Fail',
      clientConfig: { service: { namespace: 'kube-system', name: 'hook' } },
    })),
  }
}
