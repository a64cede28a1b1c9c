import { Age, Chip } from '#renderer/components/ui/index.ts'
import type { ListUsage } from './useListUsage.ts'

/** A chip shown when the list's metrics are forbidden or stale. */
export function UsageNote({ usage }: { readonly usage: ListUsage }) {
  const problem = usage.metrics.find(({ state, at }) => state === 'denied' || (state === 'failing' && at > 0))
  if (problem === undefined) return null
  return (
    <Chip tone={problem.state === 'denied' ? 'unknown' : 'warning'} title={problem.error?.message}>
      {problem.state === 'denied' ? (
        'No permission to list metrics'
      ) : (
        <>
          Metrics are <Age since={problem.at} /> old
        </>
      )}
    </Chip>
  )
}
