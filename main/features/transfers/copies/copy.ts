import { AppError, isAppError } from '#shared/errors/index.ts'
import type { LocalPaths } from '../local/paths.ts'
import type { ContainerTarget } from '../remote/command.ts'
import { parseTarErrors } from '../remote/tarErrors.ts'

export interface CopyRequest {
  readonly container: ContainerTarget
  /** An absolute container or local path. Local paths may start with `~/`. */
  readonly source: string
  readonly destination: string
  readonly overwrite: boolean
  readonly localPaths: LocalPaths
  readonly signal: AbortSignal
  readonly progress: ProgressCallbacks
}

export interface ProgressCallbacks {
  /** Reports the resolved paths. */
  readonly onPaths: (paths: { readonly source?: string; readonly destination?: string }) => void
  readonly onTotal: (bytes: number) => void
  readonly onBytes: (bytes: number) => void
  /** Called for each copied file, folder or link. */
  readonly onEntry: () => void
  readonly onSkipped: (path: string, reason: string) => void
}

/** Converts local file system errors to AppErrors. */
export async function wrapLocalErrors<T>(work: () => Promise<T>): Promise<T> {
  try {
    return await work()
  } catch (error) {
    throw toLocalError(error)
  }
}

export function toLocalError(error: unknown): unknown {
  const { code } = error as NodeJS.ErrnoException
  if (isAppError(error) || code === undefined) return error
  const kind = code === 'EACCES' || code === 'EPERM' ? 'denied' : 'badConfig'
  const message = `Local file error: ${messagesByCode[code] ?? `${(error as Error).message}.`}`
  return new AppError({ kind, message }, { cause: error })
}

const messagesByCode: Readonly<Record<string, string>> = {
  ENOSPC: 'the disk is full.',
  EDQUOT: 'disk quota exceeded.',
  EROFS: 'the file system is read-only.',
  EACCES: 'permission denied.',
  EPERM: 'permission denied.',
  ENOENT: 'a file or folder no longer exists.',
}

/** Builds the error for a command that failed in the container. */
export function commandError(
  { container }: CopyRequest,
  action: string,
  exitCode: number,
  stderr: string,
): AppError {
  const errors = parseTarErrors(stderr)
  const isFull = errors.some(({ reason }) => /no space left/i.test(reason))
  const isDenied = errors.some(({ reason }) => /permission denied|read-only file system/i.test(reason))
  const reason = isFull
    ? "The container's disk is full."
    : isDenied
      ? "Permission denied for the container's user."
      : `The command exited with code ${exitCode}.`
  return new AppError({
    kind: isDenied ? 'denied' : 'serverFault',
    context: container.session.context,
    resource: `pod ${container.pod} in namespace ${container.namespace}`,
    message: `${action} in container ${container.container} failed. ${reason}`,
    causes: errors.slice(0, 8).map(({ path, reason }) => (path === '' ? reason : `${path}: ${reason}`)),
  })
}

export function invalidPathError({ container }: CopyRequest, path: string, problem: string): AppError {
  const message = `“${path}” in container ${container.container} ${problem}.`
  return new AppError({ kind: 'invalid', context: container.session.context, message })
}

export function remoteExistsError(request: CopyRequest, path: string): AppError {
  const { body } = invalidPathError(request, path, 'already exists. Choose another name, or overwrite it')
  return new AppError({ ...body, kind: 'conflict', reason: 'AlreadyExists' })
}

export function remoteTypeMismatchError(request: CopyRequest, path: string): AppError {
  const problem = 'already exists, and a file and a folder cannot overwrite each other'
  const { body } = invalidPathError(request, path, problem)
  return new AppError({ ...body, kind: 'conflict' })
}
