/** Accepts Table cells as a ratio (`2/3`) or as two counts. Returns null for any other format. */
export function isAllReady(ready: string, desired: string): boolean | null {
  const [, have, wanted] = /^(\d+)\/(\d+)$/.exec(ready) ?? []
  if (have !== undefined && wanted !== undefined) return Number(have) >= Number(wanted)
  return /^\d+$/.test(ready) && /^\d+$/.test(desired) ? Number(ready) >= Number(desired) : null
}
