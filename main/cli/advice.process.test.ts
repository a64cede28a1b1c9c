import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import type { KubeObject } from '#shared/kube/index.ts'
import { namespaceWithAccount, node } from '#test/support/forecastInput.ts'
import { object } from '#test/support/platform/objects.ts'
import { warmCli } from '#test/support/warmCli.ts'

const runCli = warmCli()
const home = mkdtempSync(join(tmpdir(), 'gatehouse-advice-'))
afterAll(() => rmSync(home, { recursive: true, force: true }))

const ago = (minutes: number) => new Date(Date.parse('2026-01-02T00:00:00Z') - minutes * 60_000).toISOString()
const exited = (reason: string) => ({
  state: { waiting: { reason: 'CrashLoopBackOff' } },
  lastState: { terminated: { reason, exitCode: 137, finishedAt: ago(1) } },
  restartCount: 6,
})
const service = (spec: object, name = 'web') =>
  object('v1', 'Service', `shop/${name}`, {
    spec: { selector: { app: 'web' }, ports: [{ port: 80, targetPort: 8080 }], ...spec },
  })

/** A Deployment with one ReplicaSet for each container. Its Pod has failed for ten minutes if `failure` is set. */
function workload(containers: readonly object[], failure?: object, rolloutMinutes = 10): KubeObject[] {
  const labels = { app: 'web' }
  const specs = containers.map((fields, index) => ({
    replicas: Number(index === containers.length - 1),
    selector: { matchLabels: labels },
    template: {
      metadata: { labels },
      spec: { containers: [{ name: 'app', image: 'web:1', ports: [{ containerPort: 8080 }], ...fields }] },
    },
  }))
  const owned = (kind: string, name: string) => ({
    labels,
    ownerReferences: [{ apiVersion: 'apps/v1', kind, name, uid: name, controller: true }],
  })
  const ready = Number(!failure)
  const status = {
    observedGeneration: 1,
    replicas: 1,
    updatedReplicas: 1,
    readyReplicas: ready,
    availableReplicas: ready,
  }
  const managedFields = [
    {
      manager: 'helm',
      operation: 'Update',
      time: ago(rolloutMinutes),
      fieldsType: 'FieldsV1',
      fieldsV1: { 'f:spec': { 'f:template': {} } },
    },
  ]
  const podStatus = {
    phase: 'Running',
    conditions: [{ type: 'Ready', status: failure ? 'False' : 'True', lastTransitionTime: ago(10) }],
    containerStatuses: [{ name: 'app', ready: !failure, state: { running: {} }, ...failure }],
  }
  return [
    object(
      'apps/v1',
      'Deployment',
      'shop/web',
      { spec: specs.at(-1), status },
      { uid: 'web', generation: 1, creationTimestamp: ago(9000), managedFields },
    ),
    ...specs.map((spec, index) =>
      object(
        'apps/v1',
        'ReplicaSet',
        `shop/web-${index}`,
        { spec, status: spec.replicas ? status : { replicas: 0 } },
        {
          ...owned('Deployment', 'web'),
          uid: `web-${index}`,
          creationTimestamp: ago(spec.replicas ? rolloutMinutes : 9000),
          annotations: { 'deployment.kubernetes.io/revision': String(index + 1) },
        },
      ),
    ),
    object(
      'v1',
      'Pod',
      'shop/web-a',
      { spec: { ...specs.at(-1)?.template.spec, nodeName: 'a' }, status: podStatus },
      { ...owned('ReplicaSet', `web-${specs.length - 1}`), creationTimestamp: ago(10) },
    ),
  ]
}

async function advise(objects: readonly KubeObject[], flags = ['--assume-complete']) {
  const file = join(home, 'cluster.json')
  const newest = object(
    'v1',
    'ConfigMap',
    'shop/settings',
    { data: { mode: 'a' } },
    { creationTimestamp: ago(0) },
  )
  const status = { ...(node('a').status as object), conditions: [{ type: 'Ready', status: 'True' }] }
  const items = [{ ...node('a'), status }, ...namespaceWithAccount('shop'), newest, ...objects]
  writeFileSync(file, JSON.stringify({ apiVersion: 'v1', kind: 'List', items }))
  const { stdout } = await runCli(['problems', '--snapshot', file, ...flags, '-o', 'json'], { home })
  const { problems, risks } = JSON.parse(stdout)
  const [problem] = [...problems, ...risks]
  const writes = problem?.fixes.filter((fix: { needsInput: boolean }) => !fix.needsInput)
  return { stdout, problem, writes }
}

const limit = { resources: { limits: { memory: '512Mi' } } }
const readsKey = (key: string) => ({
  env: [{ name: 'MODE', valueFrom: { configMapKeyRef: { name: 'settings', key } } }],
})

it.each([
  [
    'Set the selector of Service web to app=web',
    'resolves',
    [...workload([{}]), service({ selector: { app: 'weeb' } })],
  ],
  [
    'Set the selector of Service web to app=web',
    'unknown',
    [...workload([{}]), service({ selector: { app: 'old' }, clusterIP: 'None' })],
  ],
  [
    'Set targetPort of port 80 in Service web to 8080',
    'unknown',
    [...workload([{}]), service({ ports: [{ port: 80, targetPort: 8000 }] })],
  ],
  [
    'Set protocol of port 8080 in Service web to TCP',
    'unknown',
    [...workload([{}]), service({ ports: [{ port: 8080, protocol: 'UDP' }] })],
  ],
  [
    'Use ConfigMap settings instead of setings in Deployment web',
    'resolves',
    workload([{ envFrom: [{ configMapRef: { name: 'setings' } }] }]),
  ],
  ['Read key mode instead of MODE in Deployment web', 'resolves', workload([readsKey('MODE')])],
  [
    'Raise the memory limit of container app in Deployment web from 512Mi to 1Gi',
    'unknown',
    workload([limit], exited('OOMKilled')),
  ],
  ['Roll back Deployment web to revision 1', 'unknown', workload([{}, { image: 'web:2' }], exited('Error'))],
])('offers “%s”, whose outcome is %s', async (title, outcome, objects) => {
  expect((await advise(objects)).writes).toMatchObject([{ title, outcome, patches: [{ type: 'json' }] }])
})

it.each([
  [
    'the selector of a Service whose workload is gone',
    [...workload([{}]), service({ selector: { app: 'billing' } }, 'billing')],
  ],
  [
    'a selector without its role',
    [...workload([{}]), service({ selector: { app: 'web', role: 'primary' } })],
  ],
  ['a name that differs by a number', workload([{ envFrom: [{ configMapRef: { name: 'settings2' } }] }])],
  ['a rollback of a rollout that worked for days', workload([{}, { image: 'web:2' }], exited('Error'), 5000)],
  [
    'a rollback that would cut off the Service',
    [
      ...workload([{ ports: [] }, { ports: [{ name: 'http', containerPort: 80 }], ...readsKey('other') }]),
      service({ ports: [{ port: 80, targetPort: 'http' }] }),
    ],
  ],
])('does not propose %s', async (_title, objects) => {
  expect((await advise(objects)).writes).toEqual([])
})

it('names the mismatched label, and puts both sides in the chain', async () => {
  const { problem } = await advise([...workload([{}]), service({ selector: { app: 'weeb' } })])
  expect(problem.chain).toMatchObject([{ kind: 'Service' }, { kind: 'Deployment' }])
  expect(problem.evidence[1].text).toBe('Deployment web has app=web instead of app=weeb.')
})

it('names the preceding change and the differences, but no literal credential', async () => {
  const env = (value: string) => [{ name: 'MYSQL_PWD', value }]
  const { problem, stdout } = await advise(
    workload([{ env: env('hunter1') }, { env: env('hunter2'), image: 'web:2' }], exited('Error')),
  )
  expect(problem.change).toMatchObject({
    manager: 'helm',
    at: ago(10),
    text: expect.stringContaining('.image'),
  })
  expect(problem.differences).toEqual([expect.stringContaining('image web:1 → web:2')])
  expect(stdout).not.toContain('hunter')
})

it('does not promise success from a partial snapshot', async () => {
  expect((await advise(workload([readsKey('MODE')]), [])).writes).toMatchObject([{ outcome: 'unknown' }])
})

it.each([
  ['example.com/cleanup', 30, [{ weakens: true, outcome: 'unknown' }]],
  ['example.com/cleanup', 2, []],
  ['foregroundDeletion', 30, []],
])('for finalizer %s after %d minutes, offers %j', async (finalizer, minutes, expected) => {
  const stuck = object(
    'v1',
    'ConfigMap',
    'shop/old',
    {},
    { deletionTimestamp: ago(minutes), finalizers: [finalizer] },
  )
  expect((await advise([stuck])).writes).toMatchObject(expected)
})

it('puts a rollback that restores a privilege after the repair', async () => {
  const { writes } = await advise(
    workload([{ securityContext: { privileged: true } }, limit], exited('OOMKilled')),
  )
  expect(writes).toMatchObject([
    { title: expect.stringMatching(/^Raise/), weakens: false },
    { weakens: true },
  ])
})

it('keeps the log lines of a termination message out of the output', async () => {
  const failure = { ...exited('Error'), lastState: { terminated: { exitCode: 1, message: 'last log line' } } }
  const { problem, stdout } = await advise(
    workload([{ terminationMessagePolicy: 'FallbackToLogsOnError' }], failure),
  )
  expect(problem.code).toBe('crash')
  expect(stdout).not.toContain('last log line')
})

it.each([
  [
    'dial tcp 10.0.0.1:8081: connect: connection refused',
    [{ title: expect.stringContaining('readiness probe') }],
  ],
  ['HTTP probe failed with statuscode: 503', []],
])('changes only the port of a probe that is refused: %s', async (error, expected) => {
  const probe = { httpGet: { port: 8081 } }
  const event = object('v1', 'Event', 'shop/probe', {
    ...{
      type: 'Warning',
      reason: 'Unhealthy',
      message: `Readiness probe failed: ${error}`,
      lastTimestamp: ago(1),
    },
    involvedObject: { apiVersion: 'v1', kind: 'Pod', namespace: 'shop', name: 'web-a' },
  })
  const { writes, stdout } = await advise([
    ...workload([{ readinessProbe: probe, livenessProbe: probe }], {}),
    event,
  ])
  expect(writes).toMatchObject(expected)
  expect(stdout).not.toContain('livenessProbe')
})

it('waits for a container that its startup probe still allows to start', async () => {
  const startupProbe = { tcpSocket: { port: 8080 }, failureThreshold: 60 }
  const { problem } = await advise(
    workload([{ startupProbe }], { state: { running: { startedAt: ago(3) } } }),
  )
  expect(problem).toBeUndefined()
})

it('promises nothing if another workload lacks the same key of a Secret', async () => {
  const env = [{ name: 'URL', valueFrom: { secretKeyRef: { name: 'db', key: 'adress' } } }]
  const waiting = {
    reason: 'CreateContainerConfigError',
    message: "couldn't find key adress in Secret shop/db",
  }
  const web = workload([{ env }], { state: { waiting } })
  const api = JSON.parse(JSON.stringify(web).replaceAll('web', 'api'))
  const secret = object('v1', 'Secret', 'shop/db', { data: { address: btoa('db') } })
  expect((await advise([...web, secret])).writes).toMatchObject([{ outcome: 'resolves' }])
  expect((await advise([...web, ...api, secret])).writes).toMatchObject([
    { outcome: 'unknown' },
    { outcome: 'unknown' },
  ])
})
