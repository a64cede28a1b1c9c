import path from 'node:path'
import { AppError } from '#shared/errors/index.ts'

/**
 * Normalizes an absolute path, expanding a leading `~`.
 * @throws AppError `invalid` if the path is relative
 */
export function localPath(written: string, home: string): string {
  const expanded = written.replace(/^~(?=[/\\]|$)/, () => home)
  if (path.isAbsolute(expanded) && !expanded.includes('\0')) return path.normalize(expanded)
  throw new AppError({
    kind: 'invalid',
    message: `“${written}” is not an absolute path. Start it with / or ~/.`,
  })
}
