import { formatDuration, type Tone } from '#renderer/components/ui/index.ts'
import type { Transfer } from '#shared/ipc/index.ts'
import { formatBytes, pluralize } from '#shared/text/index.ts'

const numberFormat = new Intl.NumberFormat('en', { maximumFractionDigits: 1 })

const stallThresholdMs = 4000

export function getTransferStatus({ phase, skippedCount }: Transfer): {
  readonly tone?: Tone
  readonly text: string
} {
  switch (phase) {
    case 'running':
      return { text: 'copying' }
    case 'done':
      return skippedCount > 0 ? { tone: 'warning', text: 'partly done' } : { tone: 'good', text: 'done' }
    case 'failed':
      return { tone: 'bad', text: 'failed' }
    case 'cancelled':
      return { tone: 'unknown', text: 'canceled' }
  }
}

/** For example `3.2 MB of 8 MB, 40%`. Omits the total if a file grew past it during the transfer. */
export function formatTransferred({ bytes, totalBytes }: Pick<Transfer, 'bytes' | 'totalBytes'>): string {
  if (totalBytes === null || totalBytes < bytes) return formatBytes(bytes)
  const percent = totalBytes === 0 ? 100 : Math.floor((100 * bytes) / totalBytes)
  return `${formatBytes(bytes)} of ${formatBytes(totalBytes)}, ${percent}%`
}

/**
 * Returns the rate and time remaining, or a summary once finished.
 * @param now Milliseconds since the epoch.
 */
export function formatRate(transfer: Transfer, now: number): string {
  const { phase, bytes, totalBytes, bytesPerSecond, fileCount, startedAt, endedAt } = transfer
  if (phase !== 'running')
    return `${pluralize(fileCount, 'entry', 'entries')} in ${formatElapsed((endedAt ?? now) - startedAt)}`
  if (bytesPerSecond === 0) return now - startedAt > stallThresholdMs ? 'stalled' : 'starting'
  const remainingSeconds =
    totalBytes === null || totalBytes <= bytes ? null : (totalBytes - bytes) / bytesPerSecond
  const rate = `${formatBytes(bytesPerSecond)}/s`
  return remainingSeconds === null
    ? rate
    : `${rate}, ${formatDuration(Math.ceil(remainingSeconds) * 1000)} left`
}

function formatElapsed(milliseconds: number): string {
  return milliseconds < 10_000
    ? `${numberFormat.format(milliseconds / 1000)} s`
    : formatDuration(milliseconds)
}
