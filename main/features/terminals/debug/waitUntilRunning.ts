import type { ApiClient } from '#main/cluster/api/index.ts'
import { type Clock, pause } from '#shared/async/index.ts'
import { AppError, type AppErrorBody } from '#shared/errors/index.ts'
import { describeWaiting, getContainerState, type Pod, type PodRef, readPod } from '../pod.ts'

/** Long enough to pull an image of several hundred megabytes. */
const timeoutMs = 120_000
const pollIntervalMs = 400

/** Waiting reasons that mean the container will not start without a change. */
const fatalReasons = new Set([
  'ImagePullBackOff',
  'InvalidImageName',
  'ErrImageNeverPull',
  'CreateContainerConfigError',
  'CreateContainerError',
  'RunContainerError',
  'CrashLoopBackOff',
])

interface WaitOptions {
  readonly api: ApiClient
  readonly ref: PodRef
  readonly container: string
  readonly clock: Clock
  readonly onProgress: (progress: string) => void
  readonly signal: AbortSignal
}

/**
 * Waits up to two minutes for a container to run.
 * @throws AppError with the kubelet's reason if it cannot start, or `ContainerEnded` if it has exited
 */
export async function waitUntilRunning(options: WaitOptions): Promise<Pod> {
  const { api, ref, container, clock, onProgress, signal } = options
  const deadline = clock.elapsed() + timeoutMs
  let lastMessage = ''
  for (;;) {
    const pod = await readPod(api, ref, signal)
    const fatalError = findFatalError(pod, container)
    if (fatalError !== null) throw new AppError(fatalError)
    const { running, waiting = { reason: '', message: '' } } = getContainerState(pod, container)
    if (running !== undefined) return pod
    const { message, causes } = describeWaiting(`Container ${container} of Pod ${ref.pod}`, waiting)
    if (message !== lastMessage) onProgress(message)
    lastMessage = message
    if (clock.elapsed() > deadline) throw new AppError(timeoutError(message, causes))
    await pause(clock, pollIntervalMs, signal)
    signal.throwIfAborted()
  }
}

function findFatalError(pod: Pod, container: string): AppErrorBody | null {
  const description = `Container ${container} of Pod ${pod.metadata.name}`
  const { waiting, terminated } = getContainerState(pod, container)
  if (terminated !== undefined) {
    const message = `${description} exited with code ${terminated.exitCode} before the terminal connected.`
    return { kind: 'gone', reason: 'ContainerEnded', message, ...causesOf(terminated.message) }
  }
  if (waiting !== undefined && fatalReasons.has(waiting.reason)) {
    const message = `${description} cannot start: ${waiting.reason}.`
    return { kind: 'invalid', reason: waiting.reason, message, ...causesOf(waiting.message) }
  }
  if (pod.status.phase !== 'Failed') return null
  const { reason, message } = pod.status
  const suffix = reason === '' ? '' : `: ${reason}`
  return {
    kind: 'invalid',
    reason: 'PodFailed',
    message: `Pod ${pod.metadata.name} has failed${suffix}.`,
    ...causesOf(message),
  }
}

function causesOf(message: string): Pick<AppErrorBody, 'causes'> {
  return message === '' ? {} : { causes: [message] }
}

function timeoutError(message: string, causes: readonly string[] | undefined): AppErrorBody {
  return {
    kind: 'unreachable',
    reason: 'NotStarted',
    message: `${message} Timed out after 2 minutes.`,
    ...(causes === undefined ? {} : { causes }),
  }
}
