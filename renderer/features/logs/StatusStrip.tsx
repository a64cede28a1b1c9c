import { Dialog, DialogTrigger, Popover } from 'react-aria-components'
import { Button, getPortalProps, StatusIcon, type Tone } from '#renderer/components/ui/index.ts'
import type { LogSource } from '#shared/ipc/index.ts'
import { formatBytes, pluralize } from '#shared/text/index.ts'
import type { LogStats } from './feed/LogFeed.ts'
import styles from './Logs.module.css'
import type { SourceTag } from './lines/sources.ts'
import type { LogViewerProps } from './props.ts'
import type { LogActions } from './useLogActions.ts'

type Phase = LogSource['phase']

const phaseDisplays: readonly {
  readonly phase: Phase
  readonly label: string
  readonly tone: Tone | null
}[] = [
  { phase: 'live', label: 'live', tone: 'good' },
  { phase: 'connecting', label: 'connecting', tone: null },
  { phase: 'waiting', label: 'waiting to start', tone: 'unknown' },
  { phase: 'retrying', label: 'reconnecting', tone: 'warning' },
  { phase: 'failed', label: 'failed', tone: 'bad' },
  { phase: 'ended', label: 'ended', tone: null },
]

/** Shows the source status, line rate and buffer usage. */
export function StatusStrip(props: LogViewerProps) {
  const { stats, error } = props.logs
  const { selectedCount } = props.cursor
  if (stats === null)
    return <div className={styles.strip}>{error === null ? 'loading…' : 'disconnected'}</div>
  const {
    linesPerSecond,
    total: matchCount,
    bufferedCount,
    unscannedCount,
    droppedCount,
    bytes,
    pausedLines,
  } = stats
  return (
    <fieldset className={styles.strip} aria-label="Log status">
      {error === null ? <SourceSummary {...props} stats={stats} /> : <Disconnected />}
      <span>{`${linesPerSecond.toLocaleString('en')} ${linesPerSecond === 1 ? 'line' : 'lines'}/s`}</span>
      <span>
        {matchCount >= bufferedCount
          ? pluralize(bufferedCount, 'line')
          : `${matchCount.toLocaleString('en')} of ${pluralize(bufferedCount, 'line')}`}
      </span>
      {unscannedCount !== undefined && (
        <span>{`filtering, ${unscannedCount.toLocaleString('en')} lines left`}</span>
      )}
      {droppedCount > 0 && (
        <span className="icon-label">
          <StatusIcon tone="warning" />
          {`${droppedCount.toLocaleString('en')} dropped (buffer full)`}
        </span>
      )}
      <span>{formatBytes(bytes)}</span>
      {pausedLines > 0 && <span>{`${pausedLines.toLocaleString('en')} new`}</span>}
      <span className={styles.gap} />
      {selectedCount > 1 && <span>{`${selectedCount.toLocaleString('en')} selected`}</span>}
    </fieldset>
  )
}

function Disconnected() {
  return (
    <span className="icon-label">
      <StatusIcon tone="warning" /> disconnected
    </span>
  )
}

/** Shows source counts by phase, with a popover that lists the sources. */
function SourceSummary({
  stats,
  logs,
  hiddenSourceIds,
  actions,
}: LogViewerProps & { readonly stats: LogStats }) {
  const { sources } = stats
  const counts = phaseDisplays.flatMap(({ phase, label, tone }) => {
    const count = sources.filter(source => source.phase === phase).length
    return count === 0 ? [] : [{ count, label, tone }]
  })
  if (counts.length === 0) return <span>no log sources</span>
  return (
    <DialogTrigger>
      <Button
        variant="quiet"
        label={`Sources: ${counts.map(({ count, label }) => `${count} ${label}`).join(', ')}`}
      >
        {counts.map(({ count, label, tone }) => (
          <span key={label} className="icon-label">
            {tone !== null && <StatusIcon tone={tone} />}
            {`${count} ${label}`}
          </span>
        ))}
      </Button>
      <Popover {...getPortalProps()} className={styles.popover ?? ''} offset={4} placement="top start">
        <Dialog aria-label="Sources" className={styles.sources ?? ''}>
          <ul>
            {sources.map(source => (
              <SourceRow
                key={source.id}
                source={source}
                tag={logs.tags.get(source.id)}
                isHidden={hiddenSourceIds.includes(source.id)}
                actions={actions}
              />
            ))}
          </ul>
        </Dialog>
      </Popover>
    </DialogTrigger>
  )
}

interface SourceRowProps {
  readonly source: LogSource
  readonly tag: SourceTag | undefined
  readonly isHidden: boolean
  readonly actions: LogActions
}

function SourceRow({ source, tag, isHidden, actions }: SourceRowProps) {
  const { phase, reason, lineCount, id } = source
  const display = phaseDisplays.find(entry => entry.phase === phase)
  return (
    <li className={styles.sourceLine}>
      <span className="mono-text">{tag?.title ?? ''}</span>
      <span className="icon-label">
        {display?.tone != null && <StatusIcon tone={display.tone} />}
        {display?.label}
      </span>
      <span>{pluralize(lineCount, 'line')}</span>
      <Button variant="quiet" onPress={() => (isHidden ? actions.showAllSources() : actions.hideSource(id))}>
        {isHidden ? 'Show' : 'Hide'}
      </Button>
      {reason !== undefined && <p className={styles.sourceReason}>{reason.message}</p>}
    </li>
  )
}
