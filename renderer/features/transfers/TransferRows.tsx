import { useState } from 'react'
import { Button, Chip, ContextName, Icon, StatusIcon } from '#renderer/components/ui/index.ts'
import { useContextEntry } from '#renderer/platform/live/index.ts'
import type { Transfer } from '#shared/ipc/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { formatRate, formatTransferred, getTransferStatus } from './format.ts'
import { TransferActions } from './TransferActions.tsx'
import styles from './Transfers.module.css'

export interface TransferRowsProps {
  readonly transfer: Transfer
}

/** A transfer's row, followed by rows for its error and skipped entries. */
export function TransferRows({ transfer }: TransferRowsProps) {
  const [showSkipped, setShowSkipped] = useState(false)
  const { direction, source, destination, skippedCount } = transfer
  const { text, tone } = getTransferStatus(transfer)
  const isDownload = direction === 'fromContainer'
  return (
    <tbody>
      <tr>
        <th scope="row" className={styles.paths}>
          <span className={styles.muted}>
            <Icon name={isDownload ? 'arrowDown' : 'arrowUp'} />
            {isDownload ? 'download' : 'upload'}
          </span>
          <span className={styles.path} title={source}>
            {source}
          </span>
          <span className={styles.path} title={destination}>
            → {destination}
          </span>
        </th>
        <td
          className={styles.location}
          title={`${transfer.namespace}/${transfer.pod}, ${transfer.container}`}
        >
          <ContainerCell transfer={transfer} />
        </td>
        <td className={styles.progress}>
          <div className={styles.state}>
            <Chip tone={tone}>{text}</Chip>
            {skippedCount > 0 && (
              <Button variant="quiet" isPressed={showSkipped} onPress={() => setShowSkipped(!showSkipped)}>
                {showSkipped ? 'Hide' : 'Show'} {pluralize(skippedCount, 'skipped entry', 'skipped entries')}
              </Button>
            )}
          </div>
          <TransferProgress transfer={transfer} />
        </td>
        <td className={styles.rowActions}>
          <TransferActions transfer={transfer} />
        </td>
      </tr>
      <ErrorRow transfer={transfer} />
      {showSkipped && <SkippedEntries transfer={transfer} />}
    </tbody>
  )
}

function ContainerCell({ transfer }: TransferRowsProps) {
  const { context, namespace, pod, container } = transfer
  const entry = useContextEntry(context)
  return (
    <>
      <ContextName entry={entry} />
      <span className="figure-text block">
        {namespace}/{pod}
      </span>
      <span className="figure-text block">{container}</span>
    </>
  )
}

function TransferProgress({ transfer }: TransferRowsProps) {
  const { phase, bytes, totalBytes, source } = transfer
  return (
    <>
      {phase === 'running' && (
        <progress
          className={styles.meter}
          aria-label={`Progress of ${source}`}
          max={Math.max(totalBytes ?? 0, bytes, 1)}
          {...(totalBytes === null ? {} : { value: bytes })}
        />
      )}
      <span className="figure-text block">{formatTransferred(transfer)}</span>
      <span className="figure-text block">{formatRate(transfer, Date.now())}</span>
    </>
  )
}

function ErrorRow({ transfer }: TransferRowsProps) {
  const { reason, phase } = transfer
  if (reason === undefined) return null
  return (
    <tr>
      <td colSpan={4}>
        <p>
          <StatusIcon tone={phase === 'failed' ? 'bad' : 'unknown'} /> {reason.message}
        </p>
        {reason.causes?.map(cause => (
          <p key={cause} className={styles.mono}>
            {cause}
          </p>
        ))}
      </td>
    </tr>
  )
}

function SkippedEntries({ transfer }: TransferRowsProps) {
  const { skipped, skippedCount } = transfer
  const hiddenCount = skippedCount - skipped.length
  return (
    <tr>
      <td colSpan={4}>
        <ul className={styles.skipped} aria-label="Skipped entries">
          {skipped.map(({ path, reason }, index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: paths may repeat, and the list is append-only
            <li key={index}>
              <code>{path === '' ? '(unnamed)' : path}</code>
              <span>{reason}</span>
            </li>
          ))}
        </ul>
        {hiddenCount > 0 && <p>and {pluralize(hiddenCount, 'more entry', 'more entries')}</p>}
      </td>
    </tr>
  )
}
