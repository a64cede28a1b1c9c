import type { ReactNode } from 'react'
import { useVisibleStream } from '#renderer/components/charts/useVisibleStream.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { useSelectedNamespaces, withClusterScope } from '#renderer/platform/live/index.ts'
import { urlFor } from '#renderer/routing/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { CardLink } from './Card.tsx'

/** Links to the violations in the selected namespaces. Renders nothing if there are no violations. */
export function ViolationsRow({ context }: ContextProps): ReactNode {
  const namespaces = withClusterScope(useSelectedNamespaces(context))
  const summary = useVisibleStream('violations.summary', { context, namespaces }).value
  const counts = summary?.counts.filter(({ count }) => count > 0) ?? []
  if (summary === null || counts.length === 0) return null
  const total = counts.reduce((sum, { count }) => sum + count, 0)
  const isPartial = summary.isLoading || summary.gaps.length + summary.truncations.length > 0
  const policyCount = new Set(counts.map(({ kind, namespace, policy }) => `${kind}/${namespace}/${policy}`))
    .size
  const text = `${pluralize(total, 'violation')} of ${pluralize(policyCount, 'policy', 'policies')}`
  return (
    <p className="wrapping-row hint-text">
      <CardLink to={urlFor.audit(context)}>{isPartial ? `At least ${text}` : text}</CardLink>
    </p>
  )
}
