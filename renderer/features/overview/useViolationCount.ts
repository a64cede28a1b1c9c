import { useVisibleStream } from '#renderer/components/charts/useVisibleStream.ts'
import { useSelectedNamespaces, withClusterScope } from '#renderer/platform/live/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'

/** Describes the violations in the selected namespaces. Null if there are none. */
export function useViolationCount(context: ContextId): string | null {
  const namespaces = withClusterScope(useSelectedNamespaces(context))
  const summary = useVisibleStream('violations.summary', { context, namespaces }).value
  const counts = summary?.counts.filter(({ count }) => count > 0) ?? []
  if (summary === null || counts.length === 0) return null
  const total = counts.reduce((sum, { count }) => sum + count, 0)
  const isPartial = summary.isLoading || summary.gaps.length + summary.truncations.length > 0
  const policyCount = new Set(counts.map(({ kind, namespace, policy }) => `${kind}/${namespace}/${policy}`))
    .size
  const text = `${pluralize(total, 'violation')} of ${pluralize(policyCount, 'policy', 'policies')}`
  return isPartial ? `At least ${text}` : text
}
