import { Banner } from '#renderer/components/ui/index.ts'
import { useSession } from '#renderer/platform/live/index.ts'
import { type ContextId, formatAge } from '#shared/kube/index.ts'

/** Warns that ages are wrong because the local clock and the API server's clock differ. */
export function ClockSkewNotice({ context }: { readonly context: ContextId }) {
  const skewMs = useSession(context)?.clockSkewMs
  if (skewMs === undefined) return null
  const duration = formatAge(Math.round(Math.abs(skewMs) / 60_000) * 60_000)
  return (
    <Banner tone="warning">
      <strong>Clock skew.</strong>{' '}
      {skewMs > 0
        ? `The API server's clock is ${duration} ahead of your computer's clock, so objects appear newer than they are.`
        : `The API server's clock is ${duration} behind your computer's clock, so objects appear older than they are.`}
    </Banner>
  )
}
