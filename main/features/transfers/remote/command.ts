import { exec } from '#main/cluster/channels/exec.ts'
import type { RemoteProcess } from '#main/cluster/channels/remoteProcess.ts'
import type { ClusterSession } from '#main/cluster/session/index.ts'
import { type AppError, isAppError } from '#shared/errors/index.ts'

export interface Container {
  readonly session: ClusterSession
  readonly namespace: string
  readonly pod: string
  readonly container: string
}

export interface CommandResult {
  readonly code: number
  readonly output: Buffer
  /** Standard error. Only the end is kept if it is long. */
  readonly errors: string
  /** Whether the output exceeded `maxBytes`, which closes the connection. */
  readonly isTruncated: boolean
}

export interface RunOptions {
  readonly signal: AbortSignal
  /** Output limit. Defaults to 64 KB. */
  readonly maxBytes?: number
}

/**
 * Aborting the signal closes the connection.
 * @throws AppError
 */
export function startCommand(
  { session, namespace, pod, container }: Container,
  command: readonly string[],
  { signal, hasInput = false }: { readonly signal: AbortSignal; readonly hasInput?: boolean },
): Promise<RemoteProcess> {
  return exec(session, { namespace, pod, container, command, hasInput, isTty: false }, signal)
}

/**
 * Runs a command to completion.
 * @throws AppError if it cannot start or the connection is lost
 */
export async function runCommand(
  container: Container,
  command: readonly string[],
  options: RunOptions,
): Promise<CommandResult> {
  const { signal, maxBytes = 64 * 1024 } = options
  const process = await startCommand(container, command, { signal })
  try {
    const chunks: Uint8Array[] = []
    let length = 0
    for await (const chunk of process.output) {
      chunks.push(chunk)
      length += chunk.byteLength
      if (length > maxBytes) return { code: 0, output: Buffer.concat(chunks), errors: '', isTruncated: true }
    }
    const { code } = await process.exit
    return { code, output: Buffer.concat(chunks), errors: await readStderr(process), isTruncated: false }
  } finally {
    process.close()
  }
}

/** Returns a finished process's standard error, without blank lines. */
export async function readStderr(process: RemoteProcess): Promise<string> {
  const chunks: Uint8Array[] = []
  for await (const chunk of process.errors) chunks.push(chunk)
  const text = Buffer.concat(chunks).toString('utf8')
  return text
    .split('\n')
    .filter(line => line.trim() !== '')
    .join('\n')
}

/** Whether the command was not found or is not executable. */
export function isCommandUnavailable(error: unknown): error is AppError {
  const reasons = ['CommandNotFound', 'CommandNotRunnable']
  return isAppError(error) && reasons.includes(error.body.reason ?? '')
}
