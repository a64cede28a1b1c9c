import { defineSummaryStore } from '#main/cluster/live/index.ts'
import type { ReceivedItem } from '#main/cluster/watch/index.ts'
import { getOrCreate } from '#shared/async/index.ts'
import type { ContainerResourceUsage, NodeCapacity, PodUsage, QuotaEntry } from '#shared/ipc/index.ts'
import { nodeStatus } from '#shared/kinds/index.ts'
import { at, listAt, textAt } from '#shared/kube/index.ts'
import { isPodLevelResource, sumPodResources } from '#shared/quantity/podResources.ts'
import { type CpuMemory, parseMillicores, parseWholeUnits, toCpuMemory } from './quantities.ts'

/** A Pod's requests and limits, computed as the scheduler does. */
export interface PodResources extends Pick<PodUsage, 'namespace' | 'name' | 'node' | 'phase' | 'created'> {
  readonly requests: CpuMemory
  readonly limits: CpuMemory
  /** Fields, such as `cpu request`, that at least one container omits and that are not set at Pod level. */
  readonly missing: readonly string[]
}

interface ContainerResources {
  readonly name: string
  readonly type: ContainerResourceUsage['type']
  readonly requests: CpuMemory
  readonly limits: CpuMemory
}

/** Adds per-container values, for object detail pages. */
export interface PodDetail extends PodResources {
  readonly containers: readonly ContainerResources[]
}

export interface NodeResources {
  readonly name: string
  readonly status: string
  readonly allocatable: NodeCapacity
  readonly capacity: NodeCapacity
}

export interface QuotaResources {
  readonly namespace: string
  readonly entries: readonly QuotaEntry[]
}

type PodObject = Parameters<typeof sumPodResources>[0]
/** Like the scheduler, use the resources in the status if they exceed the spec. */
const schedulerOptions = { isPodLevel: isPodLevelResource, withStatus: true, withOverhead: true }

/** Returns null for a finished Pod, which no longer reserves resources. */
function readPod({ namespace, name, created, object }: ReceivedItem): PodResources | null {
  const phase = textAt(object, 'status', 'phase')
  if (object === null || phase === 'Succeeded' || phase === 'Failed') return null
  const pod = object as unknown as PodObject
  return {
    namespace,
    name,
    node: textAt(object, 'spec', 'nodeName'),
    phase,
    created,
    requests: toCpuMemory(sumPodResources(pod, 'requests', schedulerOptions)),
    limits: toCpuMemory(sumPodResources(pod, 'limits', schedulerOptions)),
    missing: findMissingFields(object),
  }
}

const resourceFields = [
  { label: 'cpu request', path: ['requests', 'cpu'] },
  { label: 'memory request', path: ['requests', 'memory'] },
  { label: 'cpu limit', path: ['limits', 'cpu'] },
  { label: 'memory limit', path: ['limits', 'memory'] },
] as const

/** Pods with the same missing fields share one array, to save memory. */
const internedLists = new Map<string, readonly string[]>()

function findMissingFields(pod: unknown): readonly string[] {
  const containers = listAt(pod, 'spec', 'containers')
  const missing = resourceFields.filter(({ path }) => {
    const isSetOnPod = at(pod, 'spec', 'resources', ...path) !== undefined
    return !isSetOnPod && containers.some(container => at(container, 'resources', ...path) === undefined)
  })
  const labels = missing.map(({ label }) => label)
  const key = labels.join()
  return getOrCreate(internedLists, key, () => labels)
}

function readPodDetail(item: ReceivedItem): PodDetail | null {
  const resources = readPod(item)
  if (resources === null) return null
  const containers = [
    ...listAt(item.object, 'spec', 'containers').map(container => readContainer(container, 'container')),
    ...listAt(item.object, 'spec', 'initContainers').map(container =>
      readContainer(container, textAt(container, 'restartPolicy') === 'Always' ? 'sidecar' : 'init'),
    ),
  ]
  return { ...resources, containers }
}

function readContainer(container: unknown, type: ContainerResources['type']): ContainerResources {
  const readResources = (field: string): CpuMemory => ({
    cpu: parseMillicores(at(container, 'resources', field, 'cpu')),
    memory: parseWholeUnits(at(container, 'resources', field, 'memory')),
  })
  return {
    name: textAt(container, 'name'),
    type,
    requests: readResources('requests'),
    limits: readResources('limits'),
  }
}

function readNode({ name, object }: ReceivedItem): NodeResources {
  const capacity = readNodeQuantities(object, 'capacity')
  const allocatable = readNodeQuantities(object, 'allocatable')
  return {
    name,
    status: nodeStatus(object),
    capacity,
    allocatable: allocatable.cpu === null && allocatable.memory === null ? capacity : allocatable,
  }
}

function readNodeQuantities(node: unknown, field: string): NodeCapacity {
  return {
    cpu: parseMillicores(at(node, 'status', field, 'cpu')),
    memory: parseWholeUnits(at(node, 'status', field, 'memory')),
    pods: parseWholeUnits(at(node, 'status', field, 'pods')),
  }
}

const cpuResources = new Set(['cpu', 'requests.cpu', 'limits.cpu'])
const memoryResources = new Set(['memory', 'requests.memory', 'limits.memory'])

function readQuota({ namespace, name, object }: ReceivedItem): QuotaResources | null {
  const hard = at(object, 'status', 'hard') ?? at(object, 'spec', 'hard')
  if (typeof hard !== 'object' || hard === null) return null
  const entries = Object.entries(hard).flatMap(([resource, limit]): readonly QuotaEntry[] => {
    if (!cpuResources.has(resource) && !memoryResources.has(resource)) return []
    const parse = cpuResources.has(resource) ? parseMillicores : parseWholeUnits
    const hardLimit = parse(limit)
    if (hardLimit === null) return []
    const used = parse(at(object, 'status', 'used', resource)) ?? 0
    return [{ quotaName: name, resource, hard: hardLimit, used }]
  })
  return entries.length === 0 ? null : { namespace, entries }
}

// Store factories are defined once here, because consumers share a watch only if they use the same factory.
export const podStoreFactory = defineSummaryStore('objects', readPod)
export const podDetailStoreFactory = defineSummaryStore('objects', readPodDetail)
export const nodeStoreFactory = defineSummaryStore('objects', readNode)
export const quotaStoreFactory = defineSummaryStore('objects', readQuota)
