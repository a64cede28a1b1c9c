import { formatAge, type KubeObject } from '#shared/kube/index.ts'

/** Returns `<unknown>` for a missing timestamp, like the API server. */
export function ageCell(timestamp: unknown, now: number): string {
  const time = typeof timestamp === 'string' ? Date.parse(timestamp) : Number.NaN
  return Number.isNaN(time) ? '<unknown>' : formatAge(now - time)
}

export const objectAge = (object: KubeObject, now: number): string =>
  ageCell(object.metadata.creationTimestamp, now)
