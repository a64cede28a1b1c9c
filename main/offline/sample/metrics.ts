import { createHash } from 'node:crypto'
import type { ExtraKinds } from '#main/offline/simulator/catalog/inferred.ts'
import type { SnapshotStore } from '#main/offline/simulator/store/index.ts'
import { toText } from '#main/offline/simulator/tables/index.ts'
import { at, listAt, quantityToNumber } from '#shared/kube/index.ts'
import { kinds } from './kinds.ts'
import { minuteMs, toTimestamp } from './objects.ts'

const groupVersion = { group: 'metrics.k8s.io', version: 'v1beta1' }
const podMetrics = { ...groupVersion, resource: 'pods' }
const nodeMetrics = { ...groupVersion, resource: 'nodes' }

/** The resources that metrics-server provides. */
export const metricsKinds: ExtraKinds = {
  inferred: [
    { ...nodeMetrics, kind: 'NodeMetrics', namespaced: false, storageResource: nodeMetrics },
    { ...podMetrics, kind: 'PodMetrics', namespaced: true, storageResource: podMetrics },
  ],
  hidden: new Set(),
}

interface Usage {
  /** Cores. */
  readonly cpu: number
  /** Bytes. */
  readonly memory: number
}

/** A node's own system overhead. */
const systemUsage: Usage = { cpu: 0.21, memory: 780 * 2 ** 20 }

/** Updates the metrics of running Pods and all nodes. Values are deterministic and change slowly. */
export function updateMetrics(store: SnapshotStore, now: number): void {
  const byNode = new Map<string, Usage>()
  const runningPodKeys = new Set<string>()
  for (const pod of store.collection(kinds.Pod).list()) {
    if (toText(at(pod, 'status', 'phase')) !== 'Running') continue
    const { namespace = '', name, labels } = pod.metadata
    const containers = listAt(pod, 'spec', 'containers').map(container => ({
      name: toText(at(container, 'name')),
      usage: simulateUsage(`${namespace}/${name}/${toText(at(container, 'name'))}`, container, now),
    }))
    runningPodKeys.add(`${namespace}/${name}`)
    store.put(podMetrics, {
      ...makeCommonFields('PodMetrics', namespace, name, labels, now),
      containers: containers.map(({ name, usage }) => ({ name, usage: formatUsage(usage) })),
    })
    const node = toText(at(pod, 'spec', 'nodeName'))
    const total = containers.reduce((sum, { usage }) => addUsage(sum, usage), byNode.get(node) ?? systemUsage)
    byNode.set(node, total)
  }
  for (const node of store.collection(kinds.Node).list()) {
    const { name, labels } = node.metadata
    const usage = formatUsage(byNode.get(name) ?? systemUsage)
    store.put(nodeMetrics, { ...makeCommonFields('NodeMetrics', '', name, labels, now), usage })
  }
  for (const { metadata } of store.collection(podMetrics).list())
    if (!runningPodKeys.has(`${metadata.namespace}/${metadata.name}`))
      store.remove(podMetrics, metadata.namespace ?? '', metadata.name)
}

function makeCommonFields(
  kind: string,
  namespace: string,
  name: string,
  labels: Readonly<Record<string, string>> | undefined,
  now: number,
) {
  return {
    apiVersion: `${groupVersion.group}/${groupVersion.version}`,
    kind,
    metadata: {
      name,
      ...(namespace === '' ? {} : { namespace }),
      creationTimestamp: toTimestamp(now),
      ...(labels === undefined ? {} : { labels }),
    },
    timestamp: toTimestamp(now),
    window: '15s',
  }
}

const addUsage = (a: Usage, b: Usage): Usage => ({ cpu: a.cpu + b.cpu, memory: a.memory + b.memory })

const formatUsage = ({ cpu, memory }: Usage) => ({
  cpu: `${Math.round(cpu * 1e9)}n`,
  memory: `${Math.round(memory / 1024)}Ki`,
})

/** Models usage as a fraction of the request, plus two sine waves and some noise. */
function simulateUsage(key: string, container: unknown, now: number): Usage {
  const [loadByte = 0, phaseByte = 0, noiseByte = 0, memoryByte = 0] = createHash('sha256')
    .update(key)
    .digest()
  const getRequest = (name: string, fallback: number): number =>
    quantityToNumber(toText(at(container, 'resources', 'requests', name))) ?? fallback
  const wave = (periodMs: number): number => Math.sin((now / periodMs + phaseByte / 256) * 2 * Math.PI)
  const jitterByte =
    createHash('sha256')
      .update(`${key}${Math.floor(now / 15_000)}`)
      .digest()[0] ?? 0
  const baseLoad = 0.25 + (loadByte / 256) * 0.75
  const cpu =
    baseLoad * (1 + 0.25 * wave(11 * minuteMs) + 0.12 * wave(2.5 * minuteMs)) +
    (jitterByte / 256) * (noiseByte / 1500)
  // Skewed so that about one container in twenty is close to its request.
  const memory = 0.3 + (memoryByte / 256) ** 3 * 0.68 + 0.03 * wave(17 * minuteMs)
  return { cpu: cpu * getRequest('cpu', 0.05), memory: memory * getRequest('memory', 64 * 2 ** 20) }
}
