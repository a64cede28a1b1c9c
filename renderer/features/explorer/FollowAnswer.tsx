import { useState } from 'react'
import {
  Banner,
  Button,
  Chip,
  CodeBlock,
  EmptyState,
  type Meaning,
  Section,
} from '#renderer/components/ui/index.ts'
import type { ApiOperation, FollowEntry, FollowFrame } from '#shared/ipc/index.ts'
import { bytesText } from '#shared/text/index.ts'
import { Headers, Refused, StatusChip } from './AnswerParts.tsx'
import { drawn, yamlOf } from './answerText.ts'
import styles from './Explorer.module.css'
import { mostKept } from './useSending.ts'

interface FollowAnswerProps {
  readonly operation: ApiOperation
  readonly frame: Omit<FollowFrame, 'entries'>
  readonly entries: readonly FollowEntry[]
}

/** The number of entries rendered while live. Pausing shows all buffered entries. */
const mostShown = 200

/** Lists a stream's entries, newest first. Pausing freezes the list. */
export function FollowAnswer({ frame, entries }: FollowAnswerProps) {
  const [paused, setPaused] = useState<readonly FollowEntry[] | null>(null)
  const [chosen, setChosen] = useState<FollowEntry | null>(null)
  const shown = paused ?? entries
  const missed = paused === null ? 0 : frame.total - (paused.at(-1)?.seq ?? -1) - 1
  const { phase, total, skipped, status, error } = frame
  return (
    <Section
      title="Stream"
      aside={<StatusChip status={status} reason={phase} />}
      actions={
        <Button
          look="quiet"
          isPressed={paused !== null}
          onPress={() => setPaused(paused === null ? entries : null)}
        >
          {paused === null ? 'Pause' : missed > 0 ? `Resume (${missed} new)` : 'Resume'}
        </Button>
      }
    >
      {frame.warnings.map(warning => (
        <Banner key={warning} meaning="warning">
          {warning}
        </Banner>
      ))}
      <p className={styles.faint} role="note">
        {[
          `${total} received, ${bytesText(frame.bytes)}`,
          total > mostKept ? `showing the latest ${mostKept}` : '',
          skipped > 0 ? `${skipped} ${skipped === 1 ? 'entry' : 'entries'} dropped` : '',
          frame.auditId === '' ? '' : `audit ID ${frame.auditId}`,
          frame.isMasked ? 'Secret values are masked' : '',
        ]
          .filter(part => part !== '')
          .join(' · ')}
      </p>
      <Headers headers={frame.headers} />
      {error !== undefined && <Refused error={error} />}
      {total === 0 && phase === 'open' && <EmptyState title="No data yet" />}
      <ol className={styles.entries} aria-label="Stream entries, newest first">
        {shown
          .slice(paused === null ? -mostShown : 0)
          .toReversed()
          .map(entry => (
            <li key={entry.seq}>
              <Entry
                entry={entry}
                isChosen={chosen?.seq === entry.seq}
                onChoose={() => setChosen(chosen?.seq === entry.seq ? null : entry)}
              />
            </li>
          ))}
      </ol>
    </Section>
  )
}

const meanings: Readonly<Record<string, Meaning>> = { ADDED: 'good', DELETED: 'bad', ERROR: 'bad' }

interface EntryProps {
  readonly entry: FollowEntry
  readonly isChosen: boolean
  readonly onChoose: () => void
}

function Entry({ entry, isChosen, onChoose }: EntryProps) {
  if (entry.type === 'LINE') return <code className={styles.lineEntry}>{entry.text}</code>
  return (
    <>
      <button type="button" className={styles.entry} aria-expanded={isChosen} onClick={onChoose}>
        <time className={styles.faint}>{new Date(entry.at).toLocaleTimeString()}</time>
        <Chip meaning={meanings[entry.type]}>{entry.type}</Chip>
        <span className={styles.entryTitle}>{entry.title}</span>
        <span className={styles.faint}>{entry.resourceVersion}</span>
      </button>
      {isChosen && (
        <CodeBlock label={`Content of ${entry.title}`}>
          {drawn(yamlOf(entry.text) ?? entry.text).text}
        </CodeBlock>
      )}
    </>
  )
}
