import { type KindWatch, LiveView } from '#main/cluster/live/index.ts'
import type {
  ContainerResourceUsage,
  Contract,
  MetricsState,
  ObjectUsage,
  ParamsOf,
  StreamSource,
  UsageSeries,
} from '#shared/ipc/index.ts'
import { getWorstMetricsState } from './cluster.ts'
import type { Scope } from './metricsFeed.ts'
import type { MetricsHistory } from './metricsStore.ts'
import { addCpuMemory, type CpuMemory, unsetCpuMemory } from './quantities.ts'
import { type NodeResources, nodeStoreFactory, type PodDetail, podDetailStoreFactory } from './resources.ts'
import type { UsageStreamOptions } from './rows.ts'
import {
  addPodToTotals,
  createEmptyTotals,
  isListComplete,
  toComputeUsage,
  toNodeUsage,
  toPodUsage,
} from './totals.ts'

const debounceMs = 1000
const maxPods = 500
const maxSeries = 12

type Params = ParamsOf<Contract['usage.object']>
type TargetKind = 'pod' | 'workload' | 'node' | 'namespace'

/** Streams the usage of one object and its Pods. */
export function watchObjectUsage(
  params: Params,
  options: UsageStreamOptions,
): StreamSource<unknown, ObjectUsage> {
  const view = new LiveView({ ...options, debounceMs, isLazy: true })
  const targetKind = getTargetKind(params)
  const watches = startWatches(params, targetKind, view)
  const subscriptions = getScopes(params, targetKind).map(scope =>
    view.register(options.feed.subscribe([scope], view.onChange)),
  )
  return view.start(() => {
    const metrics = getWorstMetricsState(subscriptions.map(subscription => subscription.state()))
    return computeUsage(params, targetKind, watches, metrics, options)
  })
}

function getTargetKind({ ref: { resource } }: Params): TargetKind {
  if (resource.group !== '') return 'workload'
  return (['pod', 'node', 'namespace'] as const).find(name => resource.resource === `${name}s`) ?? 'workload'
}

function getScopes({ ref }: Params, targetKind: TargetKind): readonly Scope[] {
  if (targetKind === 'node')
    return [
      { kind: 'nodes', namespace: '' },
      { kind: 'pods', namespace: '' },
    ]
  return [{ kind: 'pods', namespace: targetKind === 'namespace' ? ref.name : ref.namespace }]
}

interface ObjectWatches {
  readonly pods: KindWatch<PodDetail>
  readonly node: KindWatch<NodeResources> | null
}

function startWatches({ ref, labelSelector }: Params, targetKind: TargetKind, view: LiveView): ObjectWatches {
  const namespace = targetKind === 'namespace' ? ref.name : ref.namespace
  const pods = view.watchKind({
    group: '',
    kind: 'Pod',
    storeFactory: podDetailStoreFactory,
    ...(targetKind === 'node' ? { fieldSelector: `spec.nodeName=${ref.name}` } : { namespace }),
    ...(targetKind === 'pod' ? { fieldSelector: `metadata.name=${ref.name}` } : {}),
    ...(targetKind === 'workload' ? { labelSelector } : {}),
  })
  if (targetKind !== 'node') return { pods, node: null }
  const fieldSelector = `metadata.name=${ref.name}`
  const node = view.watchKind({ group: '', kind: 'Node', storeFactory: nodeStoreFactory, fieldSelector })
  return { pods, node }
}

function computeUsage(
  { ref }: Params,
  targetKind: TargetKind,
  { pods, node }: ObjectWatches,
  metrics: MetricsState,
  { feed }: UsageStreamOptions,
): ObjectUsage {
  const listStatus = pods.getStatus()
  const getHistory = (pod: PodDetail): MetricsHistory | undefined =>
    feed.pods.histories.get(`${pod.namespace}/${pod.name}`)
  const { summaries: podDetails } = pods
  const podTotals = createEmptyTotals()
  for (const pod of podDetails) addPodToTotals(podTotals, pod, getHistory(pod))
  const nodeHistory = targetKind === 'node' ? feed.nodes.histories.get(`/${ref.name}`) : undefined
  const [nodeResources] = node?.summaries ?? []
  const total = toComputeUsage(
    targetKind === 'node' ? (nodeHistory?.latest ?? unsetCpuMemory) : podTotals.used,
    isListComplete(listStatus) ? podTotals.requests : unsetCpuMemory,
    isListComplete(listStatus) ? podTotals.limits : unsetCpuMemory,
  )
  const podHistories = podDetails.map(pod => ({ pod, history: getHistory(pod) }))
  const { from: firstSample, times } = feed.timeline.recent()
  const allHistories = targetKind === 'node' ? [nodeHistory] : podHistories.map(({ history }) => history)
  const isPerContainer = targetKind === 'pod' || targetKind === 'workload'
  const containers = isPerContainer ? sumByContainer(podHistories) : []
  const series = !allHistories.some(Boolean)
    ? []
    : isPerContainer
      ? containers
          .filter(({ type }) => type !== 'init')
          .slice(0, maxSeries)
          .map(({ name }) => buildSeries(name, allHistories, name, firstSample, times.length))
      : [buildSeries(ref.name, allHistories, null, firstSample, times.length)]
  return {
    metrics,
    podSource: listStatus,
    total,
    node: nodeResources === undefined ? null : toNodeUsage(nodeResources, podTotals, nodeHistory, listStatus),
    containers,
    podList: podHistories.slice(0, maxPods).map(({ pod, history }) => toPodUsage(pod, history)),
    totalPods: podDetails.length,
    times,
    series,
  }
}

type PodHistories = readonly { readonly pod: PodDetail; readonly history: MetricsHistory | undefined }[]

/** Sums containers with the same name across all Pods. */
function sumByContainer(podHistories: PodHistories): readonly ContainerResourceUsage[] {
  const containers = new Map<
    string,
    { type: ContainerResourceUsage['type']; used: CpuMemory; requests: CpuMemory; limits: CpuMemory }
  >()
  for (const { pod, history } of podHistories)
    for (const { name, type, requests, limits } of pod.containers) {
      const container = containers.get(name) ?? { type, ...createEmptyTotals() }
      const used = history?.latestOf(name) ?? unsetCpuMemory
      containers.set(name, {
        type: container.type,
        used: addCpuMemory(container.used, used),
        requests: addCpuMemory(container.requests, requests),
        limits: addCpuMemory(container.limits, limits),
      })
    }
  return [...containers].map(([name, { type, used, requests, limits }]) => ({
    name,
    type,
    ...toComputeUsage(used, requests, limits),
  }))
}

/** Sums usage over time for one container, or for all containers if `container` is null. */
function buildSeries(
  name: string,
  histories: readonly (MetricsHistory | undefined)[],
  container: string | null,
  firstSample: number,
  sampleCount: number,
): UsageSeries {
  const cpu: (number | null)[] = []
  const memory: (number | null)[] = []
  for (let sample = firstSample; sample < firstSample + sampleCount; sample++) {
    let total: CpuMemory = unsetCpuMemory
    for (const history of histories) {
      if (history === undefined) continue
      const series = container === null ? null : history.containers.get(container)?.series
      if (series === undefined) continue
      total = addCpuMemory(
        total,
        series === null ? history.at(sample) : { cpu: series.cpuAt(sample), memory: series.memoryAt(sample) },
      )
    }
    cpu.push(total.cpu === null ? null : Math.round(total.cpu * 1000) / 1000)
    memory.push(total.memory)
  }
  return { name, cpu, memory }
}
