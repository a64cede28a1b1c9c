import { totalmem } from 'node:os'

/**
 * The bytes that a snapshot may use: half of the machine's or the container's memory. Free memory is no
 * measure, because macOS does not count reclaimable pages and often reports about 100 MB.
 */
export function memoryShare(): number {
  return Math.min(totalmem(), process.constrainedMemory() || Number.POSITIVE_INFINITY) / 2
}
