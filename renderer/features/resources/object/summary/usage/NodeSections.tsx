import { useMemo } from 'react'
import { formatShare, formatUsage } from '#renderer/components/charts/format.ts'
import { ShareBar, type ShareBarProps } from '#renderer/components/charts/ShareBar.tsx'
import { getUsageLevel, toUsageDisplay } from '#renderer/components/charts/usageDisplay.ts'
import { useVisibleStream } from '#renderer/components/charts/useVisibleStream.ts'
import { column, type LocalRow, LocalTable } from '#renderer/components/table/index.ts'
import { Section } from '#renderer/components/ui/index.ts'
import { useRowHeight } from '#renderer/platform/live/index.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import type { Column, NodeUsage, ObjectUsage, PodUsage } from '#shared/ipc/index.ts'
import { useCurrentObject } from '../../currentObject.ts'
import styles from './Usage.module.css'

/** The node's allocated resources and its Pods. */
export function NodeSections() {
  const { context, ref } = useCurrentObject()
  const { value } = useVisibleStream('usage.object', { context, ref, labelSelector: '' })
  if (value === null) return null
  return (
    <>
      {value.node !== null && (
        <Section title="Allocated resources">
          <NodeBars node={value.node} />
        </Section>
      )}
      <Section title="Pods" subtitle={value.totalPods.toLocaleString()}>
        <PodTable usage={value} />
      </Section>
    </>
  )
}

interface BarRow extends ShareBarProps {
  readonly name: string
  readonly text: string
}

function NodeBars({ node }: { readonly node: NodeUsage }) {
  const { pods } = node.allocatable
  return (
    <div className={styles.allocation}>
      <Bars title={formatCapacity(node, 'cpu', 'CPU')} rows={buildBarRows(node, 'cpu')} />
      <Bars title={formatCapacity(node, 'memory', 'Memory')} rows={buildBarRows(node, 'memory')} />
      {pods !== null && (
        <Bars
          title={`Pods: ${pods} allocatable`}
          rows={[
            {
              name: 'running',
              text: `${node.podCount} · ${formatShare(node.podCount, pods)}`,
              share: node.podCount / pods,
              variant: getUsageLevel(node.podCount / pods),
            },
          ]}
        />
      )}
    </div>
  )
}

function Bars({ title, rows }: { readonly title: string; readonly rows: readonly BarRow[] }) {
  return (
    <div>
      <h3 className={styles.resource}>{title}</h3>
      <dl className={styles.bars}>
        {rows.map(({ name, text, share, variant }) => (
          <div key={name} className={styles.barLine}>
            <dt className="secondary-text">{name}</dt>
            <dd>
              <ShareBar share={share} variant={variant} />
              <span className="mono no-wrap align-right">{text}</span>
            </dd>
          </div>
        ))}
      </dl>
    </div>
  )
}

function formatCapacity(node: NodeUsage, resourceName: 'cpu' | 'memory', name: string): string {
  const { capacity, allocatable } = node
  const [capacityValue, allocatableValue] = [capacity[resourceName], allocatable[resourceName]]
  if (capacityValue === null || allocatableValue === null) return name
  return `${name}: ${formatUsage(resourceName, allocatableValue)} allocatable, ${formatUsage(resourceName, capacityValue)} capacity`
}

function buildBarRows(node: NodeUsage, resourceName: 'cpu' | 'memory'): readonly BarRow[] {
  const allocatableValue = node.allocatable[resourceName]
  const { used, requests, limits } = node[resourceName]
  const toBar = (name: string, value: number | null, isUsage: boolean): BarRow => {
    const share =
      value === null || allocatableValue === null || allocatableValue === 0 ? null : value / allocatableValue
    const variant = isUsage ? getUsageLevel(share ?? 0) : (share ?? 0) > 1 ? 'warning' : 'reserved'
    const percent =
      value === null || allocatableValue === null ? '' : ` · ${formatShare(value, allocatableValue)}`
    return {
      name,
      text:
        value === null ? 'unknown' : value === 0 ? 'none' : `${formatUsage(resourceName, value)}${percent}`,
      share,
      variant,
    }
  }
  return [toBar('used', used, true), toBar('requested', requests, false), toBar('limits', limits, false)]
}

const podResource = { group: '', version: 'v1', resource: 'pods' }
const maxVisibleRows = 14
const defaultSort = { column: 'Memory', descending: true }

function PodTable({ usage }: { readonly usage: ObjectUsage }) {
  const { context } = useCurrentObject()
  const rowHeight = useRowHeight()
  const rows = useMemo(() => usage.podList.map(toRow), [usage.podList])
  if (usage.podSource.state === 'unreadable')
    return <p className="help-text">{usage.podSource.error?.message ?? 'Could not list Pods.'}</p>
  if (rows.length === 0)
    return (
      <p className="help-text">
        {usage.podSource.state === 'loading' ? 'Loading Pods…' : 'No Pods on this node.'}
      </p>
    )
  const open = ({ namespace, name }: LocalRow) =>
    navigate(urlFor.object(context, { resource: podResource, namespace, name }))
  const height = (Math.min(rows.length, maxVisibleRows) + 1) * rowHeight + 14
  const hiddenCount = usage.totalPods - rows.length
  return (
    <>
      <div className={styles.podTable} style={{ height }}>
        <LocalTable
          label="Pods on the node"
          context={context}
          columns={podColumns}
          metricColumns={podUsageColumns}
          rows={rows}
          initialSort={defaultSort}
          onOpen={open}
        />
      </div>
      {hiddenCount > 0 && (
        <p className="help-text">{`${hiddenCount.toLocaleString()} more Pods are not shown.`}</p>
      )}
    </>
  )
}

function toRow(pod: PodUsage): LocalRow {
  const { namespace, name, phase, created, cpu, memory } = pod
  const quantityCell = (resourceName: 'cpu' | 'memory', value: number | null) => ({
    sortValue: value,
    cell: {
      text: value === null ? '' : formatUsage(resourceName, value),
      fraction: null,
      requestMarker: null,
      level: 'plain' as const,
      description: value === null ? 'none' : formatUsage(resourceName, value),
      path: '',
    },
  })
  const usageCell = (resourceName: 'cpu' | 'memory') => ({
    sortValue: pod[resourceName].used,
    cell: { ...toUsageDisplay(resourceName, pod[resourceName]), path: '' },
  })
  return {
    key: `${namespace}/${name}`,
    namespace,
    name,
    cells: [namespace, name, phase, created],
    metrics: {
      CPU: usageCell('cpu'),
      'CPU requested': quantityCell('cpu', cpu.requests),
      'CPU limit': quantityCell('cpu', cpu.limits),
      Memory: usageCell('memory'),
      'Memory requested': quantityCell('memory', memory.requests),
      'Memory limit': quantityCell('memory', memory.limits),
    },
  }
}

/** Columns of a node's Pod table, excluding the usage columns. */
const podColumns: readonly Column[] = [
  column('Namespace'),
  column('Name'),
  column('Phase'),
  column('Age', 'date'),
]

const podUsageColumns = ['CPU', 'Memory'].flatMap(name => [
  { name, description: `${name} usage, relative to the limit or request` },
  { name: `${name} requested`, description: 'Effective request, as calculated by the scheduler' },
  { name: `${name} limit`, description: '' },
])
