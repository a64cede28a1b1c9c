import type { ReactNode } from 'react'
import { EmptyState, useDelay } from '#renderer/components/ui/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'

interface PendingProps {
  /** The name of the data being loaded, such as `policies`. */
  readonly subject: string
  readonly error: AppErrorBody | null
  readonly loadingTitle?: string
}

/** Shown until a value arrives: the error, or a loading message after a short delay. */
export function Pending({ subject, error, loadingTitle = `Loading ${subject}…` }: PendingProps): ReactNode {
  const isSlow = useDelay(200)
  if (error === null) return isSlow ? <EmptyState title={loadingTitle} /> : null
  return (
    <EmptyState tone="bad" title={`Could not load ${subject}`} detail={error.message} causes={error.causes} />
  )
}
