import { type ComputeResource, formatUsage } from '#renderer/components/charts/format.ts'
import { UsageBar } from '#renderer/components/charts/UsageBar.tsx'
import { Chip, type DataColumn, DataTable, ScrollGroup } from '#renderer/components/ui/index.ts'
import type { ComputeUsage, ContainerResourceUsage } from '#shared/ipc/index.ts'
import objectStyles from '../../Object.module.css'
import type { UsageScope } from './scope.ts'
import styles from './Usage.module.css'

export interface ContainerUsageTableProps {
  readonly containers: readonly ContainerResourceUsage[]
  readonly total: ComputeUsage
  readonly target: UsageScope
}

/** Usage, requests and limits per container, with totals as the scheduler calculates them. */
export function ContainerUsageTable({ containers, total, target }: ContainerUsageTableProps) {
  const totalName = target.type === 'pod' ? 'Pod' : 'All Pods'
  const columns: DataColumn<UsageRow>[] = [
    {
      title: 'Container',
      isRowHeader: true,
      className: styles.name,
      cell: row => ('name' in row ? renderName(row) : totalName),
    },
    ...buildUsageColumns('CPU', 'cpu'),
    ...buildUsageColumns('Memory', 'memory'),
  ]
  return (
    <ScrollGroup className={objectStyles.tableContainer} aria-label="Usage by container">
      <DataTable
        className={`${objectStyles.table} ${styles.containers}`}
        caption="CPU and memory by container"
        columns={columns}
        rows={containers.length > 1 ? [...containers, total] : containers}
      />
    </ScrollGroup>
  )
}

/** A container, or the total. */
type UsageRow = ContainerResourceUsage | ComputeUsage

function buildUsageColumns(title: string, resource: ComputeResource): DataColumn<UsageRow>[] {
  const numeric = { className: styles.number, headerClassName: styles.number }
  const isInit = (row: UsageRow) => 'type' in row && row.type === 'init'
  return [
    { ...numeric, title, cell: row => !isInit(row) && <UsageBar unit={resource} usage={row[resource]} /> },
    {
      ...numeric,
      title: `${title} requested`,
      cell: row => renderQuantity(resource, row[resource].requests),
    },
    { ...numeric, title: `${title} limit`, cell: row => renderQuantity(resource, row[resource].limits) },
  ]
}

function renderName({ name, type }: ContainerResourceUsage) {
  return (
    <>
      <span className={objectStyles.mono}>{name}</span> {type !== 'container' && <Chip>{type}</Chip>}
    </>
  )
}

function renderQuantity(resource: ComputeResource, value: number | null) {
  if (value === null) return <span className="hint-text">none</span>
  return <span className={objectStyles.mono}>{formatUsage(resource, value)}</span>
}
