import type { ReactNode } from 'react'
import { ErrorState, Loading } from '#renderer/components/ui/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'

interface PendingProps {
  /** The name of the data being loaded, such as `policies`. */
  readonly noun: string
  readonly error: AppErrorBody | null
  readonly loadingTitle?: string
}

/** Shown until a value arrives: the error, or a loading message after a short delay. */
export function LoadingOrError({ noun, error, loadingTitle = `Loading ${noun}…` }: PendingProps): ReactNode {
  if (error === null) return <Loading title={loadingTitle} />
  return <ErrorState title={`Could not load ${noun}`} error={error} />
}
