import { expect, it } from 'vitest'
import type { NetworkResult } from '#shared/ipc/index.ts'
import { sharedCluster } from './sharedCluster.ts'
import { startWriteHarness } from './writesEngine.ts'

it('updates an open view when a restricted user adds a readable namespace in settings', async ({
  onTestFinished,
}) => {
  const cluster = sharedCluster()
  const commands = [
    'create clusterrole reader --verb=get,list,watch --resource=pods,replicasets,deployments,networkpolicies',
    ...['shop', 'bank'].map(name => `create namespace ${name}`),
    ...['default', 'shop', 'bank'].map(name => `create deployment app --image=web -n ${name}`),
    ...['default', 'shop'].map(name => `create rolebinding team --clusterrole=reader --user=team -n ${name}`),
  ]
  for (const command of commands) expect((await cluster.kubectl(command.split(' '))).stderr).toBe('')
  const { engine, context, stop } = await startWriteHarness(cluster.userKubeconfig('team'))
  onTestFinished(stop)
  const view = engine.handlers['network.view']({ context, query: { matrix: true } }, () => undefined)
  onTestFinished(() => view.close())
  let result: NetworkResult | undefined
  const namespaces = () => {
    result = view.nextValue()?.result ?? result
    return result?.workloads.map(({ namespace }) => namespace).sort()
  }

  await expect.poll(namespaces).toEqual(['default'])
  await engine.handlers['settings.change'](
    { namespaces: { [context]: ['bank', 'shop'] } },
    new AbortController().signal,
  )
  await expect.poll(namespaces).toEqual(['default', 'shop'])
})
