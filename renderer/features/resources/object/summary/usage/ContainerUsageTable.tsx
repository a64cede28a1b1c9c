import { formatUsage, type Unit } from '#renderer/components/charts/format.ts'
import { UsageBar } from '#renderer/components/charts/UsageBar.tsx'
import { Chip, type DataColumn, DataTable, ScrollGroup } from '#renderer/components/ui/index.ts'
import type { ComputeUsage, ContainerResourceUsage } from '#shared/ipc/index.ts'
import objectStyles from '../../Object.module.css'
import type { UsageSubject } from './subject.ts'
import styles from './Usage.module.css'

export interface ContainerUsageTableProps {
  readonly containers: readonly ContainerResourceUsage[]
  readonly total: ComputeUsage
  readonly subject: UsageSubject
}

/** Usage, requests and limits per container, with totals as the scheduler calculates them. */
export function ContainerUsageTable({ containers, total, subject }: ContainerUsageTableProps) {
  const totalName = subject.type === 'pod' ? 'Pod' : 'All Pods'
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

function buildUsageColumns(title: string, unit: Unit): DataColumn<UsageRow>[] {
  const numeric = { className: styles.number, headerClassName: styles.number }
  const isInit = (row: UsageRow) => 'type' in row && row.type === 'init'
  return [
    { ...numeric, title, cell: row => !isInit(row) && <UsageBar unit={unit} usage={row[unit]} /> },
    { ...numeric, title: `${title} requested`, cell: row => renderQuantity(unit, row[unit].requests) },
    { ...numeric, title: `${title} limit`, cell: row => renderQuantity(unit, row[unit].limits) },
  ]
}

function renderName({ name, type }: ContainerResourceUsage) {
  return (
    <>
      <span className={objectStyles.mono}>{name}</span> {type !== 'container' && <Chip>{type}</Chip>}
    </>
  )
}

function renderQuantity(unit: Unit, value: number | null) {
  if (value === null) return <span className="hint-text">none</span>
  return <span className={objectStyles.mono}>{formatUsage(unit, value)}</span>
}
