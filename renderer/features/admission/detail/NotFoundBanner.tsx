import type { ReactNode } from 'react'
import { Banner } from '#renderer/components/ui/index.ts'
import type { SourceNote } from '#shared/kube/index.ts'

interface NotFoundBannerProps {
  /** The object that the URL selects, such as `Webhook audit.example.com`. */
  readonly subject: string
  readonly sources: readonly SourceNote[]
}

export function NotFoundBanner({ subject, sources }: NotFoundBannerProps): ReactNode {
  if (sources.some(({ state }) => state === 'loading')) return null
  const isComplete = sources.every(({ state }) => state === 'live' || state === 'notServed')
  return isComplete ? (
    <Banner tone="warning">{`${subject} was not found in this context.`}</Banner>
  ) : (
    <Banner tone="unknown">{`${subject} is not among the objects that could be listed.`}</Banner>
  )
}
