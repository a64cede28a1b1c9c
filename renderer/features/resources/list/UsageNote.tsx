import { Age, Chip } from '#renderer/components/ui/index.ts'
import type { ListUsage } from './useUsageFigures.ts'

/** A chip shown when the list's metrics are forbidden or stale. */
export function UsageNote({ usage }: { readonly usage: ListUsage }) {
  const told = usage.metrics.find(({ state, at }) => state === 'denied' || (state === 'failing' && at > 0))
  if (told === undefined) return null
  return (
    <Chip meaning={told.state === 'denied' ? 'unknown' : 'warning'} title={told.error?.message}>
      {told.state === 'denied' ? (
        'No permission to list metrics'
      ) : (
        <>
          Metrics are <Age since={told.at} /> old
        </>
      )}
    </Chip>
  )
}
