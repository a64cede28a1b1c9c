import { Button, FilterField, MultiSelect } from '#renderer/components/ui/index.ts'
import type { Caveat } from '#renderer/components/view/CaveatChip.tsx'
import { CaveatChip } from '#renderer/components/view/CaveatChip.tsx'
import { toGap } from '#renderer/components/view/CaveatScope.tsx'
import { getListCaveats } from '#renderer/components/view/listCaveats.ts'
import styles from '#renderer/components/view/SourceView.module.css'
import type { EventFacet, EventFilter, EventGroups } from '#shared/ipc/index.ts'
import { escapeHidden } from '#shared/kube/index.ts'

export const noFilter: EventFilter = { types: [], reasons: [], kinds: [], namespaces: [], text: '' }

export interface EventFiltersProps {
  readonly events: EventGroups
  readonly filter: EventFilter
  readonly onFilterChange: (filter: EventFilter) => void
}

/** Filters events by type, reason, kind and text. */
export function EventFilters({ events, filter, onFilterChange }: EventFiltersProps) {
  const warningCount = events.types.find(({ value }) => value === 'Warning')?.groupCount ?? 0
  const isWarningsOnly = filter.types.length === 1 && filter.types[0] === 'Warning'
  const caveats = getCaveats(events)
  const facetFields = [
    ['Type', 'types'],
    ['Reason', 'reasons'],
    ['Kind', 'kinds'],
  ] as const
  return (
    <div className={styles.toolbar} role="toolbar" aria-label="Events toolbar">
      <Button
        isPressed={isWarningsOnly}
        onPress={() => onFilterChange({ ...filter, types: isWarningsOnly ? [] : ['Warning'] })}
      >
        {`Warnings ${warningCount.toLocaleString()}`}
      </Button>
      {facetFields.map(([label, field]) => (
        <MultiSelect
          key={field}
          label={label}
          placeholder="all"
          options={toOptions(events[field])}
          selected={filter[field]}
          onChange={ids => onFilterChange({ ...filter, [field]: [...ids] })}
        />
      ))}
      <div className={styles.filter}>
        <FilterField
          label="Filter events"
          value={filter.text}
          onChange={text => onFilterChange({ ...filter, text: text.slice(0, 500) })}
        />
      </div>
      <p className="hint-text regular" role="status">
        {`${caveats.length > 0 ? 'Incomplete. ' : ''}Showing ${events.groups.length.toLocaleString()} of ${events.total.toLocaleString()} rows (grouped from ${events.eventCount.toLocaleString()} events)`}
      </p>
      <CaveatChip caveats={caveats} />
    </div>
  )
}

function getCaveats({ source, groups, matchCount, omitted }: EventGroups): readonly Caveat[] {
  const limits = [
    matchCount > groups.length &&
      `Showing the newest ${groups.length.toLocaleString()} of ${matchCount.toLocaleString()} rows. Use a filter to find the others.`,
    omitted > 0 &&
      `${omitted.toLocaleString()} events are not shown because Gatehouse keeps only a limited number of events.`,
  ]
  return [...getListCaveats([source]), ...limits.filter(text => text !== false).map(toGap)]
}

function toOptions(facets: readonly EventFacet[]) {
  return facets
    .filter(({ value }) => value !== '')
    .map(({ value, groupCount }) => ({
      id: value,
      label: `${escapeHidden(value)} · ${groupCount.toLocaleString()}`,
    }))
}
