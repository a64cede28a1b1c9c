import { useEffect, useState } from 'react'
import { Age, Banner } from '#renderer/components/ui/index.ts'
import type { LogSource } from '#shared/ipc/index.ts'
import type { LogFacts } from './feed/LogFeed.ts'

/** Banners for a lost connection and for containers whose logs could not be read. */
export function LogNotices({ facts }: { readonly facts: LogFacts | null }) {
  const since = useLostSince(facts?.sources ?? [])
  if (facts === null || facts.total === 0) return null
  const [problem, ...others] = facts.problems
  const reason = facts.sources.find(({ phase }) => phase === 'retrying')?.reason
  return (
    <>
      {since !== null && (
        <Banner meaning="warning">
          <strong>Not live.</strong> The connection was lost <Age since={since} /> ago. Reconnecting.{' '}
          {reason?.message}
        </Banner>
      )}
      {problem !== undefined && (
        <Banner meaning={problem.kind === 'denied' ? 'unknown' : 'warning'}>
          {problem.message}
          {others.length > 0 && ` ${others.length} more containers have a similar error.`}
        </Banner>
      )}
    </>
  )
}

/** Returns the time (epoch ms) when the last live source started retrying, or null while connected. */
function useLostSince(sources: readonly LogSource[]): number | null {
  const [since, setSince] = useState<number | null>(null)
  const isLost =
    sources.some(({ phase }) => phase === 'retrying') && !sources.some(({ phase }) => phase === 'live')
  useEffect(() => setSince(isLost ? Date.now() : null), [isLost])
  return isLost ? since : null
}
