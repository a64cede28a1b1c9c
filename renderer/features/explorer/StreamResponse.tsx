import { useState } from 'react'
import {
  Banner,
  Button,
  Chip,
  CodeBlock,
  EmptyState,
  Section,
  type Tone,
} from '#renderer/components/ui/index.ts'
import type { ApiStreamEntry, ApiStreamFrame } from '#shared/ipc/index.ts'
import { formatBytes } from '#shared/text/index.ts'
import styles from './Explorer.module.css'
import { Headers, RequestError, StatusChip } from './ResponseParts.tsx'
import { jsonToYaml, truncateForDisplay } from './responseText.ts'
import { maxBufferedEntries } from './useRequestSender.ts'

interface StreamResponseProps {
  readonly frame: Omit<ApiStreamFrame, 'entries'>
  readonly entries: readonly ApiStreamEntry[]
}

/** The number of entries rendered while live. Pausing shows all buffered entries. */
const maxLiveEntries = 200

/** Lists a stream's entries, newest first. Pausing freezes the list. */
export function StreamResponse({ frame, entries }: StreamResponseProps) {
  const [pausedEntries, setPausedEntries] = useState<readonly ApiStreamEntry[] | null>(null)
  const [expanded, setExpanded] = useState<ApiStreamEntry | null>(null)
  const visible = pausedEntries ?? entries
  const newCount = pausedEntries === null ? 0 : frame.total - (pausedEntries.at(-1)?.seq ?? -1) - 1
  const { phase, total, droppedCount, status, error } = frame
  return (
    <Section
      title="Stream"
      subtitle={<StatusChip status={status} reason={phase} />}
      actions={
        <Button
          variant="quiet"
          isPressed={pausedEntries !== null}
          onPress={() => setPausedEntries(pausedEntries === null ? entries : null)}
        >
          {pausedEntries === null ? 'Pause' : newCount > 0 ? `Resume (${newCount} new)` : 'Resume'}
        </Button>
      }
    >
      {frame.warnings.map(warning => (
        <Banner key={warning} tone="warning">
          {warning}
        </Banner>
      ))}
      <p className="caption-text" role="note">
        {[
          `${total} received, ${formatBytes(frame.bytes)}`,
          total > maxBufferedEntries ? `showing the latest ${maxBufferedEntries}` : '',
          droppedCount > 0 ? `${droppedCount} ${droppedCount === 1 ? 'entry' : 'entries'} dropped` : '',
          frame.auditId === '' ? '' : `audit ID ${frame.auditId}`,
          frame.isMasked ? 'Secret values are masked' : '',
        ]
          .filter(part => part !== '')
          .join(' · ')}
      </p>
      <Headers headers={frame.headers} />
      {error !== undefined && <RequestError error={error} />}
      {total === 0 && phase === 'open' && <EmptyState title="No data yet" />}
      <ol className="column" aria-label="Stream entries, newest first">
        {visible
          .slice(pausedEntries === null ? -maxLiveEntries : 0)
          .toReversed()
          .map(entry => (
            <li key={entry.seq}>
              <Entry
                entry={entry}
                isExpanded={expanded?.seq === entry.seq}
                onToggle={() => setExpanded(expanded?.seq === entry.seq ? null : entry)}
              />
            </li>
          ))}
      </ol>
    </Section>
  )
}

const eventTones: Readonly<Record<string, Tone>> = { ADDED: 'good', DELETED: 'bad', ERROR: 'bad' }

interface EntryProps {
  readonly entry: ApiStreamEntry
  readonly isExpanded: boolean
  readonly onToggle: () => void
}

function Entry({ entry, isExpanded, onToggle }: EntryProps) {
  if (entry.type === 'LINE') return <code className={styles.lineEntry}>{entry.text}</code>
  return (
    <>
      <button type="button" className={styles.entry} aria-expanded={isExpanded} onClick={onToggle}>
        <time className="caption-text">{new Date(entry.receivedAt).toLocaleTimeString()}</time>
        <Chip tone={eventTones[entry.type]}>{entry.type}</Chip>
        <span className="growing-cell">{entry.title}</span>
        <span className="caption-text">{entry.resourceVersion}</span>
      </button>
      {isExpanded && (
        <CodeBlock label={`Content of ${entry.title}`}>
          {truncateForDisplay(jsonToYaml(entry.text) ?? entry.text).text}
        </CodeBlock>
      )}
    </>
  )
}
