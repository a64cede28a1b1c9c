import { type ContextId, maxNameLengths, type Resource } from '#shared/kube/index.ts'
import { stateStream } from './define.ts'
import { contextId, z } from './schemas.ts'

export interface SearchHit {
  readonly context: ContextId
  /** Null for a Helm release. */
  readonly resource: Resource | null
  readonly kind: string
  readonly namespace: string
  readonly name: string
  /** How the name matches. `label` if only the selector matches. */
  readonly match: 'exact' | 'prefix' | 'substring' | 'label'
}

/** A resource that was not searched, or was searched only in part. */
export interface SkippedResource {
  readonly context: ContextId
  /** For example `deployments.apps`. An API version if its discovery failed, or `*` for the whole context. */
  readonly resource: string
  /** `partial` means that only some namespaces are readable. */
  readonly code: 'forbidden' | 'partial' | 'notInSnapshot' | 'limit' | 'failed'
  readonly reason: string
}

export interface SearchResults {
  /** The query that produced these results. */
  readonly text: string
  /** Why the query is invalid. Empty for a valid query. */
  readonly error: string
  /** The best matches first. */
  readonly hits: readonly SearchHit[]
  /** The number of matches, including those beyond the limit. */
  readonly total: number
  /** The number of kinds that are still loading. Until it is 0, hits can be missing or out of date. */
  readonly pending: number
  /** True once the kinds that are still loading can no longer change the top hit. */
  readonly isTopHitFinal: boolean
  readonly skipped: readonly SkippedResource[]
}

const querySchema = z.string().max(2048)

export const search = {
  /**
   * Searches the open contexts by name or label. A stream's first query relists the metadata of all objects.
   * Send later queries as updates, which are served from memory.
   */
  'search.objects': stateStream<SearchResults>()(
    z.strictObject({
      text: querySchema,
      limit: z.int().min(1).max(200),
      /** Matches in this context come before equally good ones in other contexts. */
      context: contextId.nullable(),
      /** Empty for all namespaces and cluster-scoped kinds. */
      namespaces: z.array(z.string().min(1).max(maxNameLengths.namespace)).max(100),
      /** Searches only this kind, and only in `context`. */
      kind: z
        .strictObject({ group: z.string().max(maxNameLengths.group), kind: z.string().max(253) })
        .nullable(),
    }),
    querySchema,
  ),
}
