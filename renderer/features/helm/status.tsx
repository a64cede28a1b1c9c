import type { ReactNode } from 'react'
import { Banner, Chip, type Tone } from '#renderer/components/ui/index.ts'
import { toGap, useCaveats } from '#renderer/components/view/CaveatScope.tsx'
import { type AppErrorBody, isNotInSnapshot } from '#shared/errors/index.ts'
import type { HelmRevisions } from '#shared/ipc/index.ts'
import { pluralize } from '#shared/text/index.ts'

/** `deployed` is neutral, because it does not mean that the release is healthy. */
function getStatusTone(status: string): Tone | undefined {
  if (status === 'failed') return 'bad'
  if (status.startsWith('pending') || status === 'uninstalling') return 'warning'
  return status === 'unknown' ? 'unknown' : undefined
}

export const formatStatus = (status: string): string =>
  status.charAt(0).toUpperCase() + status.slice(1).replace('-', ' ')

export function StatusChip({ status, isFailing }: { status: string; isFailing?: boolean }): ReactNode {
  return <Chip tone={isFailing ? 'bad' : getStatusTone(status)}>{formatStatus(status)}</Chip>
}

export function describeListError(error: AppErrorBody): string {
  if (isNotInSnapshot(error))
    return 'Helm stores releases in Secrets or ConfigMaps, and this snapshot does not include both kinds. Export them with their data to see all releases.'
  if (error.kind === 'denied')
    return `Reading releases requires permission to list and get Secrets, or ConfigMaps if Helm uses that storage driver. ${error.message}`
  return error.message
}

interface StaleBannerProps {
  readonly value: HelmRevisions
  readonly error: AppErrorBody | null
}

export function StaleBanner({ value, error }: StaleBannerProps): ReactNode {
  if (error !== null) return <Banner tone="bad">{`${error.message} This data may be out of date.`}</Banner>
  if (!value.isStale) return null
  return (
    <Banner tone="warning">This data may be out of date. Gatehouse is reconnecting to the cluster.</Banner>
  )
}

export function useInvalidDocumentsCaveat(count = 0): void {
  const text = `Skipped ${pluralize(count, 'invalid manifest document')}. Reveal values and check the Manifest tab.`
  useCaveats(count === 0 ? [] : [toGap(text)])
}
