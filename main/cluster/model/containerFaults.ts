/** Reads container statuses. Source: kubernetes, pkg/kubelet/kubelet_pods.go and pkg/kubelet/images. */

import { at, type KubeObject, listAt, numberAt, textAt, timeAt } from '#shared/kube/index.ts'
import { truncate } from '#shared/text/index.ts'

interface ContainerExit {
  readonly code: number
  readonly reason: string
  readonly finishedAt: number
  /** Null if a timestamp is absent. */
  readonly runMs: number | null
  /** Whether it comes from `lastState`. */
  readonly isPrevious: boolean
}

interface Probe {
  /** As spelled in the kubelet's events. */
  readonly type: 'Liveness' | 'Startup' | 'Readiness'
  readonly failureThreshold: number
  /** The earliest time after the container's start at which the threshold can be reached. */
  readonly minFailureMs: number
}

export interface ContainerFault {
  /** `restarted` is a ready container that has exited repeatedly, possibly long ago. */
  readonly type: 'image' | 'cannotStart' | 'exited' | 'restarted' | 'initializing' | 'notReady'
  readonly name: string
  readonly image: string
  readonly message: string
  readonly restartCount: number
  /** 0 unless the container is running. */
  readonly startedAt: number
  /** How long its probes allow it to take to start. */
  readonly startupMs: number
  readonly exit: ContainerExit | null
  readonly memoryLimit: string
  readonly probes: readonly Probe[]
}

const noFaults: readonly ContainerFault[] = []
const imageReasonPattern =
  /^(ErrImagePull|ImagePullBackOff|InvalidImageName|ErrImageNeverPull|ImageInspectError|RegistryUnavailable|SignatureValidationFailed)$/
/** The node rebooted, or the kubelet removed the container. */
const externalExitPattern = /^(Unknown|ContainerStatusUnknown|RestartingAllContainers)$/

/** @param unreadySince when the Pod stopped being ready */
export function detectContainerFaults(pod: KubeObject, unreadySince: number): readonly ContainerFault[] {
  const phase = textAt(pod, 'status', 'phase')
  if (phase === 'Succeeded') return noFaults
  const faults: ContainerFault[] = []
  for (const isInit of [true, false])
    for (const status of listAt(pod, 'status', isInit ? 'initContainerStatuses' : 'containerStatuses')) {
      if (at(status, 'ready') === true && (numberAt(status, 'restartCount') ?? 0) < 2) continue
      const spec = listAt(pod, 'spec', isInit ? 'initContainers' : 'containers').find(
        item => at(item, 'name') === at(status, 'name'),
      )
      const isSidecar = isInit && at(spec, 'restartPolicy') === 'Always'
      // The kubelet kills the sidecars of a Pod that has ended.
      if (isSidecar && phase === 'Failed') continue
      const type = classify(status, isInit && !isSidecar, unreadySince)
      if (type !== null) faults.push(createFault(type, status, spec))
    }
  return faults.length === 0 ? noFaults : faults
}

function classify(status: unknown, isInit: boolean, unreadySince: number): ContainerFault['type'] | null {
  const exit = readExit(status)
  const isRunning = at(status, 'state', 'running') !== undefined
  const isOwnExit = exit !== null && !externalExitPattern.test(exit.reason)
  if (at(status, 'ready') === true) return isRunning && isOwnExit ? 'restarted' : null
  const reason = textAt(status, 'state', 'waiting', 'reason')
  if (imageReasonPattern.test(reason)) return 'image'
  if (reason.endsWith('Error')) return 'cannotStart'
  // An exit from before the container was last ready does not explain why it is not ready now.
  const isCurrentExit = isOwnExit && !(isRunning && exit.finishedAt < unreadySince - 60_000)
  if (reason === 'CrashLoopBackOff' || (isCurrentExit && (exit.code !== 0 || exit.reason === 'OOMKilled')))
    return /^(StartError|ContainerCannotRun)$/.test(exit?.reason ?? '') ? 'cannotStart' : 'exited'
  if (!isRunning) return null
  return isInit ? 'initializing' : 'notReady'
}

function terminationOf(status: unknown): unknown {
  return at(status, 'state', 'terminated') ?? at(status, 'lastState', 'terminated')
}

function readExit(status: unknown): ContainerExit | null {
  const terminated = terminationOf(status)
  if (terminated === undefined) return null
  const startedAt = timeAt(terminated, 'startedAt')
  const finishedAt = timeAt(terminated, 'finishedAt')
  return {
    code: numberAt(terminated, 'exitCode') ?? 0,
    reason: textAt(terminated, 'reason'),
    finishedAt,
    runMs: startedAt > 0 && finishedAt > 0 ? finishedAt - startedAt : null,
    isPrevious: at(status, 'state', 'terminated') === undefined,
  }
}

function createFault(type: ContainerFault['type'], status: unknown, spec: unknown): ContainerFault {
  const waiting = at(status, 'state', 'waiting')
  const source = waiting && at(waiting, 'reason') !== 'CrashLoopBackOff' ? waiting : terminationOf(status)
  // With this policy, the kubelet copies the last log lines into the message. Logs stay out of reports.
  const mayQuoteLogs =
    source !== waiting &&
    type !== 'cannotStart' &&
    at(spec, 'terminationMessagePolicy') === 'FallbackToLogsOnError'
  return {
    type,
    name: textAt(status, 'name'),
    image: truncate(textAt(spec, 'image') || textAt(status, 'image'), 300),
    message: mayQuoteLogs ? '' : truncate(textAt(source, 'message').trim(), 1000),
    restartCount: numberAt(status, 'restartCount') ?? 0,
    startedAt: timeAt(status, 'state', 'running', 'startedAt'),
    startupMs: Math.max(
      at(status, 'started') === true ? 0 : (readProbe(spec, 'Startup')[0]?.minFailureMs ?? 0),
      1000 * (numberAt(spec, 'readinessProbe', 'initialDelaySeconds') ?? 0),
    ),
    exit: readExit(status),
    memoryLimit: textAt(spec, 'resources', 'limits', 'memory'),
    probes: (['Liveness', 'Startup', 'Readiness'] as const).flatMap(probeType => readProbe(spec, probeType)),
  }
}

function readProbe(container: unknown, type: Probe['type']): readonly Probe[] {
  const probe = at(container, `${type.toLowerCase()}Probe`)
  if (!probe) return []
  const failureThreshold = numberAt(probe, 'failureThreshold') || 3
  const retrySeconds = (failureThreshold - 1) * (numberAt(probe, 'periodSeconds') || 10)
  const minFailureMs = 1000 * ((numberAt(probe, 'initialDelaySeconds') ?? 0) + retrySeconds)
  return [{ type, failureThreshold, minFailureMs }]
}
