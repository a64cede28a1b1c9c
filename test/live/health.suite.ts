/** Tests object health, as shown in lists and by `gatehouse health`, against a real API server. */
import { beforeAll, describe, expect, it } from 'vitest'
import type { Cluster, ClusterUser } from '../cluster/harness/index.ts'
import { warmCli } from '../support/warmCli.ts'
import { isLive, startGatehouse, tableViewParams } from './runningApp.ts'
import { sharedCluster } from './sharedCluster.ts'

const runCli = warmCli()

interface Report {
  readonly items: readonly {
    readonly object: { readonly kind: string; readonly namespace: string; readonly name: string }
    readonly health: string
  }[]
  readonly skipped: readonly { readonly resource: string }[]
}

describe('health on a cluster with typical workloads', () => {
  let cluster: Cluster

  beforeAll(() => {
    cluster = sharedCluster()
  })

  async function runHealth(
    args: string,
    user: ClusterUser = 'admin',
  ): Promise<Report & { code: number | null }> {
    const env = { KUBECONFIG: cluster.userKubeconfig(user) }
    const { code, stdout } = await runCli(['health', ...args.split(' '), '-o', 'json'], {
      home: cluster.dir,
      env,
    })
    return { code, ...(JSON.parse(stdout) as Report) }
  }

  it('reports no unhealthy objects, and omits Secrets and ConfigMaps', async () => {
    const { code, items, skipped } = await runHealth('-A')
    expect(items.filter(item => item.health !== 'healthy' && item.health !== 'none')).toEqual([])
    expect({ code, skipped }).toEqual({ code: 0, skipped: [] })
    const kinds = items.map(({ object }) => object.kind)
    expect(kinds).toEqual(expect.arrayContaining(['Node', 'APIService', 'Pod', 'Database', 'HTTPRoute']))
    expect(kinds.filter(kind => kind === 'Secret' || kind === 'ConfigMap')).toEqual([])
  })

  it('checks the readable namespace and reports the forbidden kinds', async () => {
    const { code, items, skipped } = await runHealth('-A', 'team')
    expect(new Set(items.map(({ object }) => object.namespace))).toEqual(new Set(['shop']))
    expect(skipped.map(({ resource }) => resource)).toEqual(expect.arrayContaining(['nodes', 'pods']))
    expect(code).toBe(3)
  })

  it('shows the same health in list rows as in the CLI, and updates it live', async () => {
    const app = await startGatehouse({ kubeconfig: cluster.kubeconfig })
    try {
      const context = (await app.openContext()).id
      const openTable = (path: string) => {
        const [group = '', version = '', resource = ''] = path.split('/')
        return app.client.open('tables.view', tableViewParams(context, { group, version, resource }))
      }
      for (const path of [
        '/v1/nodes',
        'apps/v1/replicasets',
        'discovery.k8s.io/v1/endpointslices',
        'autoscaling/v2/horizontalpodautoscalers',
        'apiregistration.k8s.io/v1/apiservices',
        'apiextensions.k8s.io/v1/customresourcedefinitions',
        'gateway.networking.k8s.io/v1/httproutes',
      ]) {
        const { items } = await runHealth(`${path.split('/')[2]} -A`)
        const stream = openTable(path)
        const states = new Map<string, string>()
        await stream.until(frame => {
          for (const row of frame.rows)
            states.set(`${row.namespace}/${row.name}`, row.health?.state ?? 'none')
          return isLive(frame) && states.size === frame.total
        })
        expect(items.length, path).toBeGreaterThan(0)
        expect(states, path).toEqual(
          new Map(items.map(({ object, health }) => [`${object.namespace}/${object.name}`, health])),
        )
      }

      const databases = openTable('db.example.com/v1/databases')
      await databases.until(isLive)
      const { status } = JSON.parse(
        (await cluster.kubectl('get database orders -n data -o json'.split(' '))).stdout,
      )
      const patch = JSON.stringify({
        status: { conditions: [{ type: 'Ready', status: 'False', reason: 'DiskFailed' }] },
      })
      const patchArgs = ['patch', 'database', 'orders', '-n', 'data', '--subresource=status', '--type=merge']
      await cluster.kubectl([...patchArgs, '-p', patch])
      const { rows } = await databases.until(frame => frame.rows[0]?.health?.state === 'degraded')
      expect(rows[0]?.cells.at(-1)).toBe('2/2, DiskFailed')
      expect((await runHealth('database orders -n data')).code).toBe(1)
      await cluster.kubectl([...patchArgs, '-p', JSON.stringify({ status })])
      await databases.until(frame => frame.rows[0]?.health?.state === 'healthy')
    } finally {
      await app.stop()
    }
  })
})
