/** Measures the CPU time of `gatehouse network` for 300 and 3,000 workloads. */
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { measureCommand } from './cost.ts'
import { percentile, report } from './figures.ts'
import { withFolder } from './product.ts'

/** Returns an application's objects. Ten share a namespace, and each allows ingress from the previous one. */
function application(index: number): readonly object[] {
  const [name, namespace] = [`app${index}`, `ns${Math.floor(index / 10)}`]
  const labels = { app: name }
  const object = (apiVersion: string, kind: string, fields: object, metadata: object = {}): object => ({
    apiVersion,
    kind,
    metadata: { name, namespace, labels, creationTimestamp: '2026-01-01T00:00:00Z', ...metadata },
    ...fields,
  })
  const ownedBy = (kind: string) => ({
    ownerReferences: [{ apiVersion: 'apps/v1', kind, name, uid: `${kind}-${name}`, controller: true }],
  })
  const spec = {
    serviceAccountName: name,
    containers: [{ name: 'c', image: 'app:1', ports: [{ containerPort: 8080 }] }],
  }
  const workload = {
    spec: { replicas: 2, selector: { matchLabels: labels }, template: { metadata: { labels }, spec } },
  }
  const rbac = 'rbac.authorization.k8s.io'
  const from = [{ podSelector: { matchLabels: { app: `app${index - 1}` } } }]
  return [
    object('apps/v1', 'Deployment', workload),
    object('apps/v1', 'ReplicaSet', workload, ownedBy('Deployment')),
    ...[2 * index, 2 * index + 1].map(pod =>
      object(
        'v1',
        'Pod',
        { spec, status: { phase: 'Running', podIP: `10.0.${pod >> 8}.${pod & 255}` } },
        { name: `${name}-${pod}`, ...ownedBy('ReplicaSet') },
      ),
    ),
    object('v1', 'Service', { spec: { selector: labels, ports: [{ port: 80, targetPort: 8080 }] } }),
    object('v1', 'ServiceAccount', {}),
    object(`${rbac}/v1`, 'Role', { rules: [{ apiGroups: [''], resources: ['pods'], verbs: ['get'] }] }),
    object(`${rbac}/v1`, 'RoleBinding', {
      roleRef: { apiGroup: rbac, kind: 'Role', name },
      subjects: [{ kind: 'ServiceAccount', name, namespace }],
    }),
    object('networking.k8s.io/v1', 'NetworkPolicy', {
      spec: { podSelector: { matchLabels: labels }, ingress: [{ from, ports: [{ port: 8080 }] }] },
    }),
  ]
}

async function measureCpuSeconds(workloadCount: number, home: string): Promise<number> {
  const args = ['network', '--snapshot', `${workloadCount}.json`, '--assume-complete']
  const { cpuSeconds, output } = await measureCommand(args, home)
  // Each workload reaches external addresses, and nine of ten reach the next workload.
  const connectionCount = output.match(/ -> /g)?.length
  if (connectionCount !== (workloadCount * 19) / 10) throw new Error(`found ${connectionCount} connections`)
  return cpuSeconds
}

export function benchNetworkGrowth(): Promise<void> {
  return withFolder(async ({ path: home }) => {
    for (const workloadCount of [300, 3000]) {
      const objects = Array.from({ length: workloadCount }, (_, index) => application(index)).flat()
      await writeFile(
        join(home, `${workloadCount}.json`),
        objects.map(object => JSON.stringify(object)).join('\n'),
      )
    }
    const smallTimes: number[] = []
    const largeTimes: number[] = []
    // The sizes alternate, so that a change in the machine's speed affects both.
    while (smallTimes.length < 7) {
      smallTimes.push(await measureCpuSeconds(300, home))
      largeTimes.push(await measureCpuSeconds(3000, home))
    }
    report('network.300-workloads.cpu', percentile(smallTimes, 0.5), 's')
    report('network.3000-workloads.cpu', percentile(largeTimes, 0.5), 's')
    report('network.growth', percentile(largeTimes, 0.5) / percentile(smallTimes, 0.5), 'times', '3')
  })
}
