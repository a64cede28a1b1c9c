import { type ReactNode, useRef, useState } from 'react'
import type { GraphViewHandle } from '#renderer/components/graph/GraphView.tsx'
import { Button, EmptyState, FilterField, Icon, SearchSelect, Select } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { useNamespaces, useSelectedNamespaces } from '#renderer/platform/live/index.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import type { MapGroup, ResourceMap } from '#shared/ipc/index.ts'
import { Applications } from './Applications.tsx'
import styles from './Map.module.css'
import { MapPane } from './MapPane.tsx'
import type { MapFilter } from './useResourceMap.ts'

interface MapViewProps extends ContextProps {
  /** Null follows the top bar if it selects one namespace. Empty for all namespaces. */
  readonly namespace: string | null
  /** The ID of the only application group to show. Empty for all groups. */
  readonly group: string
}

const initialFilter: MapFilter = { groupBy: 'application', find: '', problemsOnly: false, group: '' }
const groupByOptions = [
  { id: 'application', label: 'Application' },
  { id: 'namespace', label: 'Namespace' },
]

/** The applications, or a graph of the application, namespace or cluster that the URL selects. */
export function MapView({ context, namespace: urlNamespace, group }: MapViewProps): ReactNode {
  const selected = useSelectedNamespaces(context)
  const namespace = urlNamespace ?? (selected.length === 1 ? (selected[0] ?? '') : '')
  const paneRef = useRef<GraphViewHandle>(null)
  const [storedFilter, setStoredFilter] = useState({ ...initialFilter, group })
  // Reset the filters when the URL selects a different group.
  const filter = storedFilter.group === group ? storedFilter : { ...initialFilter, group }
  if (filter !== storedFilter) setStoredFilter(filter)
  const updateFilter = (patch: Partial<MapFilter>) => setStoredFilter({ ...filter, ...patch })
  const getGroupUrl = ({ id, namespace: groupNamespace }: MapGroup) => {
    if (filter.groupBy === 'application') return group === '' ? urlFor.map(context, urlNamespace, id) : null
    return groupNamespace === '' || groupNamespace === namespace ? null : urlFor.map(context, groupNamespace)
  }
  const showAll = () => navigate(urlFor.map(context, urlNamespace))
  if (urlNamespace === null && group === '')
    return <Applications context={context} graphUrl={urlFor.map(context, namespace)} />
  const toolbar = (
    <>
      <NamespacePicker context={context} value={namespace} />
      {group === '' ? (
        <Select
          label="Group by"
          options={groupByOptions}
          value={filter.groupBy}
          onChange={id => updateFilter({ groupBy: id === 'namespace' ? id : 'application' })}
        />
      ) : (
        <Button onPress={showAll}>
          <Icon name="back" />
          All applications
        </Button>
      )}
      <Button
        isPressed={filter.problemsOnly}
        onPress={() => updateFilter({ problemsOnly: !filter.problemsOnly })}
      >
        Problems only
      </Button>
      <span className={styles.find}>
        <FilterField
          label="Find in map"
          value={filter.find}
          onChange={text => updateFilter({ find: text.slice(0, 256) })}
          onSubmit={() => paneRef.current?.focus()}
        />
      </span>
    </>
  )
  return (
    <MapPane
      ref={paneRef}
      context={context}
      scope={{ type: 'namespace', namespace }}
      filter={{ ...filter, find: filter.find.trim() }}
      fileName={`map-${namespace || 'cluster'}`}
      getGroupUrl={getGroupUrl}
      toolbar={toolbar}
      renderEmpty={map => <EmptyMap map={map} filter={filter} onChange={updateFilter} />}
    />
  )
}

/** The option ID for all namespaces. It cannot collide with a real namespace name. */
const allNamespaces = '*'

interface NamespacePickerProps extends ContextProps {
  readonly value: string
}

function NamespacePicker({ context, value }: NamespacePickerProps): ReactNode {
  const { names, incompleteContexts } = useNamespaces([context])
  return (
    <SearchSelect
      label="Namespace"
      placeholder="all"
      options={[{ id: allNamespaces, label: 'All namespaces' }, ...names.map(id => ({ id, label: id }))]}
      value={value}
      onChange={id => navigate(urlFor.map(context, id === allNamespaces ? '' : id))}
      allowsCustomValue={incompleteContexts.length > 0}
      note={
        incompleteContexts.length > 0
          ? 'No permission to list namespaces. Enter a name to use another one.'
          : undefined
      }
    />
  )
}

interface EmptyMapProps {
  readonly map: ResourceMap
  readonly filter: MapFilter
  readonly onChange: (patch: Partial<MapFilter>) => void
}

function EmptyMap({ map, filter, onChange }: EmptyMapProps): ReactNode {
  const clearButton = (
    <Button onPress={() => onChange({ find: '', problemsOnly: false })}>Clear filters</Button>
  )
  const isPartial = map.unreadable.length > 0
  if (filter.find.trim() !== '')
    return (
      <EmptyState
        title="No matches"
        detail={`No object or group matches “${filter.find}”.`}
        actions={clearButton}
      />
    )
  if (filter.problemsOnly) {
    const isComplete = !isPartial && map.staleSince === null
    const title = isComplete ? 'No problems found' : 'No problems in the objects that could be checked'
    return <EmptyState tone={isComplete ? undefined : 'unknown'} title={title} actions={clearButton} />
  }
  if (filter.group !== '')
    return (
      <EmptyState title="Application not found" detail="Select another namespace, or All applications." />
    )
  return isPartial ? (
    <EmptyState
      tone="unknown"
      title="No readable objects"
      detail="Select a namespace that you have access to."
    />
  ) : (
    <EmptyState title="No objects to show" detail="Select another namespace." />
  )
}
