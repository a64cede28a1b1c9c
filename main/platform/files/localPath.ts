import path from 'node:path'
import { appError } from '#shared/errors/index.ts'

/**
 * Normalizes an absolute path, expanding a leading `~`.
 * @throws AppError `invalid` if the path is relative
 */
export function resolveLocalPath(input: string, home: string): string {
  const expanded = input.replace(/^~(?=[/\\]|$)/, () => home)
  if (path.isAbsolute(expanded) && !expanded.includes('\0')) return path.normalize(expanded)
  throw appError('invalid', `“${input}” is not an absolute path. Start it with / or ~/.`)
}
