import type { ReactNode } from 'react'
import { EmptyState, useDelay } from '#renderer/components/ui/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'

interface PendingProps {
  /** The name of the data being loaded, such as `policies`. */
  readonly noun: string
  readonly error: AppErrorBody | null
  readonly loadingTitle?: string
}

/** Shown until a value arrives: the error, or a loading message after a short delay. */
export function LoadingOrError({ noun, error, loadingTitle = `Loading ${noun}…` }: PendingProps): ReactNode {
  const showLoading = useDelay(200)
  if (error === null) return showLoading ? <EmptyState title={loadingTitle} /> : null
  return (
    <EmptyState tone="bad" title={`Could not load ${noun}`} detail={error.message} causes={error.causes} />
  )
}
