import type { SearchHit } from '#shared/ipc/index.ts'
import { type ContextId, compareNames } from '#shared/kube/index.ts'
import type { EntryGroup } from './kinds.ts'
import { slicer } from './list.ts'
import type { ObjectEntry } from './protobuf.ts'
import { createMatcher, matchTypes, noMatch, type Query } from './query.ts'

export interface SearchSource {
  readonly context: ContextId
  readonly groups: readonly EntryGroup[]
}

export interface Ranking {
  readonly hits: readonly SearchHit[]
  readonly total: number
  /** The kind rank of the first hit if its name matches exactly. Otherwise infinite. */
  readonly exactRank: number
}

interface Candidate {
  readonly match: number // An index into `matchTypes`. Lower is better, and 0 is an exact match.
  readonly sourceOrder: number
  readonly context: ContextId
  readonly group: EntryGroup
  readonly entry: ObjectEntry
}

/** Finds the best matches, in time slices. Earlier sources win ties. */
export async function rankMatches(
  sources: readonly SearchSource[],
  query: Query,
  limit: number,
): Promise<Ranking> {
  const best: Candidate[] = []
  /** The worst candidate kept by the last sort. Anything worse is counted but not stored. */
  let cutoff: Candidate | undefined
  let total = 0
  for (const [sourceOrder, { context, groups }] of sources.entries()) {
    for (const group of groups) {
      if (slicer.shouldYield()) await slicer.pause()
      const score = createMatcher(query, group.names)
      for (const entry of group.entries) {
        const match = score(entry)
        if (match === noMatch) continue
        total++
        const candidate = { match, sourceOrder, context, group, entry }
        if (cutoff !== undefined && compare(candidate, cutoff) >= 0) continue
        if (best.push(candidate) < 2 * limit) continue
        best.sort(compare).splice(limit)
        cutoff = best.at(-1)
      }
    }
  }
  best.sort(compare).splice(limit)
  const exactRank = best[0]?.match === 0 ? best[0].group.rank : Number.POSITIVE_INFINITY
  return { hits: best.map(toHit), total, exactRank }
}

function compare(a: Candidate, b: Candidate): number {
  return (
    a.match - b.match ||
    a.group.rank - b.group.rank ||
    a.sourceOrder - b.sourceOrder ||
    a.entry.name.length - b.entry.name.length ||
    compareNames(a.entry.name, b.entry.name) ||
    compareNames(a.group.kind, b.group.kind) ||
    compareNames(a.entry.namespace, b.entry.namespace)
  )
}

function toHit({
  context,
  match,
  group: { resource, kind },
  entry: { namespace, name },
}: Candidate): SearchHit {
  return { context, resource, kind, namespace, name, match: matchTypes[match] ?? 'label' }
}
