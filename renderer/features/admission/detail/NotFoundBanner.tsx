import type { ReactNode } from 'react'
import { Banner } from '#renderer/components/ui/index.ts'
import type { SourceLoadState } from '#shared/kube/index.ts'

interface NotFoundBannerProps {
  /** The object that the URL selects, such as `Webhook audit.example.com`. */
  readonly objectLabel: string
  readonly sources: readonly SourceLoadState[]
}

export function NotFoundBanner({ objectLabel, sources }: NotFoundBannerProps): ReactNode {
  if (sources.some(({ state }) => state === 'loading')) return null
  const isComplete = sources.every(({ state }) => state === 'live' || state === 'notServed')
  return isComplete ? (
    <Banner tone="warning">{`${objectLabel} was not found in this context.`}</Banner>
  ) : (
    <Banner tone="unknown">{`${objectLabel} is not among the objects that could be listed.`}</Banner>
  )
}
