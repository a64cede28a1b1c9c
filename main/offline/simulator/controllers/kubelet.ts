import { createHash } from 'node:crypto'
import { at, fieldsOf, findCondition, type KubeObject, listAt } from '#shared/kube/index.ts'
import { formatTimestamp } from '../lifecycle/deletion.ts'
import type { Change, StoredResource } from '../store/index.ts'
import { toInteger, toText } from '../tables/index.ts'
import {
  type ControllerClient,
  controllerOf,
  isPodFinished,
  isTerminating,
  resourceTypes,
} from './controllerClient.ts'
import { chooseNode } from './scheduler.ts'

/** Caps the grace period, since simulated Pods have no processes to wait for. */
export const maxTerminationMs = 2000
/** Time from scheduling until a Pod is ready. */
const startupMs = 1000
/** Time from start until a Job's Pod succeeds. */
const jobDurationMs = 4000
const schedulingRetryMs = 2000

/**
 * Simulates the scheduler and kubelets: schedules and starts new Pods, completes Job Pods, and finishes
 * deletions. Preexisting Pods keep their initial state.
 */
export class Kubelet {
  readonly #cluster: ControllerClient
  /** New and terminating Pods, keyed by UID. */
  readonly #pods = new Map<string, KubeObject>()

  constructor(cluster: ControllerClient) {
    this.#cluster = cluster
  }

  onChange({ group, resource }: StoredResource, { type, object }: Change): void {
    if (group !== '' || resource !== 'pods') return
    const uid = object.metadata.uid ?? ''
    if (type === 'DELETED') this.#pods.delete(uid)
    else if (this.#pods.has(uid) || isTerminating(object) || (type === 'ADDED' && isNew(object)))
      this.#pods.set(uid, object)
  }

  /** Returns the milliseconds until the next run is needed, or null if there is no timed work. */
  run(): number | null {
    let nextDelayMs: number | null = null
    for (const [uid, tracked] of this.#pods) {
      const pod = this.#cluster.getLatest(resourceTypes.pods, tracked)
      const delayMs = pod === null ? null : this.#advance(pod)
      if (pod === null || (delayMs === null && isSettled(pod))) this.#pods.delete(uid)
      if (delayMs !== null) nextDelayMs = Math.min(nextDelayMs ?? delayMs, delayMs)
    }
    return nextDelayMs
  }

  /** Returns the milliseconds until the Pod's next transition, or null if there is none. */
  #advance(pod: KubeObject): number | null {
    if (isTerminating(pod)) return this.#terminate(pod)
    if (isPodFinished(pod)) return null
    if (toText(at(pod, 'spec', 'nodeName')) === '')
      return usesDefaultScheduler(pod) ? this.#schedule(pod) : null
    const { now } = this.#cluster
    const startedAt = Date.parse(toText(at(pod, 'status', 'startTime')))
    if (Number.isNaN(startedAt)) {
      this.#cluster.setStatus(resourceTypes.pods, pod, {
        startTime: formatTimestamp(now),
        containerStatuses: buildContainerStatuses(pod, { waiting: { reason: 'ContainerCreating' } }, false),
      })
      return startupMs
    }
    if (toText(at(pod, 'status', 'phase')) === 'Pending') {
      if (now - startedAt < startupMs) return startupMs - (now - startedAt)
      this.#cluster.setStatus(resourceTypes.pods, pod, buildRunningStatus(pod, now))
    }
    if (controllerOf(pod)?.kind !== 'Job') return null
    if (now - startedAt < jobDurationMs) return jobDurationMs - (now - startedAt)
    this.#cluster.setStatus(resourceTypes.pods, pod, buildSucceededStatus(pod, now))
    return null
  }

  #schedule(pod: KubeObject): number | null {
    const cluster = this.#cluster
    const result = chooseNode(cluster, pod)
    const isScheduled = 'node' in result
    const condition = {
      type: 'PodScheduled',
      status: isScheduled ? 'True' : 'False',
      lastProbeTime: null,
      lastTransitionTime:
        lastTransitionTimeIfUnchanged(pod, 'PodScheduled', isScheduled) ?? cluster.timestamp,
      ...(isScheduled ? {} : { reason: 'Unschedulable', message: result.reason }),
    }
    const status = { ...fieldsOf(pod.status), conditions: [...getNonSchedulingConditions(pod), condition] }
    const spec = { ...fieldsOf(pod.spec), ...(isScheduled ? { nodeName: result.node } : {}) }
    const wasReported = listAt(pod, 'status', 'conditions').length > 0
    cluster.update(resourceTypes.pods, { ...pod, spec, status })
    const { namespace, name } = pod.metadata
    if (isScheduled) {
      const message = `Successfully assigned ${namespace}/${name} to ${result.node}`
      cluster.recordEvent(pod, 'Scheduled', message, 'default-scheduler')
    } else if (!wasReported)
      cluster.recordEvent(pod, 'FailedScheduling', result.reason, 'default-scheduler', 'Warning')
    return isScheduled ? 0 : schedulingRetryMs
  }

  #terminate(pod: KubeObject): number | null {
    const cluster = this.#cluster
    const graceMs = toInteger(at(pod, 'metadata', 'deletionGracePeriodSeconds')) * 1000
    const requestedAt = Date.parse(pod.metadata.deletionTimestamp ?? '') - graceMs
    const delayMs = requestedAt + Math.min(graceMs, maxTerminationMs) - cluster.now
    if (delayMs > 0) return delayMs
    if (graceMs > 0) {
      const metadata = { ...pod.metadata, deletionGracePeriodSeconds: 0 }
      cluster.update(resourceTypes.pods, { ...pod, metadata })
    }
    return null
  }
}

const isSettled = (pod: KubeObject): boolean =>
  !isTerminating(pod) && toText(at(pod, 'spec', 'nodeName')) !== ''

const isNew = (pod: KubeObject): boolean =>
  at(pod, 'status', 'phase') === undefined ||
  (at(pod, 'status', 'phase') === 'Pending' && at(pod, 'status', 'containerStatuses') === undefined)

/** Pods that name another scheduler are left for it to bind. */
const usesDefaultScheduler = (pod: KubeObject): boolean =>
  toText(at(pod, 'spec', 'schedulerName'), 'default-scheduler') === 'default-scheduler'

const getNonSchedulingConditions = (pod: KubeObject): readonly unknown[] =>
  listAt(pod, 'status', 'conditions').filter(item => at(item, 'type') !== 'PodScheduled')

function lastTransitionTimeIfUnchanged(pod: KubeObject, type: string, isTrue: boolean): unknown {
  const existing = findCondition(pod, type)
  return at(existing, 'status') === (isTrue ? 'True' : 'False')
    ? at(existing, 'lastTransitionTime')
    : undefined
}

const hash = (...parts: readonly unknown[]): string =>
  createHash('sha256').update(parts.join('|')).digest('hex')

function buildContainerStatuses(pod: KubeObject, state: object, isReady: boolean) {
  return listAt(pod, 'spec', 'containers').map(container => {
    const [name, image] = [toText(at(container, 'name')), toText(at(container, 'image'))]
    const status = { name, image, ready: isReady, started: isReady, restartCount: 0, state, lastState: {} }
    if ('waiting' in state) return { ...status, imageID: '' }
    const imageID = `${image.split(':')[0]}@sha256:${hash(image)}`
    return { ...status, imageID, containerID: `containerd://${hash(pod.metadata.uid, name)}` }
  })
}

function buildConditions(pod: KubeObject, isReady: boolean, now: string): readonly object[] {
  const types = ['PodReadyToStartContainers', 'Initialized', 'Ready', 'ContainersReady', 'PodScheduled']
  return types.map(type => {
    const isTrue = isReady || !type.endsWith('Ready')
    return {
      type,
      status: isTrue ? 'True' : 'False',
      lastProbeTime: null,
      lastTransitionTime: lastTransitionTimeIfUnchanged(pod, type, isTrue) ?? now,
      ...(isTrue ? {} : { reason: 'PodCompleted' }),
    }
  })
}

function buildRunningStatus(pod: KubeObject, now: number): object {
  const bytes = [2, 4].map(offset => Number.parseInt(hash(pod.metadata.uid).slice(offset, offset + 2), 16))
  const address = `10.244.${(bytes[0] ?? 0) % 3}.${2 + ((bytes[1] ?? 0) % 250)}`
  return {
    phase: 'Running',
    conditions: buildConditions(pod, true, formatTimestamp(now)),
    podIP: address,
    podIPs: [{ ip: address }],
    containerStatuses: buildContainerStatuses(pod, { running: { startedAt: formatTimestamp(now) } }, true),
  }
}

function buildSucceededStatus(pod: KubeObject, now: number): object {
  const startedAt = toText(at(pod, 'status', 'startTime'))
  const terminated = { exitCode: 0, reason: 'Completed', startedAt, finishedAt: formatTimestamp(now) }
  return {
    phase: 'Succeeded',
    conditions: buildConditions(pod, false, formatTimestamp(now)),
    containerStatuses: buildContainerStatuses(pod, { terminated }, false),
  }
}
