import type { SearchHit } from '#shared/ipc/index.ts'
import { type ContextId, compareNames } from '#shared/kube/index.ts'
import type { EntryGroup } from './kinds.ts'
import { timeSlicer } from './list.ts'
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
  readonly exactKindRank: number
}

interface Candidate {
  readonly matchRank: number // An index into `matchTypes`. Lower is better, and 0 is an exact match.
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
      if (timeSlicer.shouldYield()) await timeSlicer.pause()
      const getMatchRank = createMatcher(query, group.names)
      for (const entry of group.entries) {
        const matchRank = getMatchRank(entry)
        if (matchRank === noMatch) continue
        total++
        const candidate = { matchRank, sourceOrder, context, group, entry }
        if (cutoff !== undefined && compare(candidate, cutoff) >= 0) continue
        if (best.push(candidate) < 2 * limit) continue
        best.sort(compare).splice(limit)
        cutoff = best.at(-1)
      }
    }
  }
  best.sort(compare).splice(limit)
  const exactKindRank = best[0]?.matchRank === 0 ? best[0].group.kindRank : Number.POSITIVE_INFINITY
  return { hits: best.map(toHit), total, exactKindRank }
}

function compare(a: Candidate, b: Candidate): number {
  return (
    a.matchRank - b.matchRank ||
    a.group.kindRank - b.group.kindRank ||
    a.sourceOrder - b.sourceOrder ||
    a.entry.name.length - b.entry.name.length ||
    compareNames(a.entry.name, b.entry.name) ||
    compareNames(a.group.kind, b.group.kind) ||
    compareNames(a.entry.namespace, b.entry.namespace)
  )
}

function toHit({ context, matchRank, group, entry }: Candidate): SearchHit {
  const { resource, kind } = group
  const { namespace, name } = entry
  return { context, resource, kind, namespace, name, match: matchTypes[matchRank] ?? 'label' }
}
