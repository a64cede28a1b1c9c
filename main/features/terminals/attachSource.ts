import { setTimeout } from 'node:timers/promises'
import type { ApiClient } from '#main/cluster/api/index.ts'
import { attach } from '#main/cluster/channels/exec.ts'
import { isAppError } from '#shared/errors/index.ts'
import type { TerminalTarget } from '#shared/ipc/index.ts'
import {
  exitCodeOf,
  getRestartCount,
  type Pod,
  readPod,
  requireRunningContainer,
  resolveContainer,
} from './pod.ts'
import type { GetApi, Size, TerminalConnection, TerminalSource } from './terminalSource.ts'

/** Connects to the container's main process, like `kubectl attach`. */
export function createAttachSource(
  getApi: GetApi,
  context: string,
  { namespace, pod, container }: Extract<TerminalTarget, { kind: 'attach' }>,
): TerminalSource {
  return {
    ...{ kind: 'attach', context, namespace, pod, node: '', container, command: [], isTty: false },
    canReopen: () => true,
    connect: async (size, _report, signal) => {
      const api = getApi()
      const livePod = await readPod(api, { namespace, pod }, signal)
      return attachTo(api, livePod, requireRunningContainer(livePod, container), size, signal)
    },
  }
}

/** Attaches using the container's `tty` and `stdin` settings. */
export async function attachTo(
  api: ApiClient,
  pod: Pod,
  name: string,
  { columns, rows }: Size,
  signal: AbortSignal,
): Promise<TerminalConnection> {
  const { tty: isTty, stdin: hasInput } = resolveContainer(pod, name)
  const target = { namespace: pod.metadata.namespace, pod: pod.metadata.name, container: name }
  const process = await attach(api.session, { ...target, hasInput, isTty }, signal)
  if (isTty) {
    // Resizing forces a full-screen program to redraw for the new client.
    process.resize(columns + 1, rows)
    process.resize(columns, rows)
  }
  const restartCount = getRestartCount(pod, name)
  return {
    ...{ process, container: name, command: [], isTty },
    fetchExitCode: () => pollExitCode(api, pod, name, restartCount, signal),
  }
}

/** Kubelets can take a few seconds to report a status change. */
const exitCodeTimeoutMs = 5000
const pollIntervalMs = 250

/** Attach does not return an exit code, so poll the Pod's status for it. */
async function pollExitCode(
  api: ApiClient,
  { metadata: { namespace, name: pod } }: Pod,
  container: string,
  restartCount: number,
  signal: AbortSignal,
): Promise<number | null> {
  for (let waitedMs = 0; waitedMs < exitCodeTimeoutMs; waitedMs += pollIntervalMs) {
    try {
      const code = exitCodeOf(await readPod(api, { namespace, pod }, signal), container, restartCount)
      if (code !== null) return code
    } catch (error) {
      if (isAppError(error)) return null
      throw error
    }
    await setTimeout(pollIntervalMs, undefined, { signal })
  }
  return null
}
