import type { AppErrorBody } from '#shared/errors/index.ts'
import type { ContainerRef } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import type { Termination } from './pods.ts'

export type LogFailure =
  /** A transient error. */
  | { readonly type: 'retryable'; readonly error: AppErrorBody }
  /** The container has not started. */
  | { readonly type: 'waiting'; readonly error: AppErrorBody }
  | { readonly type: 'fatal'; readonly error: AppErrorBody }

/** Decides whether a failed log request can be retried, and clarifies its message. */
export function classifyLogError(error: AppErrorBody, ref: ContainerRef): LogFailure {
  const { message, kind } = error
  if (/waiting to start|no logs yet/.test(message))
    return { type: 'waiting', error: parseWaitingError(error, ref) }
  if (/previous terminated container .* not found/.test(message))
    return { type: 'fatal', error: { ...error, message: noPreviousLogMessage(ref), causes: [message] } }
  if (kind === 'unreachable' || kind === 'throttled' || kind === 'loginNeeded')
    return { type: 'retryable', error }
  if (kind === 'serverFault') return { type: 'retryable', error: explainKubeletError(error, ref) }
  return { type: 'fatal', error }
}

function parseWaitingError(error: AppErrorBody, ref: ContainerRef): AppErrorBody {
  const [, detail = ''] = /waiting to start: (.+)$/s.exec(error.message) ?? []
  return waitingError(ref, detail, error)
}

export function waitingError(
  ref: ContainerRef,
  detail: string,
  error: Partial<AppErrorBody> = {},
): AppErrorBody {
  const { pod, container } = ref
  const reason = detail === '' ? '' : `: ${detail}`
  return {
    ...error,
    kind: 'invalid',
    message: `Container ${container} of Pod ${pod} has not started${reason}.`.replace(/\.\.$/, '.'),
  }
}

function noPreviousLogMessage({ pod, container }: ContainerRef): string {
  return `No previous logs for container ${container} in Pod ${pod}. The container has not restarted, or the node removed the log.`
}

const networkErrorPattern =
  /dial tcp|connection refused|i\/o timeout|no route to host|x509|tls:|deadline exceeded|EOF/

function explainKubeletError(error: AppErrorBody, { pod }: ContainerRef): AppErrorBody {
  if (!/containerLogs|kubelet|:10250/.test(error.message) || !networkErrorPattern.test(error.message))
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
const inlineErrorPattern =
  /^(?:unable to retrieve container logs for |failed to try resolving symlinks in path |failed to open log file |failed to watch |rpc error: code = |Error response from daemon: |failed to create fsnotify watcher)/

/** Returns a message if the line is a kubelet error rather than container output. */
export function describeInlineError(line: string, { pod, container }: ContainerRef): string | null {
  if (!inlineErrorPattern.test(line)) return null
  const excerpt = line.slice(0, 300)
  if (/fsnotify/.test(line))
    return `Cannot follow the log of container ${container} in Pod ${pod}: the node is out of inotify watches. Kubelet message: ${excerpt}`
  return `The log of container ${container} in Pod ${pod} was removed or rotated on the node. Kubelet message: ${excerpt}`
}

export function describeTermination(termination: Termination | null): string {
  if (termination === null) return 'exited'
  const reason = termination.reason === '' || termination.reason === 'Error' ? '' : ` (${termination.reason})`
  return termination.exitCode === 0 ? `exited${reason}` : `exited with code ${termination.exitCode}${reason}`
}

/** @param missedInstances container instances that started and ended while the connection was down */
export function restartMessage(
  { container }: ContainerRef,
  termination: Termination | null,
  missedInstances: number,
): string {
  const message = `Container ${container} ${describeTermination(termination)} and restarted.`
  if (missedInstances <= 0) return message
  return `${message} Logs from ${pluralize(missedInstances, 'intermediate container instance')} are missing.`
}

export const gapMessage =
  'Log lines may be missing: the log was rotated or removed while the connection was down.'

export function podDeletedMessage({ pod }: ContainerRef): string {
  return `Pod ${pod} was deleted while the connection was down. Its last lines may be missing.`
}
