import { resourcePath } from '#main/cluster/api/index.ts'
import type { ClusterSession } from '#main/cluster/session/index.ts'
import { isAppError } from '#shared/errors/index.ts'
import type { ContainerRef } from '#shared/kube/index.ts'
import { type ProcessTarget, toProcessError } from './outcome.ts'
import { protocols, type RemoteProcess, SocketProcess } from './remoteProcess.ts'

export interface ExecRequest extends ContainerRef {
  readonly command: readonly string[]
  readonly hasInput: boolean
  readonly isTty: boolean
  /** Initial terminal size. If omitted, no size is sent until `resize` is called. */
  readonly size?: { readonly columns: number; readonly rows: number }
}

const pods = { group: '', version: 'v1', resource: 'pods' }

/**
 * Runs a command in a running container. Aborting `signal` closes the connection at any time.
 * @throws AppError if the command cannot start; errors reported after connecting reject `process.exit`
 */
export function exec(
  session: ClusterSession,
  request: ExecRequest,
  signal?: AbortSignal,
): Promise<RemoteProcess> {
  return openProcess(session, 'exec', request, signal)
}

/**
 * Attaches to the container's main process until `signal` aborts.
 * @throws AppError
 */
export function attach(
  session: ClusterSession,
  request: Omit<ExecRequest, 'command'>,
  signal?: AbortSignal,
): Promise<RemoteProcess> {
  return openProcess(session, 'attach', { ...request, command: [] }, signal)
}

async function openProcess(
  session: ClusterSession,
  subresource: 'exec' | 'attach',
  request: ExecRequest,
  signal: AbortSignal | undefined,
): Promise<RemoteProcess> {
  const { namespace, pod, container, hasInput, isTty, size } = request
  const program = request.command[0] ?? ''
  const target: ProcessTarget = { context: session.context, namespace, pod, container, program }
  const action = subresource === 'exec' ? `run ${program} in` : 'attach to'
  try {
    const socket = await session.connect({
      path: resourcePath(pods, { namespace, name: pod, subresource }),
      query: [
        ['container', container],
        ['stdin', String(hasInput)],
        ['stdout', 'true'],
        // A TTY has a single output stream, and the server rejects requests for both.
        ['stderr', String(!isTty)],
        ['tty', String(isTty)],
        ...request.command.map(arg => ['command', arg] as const),
      ],
      protocols,
      purpose: `${action} container ${container} of pod ${pod} in namespace ${namespace}`,
      ...(signal === undefined ? {} : { signal }),
    })
    const process = new SocketProcess(socket, hasInput, target)
    const close = (): void => process.close()
    signal?.addEventListener('abort', close, { once: true })
    void socket.closed.then(() => signal?.removeEventListener('abort', close))
    if (signal?.aborted) close()
    if (size !== undefined) process.resize(size.columns, size.rows)
    return process
  } catch (error) {
    const isHttpError = isAppError(error) && error.body.status !== undefined
    throw isHttpError ? toProcessError(error.body, target) : error
  }
}
