import { Button, DropdownButton, Icon, Menu, StatusIcon, type Tone } from '#renderer/components/ui/index.ts'
import { type LogLevelName, logLevels } from '#shared/ipc/index.ts'
import type { LogStats } from '../feed/LogFeed.ts'
import styles from '../Logs.module.css'
import { levelLabels } from '../lines/cells.ts'
import type { SourceTag } from '../lines/sources.ts'
import type { LogViewerProps } from '../props.ts'
import { TermChip } from './TermChip.tsx'
import { ViewMenu } from './ViewMenu.tsx'

/** The level, field and source filters, with the display and follow controls. */
export function FilterBar(props: LogViewerProps) {
  const { params, logs, hiddenSourceIds, mode, onChange, actions } = props
  const { fields } = params.filter
  return (
    <div className={styles.filterBar} role="toolbar" aria-label="Log display">
      <LevelChips params={params} stats={logs.stats} onChange={onChange} />
      {fields.map((term, index) => (
        <TermChip
          // biome-ignore lint/suspicious/noArrayIndexKey: terms have no stable ID
          key={index}
          term={term}
          onChange={next => actions.setFieldFilters(fields.with(index, next))}
          onRemove={() => actions.setFieldFilters(fields.toSpliced(index, 1))}
        />
      ))}
      {hiddenSourceIds.length > 0 && (
        <Button
          onPress={actions.showAllSources}
          label={`Show ${describeHiddenSources(hiddenSourceIds, logs.tags)} again`}
        >
          {`Hidden: ${describeHiddenSources(hiddenSourceIds, logs.tags)}`}
          <Icon name="close" />
        </Button>
      )}
      <span className={styles.gap} />
      <span className={styles.followControls}>
        <ViewMenu {...props} />
        <Button isPressed={mode === 'following'} onPress={() => actions.toggleFollow(mode === 'following')}>
          Follow
        </Button>
        <Button isPressed={mode === 'paused'} keys="Space" onPress={actions.togglePause}>
          Pause
        </Button>
        <MoreMenu {...props} />
      </span>
    </div>
  )
}

function describeHiddenSources(
  hiddenSourceIds: readonly number[],
  tags: ReadonlyMap<number, SourceTag>,
): string {
  const [first] = hiddenSourceIds
  return hiddenSourceIds.length === 1 && first !== undefined
    ? (tags.get(first)?.label ?? '1 source')
    : `${hiddenSourceIds.length} sources`
}

const levelTones: Readonly<Partial<Record<LogLevelName, Tone>>> = {
  warn: 'warning',
  error: 'bad',
  fatal: 'bad',
}
/** Ordered from most to least severe. */
const orderedLevels = [...logLevels.toReversed(), 'none'] as const

interface LevelChipsProps extends Pick<LogViewerProps, 'params' | 'onChange'> {
  readonly stats: LogStats | null
}

function LevelChips({ params, stats, onChange }: LevelChipsProps) {
  const { filter } = params
  const levels = orderedLevels.filter(
    level => (stats?.levelCounts[level] ?? 0) > 0 || filter.levels.includes(level),
  )
  const toggle = (level: LogLevelName | 'none') => {
    const isSelected = filter.levels.includes(level)
    const next = isSelected ? filter.levels.filter(other => other !== level) : [...filter.levels, level]
    onChange({ filter: { ...filter, levels: next } })
  }
  return (
    <fieldset className={styles.levels} aria-label="Levels">
      {levels.map(level => {
        const tone = level === 'none' ? undefined : levelTones[level]
        const count = stats?.levelCounts[level] ?? 0
        return (
          <Button key={level} isPressed={filter.levels.includes(level)} onPress={() => toggle(level)}>
            {tone !== undefined && <StatusIcon tone={tone} />}
            {levelLabels[level]}
            <span className="secondary-text tabular">{abbreviateCount(count)}</span>
          </Button>
        )
      })}
    </fieldset>
  )
}

/** Abbreviates large counts, whose last digits change too fast to read. */
function abbreviateCount(count: number): string {
  if (count < 10_000) return count.toLocaleString('en')
  return count < 1_000_000 ? `${Math.floor(count / 1000)}k` : `${(count / 1_000_000).toFixed(1)}M`
}

function MoreMenu({ moveAction, cursor, isDetailOpen, actions }: LogViewerProps) {
  return (
    <Menu
      label="More log actions"
      trigger={<DropdownButton>More</DropdownButton>}
      entries={[
        { id: 'save', label: 'Save…', run: actions.save },
        {
          id: 'copy',
          label: 'Copy selected lines',
          keys: 'c',
          isDisabled: cursor.selectedCount === 0,
          run: actions.copySelected,
        },
        {
          id: 'detail',
          label: isDetailOpen ? 'Close details' : 'Line details',
          keys: 'Enter',
          run: isDetailOpen ? actions.closeDetail : actions.openDetail,
        },
        { id: 'clear', label: 'Clear', keys: 'x', run: actions.clear },
        { id: 'begin', label: 'Go to start', keys: 'g', run: actions.toStart },
        { id: 'end', label: 'Go to end', keys: 'G', run: actions.toEnd },
        { id: 'elsewhere', label: moveAction.label, run: moveAction.open },
      ]}
    />
  )
}
