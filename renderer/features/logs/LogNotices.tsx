import { useEffect, useState } from 'react'
import { Age, Banner } from '#renderer/components/ui/index.ts'
import type { LogSource } from '#shared/ipc/index.ts'
import type { LogStats } from './feed/LogFeed.ts'

/** Banners for a lost connection and for containers whose logs could not be read. */
export function LogNotices({ stats }: { readonly stats: LogStats | null }) {
  const since = useDisconnectedSince(stats?.sources ?? [])
  if (stats === null || stats.total === 0) return null
  const [problem, ...others] = stats.problems
  const reason = stats.sources.find(({ phase }) => phase === 'retrying')?.reason
  return (
    <>
      {since !== null && (
        <Banner tone="warning">
          <strong>Not live.</strong> Trying to connect for <Age since={since} />. {reason?.message}
        </Banner>
      )}
      {problem !== undefined && (
        <Banner tone={problem.kind === 'denied' ? 'unknown' : 'warning'}>
          {problem.message}
          {others.length > 0 && ` ${others.length} more containers have a similar error.`}
        </Banner>
      )}
    </>
  )
}

/** Returns the time (epoch ms) when the last live source started retrying, or null while connected. */
function useDisconnectedSince(sources: readonly LogSource[]): number | null {
  const [since, setSince] = useState<number | null>(null)
  const isDisconnected =
    sources.some(({ phase }) => phase === 'retrying') && !sources.some(({ phase }) => phase === 'live')
  useEffect(() => setSince(isDisconnected ? Date.now() : null), [isDisconnected])
  return isDisconnected ? since : null
}
