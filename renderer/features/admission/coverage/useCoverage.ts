import { useMemo } from 'react'
import { useWebhookStatuses } from '#renderer/components/problems/webhookStatus.ts'
import { useStream } from '#renderer/platform/live/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { ContextId, SourceLoadState } from '#shared/kube/index.ts'
import type { PolicyCatalog } from '#shared/policy/catalog/types.ts'
import { buildCoverageRows, type CoverageRow } from './coverageRows.ts'

interface CoverageState {
  /** Null until every kind has loaded or failed. Does not wait for parameter objects. */
  readonly rows: readonly CoverageRow[] | null
  readonly namespaces: PolicyCatalog['namespaces']
  readonly sources: readonly SourceLoadState[]
  readonly error: AppErrorBody | null
}

export function useCoverage(context: ContextId): CoverageState {
  const { value: catalog, error: catalogError } = useStream('admission.catalog', { context })
  const { value: webhooks, error: webhookError } = useStream('admission.webhooks', { context })
  const statuses = useWebhookStatuses(context)
  const error = catalogError ?? webhookError
  return useMemo(() => {
    if (catalog === null || webhooks === null) return { rows: null, namespaces: null, sources: [], error }
    // A kind that is not served cannot affect any namespace, so it needs no banner.
    const servedSources = [...catalog.sources, ...webhooks.sources].filter(
      ({ state }) => state !== 'notServed',
    )
    const sources = [...new Map(servedSources.map(source => [source.kind, source])).values()]
    const isLoading = servedSources.some(
      ({ kind, state, isDetail }) => state === 'loading' && !isDetail && kind !== 'Parameter',
    )
    const rows = isLoading ? null : buildCoverageRows(context, catalog, webhooks, statuses)
    return { rows, namespaces: catalog.namespaces, sources, error }
  }, [context, catalog, webhooks, statuses, error])
}
