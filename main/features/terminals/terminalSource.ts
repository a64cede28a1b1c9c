import type { ApiClient } from '#main/cluster/api/index.ts'
import type { RemoteProcess } from '#main/cluster/channels/remoteProcess.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { Terminal } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

/** @throws AppError `notOpen` if the context is closed */
export type GetApi = () => ApiClient

export interface Size {
  readonly columns: number
  readonly rows: number
}

export interface TerminalConnection {
  readonly process: RemoteProcess
  readonly container: string
  /** Empty when attached to the container's main process. */
  readonly command: readonly string[]
  readonly isTty: boolean
  /** Set if the connection does not report an exit code. Resolves with null if it is unavailable. */
  readonly fetchExitCode?: () => Promise<number | null>
}

/** Describes a terminal's target and connects to it, initially and on each reopen. */
export interface TerminalSource extends Pick<Terminal, 'kind' | 'namespace' | 'pod' | 'node'> {
  readonly context: ContextId
  /** Initial values, which the connection can override. */
  readonly container: string
  readonly command: readonly string[]
  readonly isTty: boolean
  /** @param error why the terminal ended, or null if the process exited */
  readonly canReopen: (error: AppErrorBody | null) => boolean
  /** @throws AppError */
  connect(
    size: Size,
    onProgress: (progress: string) => void,
    signal: AbortSignal,
  ): Promise<TerminalConnection>
}
