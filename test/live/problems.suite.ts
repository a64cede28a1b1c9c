import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import type { ClusterProblem } from '#shared/ipc/index.ts'
import type { Cluster } from '../cluster/harness/index.ts'
import { warmCli } from '../support/warmCli.ts'
import { admissionSetup, failureCases, namespace } from './failureCases.ts'
import { mapOptions, type RunningApp, startGatehouse } from './runningApp.ts'
import { sharedCluster } from './sharedCluster.ts'

const runCli = warmCli()

const timeoutMs = 120_000
let cluster: Cluster
let gatehouse: RunningApp
let context: string

async function kubectl(args: readonly string[], objects: readonly object[] = []): Promise<void> {
  const { code, stderr } = await cluster.kubectl(args, {
    input: objects.map(item => JSON.stringify(item)).join('\n'),
  })
  expect(code, stderr).toBe(0)
}

/** Waits until a dry run of a Pod with the label `app` is denied with the message. */
async function waitForDenial(
  message: string,
  { namespace = '', app = 'probe', image = 'app:1' },
): Promise<void> {
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'probe', namespace, labels: { app } },
    spec: { containers: [{ name: 'app', image }] },
  }
  const dryRun = () =>
    cluster.kubectl(['create', '--dry-run=server', '--validate=false', '-f', '-'], {
      input: JSON.stringify(pod),
    })
  await vi.waitUntil(async () => (await dryRun()).stderr.includes(message), {
    timeout: timeoutMs,
    interval: 250,
  })
}

const causeOf = ({ responsibleObject }: ClusterProblem) =>
  `${responsibleObject.kind}/${responsibleObject.name}`

describe('problems and maps on a realistic cluster', () => {
  beforeAll(async () => {
    cluster = sharedCluster()
    gatehouse = await startGatehouse({ kubeconfig: cluster.kubeconfig })
    context = (await gatehouse.openContext()).id
  }, 300_000)
  afterAll(async () => {
    await gatehouse?.stop()
  })

  it('reports nothing while the cluster is healthy', async () => {
    const stream = gatehouse.client.open('graph.problems', { context, isBackground: true })
    expect(await stream.until(({ complete }) => complete, timeoutMs)).toMatchObject({
      problems: [],
      unreadable: [],
    })
    stream.close()
  })

  it('groups objects by application for an admin and for a user limited to one namespace', async () => {
    const teamApp = await startGatehouse({ kubeconfig: cluster.userKubeconfig('team') })
    const fetchGroups = async ({ client }: RunningApp, id: string) => {
      const scope = { type: 'namespace', namespace: '' } as const
      const map = await client
        .open('graph.map', { context: id, scope, options: mapOptions })
        .until(({ complete }) => complete, timeoutMs)
      return map.groups.map(
        ({ application, title, state }) => `${application?.source ?? 'no application'} ${title} ${state}`,
      )
    }
    try {
      const releases = ['checkout', 'redis', 'storefront'].map(name => `Helm release ${name} healthy`)
      expect(await fetchGroups(gatehouse, context)).toEqual(
        expect.arrayContaining([...releases, 'Argo CD search healthy', 'Flux Kustomization blog healthy']),
      )
      const { id } = await teamApp.openContext()
      expect((await fetchGroups(teamApp, id)).filter(group => !group.startsWith('no application'))).toEqual(
        releases,
      )
      const { problems, unreadable } = await teamApp.client
        .open('graph.problems', { context: id, isBackground: false })
        .until(({ complete }) => complete, timeoutMs)
      expect(problems).toEqual([])
      expect(unreadable.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['Pod', 'Node']))
    } finally {
      await teamApp.stop()
    }
  })

  describe('with injected failures', () => {
    let reportedProblems: readonly ClusterProblem[] = []

    beforeAll(async () => {
      const stream = gatehouse.client.open('graph.problems', { context, isBackground: false })
      await kubectl(['create', '-f', '-'], admissionSetup(cluster.webhook.clientConfig('/deny')))
      await waitForDenial('no-latest', { namespace, image: 'app:latest' })
      for (const app of ['denied', 'unreachable'])
        await waitForDenial(`${app}.example.com`, { namespace, app })
      // A ResourceQuota has no effect until its controller writes the status.
      await waitForDenial('exceeded quota', { namespace: 'limited' })
      await kubectl(
        ['create', '-f', '-'],
        failureCases.flatMap(({ objects }) => objects),
      )
      for (const args of failureCases.flatMap(({ commands = [] }) => commands)) await kubectl(args)
      const isSettled = (problems: readonly ClusterProblem[]) =>
        problems.length === failureCases.length &&
        // The missing Secret affects two Deployments with 20 Pods each.
        problems[1]?.podCount === 40 &&
        failureCases.every(({ code, responsibleObject }) =>
          problems.some(item => item.code === code && causeOf(item) === responsibleObject),
        )
      // After a timeout, the tests below show what differs.
      await stream.until(({ problems }) => isSettled(problems), 90_000).catch(() => undefined)
      reportedProblems = stream.value?.problems ?? []
    }, 300_000)

    it.each(failureCases)('reports the cause: $name', ({ code, title, responsibleObject }) => {
      expect(reportedProblems.filter(item => causeOf(item) === responsibleObject)).toMatchObject([
        { code, title: typeof title === 'string' ? title : expect.stringMatching(title) },
      ])
    })

    it('reports only the injected failures and ranks those that block requests first', () => {
      expect(reportedProblems.map(causeOf).sort()).toEqual(
        failureCases.map(({ responsibleObject }) => responsibleObject).sort(),
      )
      expect(reportedProblems[0]).toMatchObject({ code: 'webhook', blocksRequests: true })
      expect(reportedProblems[1]).toMatchObject({
        podCount: 40,
        affected: [{ name: 'invoices' }, { name: 'orders' }],
      })
    })

    it('links a blocked rollout to the policy in `gatehouse tree`', async () => {
      const runTree = (...args: string[]) =>
        runCli(['tree', ...args, '-n', namespace, '--kubeconfig', cluster.kubeconfig], { home: cluster.dir })
      const { nodes, edges } = JSON.parse((await runTree('deploy/latest', '-o', 'json')).stdout)
      const nodeOf = (id: string) => nodes.find((node: { id: string }) => node.id === id)
      const blockedByEdge = edges.find(({ type }: { type: string }) => type === 'blockedBy')
      expect(nodeOf(blockedByEdge.from)).toMatchObject({
        object: { apiVersion: 'apps/v1', kind: 'ReplicaSet' },
        health: 'degraded',
      })
      expect(nodeOf(blockedByEdge.to).object).toMatchObject({
        kind: 'ValidatingAdmissionPolicy',
        name: 'no-latest',
      })

      const { stdout, code } = await runTree('deployment', 'orders')
      expect([code, stdout.split('\n')[0], stdout.match(/Pod\/orders-/g)?.length]).toEqual([
        0,
        'Secret db-password not found',
        20,
      ])
      expect(await runTree('deploy/absent')).toMatchObject({
        code: 1,
        stdout: '',
        stderr: expect.stringContaining('not found'),
      })
      expect(await runTree('nonsense/a')).toMatchObject({ code: 2 })
    })

    it('drops a problem when it is fixed, and lists it again when it returns', async () => {
      const stream = gatehouse.client.open('graph.problems', { context, isBackground: false })
      await kubectl([
        'create',
        'service',
        'clusterip',
        'frontend',
        '--clusterip=None',
        '--tcp=80',
        '-n',
        namespace,
      ])
      // The total alone is not enough: it also drops while a crashing container restarts.
      const { problems } = await stream.until(
        value =>
          value.complete &&
          value.total < reportedProblems.length &&
          !value.problems.map(causeOf).includes('Service/frontend'),
        timeoutMs,
      )
      expect(problems.map(causeOf)).not.toContain('Service/frontend')
      await kubectl(['delete', 'service', 'frontend', '-n', namespace])
      await stream.until(value => value.problems.map(causeOf).includes('Service/frontend'), timeoutMs)
      await kubectl(['delete', 'deployment', 'blog', '-n', 'blog'])
      await stream.until(value => value.problems.map(causeOf).includes('Service/blog'), timeoutMs)
    })
  })
})
