import type { ReactNode } from 'react'
import { EmptyState, useLater } from '#renderer/components/ui/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'

interface PendingProps {
  /** The name of the data being loaded, such as `policies`. */
  readonly what: string
  readonly error: AppErrorBody | null
  readonly loadingTitle?: string
}

/** Shown until a value arrives: the error, or a loading message after a short delay. */
export function Pending({ what, error, loadingTitle = `Loading ${what}…` }: PendingProps): ReactNode {
  const isSlow = useLater(200)
  if (error === null) return isSlow ? <EmptyState title={loadingTitle} /> : null
  return (
    <EmptyState meaning="bad" title={`Could not load ${what}`} detail={error.message} causes={error.causes} />
  )
}
