import { AppError, isAppError } from '#shared/errors/index.ts'
import type { LocalPlaces } from '../local/paths.ts'
import type { Container } from '../remote/command.ts'
import type { TarError } from '../remote/tarErrors.ts'

/** A copy as it is asked for, and who is told how it gets on. */
export interface Copy {
  readonly container: Container
  /** Absolute, in the container or on this machine; there `~/` stands for the home folder. */
  readonly source: string
  readonly destination: string
  readonly mayOverwrite: boolean
  readonly places: LocalPlaces
  readonly signal: AbortSignal
  readonly progress: Progress
}

export interface Progress {
  /** The paths as they turned out to be. */
  readonly onPaths: (paths: { readonly source?: string; readonly destination?: string }) => void
  readonly onTotal: (bytes: number) => void
  readonly onBytes: (bytes: number) => void
  /** One more file, folder or link was copied. */
  readonly onEntry: () => void
  readonly onRefused: (path: string, why: string) => void
}

/** Does what concerns this machine alone; its errors come in words. @throws AppError */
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

/** A program of the container that ended with a failure. */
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

/** `what` is said of a path of the container. */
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
