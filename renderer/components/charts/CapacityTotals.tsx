import type { ClusterUsage } from '#shared/ipc/index.ts'
import styles from './CapacityTotals.module.css'
import { type ComputeResource, formatShare, formatUsage, formatUsageWithUnit } from './format.ts'
import { ShareBar } from './ShareBar.tsx'
import { getUsageLevel } from './usageDisplay.ts'

/** The allocatable CPU and memory of all nodes, with usage, requests and limits. */
export function CapacityTotals({ usage }: { readonly usage: ClusterUsage }) {
  return (
    <div className={styles.totals}>
      <TotalCard resource="cpu" title="CPU" nodes={usage.nodes} />
      <TotalCard resource="memory" title="Memory" nodes={usage.nodes} />
    </div>
  )
}

interface TotalCardProps extends Pick<ClusterUsage, 'nodes'> {
  readonly resource: ComputeResource
  readonly title: string
}

function TotalCard({ resource, title, nodes }: TotalCardProps) {
  const allocatable = sumKnown(nodes.map(node => node.allocatable[resource])) ?? 0
  if (allocatable <= 0) return null
  const renderRow = (label: string, field: 'used' | 'requests' | 'limits') => {
    const value = sumKnown(nodes.map(node => node[resource][field]))
    const share = (value ?? 0) / allocatable
    return (
      <>
        <dt className="secondary-text">{label}</dt>
        <dd className={styles.barCell}>
          <ShareBar share={share} variant={field === 'used' ? getUsageLevel(share) : 'reserved'} />
          <span className="mono align-right">
            {value === null ? 'unknown' : value === 0 ? 'none' : formatUsage(resource, value)}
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
        <span className="hint-text regular">{`${formatUsageWithUnit(resource, allocatable)} allocatable on all nodes`}</span>
      </h2>
      <dl className={styles.bars}>
        {renderRow('used', 'used')}
        {renderRow('requested', 'requests')}
        {renderRow('limits', 'limits')}
      </dl>
    </section>
  )
}

function sumKnown(values: readonly (number | null)[]): number | null {
  const numbers = values.filter(value => value !== null)
  return numbers.length === 0 ? null : numbers.reduce((sum, value) => sum + value, 0)
}
