import type { ComponentProps } from 'react'
import { Button, Icon, KeyHint, Select, TextField } from '#renderer/components/ui/index.ts'
import type { LogFilterParams, LogParams } from '#renderer/routing/index.ts'
import styles from '../Logs.module.css'
import type { LogViewerProps } from '../props.ts'
import { SourceMenu } from './SourceMenu.tsx'

const tailPresets = [100, 500, 1000, 10_000] as const
const secondsPerMinute = 60
const sincePresets = [
  [5 * secondsPerMinute, '5 min'],
  [15 * secondsPerMinute, '15 min'],
  [60 * secondsPerMinute, '1 h'],
  [360 * secondsPerMinute, '6 h'],
  [1440 * secondsPerMinute, '24 h'],
] as const

/** The source, time range, filter and search controls. */
export function LogToolbar(props: LogViewerProps) {
  const { targetLabel, params, logs, onChange } = props
  const { options } = params
  const setOptions = (patch: Partial<LogParams['options']>) => onChange({ options: { ...options, ...patch } })
  return (
    <div className={styles.toolbar} role="toolbar" aria-label="Log sources and filters">
      <SourceMenu targetLabel={targetLabel} options={options} stats={logs.stats} onChange={setOptions} />
      <Select
        label="Tail"
        options={buildOptions(
          tailPresets.map(lines => [lines, lines.toLocaleString('en')]),
          options.tail,
        )}
        value={String(options.tail ?? 'all')}
        onChange={id => setOptions({ tail: id === 'all' ? null : Number(id) })}
      />
      <Select
        label="Since"
        options={buildOptions(sincePresets, options.sinceSeconds)}
        value={String(options.sinceSeconds ?? 'all')}
        onChange={id => setOptions({ sinceSeconds: id === 'all' ? null : Number(id) })}
      />
      <LogFilterField {...props} />
      <LogSearchField {...props} />
    </div>
  )
}

/** Returns the presets, the current value if it is not a preset, and "all". */
function buildOptions(presets: readonly (readonly [number, string])[], current: number | null) {
  const isCustom = current !== null && !presets.some(([value]) => value === current)
  const custom = isCustom ? [{ id: String(current), label: current.toLocaleString('en') }] : []
  return [
    ...presets.map(([value, label]) => ({ id: String(value), label })),
    ...custom,
    { id: 'all', label: 'all' },
  ]
}

function LogFilterField({ params, logs, onChange, actions }: LogViewerProps) {
  const { filter } = params
  const setFilter = (patch: Partial<LogFilterParams>) => onChange({ filter: { ...filter, ...patch } })
  const getToggleProps = (flag: 'isCaseSensitive' | 'isPattern' | 'isInverted') => ({
    isPressed: filter[flag],
    onPress: () => setFilter({ [flag]: !filter[flag] }),
  })
  return (
    <div className={styles.field} data-log-field="filter">
      <TextField
        label="Filter lines"
        isLabelHidden
        isMono
        placeholder={filter.isInverted ? 'Exclude…' : 'Filter…'}
        value={filter.text}
        onChange={text => setFilter({ text })}
        onSubmit={actions.focusLines}
        onEscape={() => (filter.text === '' ? actions.focusLines() : setFilter({ text: '' }))}
        error={logs.patternErrors.filter ?? undefined}
        suffix={
          <>
            {filter.text !== '' && (
              <Select
                label="±"
                options={[0, 1, 2, 3, 5, 10, 20].map(lines => ({
                  id: String(lines),
                  label: String(lines),
                  detail: describeContextLines(lines),
                }))}
                value={String(filter.around)}
                onChange={lines => setFilter({ around: Number(lines) })}
              />
            )}
            <InlineButton label="Match case in filter" {...getToggleProps('isCaseSensitive')}>
              Aa
            </InlineButton>
            <InlineButton label="Regex filter" {...getToggleProps('isPattern')}>
              .*
            </InlineButton>
            <InlineButton label="Invert filter" {...getToggleProps('isInverted')}>
              ≠
            </InlineButton>
          </>
        }
      />
    </div>
  )
}

function describeContextLines(lines: number): string {
  return lines === 0 ? 'matching lines only' : `${lines} lines of context`
}

function LogSearchField({ params, logs, onChange, actions }: LogViewerProps) {
  const { looks: display } = params // `looks` is the released name of the display options.
  const { search } = display
  const setSearch = (patch: Partial<typeof search>) =>
    onChange({ looks: { ...display, search: { ...search, ...patch } } })
  const getToggleProps = (flag: 'isCaseSensitive' | 'isPattern') => ({
    isPressed: search[flag],
    onPress: () => setSearch({ [flag]: !search[flag] }),
  })
  const submit = () => {
    actions.focusLines()
    actions.find(true)
  }
  return (
    <div className={styles.field} data-log-field="search">
      <TextField
        label="Search lines"
        isLabelHidden
        isMono
        hasFocusShortcut
        placeholder="Find…"
        value={search.text}
        onChange={text => setSearch({ text })}
        onSubmit={submit}
        onEscape={() => (search.text === '' ? actions.focusLines() : setSearch({ text: '' }))}
        error={logs.patternErrors.search ?? undefined}
        prefix={<Icon name="search" />}
        suffix={
          <>
            {search.text === '' ? (
              <KeyHint keys="/" />
            ) : (
              <span className="figure-text caption-text" role="status">
                {formatMatchCount(logs.stats?.matchCount ?? null)}
              </span>
            )}
            <InlineButton label="Match case in search" {...getToggleProps('isCaseSensitive')}>
              Aa
            </InlineButton>
            <InlineButton label="Regex search" {...getToggleProps('isPattern')}>
              .*
            </InlineButton>
            {search.text !== '' && (
              <>
                <InlineButton label="Previous match (N)" onPress={() => actions.find(true)}>
                  <Icon name="arrowUp" />
                </InlineButton>
                <InlineButton label="Next match (n)" onPress={() => actions.find(false)}>
                  <Icon name="arrowDown" />
                </InlineButton>
              </>
            )}
          </>
        }
      />
    </div>
  )
}

function formatMatchCount(count: number | null): string {
  if (count === null) return ''
  return count === 1 ? '1 match' : `${count.toLocaleString('en')} matches`
}

/** A small button inside a text field. It is a toggle if `isPressed` is set. */
function InlineButton(props: ComponentProps<typeof Button>) {
  return (
    <span className={styles.flag}>
      <Button variant="quiet" {...props} />
    </span>
  )
}
