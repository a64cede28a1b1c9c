import type { LiveView } from '#main/cluster/live/index.ts'
import { errorMessage } from '#shared/errors/index.ts'
import type {
  ClusterTimeline,
  Contract,
  ParamsOf,
  StreamSource,
  TimelineChange,
  TimeSpan,
} from '#shared/ipc/index.ts'
import { toRef } from '#shared/kube/index.ts'
import type { RecordedChange } from './files.ts'
import { keyOf } from './objects.ts'
import { type ClusterChanges, readCluster } from './readCluster.ts'
import type { Recorder } from './recorder.ts'
import { type Cluster, toServerTime } from './requests.ts'

interface Query extends Cluster, ParamsOf<Contract['timeline.changes']> {
  readonly getRecorder: () => Recorder | undefined
  readonly getSnapshotTime: (context: string) => number | null
}

const maxChanges = 2000
/** Times in objects have no fractions of a second, so ties are common. */
const typeOrder = { replaced: -1, created: 0, updated: 1, deleted: 2 }

/** Reads the cluster once, and again on each update. Recorded changes are added as they are found. */
export function watchTimeline(view: LiveView, query: Query): StreamSource<unknown, ClusterTimeline> {
  const { api, objects, runJob } = query
  const namespaces = query.namespace ? [query.namespace] : (query.namespaces ?? [])
  const getEnd = (): number => query.until ?? query.getSnapshotTime(api.context) ?? toServerTime(query)
  let controller = new AbortController()
  let from = getEnd() - query.durationMs
  let readAt = 0
  let isReading = true
  let cluster: ClusterChanges = { changes: [], incomplete: [] }
  const read = async ({ signal }: AbortController): Promise<void> => {
    from = Math.max(1, getEnd() - query.durationMs)
    readAt = query.clock.now()
    const result = await readCluster(query, { from, namespaces, signal }).catch(errorMessage)
    if (signal.aborted) return
    cluster = typeof result === 'string' ? { changes: [], incomplete: [result] } : result
    isReading = false
    view.onChange()
  }
  const restart = (): void => {
    controller.abort()
    controller = new AbortController()
    readAt = 0
    isReading = true
  }
  const isSelected = ({ object, related = [] }: TimelineChange): boolean =>
    (namespaces.length === 0 || namespaces.includes(object.namespace)) &&
    [object, ...related].some(item => objects?.includes(keyOf(item)) ?? true)
  view.register({ close: restart })
  return view.start(async (): Promise<ClusterTimeline> => {
    const discovery = api.discovery.get()
    if (readAt === 0 && discovery.readAt > 0) void read(controller)
    // Without discovery, there is nothing to wait for.
    const discoveryError = discovery.readAt === 0 ? discovery.failures[0]?.error : undefined
    const recorder = query.getRecorder()
    const isLoading = discoveryError === undefined && (isReading || recorder?.isLoading === true)
    const to = getEnd()
    const { snapshotError } = api.session.state.get()
    const incomplete = cluster.incomplete.concat(recorder?.incomplete ?? [], snapshotError?.message ?? [])
    if (discoveryError) incomplete.push(`API discovery failed. ${discoveryError.message}`)
    const onError = (error: unknown): undefined => {
      if (recorder?.incomplete.length === 0) incomplete.push(errorMessage(error))
    }
    const { folder, span } = recorder ?? {}
    const stored = folder ? await runJob('readRecorded', folder, from).catch(onError) : undefined
    const recorded = (stored?.changes ?? []).map(change => toChange(query, change)).reverse()
    const recordedWrites = new Set(recorded.map(identifyWrite))
    const others = cluster.changes.filter(change => !recordedWrites.has(identifyWrite(change)))
    const replaced = findReplaced(recorded)
    const orderOf = (change: TimelineChange): number =>
      typeOrder[replaced.has(change) ? 'replaced' : change.type]
    const changes = [...recorded, ...others]
      .filter(change => (change.earliest ?? change.time) <= to && isSelected(change))
      .sort((a, b) => b.time - a.time || orderOf(b) - orderOf(a))
    if (changes.splice(maxChanges).length > 0)
      incomplete.push(`Only the newest ${maxChanges} changes are listed.`)
    const gaps = findGaps([...(stored?.watched ?? []), { from: span?.from ?? to, to }], { from, to })
    return { from, to, readAt, isLoading, changes, gaps, incomplete }
  }, restart)
}

function toChange({ api }: Cluster, { group, kind, key, ...change }: RecordedChange): TimelineChange {
  const [namespace = '', name = ''] = key.split('/')
  const info = api.findKind(group, kind)
  const ref = info && change.type !== 'deleted' ? toRef(info, namespace, name) : null
  return { ...change, source: 'recording', object: { group, kind, namespace, name, ref } }
}

/** The deletions after which the object was created again. `recorded` is newest first. */
function findReplaced(recorded: readonly TimelineChange[]): ReadonlySet<TimelineChange> {
  const byObject = Map.groupBy(recorded, ({ object }) => keyOf(object))
  return new Set(
    [...byObject.values()].flatMap(changes => changes.slice(1)).filter(({ type }) => type === 'deleted'),
  )
}

function identifyWrite({ object, time, type, manager }: TimelineChange): string {
  return `${keyOf(object)} ${time} ${type === 'created' ? type : manager}`
}

/** The parts of `range` that no span covers, newest first. The last span must end with `range`. */
function findGaps(watched: readonly TimeSpan[], range: TimeSpan): readonly TimeSpan[] {
  const gaps: TimeSpan[] = []
  let { from } = range
  for (const span of watched.toSorted((a, b) => a.from - b.from)) {
    if (Math.min(span.from, range.to) > from) gaps.unshift({ from, to: Math.min(span.from, range.to) })
    from = Math.max(from, span.to)
  }
  return gaps
}
