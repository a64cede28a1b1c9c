import { factStores } from '#main/cluster/live/index.ts'
import type { Received } from '#main/cluster/watch/index.ts'
import type { Allocatable, PartUsage, QuotaLine } from '#shared/ipc/index.ts'
import { nodeStatus } from '#shared/kinds/index.ts'
import { at, listAt, textAt } from '#shared/kube/index.ts'
import { isPodLevelResource, podSum } from '#shared/quantity/podResources.ts'
import { milliCores, type Pair, pairOf, wholeUnits } from './amounts.ts'

/** A Pod's requests and limits, computed as the scheduler does. */
export interface PodFact {
  readonly namespace: string
  readonly name: string
  readonly node: string
  readonly phase: string
  /** Milliseconds since the epoch. */
  readonly created: number
  readonly requests: Pair
  readonly limits: Pair
  /** Values such as `cpu request` that a container omits and the Pod level does not set. */
  readonly missing: readonly string[]
}

interface PartFact {
  readonly name: string
  readonly type: PartUsage['type']
  readonly requests: Pair
  readonly limits: Pair
}

/** Adds per-container values, for object detail pages. */
export interface PodDetail extends PodFact {
  readonly parts: readonly PartFact[]
}

export interface NodeFact {
  readonly name: string
  readonly status: string
  readonly allocatable: Allocatable
  readonly capacity: Allocatable
}

export interface QuotaFact {
  readonly namespace: string
  readonly lines: readonly QuotaLine[]
}

type PodObject = Parameters<typeof podSum>[0]
/** Like the scheduler, use the resources in the status if they exceed the spec. */
const asScheduled = { podLevel: isPodLevelResource, withStatus: true, withOverhead: true }

/** Returns null for a finished Pod, which no longer reserves resources. */
function readPod({ namespace, name, created, object }: Received): PodFact | null {
  const phase = textAt(object, 'status', 'phase')
  if (object === null || phase === 'Succeeded' || phase === 'Failed') return null
  const pod = object as unknown as PodObject
  return {
    namespace,
    name,
    node: textAt(object, 'spec', 'nodeName'),
    phase,
    created,
    requests: pairOf(podSum(pod, 'requests', asScheduled)),
    limits: pairOf(podSum(pod, 'limits', asScheduled)),
    missing: missingOf(object),
  }
}

const asked = [
  { word: 'cpu request', path: ['requests', 'cpu'] },
  { word: 'memory request', path: ['requests', 'memory'] },
  { word: 'cpu limit', path: ['limits', 'cpu'] },
  { word: 'memory limit', path: ['limits', 'memory'] },
] as const

/** There are few distinct lists, so share them to save memory. */
const lists = new Map<string, readonly string[]>()

function missingOf(pod: unknown): readonly string[] {
  const containers = listAt(pod, 'spec', 'containers')
  const missing = asked.filter(({ path }) => {
    const isWhole = at(pod, 'spec', 'resources', ...path) !== undefined
    return !isWhole && containers.some(container => at(container, 'resources', ...path) === undefined)
  })
  const words = missing.map(({ word }) => word)
  const key = words.join()
  const known = lists.get(key) ?? words
  lists.set(key, known)
  return known
}

function readPodDetail(item: Received): PodDetail | null {
  const fact = readPod(item)
  if (fact === null) return null
  const parts = [
    ...listAt(item.object, 'spec', 'containers').map(container => partOf(container, 'container')),
    ...listAt(item.object, 'spec', 'initContainers').map(container =>
      partOf(container, textAt(container, 'restartPolicy') === 'Always' ? 'sidecar' : 'init'),
    ),
  ]
  return { ...fact, parts }
}

function partOf(container: unknown, type: PartFact['type']): PartFact {
  const pair = (which: string): Pair => ({
    cpu: milliCores(at(container, 'resources', which, 'cpu')),
    memory: wholeUnits(at(container, 'resources', which, 'memory')),
  })
  return { name: textAt(container, 'name'), type, requests: pair('requests'), limits: pair('limits') }
}

function readNode({ name, object }: Received): NodeFact {
  const capacity = resourcesAt(object, 'capacity')
  const allocatable = resourcesAt(object, 'allocatable')
  return {
    name,
    status: nodeStatus(object),
    capacity,
    allocatable: allocatable.cpu === null && allocatable.memory === null ? capacity : allocatable,
  }
}

function resourcesAt(node: unknown, field: string): Allocatable {
  return {
    cpu: milliCores(at(node, 'status', field, 'cpu')),
    memory: wholeUnits(at(node, 'status', field, 'memory')),
    pods: wholeUnits(at(node, 'status', field, 'pods')),
  }
}

const ofCpu = new Set(['cpu', 'requests.cpu', 'limits.cpu'])
const ofMemory = new Set(['memory', 'requests.memory', 'limits.memory'])

function readQuota({ namespace, name, object }: Received): QuotaFact | null {
  const hard = at(object, 'status', 'hard') ?? at(object, 'spec', 'hard')
  if (typeof hard !== 'object' || hard === null) return null
  const lines = Object.entries(hard).flatMap(([resource, limit]): readonly QuotaLine[] => {
    const read = ofCpu.has(resource) ? milliCores : ofMemory.has(resource) ? wholeUnits : null
    const most = read?.(limit) ?? null
    if (read === null || most === null) return []
    return [{ quota: name, resource, hard: most, used: read(at(object, 'status', 'used', resource)) ?? 0 }]
  })
  return lines.length === 0 ? null : { namespace, lines }
}

// Module-level, so that all consumers of a kind share one watch.
export const podFacts = factStores('objects', readPod)
export const podDetails = factStores('objects', readPodDetail)
export const nodeFacts = factStores('objects', readNode)
export const quotaFacts = factStores('objects', readQuota)
