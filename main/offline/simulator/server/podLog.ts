import { once } from 'node:events'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { type Fields, fieldsOf, isMapping, type KubeObject, objectsAt } from '#shared/kube/index.ts'
import { quoteGo } from '#shared/text/index.ts'
import { readCount, readFlag } from './query.ts'
import { badRequest, StatusError } from './status.ts'

export interface LogRequest {
  readonly pod: KubeObject
  readonly container: string
  readonly isPrevious: boolean
  /** Null for all lines. */
  readonly tailLines: number | null
  /** Milliseconds since the epoch; null for no bound. */
  readonly since: number | null
  readonly timestamps: boolean
  readonly follow: boolean
  /** Aborted when the client disconnects. */
  readonly signal: AbortSignal
}

export interface PodLogs {
  /**
   * Yields chunks, which may split lines.
   * @throws StatusError if there is no log
   */
  read(request: LogRequest): AsyncIterable<string | Uint8Array>
}

/**
 * Handles `GET pods/log` with the real server's error messages. Sources: kubernetes,
 * pkg/registry/core/pod/strategy.go and pkg/kubelet/kubelet_pods.go.
 */
export async function sendPodLog(
  logs: PodLogs,
  pod: KubeObject,
  query: URLSearchParams,
  request: IncomingMessage,
  response: ServerResponse,
  now: number,
): Promise<void> {
  const limits = parseLogLimits(query, pod, now)
  const container = selectContainer(pod, query.get('container') ?? '')
  const isPrevious = readFlag(query, 'previous')
  assertHasLog(pod, container, isPrevious)
  const disconnected = new AbortController()
  response.once('close', () => disconnected.abort())
  const chunks = logs.read({
    pod,
    container,
    isPrevious,
    tailLines: limits.tailLines,
    since: limits.since,
    timestamps: readFlag(query, 'timestamps'),
    follow: readFlag(query, 'follow'),
    signal: disconnected.signal,
  })
  const iterator = chunks[Symbol.asyncIterator]()
  // Read the first chunk before sending headers, because the reader may throw.
  let next = await iterator.next()
  response.writeHead(200, { 'content-type': 'text/plain', date: new Date(now).toUTCString() })
  if (request.method === 'HEAD') response.end()
  else response.flushHeaders()
  let remainingBytes = limits.limitBytes ?? Number.POSITIVE_INFINITY
  while (next.done !== true && remainingBytes > 0 && !disconnected.signal.aborted) {
    const bytes = Buffer.from(next.value).subarray(0, remainingBytes)
    remainingBytes -= bytes.length
    if (!response.write(bytes))
      await once(response, 'drain', { signal: disconnected.signal }).catch(() => undefined)
    next = await iterator.next()
  }
  await iterator.return?.()
  response.end()
}

interface LogLimits extends Pick<LogRequest, 'tailLines' | 'since'> {
  readonly limitBytes: number | null
}

/** @throws StatusError 400 for malformed options, or 422 for invalid ones */
function parseLogLimits(query: URLSearchParams, pod: KubeObject, now: number): LogLimits {
  const tailLines = readCount(query, 'tailLines')
  const limitBytes = readCount(query, 'limitBytes')
  const sinceSeconds = readCount(query, 'sinceSeconds')
  const sinceTime = query.get('sinceTime') ?? ''
  // The API server truncates the time to whole seconds.
  const sinceTimeMs = sinceTime === '' ? null : Math.floor(Date.parse(sinceTime) / 1000) * 1000
  if (Number.isNaN(sinceTimeMs)) throw badRequest(`parsing time ${quoteGo(sinceTime)}: not an RFC 3339 time`)
  if (limitBytes === 0)
    throw invalidOptionError(pod, 'limitBytes', 'Invalid value: 0: must be greater than 0')
  if (sinceSeconds === 0)
    throw invalidOptionError(pod, 'sinceSeconds', 'Invalid value: 0: must be greater than 0')
  if (sinceSeconds !== null && sinceTimeMs !== null)
    throw invalidOptionError(
      pod,
      '',
      'Forbidden: at most one of `sinceTime` or `sinceSeconds` may be specified',
    )
  return { tailLines, limitBytes, since: sinceSeconds === null ? sinceTimeMs : now - sinceSeconds * 1000 }
}

function invalidOptionError({ metadata }: KubeObject, field: string, message: string): StatusError {
  const fieldPath = field === '' ? '<nil>' : field
  const summary = `PodLogOptions.core ${quoteGo(metadata.name)} is invalid: ${fieldPath}: ${message}`
  const details = { name: metadata.name, kind: 'PodLogOptions', causes: [{ message, field: fieldPath }] }
  return new StatusError(422, 'Invalid', summary, { details })
}

const containerNames = (value: unknown): readonly string[] =>
  objectsAt(value).map(({ name }) => String(name ?? ''))

function selectContainer({ metadata, spec }: KubeObject, requested: string): string {
  const { containers, initContainers, ephemeralContainers } = fieldsOf(spec)
  const names = containerNames(containers)
  const initNames = containerNames(initContainers)
  if (requested === '') {
    const [firstName] = names
    if (names.length === 1 && firstName !== undefined) return firstName
    const containerHint = names.length === 0 ? '' : `, choose one of: [${names.join(' ')}]`
    const initHint = initNames.length === 0 ? '' : ` or one of the init containers: [${initNames.join(' ')}]`
    throw badRequest(`a container name must be specified for pod ${metadata.name}${containerHint}${initHint}`)
  }
  if ([...names, ...initNames, ...containerNames(ephemeralContainers)].includes(requested)) return requested
  throw badRequest(`container ${requested} is not valid for pod ${metadata.name}`)
}

/** Finds the status of a regular, init or ephemeral container. */
export function containerStatusOf({ status }: KubeObject, container: string): Fields {
  const { containerStatuses, initContainerStatuses, ephemeralContainerStatuses } = fieldsOf(status)
  const statuses = [containerStatuses, initContainerStatuses, ephemeralContainerStatuses].flatMap(list =>
    objectsAt(list),
  )
  return statuses.find(({ name }) => name === container) ?? {}
}

/** @throws StatusError 400 if the container has not started, or has no previous run when one is requested */
function assertHasLog(pod: KubeObject, container: string, isPrevious: boolean): void {
  const status = containerStatusOf(pod, container)
  const { running, terminated, waiting } = fieldsOf(status.state)
  const hasPreviousRun = isMapping(fieldsOf(status.lastState).terminated)
  const containerLabel = `container ${quoteGo(container)} in pod ${quoteGo(pod.metadata.name)}`
  if (isPrevious) {
    if (!hasPreviousRun) throw badRequest(`previous terminated ${containerLabel} not found`)
  } else if (!isMapping(running) && !isMapping(terminated) && !hasPreviousRun && isMapping(waiting))
    throw badRequest(
      `${containerLabel} is waiting to start: ${describeWaitingReason(String(waiting.reason ?? ''))}`,
    )
}

function describeWaitingReason(reason: string): string {
  if (reason === 'ErrImagePull') return "image can't be pulled"
  return reason === 'ImagePullBackOff' ? 'trying and failing to pull image' : reason
}
