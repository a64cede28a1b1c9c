import { isDeepStrictEqual } from 'node:util'
import type { Sources } from '#main/cluster/live/index.ts'
import { getOrCreate, type Steps } from '#shared/async/index.ts'
import type { ObjectListState } from '#shared/kube/index.ts'
import { type ListVersion, toListVersion } from './changeTracker.ts'

export interface SourcePair {
  readonly current: Sources
  readonly planned: Sources
}

interface Read {
  readonly repeat: (sources: SourcePair) => ObjectListState
  readonly version: ListVersion
}

interface Entry<Value> {
  readonly inputs: unknown
  readonly reads: readonly Read[]
  readonly value: Value
}

/** A forecast compares up to four states. */
const maxEntries = 6

/** Reuses a result while the lists that it read are unchanged. A hit repeats the reads, which keeps their watches open. */
export class ReadCache<Value> {
  #entries: readonly Entry<Value>[] = [];

  /** @param inputs everything else that `compute` depends on */
  *get(sources: SourcePair, inputs: unknown, compute: (sources: SourcePair) => Steps<Value>): Steps<Value> {
    const isUnchanged = ({ repeat, version }: Read): boolean =>
      isDeepStrictEqual(version, toListVersion(repeat(sources)))
    let entry = this.#entries.find(
      item => isDeepStrictEqual(item.inputs, inputs) && item.reads.every(isUnchanged),
    )
    if (entry === undefined) {
      const reads: Read[] = []
      const value = yield* compute({
        current: recordReads(sources, 'current', reads),
        planned: recordReads(sources, 'planned', reads),
      })
      entry = { inputs, reads, value }
    }
    this.#entries = [...new Set([entry, ...this.#entries])].slice(0, maxEntries)
    return entry.value
  }
}

function recordReads(sources: SourcePair, side: keyof SourcePair, reads: Read[]): Sources {
  const lists = new Map<string, ObjectListState>()
  const record = (query: unknown, repeat: Read['repeat']): ObjectListState =>
    getOrCreate(lists, JSON.stringify(query), () => {
      const list = repeat(sources)
      reads.push({ repeat, version: toListVersion(list) })
      return list
    })
  return {
    ...sources[side],
    read: query => record(query, pair => pair[side].read(query)),
    readKind: (...query) => record(query, pair => pair[side].readKind(...query)),
  }
}
