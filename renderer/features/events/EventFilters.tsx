import { Button, FilterField, MultiSelect } from '#renderer/components/ui/index.ts'
import styles from '#renderer/components/view/SourceView.module.css'
import type { EventFacet, EventFilter, EventGroups } from '#shared/ipc/index.ts'
import { escapeHidden } from '#shared/kube/index.ts'

export const noFilter: EventFilter = { types: [], reasons: [], kinds: [], namespaces: [], text: '' }

export interface EventFiltersProps {
  readonly events: EventGroups
  readonly filter: EventFilter
  readonly onFilterChange: (filter: EventFilter) => void
}

/** Filters events by type, reason, kind, namespace and text. */
export function EventFilters({ events, filter, onFilterChange }: EventFiltersProps) {
  const warningCount = events.types.find(({ value }) => value === 'Warning')?.groupCount ?? 0
  const isWarningsOnly = filter.types.length === 1 && filter.types[0] === 'Warning'
  const facetFields = [
    ['Type', 'types'],
    ['Reason', 'reasons'],
    ['Kind', 'kinds'],
    ['Namespace', 'namespaces'],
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
        {`Showing ${events.matchCount.toLocaleString()} of ${events.total.toLocaleString()} rows (grouped from ${events.eventCount.toLocaleString()} events)`}
      </p>
    </div>
  )
}

function toOptions(facets: readonly EventFacet[]) {
  return facets
    .filter(({ value }) => value !== '')
    .map(({ value, groupCount }) => ({
      id: value,
      label: `${escapeHidden(value)} · ${groupCount.toLocaleString()}`,
    }))
}
