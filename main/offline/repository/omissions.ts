import type { FilePosition } from '#shared/printing/results.ts'
import type { OmissionCode } from './types.ts'

/** Stops one build, or a part of it. The other builds continue. */
export class BuildError extends Error {
  readonly code: OmissionCode
  readonly position: FilePosition | undefined

  constructor(code: OmissionCode, message: string, position?: FilePosition) {
    super(message)
    this.code = code
    this.position = position
  }
}

/** Returns the fallback for a file that cannot be read. Its build reports the error. */
export function orElse<T>(fallback: T, read: () => T): T {
  try {
    return read()
  } catch (error) {
    if (error instanceof BuildError) return fallback
    throw error
  }
}
