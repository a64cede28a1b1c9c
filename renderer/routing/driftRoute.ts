import { readStringParams, toQueryString } from './queryString.ts'
import type { Route } from './route.ts'

/** Without `contexts` or `group`, all open contexts are compared. */
export interface DriftParams {
  /** Empty for the first of the compared contexts. */
  readonly reference: string
  readonly contexts: readonly string[]
  readonly group: string
  /** The ID of the selected row. */
  readonly item: string
  /** The context of the selected cell. */
  readonly column: string
  readonly category: string
  readonly filter: string
  readonly includeSame: boolean
}

export function parseDriftParams(query: URLSearchParams): DriftParams {
  return {
    ...readStringParams(query, 'reference', 'group', 'item', 'column', 'category', 'filter'),
    contexts: query.getAll('context'),
    includeSame: query.has('same'),
  }
}

export const drift: Route<{ readonly view: 'drift'; readonly params: DriftParams }> = {
  view: 'drift',
  path: 'drift',
  parse: ([prefix, ...rest], query) =>
    prefix === 'drift' && rest.length === 0 ? { view: prefix, params: parseDriftParams(query) } : null,
  format: ({ params: { reference, contexts, group, item, column, category, filter, includeSame } }) =>
    `#/drift${toQueryString({ reference, context: contexts, group, category, filter, same: includeSame, item, column })}`,
  // Drift is a tab of the Clusters page, which stays mounted when its tab changes.
  identity: () => 'contexts',
}
