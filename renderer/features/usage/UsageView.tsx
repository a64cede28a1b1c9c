import { useMemo, useState } from 'react'
import { CapacityTotals } from '#renderer/components/charts/CapacityTotals.tsx'
import { useVisibleStream } from '#renderer/components/charts/useVisibleStream.ts'
import { filterRows, type LocalRow, LocalTable } from '#renderer/components/table/index.ts'
import { Banner, Chip, EmptyState, FilterField, Loading, Tabs } from '#renderer/components/ui/index.ts'
import { CaveatChip } from '#renderer/components/view/CaveatChip.tsx'
import { getListCaveats, toLoadStates } from '#renderer/components/view/listCaveats.ts'
import { getMetricsCaveats, StaleMetricsBanner } from '#renderer/components/view/metricsStatus.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { ConnectionBanners } from '#renderer/components/view/SourceBanners.tsx'
import styles from '#renderer/components/view/SourceView.module.css'
import { useContextEntry, useSelectedNamespaces } from '#renderer/platform/live/index.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import type { ClusterUsage, OverviewSource } from '#shared/ipc/index.ts'
import {
  allMetricColumns,
  namespaceColumns,
  nodeColumns,
  podColumns,
  toNamespaceRows,
  toNodeRows,
  toPodRows,
  usageColumns,
} from './rows.ts'

/** `incomplete` lists Pods that lack requests or limits. */
type Tab = 'nodes' | 'namespaces' | 'incomplete'

/** Live requests, limits and usage by node and namespace. */
export function UsageView({ context }: ContextProps) {
  const { value, error } = useVisibleStream('usage.cluster', { context })
  const namespaces = useSelectedNamespaces(context)
  const usage = useMemo(() => value && selectUsage(value, namespaces), [value, namespaces])
  if (usage === null) {
    if (error !== null) return <EmptyState tone="bad" title="Could not load usage" detail={error.message} />
    return <Loading title="Loading usage…" />
  }
  return (
    <>
      {error !== null && <Banner tone="bad">{error.message} This data may be out of date.</Banner>}
      <UsagePage context={context} usage={usage} />
    </>
  )
}

/** Nodes and their totals always cover the whole cluster. */
function selectUsage(usage: ClusterUsage, namespaces: readonly string[]): ClusterUsage {
  if (namespaces.length === 0) return usage
  return {
    ...usage,
    namespaces: usage.namespaces.filter(({ name }) => namespaces.includes(name)),
    incomplete: usage.incomplete.filter(({ namespace }) => namespaces.includes(namespace)),
  }
}

interface UsagePageProps extends ContextProps {
  readonly usage: ClusterUsage
}

function UsagePage({ context, usage }: UsagePageProps) {
  const [chosenTab, setTab] = useState<Tab | null>(null)
  const hasNoNodeAccess = usage.sources.some(({ kind, error }) => kind === 'Node' && error?.kind === 'denied')
  const tab = chosenTab ?? (hasNoNodeAccess ? 'namespaces' : 'nodes')
  const contextLabel = useContextEntry(context)?.label ?? context
  const listCaveats = getListCaveats(usage.sources)
  const tabItems = (['nodes', 'namespaces', 'incomplete'] as const).map(id => ({
    id,
    title: tables[id].title,
    badge: <Chip>{(usage[id].length + usage.omitted[id]).toLocaleString()}</Chip>,
  }))
  return (
    <div className={styles.view}>
      <h1 className="visually-hidden">{`Usage of ${contextLabel}`}</h1>
      <ConnectionBanners context={context} sources={toLoadStates(usage.sources)} error={null} />
      <StaleMetricsBanner metrics={usage.metrics} />
      <div className={styles.top}>
        <CapacityTotals usage={usage} />
        {listCaveats.length > 0 && (
          <p className="hint-text">Incomplete: the totals count only the objects that could be read.</p>
        )}
      </div>
      <Tabs
        label="Usage views"
        items={tabItems}
        selected={tab}
        onSelect={id => setTab(id as Tab)}
        end={<CaveatChip caveats={[...listCaveats, ...getMetricsCaveats(usage.metrics)]} />}
      >
        <UsageTable key={tab} context={context} usage={usage} tab={tab} />
      </Tabs>
    </div>
  )
}

function UsageTable({ context, usage, tab }: UsagePageProps & { readonly tab: Tab }) {
  const [filter, setFilter] = useState('')
  const rows = useMemo(() => tables[tab].getRows(usage), [usage, tab])
  const visibleRows = useMemo(() => filterRows(rows, filter), [rows, filter])
  const open = ({ namespace, name }: LocalRow) =>
    navigate(urlFor.object(context, { resource: tables[tab].resource, namespace, name }))
  const table = tables[tab]
  return (
    <div className="pane">
      <div className={styles.toolbar}>
        <div className={styles.filter}>
          <FilterField label={`Filter ${table.label}`} value={filter} onChange={setFilter} />
        </div>
        <p className="hint-text regular">{table.hint}</p>
      </div>
      {visibleRows.length === 0 ? (
        <EmptyState {...getEmptyState(tab, rows.length, usage)} />
      ) : (
        <LocalTable
          label={table.title}
          context={context}
          columns={table.columns}
          metricColumns={table.metricColumns}
          rows={visibleRows}
          initialSort={table.sort}
          onOpen={open}
        />
      )}
    </div>
  )
}

const byName = { column: 'Name', descending: false }

const tables = {
  nodes: {
    title: 'Nodes',
    label: 'nodes',
    resource: { group: '', version: 'v1', resource: 'nodes' },
    getRows: (usage: ClusterUsage) => toNodeRows(usage.nodes),
    columns: nodeColumns,
    metricColumns: allMetricColumns,
    sort: byName,

    hint: "Bars are relative to each node's allocatable resources. Limits can exceed 100%.",
  },
  namespaces: {
    title: 'Namespaces',
    label: 'namespaces',
    resource: { group: '', version: 'v1', resource: 'namespaces' },
    getRows: (usage: ClusterUsage) => toNamespaceRows(usage.namespaces),
    columns: namespaceColumns,
    metricColumns: allMetricColumns,

    sort: { column: 'Memory requests', descending: true },
    hint: 'Request and limit bars are relative to the ResourceQuota of the namespace, if it has one.',
  },
  incomplete: {
    title: 'Pods without requests or limits',
    label: 'Pods',
    resource: { group: '', version: 'v1', resource: 'pods' },
    getRows: (usage: ClusterUsage) => toPodRows(usage.incomplete),
    columns: podColumns,
    metricColumns: usageColumns,

    sort: { column: 'Memory', descending: true },
    hint: 'These Pods have a container without a CPU request, a memory request or a memory limit.',
  },
} as const

function getEmptyState(tab: Tab, totalRows: number, { sources, omitted }: ClusterUsage) {
  if (totalRows > 0) return { title: 'No rows match the filter', detail: 'Change or clear the filter.' }
  const source = sources.find(({ kind }) => kind === (tab === 'nodes' ? 'Node' : 'Pod'))
  if (source?.state === 'loading') return { title: 'Loading…' }
  if (source?.state === 'unreadable')
    return {
      title: 'Could not load this list',
      detail: source.error?.message,
      tone: 'unknown' as const,
    }
  if (omitted[tab] > 0)
    return {
      title: 'No rows to show',
      detail: 'The list is truncated, and may omit the selected namespaces.',
      tone: 'unknown' as const,
    }
  if (tab === 'incomplete') return getPodsEmptyState(source)
  return { title: tab === 'nodes' ? 'No nodes' : 'No namespace has Pods or a ResourceQuota' }
}

/** Reports success only if the Pod list is both complete and current. */
function getPodsEmptyState(source: OverviewSource | undefined) {
  if (source === undefined || source.state === 'notServed')
    return { title: 'This cluster does not serve Pods', tone: 'unknown' as const }
  const detail = 'Every container has CPU and memory requests and a memory limit.'
  if (source.state === 'live' && source.error === null)
    return { title: 'No Pods are missing requests or limits', detail, tone: 'good' as const }
  const title =
    source.state === 'live'
      ? 'No Pods are missing requests or limits among those that could be read'
      : 'No Pods were missing requests or limits at the last update'
  return { title, detail, tone: 'unknown' as const }
}
