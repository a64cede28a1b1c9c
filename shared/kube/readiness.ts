/** Accepts Table cells as a ratio (`2/3`) or as two counts. Returns null for any other format. */
export function isAllReady(ready: string, desired: string): boolean | null {
  const [, readyCount, totalCount] = /^(\d+)\/(\d+)$/.exec(ready) ?? []
  if (readyCount !== undefined && totalCount !== undefined) return Number(readyCount) >= Number(totalCount)
  return /^\d+$/.test(ready) && /^\d+$/.test(desired) ? Number(ready) >= Number(desired) : null
}
