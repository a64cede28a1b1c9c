import { useState } from 'react'
import {
  Button,
  Chip,
  copyText,
  EmptyState,
  Icon,
  Menu,
  Section,
  useNow,
} from '#renderer/components/ui/index.ts'
import type { PodLogLine } from '#shared/ipc/index.ts'
import { bytesText } from '#shared/text/index.ts'
import { levelWords } from '../lines/cells.ts'
import { timeText } from '../lines/times.ts'
import type { LogParts } from '../parts.ts'
import { termsOf } from '../toolbar/LineMenu.tsx'
import type { LogActions } from '../useLogActions.ts'
import styles from './LineDetail.module.css'
import { WholeLine } from './WholeLine.tsx'

/** Shows a log line's timestamp, source, JSON fields and full text. */
export function LineDetail(props: LogParts) {
  const { cursor, actions } = props
  const { entry } = cursor
  return (
    <section className={styles.detail} aria-label="Line details">
      <div className={styles.head}>
        <h2 className={styles.title}>Line details</h2>
        <Button look="quiet" label="Close details" onPress={actions.closeDetail}>
          <Icon name="close" />
        </Button>
      </div>
      <div className={styles.content}>
        {entry === undefined ? (
          <EmptyState title="No line selected" detail="Click a line, or use the arrow keys." />
        ) : entry.type === 'mark' ? (
          <p>{entry.text}</p>
        ) : (
          <Line key={entry.number} {...props} line={entry} />
        )}
      </div>
    </section>
  )
}

function Line({ line, logs, place, actions }: LogParts & { readonly line: PodLogLine }) {
  const { feed, tags } = logs
  const [wants, setWants] = useState(false)
  const tag = tags.get(line.source)
  const isCut = line.cut > 0
  const whole = line.text.length + line.cut
  return (
    <>
      <div className={styles.facts}>
        {line.level !== null && (
          <Chip
            meaning={
              line.level === 'error' || line.level === 'fatal'
                ? 'bad'
                : line.level === 'warn'
                  ? 'warning'
                  : undefined
            }
          >
            {levelWords[line.level]}
          </Chip>
        )}
        <span className={styles.source}>{tag?.title ?? ''}</span>
        {line.time !== '' && (
          <time className={styles.time} dateTime={line.time}>
            {line.time} <Ago time={line.time} />
          </time>
        )}
      </div>
      {line.fields !== null && (
        <Fields fields={line.fields} columns={place.looks.columns} actions={actions} />
      )}
      <Section
        title="Text"
        aside={isCut ? `${bytesText(line.text.length)} of ${bytesText(whole)}` : undefined}
        actions={
          <>
            {isCut && !wants && (
              <Button onPress={() => setWants(true)}>{`Show all (${bytesText(whole)})`}</Button>
            )}
            {!wants && (
              <Button onPress={() => void copyText(line.text, isCut ? 'the start of the line' : 'the line')}>
                Copy
              </Button>
            )}
          </>
        }
      >
        {wants ? (
          <WholeLine session={feed.session} number={line.number} />
        ) : (
          <pre className={styles.text}>{line.text}</pre>
        )}
      </Section>
    </>
  )
}

function Ago({ time }: { readonly time: string }) {
  const now = useNow(1000)
  return `(${timeText(time, 'relative', now)} ago)`
}

interface FieldsProps {
  readonly fields: Readonly<Record<string, string>>
  readonly columns: readonly string[]
  readonly actions: LogActions
}

function Fields({ fields, columns, actions }: FieldsProps) {
  return (
    <Section title="Fields">
      <dl className={styles.fields}>
        {Object.entries(fields).map(([key, value]) => (
          <div key={key} className={styles.field}>
            <dt className={styles.key}>{key}</dt>
            <dd className={styles.entry}>
              <span className={styles.value}>{value}</span>
              <Menu
                label={`Menu for ${key}`}
                trigger={
                  <Button look="quiet" label={`Actions for ${key}`}>
                    <Icon name="chevronDown" />
                  </Button>
                }
                entries={[
                  {
                    id: 'copy',
                    label: 'Copy value',
                    run: () => void copyText(value, `the value of ${key}`),
                  },
                  ...termsOf(key, value).map(({ label, term }) => ({
                    id: term.how,
                    label,
                    run: () => actions.addTerm(term),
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
