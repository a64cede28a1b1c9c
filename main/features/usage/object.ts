import { type KindWatch, LiveView } from '#main/cluster/live/index.ts'
import type {
  ContainerResourceUsage,
  Contract,
  MetricsState,
  ObjectUsage,
  OpenState,
  ParamsOf,
  UsageSeries,
} from '#shared/ipc/index.ts'
import { worstMetricsState } from './cluster.ts'
import type { Scope } from './metricsFeed.ts'
import type { MetricsHistory } from './metricsStore.ts'
import { addCpuMemory, type CpuMemory, unsetCpuMemory } from './quantities.ts'
import { type NodeResources, nodeResourceStores, type PodDetail, podDetailStores } from './resources.ts'
import type { UsageSetup } from './rows.ts'
import { addToTally, emptyTally, isListComplete, toNodeUsage, toPodUsage, toUsageValues } from './tallies.ts'

const debounceMs = 1000
const maxPods = 500
const maxChartLines = 12

type Params = ParamsOf<Contract['usage.object']>
type Subject = 'pod' | 'workload' | 'node' | 'namespace'

/** Streams the usage of one object and its Pods. */
export function watchObjectUsage(params: Params, setup: UsageSetup): OpenState<unknown, ObjectUsage> {
  const view = new LiveView({ ...setup, debounceMs, isLazy: true })
  const subject = subjectOf(params)
  const watches = startWatches(params, subject, view)
  const feeds = getScopes(params, subject).map(scope =>
    view.register(setup.feed.subscribe([scope], view.onChange)),
  )
  return view.start(() =>
    computeUsage(params, subject, watches, worstMetricsState(feeds.map(feed => feed.state())), setup),
  )
}

function subjectOf({ ref: { resource } }: Params): Subject {
  if (resource.group !== '') return 'workload'
  return (['pod', 'node', 'namespace'] as const).find(name => resource.resource === `${name}s`) ?? 'workload'
}

function getScopes({ ref }: Params, subject: Subject): readonly Scope[] {
  if (subject === 'node')
    return [
      { kind: 'nodes', namespace: '' },
      { kind: 'pods', namespace: '' },
    ]
  return [{ kind: 'pods', namespace: subject === 'namespace' ? ref.name : ref.namespace }]
}

interface ObjectWatches {
  readonly pods: KindWatch<PodDetail>
  readonly node: KindWatch<NodeResources> | null
}

function startWatches({ ref, labelSelector }: Params, subject: Subject, view: LiveView): ObjectWatches {
  const core = (kind: string) => ({ group: '', kind })
  const namespace = subject === 'namespace' ? ref.name : ref.namespace
  const pods = view.watchKind({
    ...core('Pod'),
    stores: podDetailStores,
    ...(subject === 'node' ? { fieldSelector: `spec.nodeName=${ref.name}` } : { namespace }),
    ...(subject === 'pod' ? { fieldSelector: `metadata.name=${ref.name}` } : {}),
    ...(subject === 'workload' ? { labelSelector } : {}),
  })
  const node =
    subject === 'node'
      ? view.watchKind({
          ...core('Node'),
          stores: nodeResourceStores,
          fieldSelector: `metadata.name=${ref.name}`,
        })
      : null
  return { pods, node }
}

function computeUsage(
  { ref }: Params,
  subject: Subject,
  { pods, node }: ObjectWatches,
  metrics: MetricsState,
  { feed }: UsageSetup,
): ObjectUsage {
  const source = pods.source()
  const getHistory = (pod: PodDetail): MetricsHistory | undefined =>
    feed.pods.items.get(`${pod.namespace}/${pod.name}`)
  const { facts } = pods
  const tally = emptyTally()
  for (const pod of facts) addToTally(tally, pod, getHistory(pod))
  const nodeHistory = subject === 'node' ? feed.nodes.items.get(`/${ref.name}`) : undefined
  const [nodeResources] = node?.facts ?? []
  const total = toUsageValues(
    subject === 'node' ? (nodeHistory?.latest ?? unsetCpuMemory) : tally.used,
    isListComplete(source) ? tally.requests : unsetCpuMemory,
    isListComplete(source) ? tally.limits : unsetCpuMemory,
  )
  const list = facts.map(pod => ({ pod, history: getHistory(pod) }))
  const { from, times } = feed.timeline.recent()
  const allHistories = subject === 'node' ? [nodeHistory] : list.map(({ history }) => history)
  const isPerContainer = subject === 'pod' || subject === 'workload'
  const containers = isPerContainer ? sumByContainer(list) : []
  const lines = !allHistories.some(Boolean)
    ? []
    : isPerContainer
      ? containers
          .filter(({ type }) => type !== 'init')
          .slice(0, maxChartLines)
          .map(({ name }) => buildChartLine(name, allHistories, name, from, times.length))
      : [buildChartLine(ref.name, allHistories, null, from, times.length)]
  return {
    metrics,
    pods: source,
    total,
    node: nodeResources === undefined ? null : toNodeUsage(nodeResources, tally, nodeHistory, source),
    containers,
    podList: list.slice(0, maxPods).map(({ pod, history }) => toPodUsage(pod, history)),
    totalPods: facts.length,
    times,
    lines,
  }
}

type PodHistories = readonly { readonly pod: PodDetail; readonly history: MetricsHistory | undefined }[]

/** Sums containers with the same name across all Pods. */
function sumByContainer(list: PodHistories): readonly ContainerResourceUsage[] {
  const containers = new Map<
    string,
    { type: ContainerResourceUsage['type']; used: CpuMemory; requests: CpuMemory; limits: CpuMemory }
  >()
  for (const { pod, history } of list)
    for (const { name, type, requests, limits } of pod.containers) {
      const container = containers.get(name) ?? { type, ...emptyTally() }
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
    ...toUsageValues(used, requests, limits),
  }))
}

/** Sums usage over time for one container, or for all containers if `container` is null. */
function buildChartLine(
  name: string,
  histories: readonly (MetricsHistory | undefined)[],
  container: string | null,
  from: number,
  length: number,
): UsageSeries {
  const cpu: (number | null)[] = []
  const memory: (number | null)[] = []
  for (let tick = from; tick < from + length; tick++) {
    let total: CpuMemory = unsetCpuMemory
    for (const history of histories) {
      if (history === undefined) continue
      const series = container === null ? null : history.containers.get(container)?.series
      if (series === undefined) continue
      total = addCpuMemory(
        total,
        series === null ? history.at(tick) : { cpu: series.cpuAt(tick), memory: series.memoryAt(tick) },
      )
    }
    cpu.push(total.cpu === null ? null : Math.round(total.cpu * 1000) / 1000)
    memory.push(total.memory)
  }
  return { name, cpu, memory }
}
