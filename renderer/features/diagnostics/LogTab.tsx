import { memo, useDeferredValue, useEffect, useRef, useState } from 'react'
import {
  Banner,
  Button,
  copyText,
  EmptyState,
  FilterField,
  fieldProps,
  ScrollRegion,
  Select,
  StatusIcon,
  type Tone,
} from '#renderer/components/ui/index.ts'
import { useCall, useContextLabels } from '#renderer/platform/live/index.ts'
import type { LogLevel, LogLine } from '#shared/ipc/index.ts'
import styles from './Diagnostics.module.css'
import { filterLogLines, formatLogLine, type LogFilter, type LogState } from './logLines.ts'
import { useLog } from './useLog.ts'

/** Older lines can be reached by filtering. */
const maxVisibleLines = 600

/** A live view of the application log. */
export function LogTab({ isOpen }: { readonly isOpen: boolean }) {
  const liveLog = useLog(isOpen)
  const [pausedLog, setPausedLog] = useState<LogState | null>(null)
  const [filter, setFilter] = useState<LogFilter>({ text: '', level: 'debug', context: '' })
  const { lines, missedCount } = pausedLog ?? liveLog
  const matching = filterLogLines(lines, useDeferredValue(filter))
  const visible = matching.slice(-maxVisibleLines)
  const newLineCount =
    pausedLog === null ? 0 : liveLog.lines.filter(({ id }) => id > (pausedLog.lines.at(-1)?.id ?? 0)).length
  return (
    <div className="fill-column">
      <LogToolbar
        lines={liveLog.lines}
        filter={filter}
        onFilterChange={setFilter}
        newLineCount={pausedLog === null ? null : newLineCount}
        onTogglePause={() => setPausedLog(pausedLog === null ? liveLog : null)}
        onCopy={() => void copyText(matching.map(formatLogLine).join('\n'), `${matching.length} lines`)}
      />
      {liveLog.error !== null && <Banner tone="bad">{liveLog.error.message}</Banner>}
      {missedCount > 0 && (
        <Banner tone="unknown">{`${missedCount} lines arrived too fast to display. They are in the log file.`}</Banner>
      )}
      {visible.length === 0 ? (
        <NoLines hasLines={lines.length > 0} />
      ) : (
        <LogList
          lines={visible}
          isFollowing={pausedLog === null}
          omitted={matching.length - visible.length}
        />
      )}
      <LogFileFooter />
    </div>
  )
}

interface LogToolbarProps {
  readonly lines: readonly LogLine[]
  readonly filter: LogFilter
  readonly onFilterChange: (filter: LogFilter) => void
  /** The number of lines received since pausing. Null if not paused. */
  readonly newLineCount: number | null
  readonly onTogglePause: () => void
  readonly onCopy: () => void
}

const levelOptions = [
  { id: 'debug', label: 'All levels' },
  { id: 'info', label: 'Info and above' },
  { id: 'warn', label: 'Warnings and errors' },
  { id: 'error', label: 'Errors' },
] as const

function LogToolbar({ lines, filter, onFilterChange, newLineCount, onTogglePause, onCopy }: LogToolbarProps) {
  const getContextName = useContextLabels()
  const bindField = fieldProps(filter, onFilterChange)
  const contexts = [...new Set(lines.flatMap(({ context }) => (context === '' ? [] : [context])))]
  return (
    <div className="toolbar">
      <div className={styles.filter}>
        <FilterField label="Filter the log" {...bindField('text')} />
      </div>
      <Select label="Level" options={levelOptions} {...bindField('level')} />
      <Select
        label="Context"
        options={[
          { id: '', label: 'All contexts' },
          ...contexts.map(id => ({ id, label: getContextName(id) })),
        ]}
        {...bindField('context')}
      />
      <span className="spacer" />
      <Button isPressed={newLineCount !== null} onPress={onTogglePause}>
        {newLineCount === null ? 'Pause' : newLineCount === 0 ? 'Resume' : `Resume (${newLineCount} new)`}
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
  const container = useRef<HTMLElement>(null)
  const isAtEnd = useRef(true)
  const getContextName = useContextLabels()
  const lastId = lines.at(-1)?.id
  // biome-ignore lint/correctness/useExhaustiveDependencies: the effect must run when a line is appended
  useEffect(() => {
    const list = container.current
    if (list !== null && isFollowing && isAtEnd.current) list.scrollTop = list.scrollHeight
  }, [lastId, isFollowing])
  const onScroll = () => {
    const list = container.current
    if (list !== null) isAtEnd.current = list.scrollTop + list.clientHeight >= list.scrollHeight - 30
  }
  return (
    <ScrollRegion className={styles.log} ref={container} onScroll={onScroll} aria-label="Log lines">
      {omitted > 0 && (
        <p
          className={styles.omitted}
        >{`${omitted} earlier lines also match. Narrow the filter to see them.`}</p>
      )}
      <ol>
        {lines.map(line => (
          <Line
            key={line.id}
            line={line}
            contextName={line.context === '' ? '' : getContextName(line.context)}
          />
        ))}
      </ol>
    </ScrollRegion>
  )
}

const levelTones: Readonly<Record<LogLevel, Tone | null>> = {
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

interface LineProps {
  readonly line: LogLine
  readonly contextName: string
}

const Line = memo(function Line({ line, contextName }: LineProps) {
  const tone = levelTones[line.level]
  return (
    <li className={styles.line}>
      <time className="secondary-text tabular" dateTime={new Date(line.time).toISOString()}>
        {timeFormat.format(line.time)}
      </time>
      <span className={styles.level}>
        {tone !== null && <StatusIcon tone={tone} />}
        {line.level}
      </span>
      <span className="break-anywhere">
        <strong className="medium">{line.message}</strong>
        {contextName !== '' && <span className={styles.context}>{contextName}</span>}
        {line.fields !== '' && <span className={styles.fields}>{line.fields}</span>}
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

function LogFileFooter() {
  const { value } = useCall('diagnostics.info', {})
  return (
    <p className={styles.footer}>
      {value !== null && (
        <>
          Log file: <code>{value.logFile}</code>{' '}
          <Button variant="quiet" onPress={() => void copyText(value.logFile, 'the log path')}>
            Copy path
          </Button>
        </>
      )}
    </p>
  )
}
