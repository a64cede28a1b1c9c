/** The forecast sends the Pods that it cannot predict as dry runs. */
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { waitForSettled } from '#main/cluster/live/index.ts'
import type { Impact } from '#shared/ipc/index.ts'
import type { ObjectRef } from '#shared/kube/index.ts'
import { type Cluster, startCluster } from '../cluster/harness/index.ts'
import { installTeam } from '../support/team.ts'
import { warmCli } from '../support/warmCli.ts'
import { serverSideApply, startWriteHarness } from './writesEngine.ts'

interface PlanOutput {
  readonly code: number | null
  readonly breaks: string
  readonly incomplete: string
}

const runCli = warmCli()
let cluster: Cluster

beforeAll(async () => {
  cluster = await startCluster()
  await installTeam(cluster)
})
afterAll(() => cluster?.stop())

async function plan(documents: readonly string[], user: 'team' | 'admin' = 'team'): Promise<PlanOutput> {
  const args = ['plan', '--force-conflicts', '-o', 'json', '-f', '-']
  const { code, stdout } = await runCli([...args, '--kubeconfig', cluster.userKubeconfig(user)], {
    home: cluster.dir,
    input: ['# Plan', ...documents].join('\n---\n'),
  })
  const { breaks, incomplete } = JSON.parse(stdout)
  return { code, breaks: JSON.stringify(breaks), incomplete: incomplete.join('\n') }
}

const deployment = (namespace: string, name: string, container: string, podSpec = ''): string => `
apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}, namespace: ${namespace}}
spec:
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec: {containers: [{name: app, ${container}}], ${podSpec}}`

const pinned = 'image: "web:1.0"'
const latest = 'image: "web:latest"'
const privileged = `${pinned}, securityContext: {privileged: true}`
const account = (namespace: string): string =>
  `{apiVersion: v1, kind: ServiceAccount, metadata: {name: web, namespace: ${namespace}}}`

it('reports a denied Pod as a break, with the message and the sender', async () => {
  const byPlugin = await plan([account('payments'), deployment('payments', 'web', privileged)])
  expect(byPlugin.code).toBe(1)
  expect(byPlugin.breaks).toMatch(/violates PodSecurity.*sent as team: denied \(403\)/)
  const byPolicy = await plan([deployment('shop', 'web', latest)])
  expect(byPolicy.code).toBe(1)
  expect(byPolicy.breaks).toMatch(/Images must not use the latest tag.*sent as team: denied \(422\)/)
})

it('checks the Pod of a CronJob', async () => {
  const template = `{spec: {restartPolicy: Never, containers: [{name: app, ${latest}}]}}`
  const spec = `{schedule: "0 0 * * *", jobTemplate: {spec: {template: ${template}}}}`
  const { breaks } = await plan([
    `{apiVersion: batch/v1, kind: CronJob, metadata: {name: web, namespace: shop}, spec: ${spec}}`,
  ])
  expect(breaks).toMatch(/could not run.*sent as team/)
})

it('stays incomplete for an allowed Pod, and stores nothing', async () => {
  const list = async (): Promise<string> =>
    (await cluster.kubectl(['get', 'pods,deployments', '-n', 'shop', '-o', 'name'])).stdout
  const before = await list()
  expect(await plan([deployment('shop', 'web', pinned)])).toEqual({
    code: 3,
    breaks: '[]',
    incomplete: expect.stringContaining('Deployment shop/web: Dry run of the Pod, sent as team: allowed.'),
  })
  expect(await list()).toBe(before)
})

it.each([
  ['ServiceAccount web', account('shop'), deployment('shop', 'web', pinned, 'serviceAccountName: web')],
  [
    'ConfigMap limits',
    '{apiVersion: v1, kind: ConfigMap, metadata: {name: limits, namespace: shop}}',
    deployment('shop', 'web', latest),
  ],
])('stays incomplete if %s in the same plan may fix the denial', async (label, ...documents) => {
  expect(await plan(documents)).toEqual({
    code: 3,
    breaks: '[]',
    incomplete: expect.stringContaining(`the planned change to ${label} may fix that`),
  })
})

it('stays incomplete if the user may not create Pods', async () => {
  const create = (command: string): Promise<unknown> => cluster.kubectl(`create ${command}`.split(' '))
  await create('namespace viewed')
  await create('rolebinding view -n viewed --clusterrole=view --user=team')
  expect(await plan([deployment('viewed', 'web', latest)])).toEqual({
    code: 3,
    breaks: '[]',
    incomplete: expect.stringMatching(/is inconclusive: .*cannot create resource "pods"/),
  })
})

it('sends at most 20 Pods', async () => {
  const names = Array.from({ length: 22 }, (_, index) => `web-${index}`)
  const { incomplete } = await plan(names.map(name => deployment('shop', name, pinned)))
  expect(incomplete.match(/sent as team: allowed/g)).toHaveLength(20)
  expect(incomplete.match(/at most 20 Pods/g)).toHaveLength(2)
})

it('keeps the prediction of an administrator', async () => {
  const { code, breaks, incomplete } = await plan([deployment('shop', 'web', latest)], 'admin')
  expect([code, breaks]).toEqual([1, expect.stringContaining('Images must not use the latest tag')])
  expect(breaks + incomplete).not.toContain('sent as')
})

it('reports the denied Pod of a restart in the review of a ConfigMap', async () => {
  const container = `${latest}, envFrom: [{configMapRef: {name: legacy}}]`
  await cluster.apply(
    '{apiVersion: v1, kind: ConfigMap, metadata: {name: legacy, namespace: shop}, data: {level: info}}',
  )
  await cluster.apply(deployment('shop', 'legacy', container))
  const app = await startWriteHarness(cluster.userKubeconfig('team'))
  onTestFinished(() => app.stop())
  const {
    context,
    engine: { handlers },
  } = app
  const { signal } = new AbortController()
  const toRef = (group: string, resource: string): ObjectRef => ({
    resource: { group, version: 'v1', resource },
    namespace: 'shop',
    name: 'legacy',
  })
  const { id: draft } = await handlers['writes.openDraft']({ context, ref: toRef('', 'configmaps') }, signal)
  const text = app.getDraft(draft).text.replace('level: info', 'level: debug')
  const edit = await app.plan(text, { draft, method: serverSideApply(true) })
  const targets = [toRef('apps', 'deployments')]
  const { id } = await handlers['operations.addRestarts']({ context, plan: edit.id, targets }, signal)
  const forecast = (steps: number[]): Promise<Impact> =>
    waitForSettled(
      notify => handlers['impact.ofPlan']({ plan: id, steps }, notify),
      ({ state }) => state === 'done',
      signal,
      60_000,
    )
  expect((await forecast([0])).breaks).toEqual([])
  expect((await forecast([0, 1])).breaks).toMatchObject([
    { when: 'now', detail: expect.stringMatching(/denied request: .*latest tag.*sent as team: denied/s) },
  ])
})
