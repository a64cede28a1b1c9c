/**
 * Search by name or label across the open contexts. Object metadata is listed on demand into an index
 * of names and labels, which is released when it is idle or its context closes.
 */

import type { Contexts } from '#main/cluster/api/index.ts'
import type { Clock } from '#shared/async/index.ts'
import type { HandlersOf } from '#shared/ipc/index.ts'
import { IndexCache } from './indexCache.ts'
import { SearchStream } from './stream.ts'

export { parseQuery } from './query.ts'

export function createSearch(options: { contexts: Contexts; clock: Clock }): HandlersOf<'search'> {
  const { contexts, clock } = options
  const cache = new IndexCache(clock)
  return {
    'search.objects': (params, notify) => new SearchStream({ contexts, clock, cache, params, notify }),
  }
}
