import { AppError } from '#shared/errors/index.ts'

/** docs/reference/limits.md lists these for users. */
export const repositoryLimits = {
  files: 50_000,
  /** Of all files that are read, and separately of all build output. */
  bytes: 100_000_000,
  objects: 50_000,
  builds: 5000,
  /** Of nested kustomizations, and of nested deliveries. */
  depth: 30,
  /** The files that one build loads. A base counts each time that it is included. */
  buildFiles: 20_000,
  buildMemoryMb: 500,
  buildTimeoutMs: 120_000,
} as const

/** @throws AppError, which ends the whole run */
export function checkLimit(limit: 'files' | 'bytes' | 'objects' | 'builds', count: number): void {
  if (count <= repositoryLimits[limit]) return
  throw new AppError({
    kind: 'badConfig',
    reason: 'TooLarge',
    message: `The repository is too large: it has more than ${repositoryLimits[limit].toLocaleString('en')} ${limit}. Select a subfolder.`,
  })
}
