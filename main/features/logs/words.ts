import type { AppErrorBody } from '#shared/errors/index.ts'
import { counted } from '#shared/text/index.ts'
import type { RunEnd } from './pods.ts'

export interface SourcePlace {
  readonly namespace: string
  readonly pod: string
  readonly container: string
}

export type Refusal =
  /** A transient error. */
  | { readonly type: 'later'; readonly error: AppErrorBody }
  /** The container has not started. */
  | { readonly type: 'waiting'; readonly error: AppErrorBody }
  | { readonly type: 'never'; readonly error: AppErrorBody }

/** Decides whether a failed log request can be retried, and clarifies its message. */
export function refusalOf(error: AppErrorBody, place: SourcePlace): Refusal {
  const { message, kind } = error
  if (/waiting to start|no logs yet/.test(message))
    return { type: 'waiting', error: waitingFor(error, place) }
  if (/previous terminated container .* not found/.test(message))
    return { type: 'never', error: { ...error, message: noPrevious(place), causes: [message] } }
  if (kind === 'unreachable' || kind === 'throttled' || kind === 'loginNeeded')
    return { type: 'later', error }
  if (kind === 'serverFault') return { type: 'later', error: kubeletFault(error, place) }
  return { type: 'never', error }
}

function waitingFor(error: AppErrorBody, place: SourcePlace): AppErrorBody {
  const [, why = ''] = /waiting to start: (.+)$/s.exec(error.message) ?? []
  return waitingError(place, why, error)
}

export function waitingError(
  place: SourcePlace,
  why: string,
  error: Partial<AppErrorBody> = {},
): AppErrorBody {
  const { pod, container } = place
  const reason = why === '' ? '' : `: ${why}`
  return {
    ...error,
    kind: 'invalid',
    message: `Container ${container} of Pod ${pod} has not started${reason}.`.replace(/\.\.$/, '.'),
  }
}

function noPrevious({ pod, container }: SourcePlace): string {
  return `No previous logs for container ${container} in Pod ${pod}. The container has not restarted, or the node removed the log.`
}

const unreachableKubelet =
  /dial tcp|connection refused|i\/o timeout|no route to host|x509|tls:|deadline exceeded|EOF/

function kubeletFault(error: AppErrorBody, { pod }: SourcePlace): AppErrorBody {
  if (!/containerLogs|kubelet|:10250/.test(error.message) || !unreachableKubelet.test(error.message))
    return error
  return {
    ...error,
    message: `The API server cannot reach the kubelet on the node of Pod ${pod} to read its logs. Retrying.`,
    causes: [error.message],
  }
}

/**
 * Errors that a kubelet or runtime sends as the log body with status 200. Source: kubernetes,
 * pkg/kubelet/kuberuntime and kubelet_pods.go.
 */
const inPlaceOfLog =
  /^(?:unable to retrieve container logs for |failed to try resolving symlinks in path |failed to open log file |failed to watch |rpc error: code = |Error response from daemon: |failed to create fsnotify watcher)/

/** Returns a message if the line is a kubelet error rather than container output. */
export function troubleText(line: string, { pod, container }: SourcePlace): string | null {
  if (!inPlaceOfLog.test(line)) return null
  const said = line.slice(0, 300)
  if (/fsnotify/.test(line))
    return `Cannot follow the log of container ${container} in Pod ${pod}: the node is out of inotify watches. Kubelet message: ${said}`
  return `The log of container ${container} in Pod ${pod} was removed or rotated on the node. Kubelet message: ${said}`
}

export function endWords(end: RunEnd | null): string {
  if (end === null) return 'exited'
  const reason = end.reason === '' || end.reason === 'Error' ? '' : ` (${end.reason})`
  return end.exitCode === 0 ? `exited${reason}` : `exited with code ${end.exitCode}${reason}`
}

/** @param missedRuns runs that started and ended while the connection was down */
export function restartText({ container }: SourcePlace, end: RunEnd | null, unseen: number): string {
  const told = `Container ${container} ${endWords(end)} and restarted.`
  if (unseen <= 0) return told
  return `${told} Logs from ${counted(unseen, 'intermediate container instance')} are missing.`
}

export const gapText =
  'Log lines may be missing: the log was rotated or removed while the connection was down.'

export function goneText({ pod }: SourcePlace): string {
  return `Pod ${pod} was deleted while the connection was down. Its last lines may be missing.`
}
