import { expect, it } from 'vitest'
import { fromEdge, policy, routeObjects } from '../support/routeObjects.ts'
import { warmCli } from '../support/warmCli.ts'
import { mapOptions, startGatehouse } from './runningApp.ts'
import { sharedCluster } from './sharedCluster.ts'

const runCli = warmCli()
const timeoutMs = 60_000

it('reports an Ingress in the problem list, map and CLI while a NetworkPolicy blocks its backend', async ({
  onTestFinished,
}) => {
  const cluster = sharedCluster()
  /** Runs kubectl and returns its stderr. */
  const kubectl = async (command: string, objects: readonly object[] = []) =>
    (
      await cluster.kubectl(command.split(' '), {
        input: objects.map(item => JSON.stringify(item)).join('\n'),
      })
    ).stderr
  const policyAllowingPort = (port: number | string) =>
    policy({ ingress: [{ from: fromEdge, ports: [{ port }] }] })
  // Pods are rejected until their namespace has its ServiceAccount.
  await expect.poll(() => kubectl('apply -f -', routeObjects)).toBe('')
  const app = await startGatehouse({ kubeconfig: cluster.kubeconfig })
  onTestFinished(() => app.stop())
  const { id: context } = await app.openContext()
  const title = 'NetworkPolicy web cuts off Ingress site'
  const stream = app.client.open('graph.problems', { context, isBackground: true })
  const waitForProblem = (isListed: boolean) =>
    stream.until(
      ({ complete, problems }) => complete && problems.some(item => item.title === title) === isListed,
      timeoutMs,
    )
  await waitForProblem(false)

  // Port 80 is the Service port, so this policy does not allow the Pod's target port.
  await kubectl('apply -f -', [policyAllowingPort(80)])
  expect((await waitForProblem(true)).problems.find(item => item.title === title)).toMatchObject({
    code: 'networkPolicy',
    responsible: { kind: 'NetworkPolicy', namespace: 'store', name: 'web' },
    affected: [{ kind: 'Ingress', name: 'site' }],
  })
  await kubectl('apply -f -', [policyAllowingPort('http')])
  await waitForProblem(false)
  await kubectl('label namespace edge role-')
  await waitForProblem(true)

  const { groups } = await app.client
    .open('graph.map', { context, scope: { type: 'namespace', namespace: 'store' }, options: mapOptions })
    .until(({ complete }) => complete, timeoutMs)
  expect(groups.flatMap(({ nodes }) => nodes).map(({ cause }) => cause?.title)).toContain(title)
  for (const command of [['problems'], ['tree', 'ingress/site']]) {
    const args = [...command, '-n', 'store', '--kubeconfig', cluster.kubeconfig]
    expect((await runCli(args, { home: cluster.dir })).stdout).toContain(title)
  }
})
