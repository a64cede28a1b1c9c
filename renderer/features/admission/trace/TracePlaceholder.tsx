import { EmptyState, ErrorState, Loading } from '#renderer/components/ui/index.ts'
import type { TraceView } from '#shared/ipc/index.ts'
import { escapeHidden } from '#shared/kube/index.ts'
import type { ResolvedRequest } from './resolveRequest.ts'
import type { RequestState } from './useTraceRequest.ts'

/** Shown instead of the steps while there is no trace: an error or the loading progress. */
export function TracePlaceholder({ request: { resolved, state } }: { readonly request: RequestState }) {
  const { view, error } = state
  if (error !== null) return <ErrorState title="Could not trace the request" error={error} />
  if (view?.state === 'invalid') {
    const detail = formatManifestError(resolved, view)
    return <EmptyState tone="warning" title="Invalid request" detail={detail} causes={view.error.causes} />
  }
  const progress = view?.state === 'loading' ? `: ${view.done} of ${view.total}` : '…'
  return <Loading title={`Loading admission configuration${progress}`} />
}

/** Formats a manifest error with its position. */
export function formatManifestError(
  resolved: ResolvedRequest,
  { error, field, line, column }: Extract<TraceView, { readonly state: 'invalid' }>,
): string {
  // If the manifest's kind is unknown, the request used Pod as a placeholder, so the original error would
  // name the wrong kind.
  const kindError = resolved.type === 'complete' ? resolved.kindError : undefined
  if (kindError !== undefined && (field === 'apiVersion' || field === 'kind')) return escapeHidden(kindError)
  if (line === undefined) return error.message
  return `${error.message} Line ${line}${column === undefined ? '' : `, column ${column}`}.`
}
