import { formatAge } from '#shared/kube/index.ts'

/** An age in kubectl's format. A timestamp in the future, caused by clock skew, gives a negative age. */
export function formatDuration(milliseconds: number): string {
  return milliseconds <= -2000 ? `-${formatAge(-milliseconds)}` : formatAge(milliseconds)
}
