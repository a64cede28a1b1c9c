import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { at, listAt, objectOf, textAt } from '#shared/kube/index.ts'
import { type Cluster, startCluster } from '../cluster/harness/index.ts'
import { warmCli } from '../support/warmCli.ts'
import { admissionSetup } from './failureCases.ts'

const runCli = warmCli()
interface TraceJson {
  readonly verdict: string
  readonly status: { readonly code: number; readonly message: string } | null
  readonly object: unknown
  readonly request: { readonly user: { readonly username: string } }
  readonly isDryRunSkipped?: true
  readonly pods?: TraceJson
}

const casesFolder = join(import.meta.dirname, '../cases/trace')
const pollOptions = { timeout: 90_000, interval: 500 }
let cluster: Cluster

function runGatehouse(
  args: readonly string[],
  objects: readonly object[] = [],
  kubeconfig = cluster.kubeconfig,
) {
  const input = objects.map(item => JSON.stringify(item)).join('\n')
  return runCli([...args, '--kubeconfig', kubeconfig], { home: cluster.dir, input })
}

async function runTrace(
  args: readonly string[],
  objects: readonly object[] = [],
): Promise<readonly TraceJson[]> {
  const { stdout, stderr } = await runGatehouse(['trace', '-o', 'json', ...args], objects)
  expect(stdout, stderr).not.toBe('')
  const json = JSON.parse(stdout)
  return json.traces ?? [json]
}

async function kubectl(args: readonly string[], objects: readonly object[] = []): Promise<string> {
  const input = objects.map(item => JSON.stringify(item)).join('\n')
  const { code, stdout, stderr } = await cluster.kubectl(args, { input })
  expect(code, stderr).toBe(0)
  return stdout
}

const listItems = async (...args: readonly string[]): Promise<readonly unknown[]> =>
  listAt(JSON.parse(await kubectl(['get', ...args, '-o', 'json'])), 'items')

interface DenialCause {
  readonly name: string
  readonly namespace?: string
  readonly app?: string
  readonly container?: object
  readonly spec?: object
}

/** Each entry violates one rule of `admissionSetup`, except `none`, whose Pods are allowed. */
const denialCauses: readonly DenialCause[] = [
  { name: 'policy', container: { image: 'app:latest' } },
  { name: 'webhook', app: 'denied' },
  { name: 'outage', app: 'unreachable' },
  { name: 'quota', namespace: 'limited' },
  { name: 'range', namespace: 'ranged', container: { resources: { limits: { memory: '1Gi' } } } },
  { name: 'security', namespace: 'locked', spec: { hostPID: true } },
  { name: 'account', spec: { serviceAccountName: 'robot' } },
  { name: 'none' },
]
const kinds = [
  'Deployment',
  'ReplicaSet',
  'ReplicationController',
  'StatefulSet',
  'DaemonSet',
  'Job',
  'CronJob',
]

function workload(
  kind: string,
  { name: cause, namespace = 'broken', app = cause, container, spec }: DenialCause,
) {
  const name = `${cause}-${kind.toLowerCase()}`
  const labels = { app, workload: name }
  const isBatch = kind.endsWith('Job')
  const template = {
    metadata: { labels },
    spec: {
      containers: [{ name: 'app', image: 'registry.example.com/app:1', ...container }],
      ...(isBatch ? { restartPolicy: 'Never' } : {}),
      ...spec,
    },
  }
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }
  const selector = { matchLabels: labels }
  const specs: Readonly<Record<string, object>> = {
    ReplicationController: { selector: labels, template },
    StatefulSet: {
      selector,
      template,
      serviceName: 'web',
      volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claim }],
    },
    Job: { template, completions: 1, completionMode: 'Indexed' },
    CronJob: { schedule: '* * * * *', jobTemplate: { spec: { template } } },
  }
  const apiVersion = isBatch ? 'batch/v1' : kind === 'ReplicationController' ? 'v1' : 'apps/v1'
  return { apiVersion, kind, metadata: { name, namespace }, spec: specs[kind] ?? { selector, template } }
}

const scenarios = denialCauses.flatMap(cause =>
  kinds.map(kind => ({ cause: cause.name, kind, object: workload(kind, cause) })),
)
const objects = scenarios.map(({ object }) => object)

beforeAll(async () => {
  cluster = await startCluster()
  await kubectl(['apply', '-f', join(casesFolder, 'setup.yaml')])
  await kubectl(['create', '-f', '-'], admissionSetup(cluster.webhook.clientConfig('/deny')))
  const waitForDenial = async (namespace: string, text: string): Promise<void> => {
    const args = ['run', 'probe', '-n', namespace, '--image=app:latest', '--dry-run=server']
    await vi.waitUntil(async () => (await cluster.kubectl(args)).stderr.includes(text), pollOptions)
  }
  await waitForDenial('broken', 'no-latest')
  await waitForDenial('locked', 'no-latest')
  const hasUsage = (quota: unknown): boolean => at(quota, 'status', 'used') !== undefined
  await vi.waitUntil(async () => (await listItems('quota', '-A')).every(hasUsage), pollOptions)
}, 180_000)
afterAll(() => cluster?.stop())

describe('a workload whose Pods will be denied', () => {
  const workloadFile = (name: string): string => join(casesFolder, 'workloads', `${name}.yaml`)

  it.each([
    ['by-policy', 'pods need a team label'],
    ['by-quota', 'must specify requests.cpu'],
  ])('reports in trace, diff and apply why the Pods of %s.yaml are denied', async (name, cause) => {
    const trace = await runGatehouse(['trace', '-f', workloadFile(name)])
    const failOnPodsTrace = await runGatehouse([
      'trace',
      '-f',
      workloadFile(name),
      '--fail-on-pods',
      '--dry-run',
    ])
    const diff = await runGatehouse(['diff', '-f', workloadFile(name)])
    const apply = await runGatehouse(['apply', '-f', workloadFile(name), '--dry-run=server'])
    expect([trace.code, failOnPodsTrace.code, diff.code, apply.code]).toEqual([0, 1, 1, 0])
    expect(trace.stdout).toContain('The Deployment is allowed, but its Pods are denied.')
    for (const text of [trace.stdout, failOnPodsTrace.stdout, diff.stderr, apply.stderr])
      expect(text).toContain(cause)
  })

  it('names the matching webhook, and shows in a dry run that it is unreachable', async () => {
    const { code, stdout } = await runGatehouse(['trace', '-f', workloadFile('by-webhook'), '--fail-on-pods'])
    expect([code, stdout]).toEqual([3, expect.stringContaining('Depends on pods.guard.example.com.')])
    const [trace] = await runTrace(['-f', workloadFile('by-webhook'), '--dry-run'])
    expect(trace?.pods).toMatchObject({
      verdict: 'denied',
      status: {
        code: 500,
        message: expect.stringContaining('failed calling webhook "pods.guard.example.com"'),
      },
    })
  })

  it('is not reported as allowed to a user who cannot read the policies', async () => {
    const object = workload('Deployment', { name: 'web', namespace: 'broken' })
    await kubectl('create rolebinding team -n broken --clusterrole=edit --user=team'.split(' '))
    const listAsTeam = 'get deployments -n broken --as=team'.split(' ')
    await expect.poll(async () => (await cluster.kubectl(listAsTeam)).code).toBe(0)
    const { stdout } = await runGatehouse(
      ['trace', '-f', '-', '-o', 'json', '--dry-run'],
      [object],
      cluster.userKubeconfig('team'),
    )
    const { verdict, pods } = JSON.parse(stdout)
    expect(verdict).toBe('allowed')
    expect(['unknown', 'incomplete']).toContain(pods.verdict)
    expect(pods.podDryRun).toMatchObject({ sender: 'team', status: null })
  })
})

describe('documents that depend on earlier ones', () => {
  const verdicts = (results: readonly TraceJson[]): readonly string[] => results.map(({ verdict }) => verdict)

  it.each([
    ['namespace', ['allowed', 'allowed']],
    ['definition', ['allowed', 'allowed']],
    ['policy', ['allowed', 'allowed', 'denied']],
  ])('traces the documents of %s.yaml in order', async (name, expected) => {
    const args = ['-f', join(casesFolder, 'several', `${name}.yaml`)]
    const created = await runTrace(args)
    const applied = await runTrace([...args, '--operation=patch'])
    const dryRunTraces = await runTrace([...args, '--dry-run'])
    expect([created, applied, dryRunTraces].map(verdicts)).toEqual([expected, expected, expected])
    expect(dryRunTraces.at(-1)?.isDryRunSkipped).toBe(true)
  })

  const coreObject = (kind: string, name: string, fields: object = {}, metadata: object = {}) => ({
    apiVersion: 'v1',
    kind,
    metadata: { name, ...(kind === 'Namespace' ? {} : { namespace: 'new' }), ...metadata },
    ...fields,
  })
  const pod = (name: string, spec: object = {}) =>
    coreObject('Pod', name, { spec: { containers: [{ name: 'a', image: 'a:1' }], ...spec } })
  const app = workload('Deployment', { name: 'app', namespace: 'new', spec: { serviceAccountName: 'robot' } })

  it('accounts for ServiceAccounts and quota usage from earlier documents', async () => {
    const results = await runTrace(
      ['-f', '-'],
      [
        coreObject('Namespace', 'new'),
        coreObject('ResourceQuota', 'two', { spec: { hard: { pods: '2' } } }),
        pod('early', { serviceAccountName: 'robot' }),
        coreObject('ServiceAccount', 'robot'),
        pod('first', { serviceAccountName: 'robot' }),
        pod('second'),
        pod('third'),
      ],
    )
    expect(verdicts(results)).toEqual([
      'allowed',
      'allowed',
      'denied',
      'allowed',
      'allowed',
      'allowed',
      'denied',
    ])
    expect(results.at(-1)?.status?.message).toContain('used: pods=2, limited: pods=2')
  })

  it('ignores earlier documents that were denied', async () => {
    const invalid = coreObject('Namespace', 'new', {}, { labels: { 'not a key': 'x' } })
    const results = await runTrace(['-f', '-'], [invalid, coreObject('ConfigMap', 'a')])
    expect(results.map(({ status }) => status?.code)).toEqual([422, 404])
  })

  it('accounts for a Namespace and ServiceAccount in the input of diff', async () => {
    const complete = await runGatehouse(
      ['diff', '-f', '-'],
      [app, coreObject('Namespace', 'new'), coreObject('ServiceAccount', 'robot')],
    )
    const partial = await runGatehouse(['diff', '-f', '-'], [app, coreObject('Namespace', 'new')])
    expect([complete.code, complete.stderr.includes('Pods')], complete.stderr).toEqual([1, false])
    expect(partial.stderr).toContain('ServiceAccount robot not found')
  })
})

// Runs last, because the controllers keep retrying these workloads.
describe('Pod verdicts and the real controllers', () => {
  let predictedTraces: readonly TraceJson[]
  let dryRunTraces: readonly TraceJson[]
  let events: readonly unknown[] = []
  let pods: readonly unknown[] = []
  const findFailureMessage = (name: string): string =>
    textAt(
      events.find(event => textAt(event, 'involvedObject', 'name').startsWith(name)),
      'message',
    )
  const findPod = (name: string): unknown =>
    pods.find(pod => textAt(pod, 'metadata', 'labels', 'workload') === name)

  beforeAll(async () => {
    predictedTraces = await runTrace(['-f', '-'], objects)
    dryRunTraces = await runTrace(['-f', '-', '--dry-run'], objects)
    await kubectl(['create', '-f', '-'], objects)
    // A CronJob that has missed a schedule starts its Job at once.
    const overdueStatus = {
      lastScheduleTime: new Date(Date.now() - 120_000).toISOString().replace(/\.\d+/, ''),
    }
    const cronJobs = objects.filter(({ kind }) => kind === 'CronJob')
    await kubectl(
      [
        'patch',
        '-f',
        '-',
        '--subresource=status',
        '--type=merge',
        '-p',
        JSON.stringify({ status: overdueStatus }),
      ],
      cronJobs,
    )
    await vi.waitUntil(async () => {
      events = await listItems('events', '-A', '--field-selector=reason=FailedCreate')
      pods = await listItems('pods', '-n', 'broken')
      return objects.every(
        ({ metadata: { name } }) => findFailureMessage(name) !== '' || findPod(name) !== undefined,
      )
    }, pollOptions)
  }, 240_000)

  const withoutPodName = (message: string): string =>
    message.replace(/pods "[^"]*"/, 'pods').replace(/\s+/g, ' ')
  const indexedScenarios = scenarios.map((item, index) => ({ ...item, index }))

  it.each(indexedScenarios.filter(({ cause }) => cause !== 'none'))(
    "predicts the controller's error for a $kind (cause: $cause)",
    ({ cause, object, index }) => {
      const controllerError = withoutPodName(findFailureMessage(object.metadata.name))
      // A webhook's response is known only from a dry run.
      if (cause === 'webhook') expect(predictedTraces[index]?.pods?.verdict).toBe('unknown')
      for (const trace of cause === 'webhook'
        ? [dryRunTraces[index]]
        : [predictedTraces[index], dryRunTraces[index]]) {
        expect([trace?.verdict, trace?.pods?.verdict]).toEqual(['allowed', 'denied'])
        expect(controllerError).toContain(withoutPodName(trace?.pods?.status?.message ?? 'no status'))
      }
    },
  )

  it.each(indexedScenarios.filter(({ cause }) => cause === 'none'))(
    'builds the Pod of a $kind like its controller',
    async ({ object, index }) => {
      const summarizePod = (pod: unknown): object => ({
        labels: Object.keys(objectOf(at(pod, 'metadata', 'labels')))
          .filter(key => !key.startsWith('topology.'))
          .sort(),
        owner: textAt(listAt(pod, 'metadata', 'ownerReferences')[0], 'kind'),
        hostname: textAt(pod, 'spec', 'hostname'),
        subdomain: textAt(pod, 'spec', 'subdomain'),
        claims: listAt(pod, 'spec', 'volumes').map(volume =>
          textAt(volume, 'persistentVolumeClaim', 'claimName'),
        ),
        tolerations: at(pod, 'spec', 'tolerations'),
        env: at(listAt(pod, 'spec', 'containers')[0], 'env'),
      })
      expect([predictedTraces[index]?.pods?.verdict, dryRunTraces[index]?.pods?.verdict]).toEqual([
        'allowed',
        'allowed',
      ])
      expect(summarizePod(predictedTraces[index]?.pods?.object)).toEqual(
        summarizePod(findPod(object.metadata.name)),
      )
      const account = predictedTraces[index]?.pods?.request.user.username.split(':').at(-1)
      await kubectl(['get', 'clusterrolebinding', `system:controller:${account}`])
    },
  )
})
