import { totalmem } from 'node:os'
import type { AppErrorBody } from '#shared/errors/index.ts'

/**
 * Returns the bytes available to a snapshot: half of the machine's or container's memory. Free memory is
 * unreliable, because macOS excludes reclaimable pages and often reports about 100 MB.
 */
export function getMemoryLimit(): number {
  return Math.min(totalmem(), process.constrainedMemory() || Number.POSITIVE_INFINITY) / 2
}

export function outOfMemoryError(name: string): AppErrorBody {
  return {
    kind: 'badConfig',
    message: `Not enough memory to open the snapshot ${name}. Open a subfolder or fewer files.`,
  }
}
