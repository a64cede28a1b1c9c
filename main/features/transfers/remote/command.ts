import { readUpTo } from '#main/cluster/api/index.ts'
import { exec } from '#main/cluster/channels/exec.ts'
import type { RemoteProcess } from '#main/cluster/channels/remoteProcess.ts'
import type { ClusterSession } from '#main/cluster/session/index.ts'
import { AppError, isAppError } from '#shared/errors/index.ts'
import type { ContainerRef } from '#shared/kube/index.ts'

export interface ContainerTarget extends ContainerRef {
  readonly session: ClusterSession
}

export interface CommandResult {
  readonly code: number
  readonly stdout: Buffer
  /** Only the end is kept if it is long. */
  readonly stderr: string
  /** Whether the output exceeded `maxBytes`, which closes the connection. */
  readonly isTruncated: boolean
}

export interface RunOptions {
  readonly signal: AbortSignal
  /** Output limit. Defaults to 64 KB. */
  readonly maxBytes?: number
}

/**
 * Starts a command in a container. Aborting the signal closes the connection.
 * @throws AppError
 */
export function startCommand(
  { session, namespace, pod, container }: ContainerTarget,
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
  container: ContainerTarget,
  command: readonly string[],
  options: RunOptions,
): Promise<CommandResult> {
  const { signal, maxBytes = 64 * 1024 } = options
  const process = await startCommand(container, command, { signal })
  try {
    const stdout = await readUpTo(process.output, maxBytes)
    if (stdout.length > maxBytes) return { code: 0, stdout, stderr: '', isTruncated: true }
    const { code } = await process.exit
    return { code, stdout, stderr: await readStderr(process), isTruncated: false }
  } finally {
    process.close()
  }
}

/** Returns a finished process's standard error, without blank lines. */
export async function readStderr(process: RemoteProcess): Promise<string> {
  const text = (await readUpTo(process.errors, Infinity)).toString('utf8')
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

export function noShellError({ session, pod, container }: ContainerTarget, action: string): AppError {
  return new AppError({
    kind: 'invalid',
    reason: 'NoShell',
    context: session.context,
    message: `Container ${container} of Pod ${pod} has no shell (sh), which is required to ${action}. Use a debug container instead, and find the files under /proc/1/root.`,
  })
}

export function noTarError({ session, pod, container }: ContainerTarget): AppError {
  return new AppError({
    kind: 'invalid',
    reason: 'NoTar',
    context: session.context,
    message: `Container ${container} of Pod ${pod} has no tar command, so only single files can be copied. To copy a folder, use a debug container and find the folder under /proc/1/root.`,
  })
}
