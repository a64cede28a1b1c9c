import { useState } from 'react'
import {
  Button,
  Chip,
  copyText,
  EmptyState,
  IconButton,
  Menu,
  Section,
  useNow,
} from '#renderer/components/ui/index.ts'
import type { PodLogLine } from '#shared/ipc/index.ts'
import { formatBytes } from '#shared/text/index.ts'
import { levelLabels } from '../lines/cells.ts'
import { formatLogTime } from '../lines/times.ts'
import type { LogViewerProps } from '../props.ts'
import { suggestFilterTerms } from '../toolbar/LineMenu.tsx'
import type { LogActions } from '../useLogActions.ts'
import { FullLine } from './FullLine.tsx'
import styles from './LineDetail.module.css'

/** Shows a log line's timestamp, source, JSON fields and full text. */
export function LineDetail(props: LogViewerProps) {
  const { cursor, actions } = props
  const { entry } = cursor
  return (
    <section className="pane surface" aria-label="Line details">
      <div className={styles.header}>
        <h2 className="item-title">Line details</h2>
        <IconButton icon="close" label="Close details" onPress={actions.closeDetail} />
      </div>
      <div className="scroll-page">
        {entry === undefined ? (
          <EmptyState title="No line selected" detail="Click a line, or use the arrow keys." />
        ) : entry.type === 'notice' ? (
          <p>{entry.text}</p>
        ) : (
          <Line key={entry.seq} {...props} line={entry} />
        )}
      </div>
    </section>
  )
}

function Line({ line, logs, params, actions }: LogViewerProps & { readonly line: PodLogLine }) {
  const { feed, tags } = logs
  const { looks: displayOptions } = params
  const [isExpanded, setIsExpanded] = useState(false)
  const sourceTag = tags.get(line.source)
  const isTruncated = line.truncatedLength > 0
  const fullLength = line.text.length + line.truncatedLength
  return (
    <>
      <div className={styles.metadata}>
        {line.level !== null && (
          <Chip
            tone={
              line.level === 'error' || line.level === 'fatal'
                ? 'bad'
                : line.level === 'warn'
                  ? 'warning'
                  : undefined
            }
          >
            {levelLabels[line.level]}
          </Chip>
        )}
        <span className="mono-text">{sourceTag?.title ?? ''}</span>
        {line.time !== '' && (
          <time className={styles.time} dateTime={line.time}>
            {line.time} <RelativeTime time={line.time} />
          </time>
        )}
      </div>
      {line.fields !== null && (
        <Fields fields={line.fields} columns={displayOptions.columns} actions={actions} />
      )}
      <Section
        title="Text"
        subtitle={isTruncated ? `${formatBytes(line.text.length)} of ${formatBytes(fullLength)}` : undefined}
        actions={
          <>
            {isTruncated && !isExpanded && (
              <Button onPress={() => setIsExpanded(true)}>{`Show all (${formatBytes(fullLength)})`}</Button>
            )}
            {!isExpanded && (
              <Button
                onPress={() => void copyText(line.text, isTruncated ? 'the start of the line' : 'the line')}
              >
                Copy
              </Button>
            )}
          </>
        }
      >
        {isExpanded ? (
          <FullLine session={feed.session} lineNumber={line.seq} />
        ) : (
          <pre className={styles.text}>{line.text}</pre>
        )}
      </Section>
    </>
  )
}

function RelativeTime({ time }: { readonly time: string }) {
  const now = useNow(1000)
  return `(${formatLogTime(time, 'relative', now)} ago)`
}

interface FieldsProps {
  readonly fields: Readonly<Record<string, string>>
  readonly columns: readonly string[]
  readonly actions: LogActions
}

function Fields({ fields, columns, actions }: FieldsProps) {
  return (
    <Section title="Fields">
      <dl className="column">
        {Object.entries(fields).map(([key, value]) => (
          <div key={key} className={styles.field}>
            <dt className="secondary-text break-anywhere">{key}</dt>
            <dd className="baseline-row">
              <span className={styles.value}>{value}</span>
              <Menu
                label={`Menu for ${key}`}
                trigger={<IconButton icon="chevronDown" label={`Actions for ${key}`} />}
                entries={[
                  {
                    id: 'copy',
                    label: 'Copy value',
                    run: () => void copyText(value, `the value of ${key}`),
                  },
                  ...suggestFilterTerms(key, value).map(({ label, term }) => ({
                    id: term.how,
                    label,
                    run: () => actions.addFieldFilter(term),
                  })),
                  {
                    id: 'column',
                    label: columns.includes(key) ? 'Shown as column' : 'Show as column',
                    isDisabled: columns.includes(key),
                    run: () => actions.addColumn(key),
                  },
                ]}
              />
            </dd>
          </div>
        ))}
      </dl>
    </Section>
  )
}
