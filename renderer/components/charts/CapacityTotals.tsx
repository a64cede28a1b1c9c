import type { ClusterUsage } from '#shared/ipc/index.ts'
import styles from './CapacityTotals.module.css'
import { formatShare, formatUsage, formatUsageWithUnit, type Unit } from './format.ts'
import { ShareBar } from './ShareBar.tsx'
import { levelOf } from './usageDisplay.ts'

/** The allocatable CPU and memory of all nodes, with usage, requests and limits. */
export function CapacityTotals({ usage }: { readonly usage: ClusterUsage }) {
  return (
    <div className={styles.totals}>
      <TotalCard unit="cpu" title="CPU" nodes={usage.nodes} />
      <TotalCard unit="memory" title="Memory" nodes={usage.nodes} />
    </div>
  )
}

interface TotalCardProps extends Pick<ClusterUsage, 'nodes'> {
  readonly unit: Unit
  readonly title: string
}

function TotalCard({ unit, title, nodes }: TotalCardProps) {
  const allocatable = sumKnown(nodes.map(node => node.allocatable[unit])) ?? 0
  if (allocatable <= 0) return null
  const renderLine = (name: string, field: 'used' | 'requests' | 'limits') => {
    const value = sumKnown(nodes.map(node => node[unit][field]))
    const share = (value ?? 0) / allocatable
    return (
      <>
        <dt>{name}</dt>
        <dd className={styles.barCell}>
          <ShareBar share={share} variant={field === 'used' ? levelOf(share) : 'reserved'} />
          <span className="mono align-right">
            {value === null ? 'unknown' : value === 0 ? 'none' : formatUsage(unit, value)}
          </span>
          <span className="figure-text align-right">{value ? formatShare(value, allocatable) : ''}</span>
        </dd>
      </>
    )
  }
  return (
    <section className="dashboard-card" aria-label={`${title} of all nodes`}>
      <h2 className="text-line card-title">
        {title}
        <span className="hint-text regular">{`${formatUsageWithUnit(unit, allocatable)} allocatable on all nodes`}</span>
      </h2>
      <dl className={styles.bars}>
        {renderLine('used', 'used')}
        {renderLine('requested', 'requests')}
        {renderLine('limits', 'limits')}
      </dl>
    </section>
  )
}

function sumKnown(values: readonly (number | null)[]): number | null {
  const numbers = values.filter(value => value !== null)
  return numbers.length === 0 ? null : numbers.reduce((sum, value) => sum + value, 0)
}
