import { expect, it } from 'vitest'
import { edgeNamespacePeers, ingressFixtures, networkPolicy } from '../support/ingressFixtures.ts'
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
  const runKubectl = async (command: string, objects: readonly object[] = []) =>
    (
      await cluster.kubectl(command.split(' '), {
        input: objects.map(item => JSON.stringify(item)).join('\n'),
      })
    ).stderr
  const policyAllowingPort = (port: number | string) =>
    networkPolicy({ ingress: [{ from: edgeNamespacePeers, ports: [{ port }] }] })
  // Pods are rejected until their namespace has its ServiceAccount.
  await expect.poll(() => runKubectl('apply -f -', ingressFixtures)).toBe('')
  const app = await startGatehouse({ kubeconfig: cluster.kubeconfig })
  onTestFinished(() => app.stop())
  const { id: context } = await app.openContext()
  const problemTitle = 'NetworkPolicy web cuts off Ingress site'
  const stream = app.client.open('graph.problems', { context, isBackground: true })
  const waitForProblem = ({ isListed }: { isListed: boolean }) =>
    stream.until(
      ({ complete, problems }) => complete && problems.some(item => item.title === problemTitle) === isListed,
      timeoutMs,
    )
  await waitForProblem({ isListed: false })

  // Port 80 is the Service port, so this policy does not allow the Pod's target port.
  await runKubectl('apply -f -', [policyAllowingPort(80)])
  expect(
    (await waitForProblem({ isListed: true })).problems.find(item => item.title === problemTitle),
  ).toMatchObject({
    code: 'networkPolicy',
    responsibleObject: { kind: 'NetworkPolicy', namespace: 'store', name: 'web' },
    affected: [{ kind: 'Ingress', name: 'site' }],
  })
  await runKubectl('apply -f -', [policyAllowingPort('http')])
  await waitForProblem({ isListed: false })
  // Without the `role` label, the policy no longer allows the ingress controller's namespace.
  await runKubectl('label namespace edge role-')
  await waitForProblem({ isListed: true })

  const { groups } = await app.client
    .open('graph.map', { context, scope: { type: 'namespace', namespace: 'store' }, options: mapOptions })
    .until(({ complete }) => complete, timeoutMs)
  expect(groups.flatMap(({ nodes }) => nodes).map(({ cause }) => cause?.title)).toContain(problemTitle)
  for (const command of [['problems'], ['tree', 'ingress/site']]) {
    const args = [...command, '-n', 'store', '--kubeconfig', cluster.kubeconfig]
    expect((await runCli(args, { home: cluster.dir })).stdout).toContain(problemTitle)
  }
})
