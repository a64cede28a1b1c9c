import type { GroupShape } from './geometry.ts'

const maxRows = 5
const maxColumns = 3

/**
 * Wraps the leaves of one parent into several columns, so that an Ingress with many backends is not a tall strip.
 * Returns the leaves to the left of each wrapped leaf.
 */
export function wrapLeaves(edges: GroupShape['edges']): ReadonlyMap<string, readonly string[]> {
  const ends = Map.groupBy(edges.flat(), id => id)
  const toLeaves = edges.filter(([, to]) => ends.get(to)?.length === 1)
  const wrapped = new Map<string, readonly string[]>()
  for (const siblings of Map.groupBy(toLeaves, ([from]) => from).values()) {
    const leaves = siblings.map(([, to]) => to)
    const columns = Math.min(maxColumns, Math.ceil(leaves.length / maxRows))
    for (const [index, id] of leaves.entries())
      if (index % columns > 0) wrapped.set(id, leaves.slice(index - (index % columns), index))
  }
  return wrapped
}
