import { ComputedState, KindWatch, type KindWatchOptions } from '#main/cluster/live/index.ts'
import type {
  ContainerResourceUsage,
  Contract,
  MetricsState,
  ObjectUsage,
  ParamsOf,
  UsageSeries,
} from '#shared/ipc/index.ts'
import { worstMetricsState } from './cluster.ts'
import type { Scope } from './metricsFeed.ts'
import type { MetricsHistory } from './metricsStore.ts'
import { addNullable, type CpuMemory, unsetCpuMemory } from './quantities.ts'
import { type NodeResources, nodeResourceStores, type PodDetail, podDetailStores } from './resources.ts'
import type { UsageSetup } from './rows.ts'
import { addToTally, emptyTally, isListComplete, toNodeUsage, toPodUsage, toUsageValues } from './tallies.ts'

const debounceMs = 1000
const maxPods = 500
const maxChartLines = 12

type Params = ParamsOf<Contract['usage.object']>
type Subject = 'pod' | 'workload' | 'node' | 'namespace'

/** Streams the usage of one object and its Pods. */
export function watchObjectUsage(params: Params, setup: UsageSetup): ComputedState<ObjectUsage> {
  const { api, watches, clock, feed, notify } = setup
  const onChange = (): void => state.invalidate()
  const subject = subjectOf(params)
  const objectWatches = startWatches(params, subject, { api, watches, onChange })
  const subscriptions = getScopes(params, subject).map(scope => feed.subscribe([scope], onChange))
  const unsubscribe = api.discovery.subscribe(() => {
    for (const watch of objectWatches.all) watch.syncDiscovery()
    onChange()
  })
  const compute = (): ObjectUsage =>
    computeUsage(
      params,
      subject,
      objectWatches,
      worstMetricsState(subscriptions.map(subscription => subscription.state())),
      setup,
    )
  const release = (): void => {
    unsubscribe()
    for (const resource of [...objectWatches.all, ...subscriptions]) resource.close()
  }
  const state = new ComputedState({ clock, notify, compute, release, debounceMs })
  state.invalidate()
  return state
}

function subjectOf({ ref: { resource } }: Params): Subject {
  if (resource.group !== '') return 'workload'
  const { resource: name } = resource
  return name === 'pods'
    ? 'pod'
    : name === 'nodes'
      ? 'node'
      : name === 'namespaces'
        ? 'namespace'
        : 'workload'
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
  readonly all: readonly Pick<KindWatch<unknown>, 'syncDiscovery' | 'close'>[]
}

function startWatches(
  { ref, labelSelector }: Params,
  subject: Subject,
  options: KindWatchOptions,
): ObjectWatches {
  const core = (kind: string) => ({ group: '', kind })
  const namespace = subject === 'namespace' ? ref.name : ref.namespace
  const pods = new KindWatch(options, {
    ...core('Pod'),
    stores: podDetailStores,
    ...(subject === 'node' ? { fieldSelector: `spec.nodeName=${ref.name}` } : { namespace }),
    ...(subject === 'pod' ? { fieldSelector: `metadata.name=${ref.name}` } : {}),
    ...(subject === 'workload' ? { labelSelector } : {}),
  })
  const node =
    subject === 'node'
      ? new KindWatch(options, {
          ...core('Node'),
          stores: nodeResourceStores,
          fieldSelector: `metadata.name=${ref.name}`,
        })
      : null
  return { pods, node, all: node ? [pods, node] : [pods] }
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
  const hasAny = (histories: readonly (MetricsHistory | undefined)[]): boolean =>
    histories.some(history => history !== undefined)
  const allHistories = subject === 'node' ? [nodeHistory] : list.map(({ history }) => history)
  const isPerContainer = subject === 'pod' || subject === 'workload'
  const containers = isPerContainer ? sumByContainer(list) : []
  const lines = !hasAny(allHistories)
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
    series: lines,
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
      const container = containers.get(name) ?? {
        type,
        used: unsetCpuMemory,
        requests: unsetCpuMemory,
        limits: unsetCpuMemory,
      }
      const used = history?.latestOf(name) ?? unsetCpuMemory
      containers.set(name, {
        type: container.type,
        used: sum(container.used, used),
        requests: sum(container.requests, requests),
        limits: sum(container.limits, limits),
      })
    }
  return [...containers].map(([name, { type, used, requests, limits }]) => ({
    name,
    type,
    ...toUsageValues(used, requests, limits),
  }))
}

const sum = (a: CpuMemory, b: CpuMemory): CpuMemory => ({
  cpu: addNullable(a.cpu, b.cpu),
  memory: addNullable(a.memory, b.memory),
})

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
      total = sum(
        total,
        series === null ? history.at(tick) : { cpu: series.cpuAt(tick), memory: series.memoryAt(tick) },
      )
    }
    cpu.push(total.cpu === null ? null : Math.round(total.cpu * 1000) / 1000)
    memory.push(total.memory)
  }
  return { name, cpu, memory }
}
