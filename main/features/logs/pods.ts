import { type FactStore, factStores } from '#main/cluster/live/index.ts'
import type { StoreKind } from '#main/cluster/watch/index.ts'
import type { LogSource } from '#shared/ipc/index.ts'
import { isMapping, type KubeObject, stringOf } from '#shared/kube/index.ts'

export interface RunEnd {
  readonly exitCode: number
  readonly reason: string
}

/** The container state needed to follow its log. */
export interface ContainerRecord {
  readonly name: string
  readonly kind: LogSource['kind']
  /** The restart count, or null if the container has not started. */
  readonly run: number | null
  readonly isRunning: boolean
  /** Whether the kubelet restarts the container after it exits. */
  readonly isRestarted: boolean
  /** The current or previous termination. */
  readonly end: RunEnd | null
  /** Why the container is waiting, or empty. */
  readonly waiting: string
}

export interface PodRecord {
  readonly namespace: string
  readonly name: string
  readonly uid: string
  /** Milliseconds since the epoch. */
  readonly created: number
  readonly containers: readonly ContainerRecord[]
}

/** A watch store that keeps only the Pod fields needed to follow logs. */
export const podStores: StoreKind<FactStore<PodRecord>> = factStores('objects', ({ object }) =>
  object === null ? null : podRecord(object),
)

type Fields = Readonly<Record<string, unknown>>

const fieldsOf = (value: unknown): Fields => (isMapping(value) ? value : {})
const listOf = (value: unknown): readonly Fields[] => (Array.isArray(value) ? value.map(fieldsOf) : [])

export function podRecord(pod: KubeObject): PodRecord {
  const { metadata } = pod
  const spec = fieldsOf(pod.spec)
  const status = fieldsOf(pod.status)
  const isOver =
    metadata.deletionTimestamp !== undefined || /^(Succeeded|Failed)$/.test(stringOf(status.phase))
  const policy = isOver ? 'Never' : stringOf(spec.restartPolicy) || 'Always'
  const unscheduled = unscheduledText(status)
  const recordsOf = (
    containers: unknown,
    statuses: unknown,
    kind: LogSource['kind'],
  ): readonly ContainerRecord[] => {
    const found = new Map(listOf(statuses).map(one => [stringOf(one.name), one]))
    return listOf(containers).map(container =>
      containerRecord(container, found.get(stringOf(container.name)) ?? {}, kind, policy, unscheduled),
    )
  }
  return {
    namespace: metadata.namespace ?? '',
    name: metadata.name,
    uid: metadata.uid ?? '',
    created: Date.parse(metadata.creationTimestamp ?? '') || 0,
    containers: [
      ...recordsOf(spec.initContainers, status.initContainerStatuses, 'init'),
      ...recordsOf(spec.containers, status.containerStatuses, 'container'),
      ...recordsOf(spec.ephemeralContainers, status.ephemeralContainerStatuses, 'ephemeral'),
    ].filter(({ name }) => name !== ''),
  }
}

function containerRecord(
  container: Fields,
  status: Fields,
  kind: LogSource['kind'],
  podPolicy: string,
  unscheduled: string,
): ContainerRecord {
  const state = fieldsOf(status.state)
  const lastEnd = endOf(fieldsOf(status.lastState).terminated)
  const end = endOf(state.terminated) ?? lastEnd
  const isRunning = isMapping(state.running)
  const hasBegun = isRunning || end !== null
  const own = stringOf(container.restartPolicy)
  // A sidecar is an init container with `restartPolicy: Always`. Treat it as a regular container.
  const isSidecar = kind === 'init' && own === 'Always'
  return {
    name: stringOf(container.name),
    kind: isSidecar ? 'container' : kind,
    run: hasBegun ? Number(status.restartCount) || 0 : null,
    isRunning,
    isRestarted: kind !== 'ephemeral' && isRestarted(podPolicy, own, kind === 'init' && !isSidecar, end),
    end,
    waiting: waitingText(state.waiting) || (hasBegun ? '' : unscheduled),
  }
}

function isRestarted(podPolicy: string, own: string, isInit: boolean, end: RunEnd | null): boolean {
  if (podPolicy === 'Never' && own === '') return false
  const failed = end !== null && end.exitCode !== 0
  if (isInit) return failed
  return (own || podPolicy) === 'OnFailure' ? failed : (own || podPolicy) === 'Always'
}

function endOf(value: unknown): RunEnd | null {
  if (!isMapping(value)) return null
  return { exitCode: Number(value.exitCode) || 0, reason: stringOf(value.reason) }
}

function waitingText(value: unknown): string {
  if (!isMapping(value)) return ''
  return [stringOf(value.reason), stringOf(value.message)].filter(text => text !== '').join(': ')
}

function unscheduledText(status: Fields): string {
  const condition = listOf(status.conditions).find(({ type }) => type === 'PodScheduled')
  if (condition === undefined || condition.status !== 'False') return ''
  return `the Pod is not scheduled: ${stringOf(condition.message) || stringOf(condition.reason)}`
}
