/** Creates Pods with random constraints, and compares each prediction with kube-scheduler. */

import { expect, it, onTestFinished } from 'vitest'
import { at, type KubeObject, listAt, matchesLabels, textAt } from '#shared/kube/index.ts'
import {
  findNode,
  hasWideAntiAffinity,
  requiredField,
  type SchedulingState,
} from '#shared/scheduling/index.ts'
import { startCluster } from '../cluster/harness/index.ts'
import { Api, pathOf, retry } from '../support/platform/api.ts'
import { container, object } from '../support/platform/objects.ts'
import { seededRandom } from '../support/random.ts'
import { isSoak } from '../support/soak.ts'

const random = seededRandom(52)
const pick = <T>(...items: T[]) => items[Math.floor(random() * items.length)] as T
const sometimes = <T>(value: T) => (random() < 0.25 ? value : undefined)
const term = () => ({
  topologyKey: pick('zone', 'zone', 'kubernetes.io/hostname'),
  labelSelector: pick<object | undefined>(
    { matchLabels: { app: pick('a', 'b') } },
    { matchLabels: { app: 'a' } },
    {},
    undefined,
  ),
})

function drawPod(index: number) {
  const expression = pick<object>(
    { key: 'zone', operator: pick('In', 'NotIn'), values: ['x'] },
    { key: 'zone', operator: pick('Exists', 'DoesNotExist') },
    { key: 'rank', operator: pick('Gt', 'Lt'), values: ['2'] },
  )
  const port = {
    containerPort: 80,
    hostPort: 80,
    protocol: pick('TCP', 'UDP'),
    hostIP: pick('', '10.0.0.1', '10.0.0.2'),
  }
  const spec = {
    terminationGracePeriodSeconds: 0,
    containers: [
      {
        ...container,
        ports: sometimes([port]),
        resources: sometimes({ requests: { cpu: pick('1', '3', '7', '500') } }),
      },
    ],
    nodeSelector: sometimes({ zone: pick('x', 'y') }),
    tolerations: sometimes([
      pick<object>(
        { operator: 'Exists' },
        { key: 'pool', value: pick('gpu', 'other'), effect: pick('', 'NoExecute') },
      ),
    ]),
    topologySpreadConstraints: sometimes([
      {
        ...term(),
        maxSkew: 1,
        whenUnsatisfiable: 'DoNotSchedule',
        minDomains: sometimes(3),
        nodeTaintsPolicy: sometimes('Honor'),
        nodeAffinityPolicy: sometimes('Ignore'),
      },
    ]),
    affinity: {
      nodeAffinity: sometimes({
        [requiredField]: { nodeSelectorTerms: [{ matchExpressions: [expression] }] },
      }),
      podAffinity: sometimes({ [requiredField]: [term()] }),
      podAntiAffinity: sometimes({ [requiredField]: [term()] }),
    },
  }
  return object('v1', 'Pod', `default/pod-${index}`, { spec }, { labels: { app: pick('a', 'b') } })
}

it('finds a node exactly when the scheduler does', async () => {
  const cluster = await startCluster({ nodes: 5 })
  onTestFinished(() => cluster.stop())
  const api = new Api(cluster)
  const specs = [{ unschedulable: true }, { taints: [{ key: 'pool', value: 'gpu', effect: 'NoSchedule' }] }]
  for (const [index, zone] of ['x', 'y', 'x', 'y', undefined].entries())
    await api.send(
      'PATCH',
      `/api/v1/nodes/node-${index + 1}`,
      { metadata: { labels: { zone, rank: String(index) } }, spec: specs[index] },
      'merge-patch+json',
    )
  const nodes = await retry(async () => {
    const items = await api.list('/api/v1/nodes')
    expect(items.map(item => listAt(item, 'spec', 'taints').length)).toEqual([1, 1, 0, 0, 0])
    return new Map(items.map(item => [item.metadata.name, item]))
  })
  const pods: KubeObject[] = []
  const state: SchedulingState = {
    nodes,
    podsOnNode: name => pods.filter(pod => at(pod, 'spec', 'nodeName') === name),
    selectPods: (_namespace, selector) => pods.filter(pod => matchesLabels(selector, pod.metadata.labels)),
    podsWithAntiAffinity: () => pods.filter(({ spec }) => hasWideAntiAffinity(spec)),
    namespaceLabels: () => ({}),
  }
  const counts = { scheduled: 0, pending: 0 }
  for (let index = 0; index < (isSoak ? 2000 : 200); index++) {
    const manifest = drawPod(index)
    const created = await retry(() => api.create(manifest))
    const pod = await retry(
      async () => {
        const current = await api.send('GET', pathOf(created))
        expect(listAt(current, 'status', 'conditions')).not.toEqual([])
        return current
      },
      30_000,
      10,
    )
    const isScheduled = textAt(pod, 'spec', 'nodeName') !== ''
    expect(findNode(created, [], state).node !== null, JSON.stringify([manifest, pod.status])).toBe(
      isScheduled,
    )
    counts[isScheduled ? 'scheduled' : 'pending']++
    if (isScheduled) pods.push(pod)
    for (const old of isScheduled ? pods.splice(0, pods.length - 5) : [pod])
      await api.send('DELETE', pathOf(old))
    // One Pod's anti-affinity could otherwise exclude every later Pod.
    if (index % 10 === 9) for (const old of pods.splice(0, 2)) await api.send('DELETE', pathOf(old))
  }
  expect(Math.min(counts.scheduled, counts.pending)).toBeGreaterThan(40)
}, 600_000)
