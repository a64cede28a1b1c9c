import { AppError, isAppError } from '#shared/errors/index.ts'
import type { LocalPlaces } from '../local/paths.ts'
import type { Container } from '../remote/command.ts'
import type { TarError } from '../remote/tarErrors.ts'

export interface Copy {
  readonly container: Container
  /** An absolute container or local path. Local paths may start with `~/`. */
  readonly source: string
  readonly destination: string
  readonly mayOverwrite: boolean
  readonly places: LocalPlaces
  readonly signal: AbortSignal
  readonly progress: Progress
}

export interface Progress {
  /** Reports the resolved paths. */
  readonly onPaths: (paths: { readonly source?: string; readonly destination?: string }) => void
  readonly onTotal: (bytes: number) => void
  readonly onBytes: (bytes: number) => void
  /** Called for each copied file, folder or link. */
  readonly onEntry: () => void
  readonly onRefused: (path: string, why: string) => void
}

/** Converts local file system errors to AppErrors. */
export async function onThisMachine<T>(work: () => Promise<T>): Promise<T> {
  try {
    return await work()
  } catch (error) {
    throw localFailure(error)
  }
}

export function localFailure(error: unknown): unknown {
  const { code } = error as NodeJS.ErrnoException
  if (isAppError(error) || code === undefined) return error
  const kind = code === 'EACCES' || code === 'EPERM' ? 'denied' : 'badConfig'
  const message = `Local file error: ${words[code] ?? `${(error as Error).message}.`}`
  return new AppError({ kind, message }, { cause: error })
}

const words: Readonly<Record<string, string>> = {
  ENOSPC: 'the disk is full.',
  EDQUOT: 'disk quota exceeded.',
  EROFS: 'the file system is read-only.',
  EACCES: 'permission denied.',
  EPERM: 'permission denied.',
  ENOENT: 'a file or folder no longer exists.',
}

/** Builds the error for a command that failed in the container. */
export function remoteFailure(
  { container }: Pick<Copy, 'container'>,
  doing: string,
  { code, errors }: { readonly code: number; readonly errors: readonly TarError[] },
): AppError {
  const isFull = errors.some(({ why }) => /no space left/i.test(why))
  const isDenied = errors.some(({ why }) => /permission denied|read-only file system/i.test(why))
  const why = isFull
    ? "The container's disk is full."
    : isDenied
      ? "Permission denied for the container's user."
      : `The command exited with code ${code}.`
  return new AppError({
    kind: isDenied ? 'denied' : 'serverFault',
    context: container.session.context,
    resource: `pod ${container.pod} in namespace ${container.namespace}`,
    message: `${doing} in container ${container.container} failed. ${why}`,
    causes: errors.slice(0, 8).map(({ path, why: said }) => (path === '' ? said : `${path}: ${said}`)),
  })
}

export function wrongPath({ container }: Pick<Copy, 'container'>, path: string, what: string): AppError {
  return new AppError({
    kind: 'invalid',
    context: container.session.context,
    message: `“${path}” in container ${container.container} ${what}.`,
  })
}

export function alreadyInContainer(copy: Pick<Copy, 'container'>, path: string): AppError {
  const { body } = wrongPath(copy, path, 'already exists. Choose another name, or overwrite it')
  return new AppError({ ...body, kind: 'conflict', reason: 'AlreadyExists' })
}

export function otherKindInContainer(copy: Pick<Copy, 'container'>, path: string): AppError {
  const { body } = wrongPath(
    copy,
    path,
    'already exists, and a file and a folder cannot overwrite each other',
  )
  return new AppError({ ...body, kind: 'conflict' })
}
