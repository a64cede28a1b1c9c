/** A set of integers, as sorted bounds: each pair is a start and an exclusive end. Used for ports and addresses. */
export type Ranges = readonly bigint[]

function combine(a: Ranges, b: Ranges, keep: (inA: boolean, inB: boolean) => boolean): Ranges {
  const result: bigint[] = []
  let [i, j] = [0, 0]
  for (;;) {
    const [nextA, nextB] = [a[i], b[j]]
    const bound = nextA === undefined || (nextB !== undefined && nextB < nextA) ? nextB : nextA
    if (bound === undefined) return result
    if (nextA === bound) i++
    if (nextB === bound) j++
    if (keep(i % 2 === 1, j % 2 === 1) !== (result.length % 2 === 1)) result.push(bound)
  }
}

/** Whether all of `a` is below `b`. Lets `overlaps` skip the intersection in the common case. */
const endsBefore = (a: Ranges, b: Ranges): boolean => (a.at(-1) ?? 0n) <= (b[0] ?? 0n)

export const union = (a: Ranges, b: Ranges): Ranges => combine(a, b, (x, y) => x || y)
export const intersect = (a: Ranges, b: Ranges): Ranges => combine(a, b, (x, y) => x && y)
export const subtract = (a: Ranges, b: Ranges): Ranges => combine(a, b, (x, y) => x && !y)
export const unionAll = (sets: readonly Ranges[]): Ranges => sets.reduce(union, [])
export const overlaps = (a: Ranges, b: Ranges): boolean =>
  !endsBefore(a, b) && !endsBefore(b, a) && intersect(a, b).length > 0
export const covers = (a: Ranges, b: Ranges): boolean => subtract(b, a).length === 0

/** The start and exclusive end of each range. */
export function pairsOf(ranges: Ranges): readonly (readonly [bigint, bigint])[] {
  return ranges.flatMap((start, index) =>
    index % 2 === 0 ? [[start, ranges[index + 1] ?? start] as const] : [],
  )
}
