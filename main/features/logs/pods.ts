import { defineSummaryStore, type SummaryStore } from '#main/cluster/live/index.ts'
import type { StoreFactory } from '#main/cluster/watch/index.ts'
import type { LogSource } from '#shared/ipc/index.ts'
import { type Fields, fieldsOf, isMapping, type KubeObject, objectsAt, stringOf } from '#shared/kube/index.ts'

export interface Termination {
  readonly exitCode: number
  readonly reason: string
}

/** The container state needed to follow its log. */
export interface ContainerRecord {
  readonly name: string
  readonly kind: LogSource['kind']
  /** Null if the container has not started. */
  readonly restartCount: number | null
  readonly isRunning: boolean
  /** Whether the kubelet restarts the container after it exits. */
  readonly willRestart: boolean
  /** The current or previous termination. */
  readonly termination: Termination | null
  /** Why the container is waiting, or empty. */
  readonly waitingReason: string
}

export interface PodRecord {
  readonly namespace: string
  readonly name: string
  readonly uid: string
  /** Milliseconds since the epoch. */
  readonly createdAt: number
  readonly containers: readonly ContainerRecord[]
}

/** A watch store that keeps only the Pod fields needed to follow logs. */
export const podStoreFactory: StoreFactory<SummaryStore<PodRecord>> = defineSummaryStore(
  'objects',
  ({ object }) => (object === null ? null : toPodRecord(object)),
)

export function toPodRecord(pod: KubeObject): PodRecord {
  const { metadata } = pod
  const spec = fieldsOf(pod.spec)
  const status = fieldsOf(pod.status)
  const isFinished =
    metadata.deletionTimestamp !== undefined || /^(Succeeded|Failed)$/.test(stringOf(status.phase))
  const policy = isFinished ? 'Never' : stringOf(spec.restartPolicy) || 'Always'
  const pendingReason = formatUnscheduledReason(status)
  const toRecords = (
    containers: unknown,
    statuses: unknown,
    kind: LogSource['kind'],
  ): readonly ContainerRecord[] => {
    const statusByName = new Map(objectsAt(statuses).map(entry => [stringOf(entry.name), entry]))
    return objectsAt(containers).map(container => {
      const containerStatus = statusByName.get(stringOf(container.name)) ?? {}
      return toContainerRecord(container, containerStatus, kind, policy, pendingReason)
    })
  }
  return {
    namespace: metadata.namespace ?? '',
    name: metadata.name,
    uid: metadata.uid ?? '',
    createdAt: Date.parse(metadata.creationTimestamp ?? '') || 0,
    containers: [
      ...toRecords(spec.initContainers, status.initContainerStatuses, 'init'),
      ...toRecords(spec.containers, status.containerStatuses, 'container'),
      ...toRecords(spec.ephemeralContainers, status.ephemeralContainerStatuses, 'ephemeral'),
    ].filter(({ name }) => name !== ''),
  }
}

function toContainerRecord(
  container: Fields,
  status: Fields,
  kind: LogSource['kind'],
  podPolicy: string,
  pendingReason: string,
): ContainerRecord {
  const state = fieldsOf(status.state)
  const lastTermination = parseTermination(fieldsOf(status.lastState).terminated)
  const termination = parseTermination(state.terminated) ?? lastTermination
  const isRunning = isMapping(state.running)
  const hasStarted = isRunning || termination !== null
  const containerPolicy = stringOf(container.restartPolicy)
  // A sidecar is an init container with `restartPolicy: Always`. Treat it as a regular container.
  const isSidecar = kind === 'init' && containerPolicy === 'Always'
  const isInit = kind === 'init' && !isSidecar
  return {
    name: stringOf(container.name),
    kind: isSidecar ? 'container' : kind,
    restartCount: hasStarted ? Number(status.restartCount) || 0 : null,
    isRunning,
    willRestart: kind !== 'ephemeral' && willRestart(podPolicy, containerPolicy, isInit, termination),
    termination,
    waitingReason: formatWaitingReason(state.waiting) || (hasStarted ? '' : pendingReason),
  }
}

function willRestart(
  podPolicy: string,
  containerPolicy: string,
  isInit: boolean,
  termination: Termination | null,
): boolean {
  if (podPolicy === 'Never' && containerPolicy === '') return false
  const hasFailed = termination !== null && termination.exitCode !== 0
  if (isInit) return hasFailed
  const policy = containerPolicy || podPolicy
  return policy === 'OnFailure' ? hasFailed : policy === 'Always'
}

function parseTermination(value: unknown): Termination | null {
  if (!isMapping(value)) return null
  return { exitCode: Number(value.exitCode) || 0, reason: stringOf(value.reason) }
}

function formatWaitingReason(value: unknown): string {
  if (!isMapping(value)) return ''
  return [stringOf(value.reason), stringOf(value.message)].filter(text => text !== '').join(': ')
}

function formatUnscheduledReason(status: Fields): string {
  const condition = objectsAt(status.conditions).find(({ type }) => type === 'PodScheduled')
  if (condition === undefined || condition.status !== 'False') return ''
  return `the Pod is not scheduled: ${stringOf(condition.message) || stringOf(condition.reason)}`
}
