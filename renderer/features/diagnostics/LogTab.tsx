import { memo, useDeferredValue, useEffect, useRef, useState } from 'react'
import {
  Banner,
  Button,
  copyText,
  EmptyState,
  FilterField,
  type Meaning,
  MeaningMark,
  Select,
} from '#renderer/components/ui/index.ts'
import { useCall, useContextLabels } from '#renderer/platform/live/index.ts'
import type { LogLevel, LogLine } from '#shared/ipc/index.ts'
import { visibleText } from '#shared/kube/index.ts'
import styles from './Diagnostics.module.css'
import { fitting, type KnownLog, type LogFilter, plainLine } from './logLines.ts'
import { useLog } from './useLog.ts'

/** Older lines can be reached by filtering. */
const mostShown = 600

/** A live view of the application log. */
export function LogTab({ isOpen }: { readonly isOpen: boolean }) {
  const live = useLog(isOpen)
  const [held, setHeld] = useState<KnownLog | null>(null)
  const [filter, setFilter] = useState<LogFilter>({ text: '', level: 'debug', context: '' })
  const { lines, missed } = held ?? live
  const fits = fitting(lines, useDeferredValue(filter))
  const shown = fits.slice(-mostShown)
  const waiting = held === null ? 0 : live.lines.filter(({ id }) => id > (held.lines.at(-1)?.id ?? 0)).length
  return (
    <div className={styles.tab}>
      <LogToolbar
        lines={live.lines}
        filter={filter}
        onFilter={setFilter}
        waiting={held === null ? null : waiting}
        onHold={() => setHeld(held === null ? live : null)}
        onCopy={() => void copyText(fits.map(plainLine).join('\n'), `${fits.length} lines`)}
      />
      {live.error !== null && <Banner meaning="bad">{live.error.message}</Banner>}
      {missed > 0 && (
        <Banner meaning="unknown">{`${missed} lines arrived too fast to display. They are in the log file.`}</Banner>
      )}
      {shown.length === 0 ? (
        <NoLines hasLines={lines.length > 0} />
      ) : (
        <LogList lines={shown} isFollowing={held === null} omitted={fits.length - shown.length} />
      )}
      <LogPlace />
    </div>
  )
}

interface LogToolbarProps {
  readonly lines: readonly LogLine[]
  readonly filter: LogFilter
  readonly onFilter: (filter: LogFilter) => void
  /** The number of lines received since pausing. Null if not paused. */
  readonly waiting: number | null
  readonly onHold: () => void
  readonly onCopy: () => void
}

const levelOptions = [
  { id: 'debug', label: 'All levels' },
  { id: 'info', label: 'Info and above' },
  { id: 'warn', label: 'Warnings and errors' },
  { id: 'error', label: 'Errors' },
]

function LogToolbar({ lines, filter, onFilter, waiting, onHold, onCopy }: LogToolbarProps) {
  const nameOf = useContextLabels()
  const contexts = [...new Set(lines.flatMap(({ context }) => (context === '' ? [] : [context])))]
  return (
    <div className={styles.toolbar}>
      <div className={styles.filter}>
        <FilterField
          label="Filter the log"
          value={filter.text}
          onChange={text => onFilter({ ...filter, text })}
        />
      </div>
      <Select
        label="Level"
        options={levelOptions}
        value={filter.level}
        onChange={level => onFilter({ ...filter, level: level as LogLevel })}
      />
      <Select
        label="Context"
        options={[{ id: '', label: 'All contexts' }, ...contexts.map(id => ({ id, label: nameOf(id) }))]}
        value={filter.context}
        onChange={context => onFilter({ ...filter, context })}
      />
      <span className="spacer" />
      <Button isPressed={waiting !== null} onPress={onHold}>
        {waiting === null ? 'Pause' : waiting === 0 ? 'Resume' : `Resume (${waiting} new)`}
      </Button>
      <Button onPress={onCopy}>Copy</Button>
    </div>
  )
}

interface LogListProps {
  readonly lines: readonly LogLine[]
  readonly isFollowing: boolean
  readonly omitted: number
}

/** Scrolls to new lines unless the user has scrolled up. */
function LogList({ lines, isFollowing, omitted }: LogListProps) {
  const place = useRef<HTMLElement>(null)
  const isAtEnd = useRef(true)
  const nameOf = useContextLabels()
  const last = lines.at(-1)?.id
  // biome-ignore lint/correctness/useExhaustiveDependencies: the effect must run when a line is appended
  useEffect(() => {
    const list = place.current
    if (list !== null && isFollowing && isAtEnd.current) list.scrollTop = list.scrollHeight
  }, [last, isFollowing])
  const onScroll = () => {
    const list = place.current
    if (list !== null) isAtEnd.current = list.scrollTop + list.clientHeight >= list.scrollHeight - 30
  }
  return (
    <section
      className={styles.log}
      ref={place}
      onScroll={onScroll}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable
      tabIndex={0}
      aria-label="Log lines"
    >
      {omitted > 0 && (
        <p
          className={styles.omitted}
        >{`${omitted} earlier lines also match. Narrow the filter to see them.`}</p>
      )}
      <ol>
        {lines.map(line => (
          <Line key={line.id} line={line} contextName={line.context === '' ? '' : nameOf(line.context)} />
        ))}
      </ol>
    </section>
  )
}

const meanings: Readonly<Record<LogLevel, Meaning | null>> = {
  debug: null,
  info: null,
  warn: 'warning',
  error: 'bad',
}
const timeFormat = new Intl.DateTimeFormat(undefined, {
  hour: '2-digit',
  minute: '2-digit',
  second: '2-digit',
  fractionalSecondDigits: 3,
  hourCycle: 'h23',
})

const Line = memo(function Line({
  line,
  contextName,
}: {
  readonly line: LogLine
  readonly contextName: string
}) {
  const meaning = meanings[line.level]
  return (
    <li className={styles.line}>
      <time className={styles.time} dateTime={new Date(line.time).toISOString()}>
        {timeFormat.format(line.time)}
      </time>
      <span className={styles.level}>
        {meaning !== null && <MeaningMark meaning={meaning} />}
        {line.level}
      </span>
      <span className={styles.words}>
        <strong>{visibleText(line.message)}</strong>
        {contextName !== '' && <span className={styles.context}>{contextName}</span>}
        {line.fields !== '' && <span className={styles.fields}>{visibleText(line.fields)}</span>}
      </span>
    </li>
  )
})

function NoLines({ hasLines }: { readonly hasLines: boolean }) {
  return hasLines ? (
    <EmptyState title="No matches" detail="No log lines match the filter." />
  ) : (
    <EmptyState
      title="No log entries yet"
      detail="This view shows entries since Gatehouse started. Older entries are in the log file."
    />
  )
}

function LogPlace() {
  const { value } = useCall('diagnostics.info', {})
  return (
    <p className={styles.foot}>
      {value !== null && (
        <>
          Log file: <code>{value.logFile}</code>{' '}
          <Button look="quiet" onPress={() => void copyText(value.logFile, 'the log path')}>
            Copy path
          </Button>
        </>
      )}
    </p>
  )
}
