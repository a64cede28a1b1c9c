import type { ClusterUsage } from '#shared/ipc/index.ts'
import styles from './CapacityTotals.module.css'
import { formatShare, formatUsage, formatUsageWithUnit, type Unit } from './format.ts'
import { ShareBar } from './ShareBar.tsx'
import { levelOf } from './usageDisplay.ts'

/** The allocatable CPU and memory of all nodes, with usage, requests and limits. */
export function CapacityTotals({ usage }: { readonly usage: ClusterUsage }) {
  return (
    <div className={styles.totals}>
      {computeTotals(usage)
        .filter(({ allocatable }) => allocatable > 0)
        .map(total => (
          <TotalCard key={total.unit} total={total} />
        ))}
    </div>
  )
}

function TotalCard({ total }: { readonly total: Total }) {
  const { unit, title, used, requests, limits, allocatable } = total
  return (
    <section className="dashboard-card" aria-label={`${title} of all nodes`}>
      <h2 className="text-line card-title">
        {title}
        <span
          className={styles.muted}
        >{`${formatUsageWithUnit(unit, allocatable)} allocatable on all nodes`}</span>
      </h2>
      <dl className={styles.bars}>
        <TotalLine name="used" value={used} total={total} isUsage />
        <TotalLine name="requested" value={requests} total={total} />
        <TotalLine name="limits" value={limits} total={total} />
      </dl>
    </section>
  )
}

interface TotalLineProps {
  readonly name: string
  readonly value: number | null
  readonly total: Total
  readonly isUsage?: boolean
}

function TotalLine({ name, value, total: { unit, allocatable }, isUsage = false }: TotalLineProps) {
  const share = value === null ? 0 : value / allocatable
  return (
    <>
      <dt>{name}</dt>
      <dd className={styles.barCell}>
        <ShareBar share={share} variant={isUsage ? levelOf(share) : 'promised'} />
        <span className={styles.quantity}>
          {value === null ? 'unknown' : value === 0 ? 'none' : formatUsage(unit, value)}
        </span>
        <span className={styles.share}>
          {value === null || value === 0 ? '' : formatShare(value, allocatable)}
        </span>
      </dd>
    </>
  )
}

interface Total {
  readonly unit: Unit
  readonly title: string
  readonly used: number | null
  readonly requests: number | null
  readonly limits: number | null
  readonly allocatable: number
}

function computeTotals({ nodes }: ClusterUsage): readonly Total[] {
  const sumKnown = (values: readonly (number | null)[]): number | null => {
    const known = values.filter(value => value !== null)
    return known.length === 0 ? null : known.reduce((sum, value) => sum + value, 0)
  }
  return (
    [
      ['cpu', 'CPU'],
      ['memory', 'Memory'],
    ] as const
  ).map(([unit, title]) => ({
    unit,
    title,
    used: sumKnown(nodes.map(node => node[unit].used)),
    requests: sumKnown(nodes.map(node => node[unit].requests)),
    limits: sumKnown(nodes.map(node => node[unit].limits)),
    allocatable: sumKnown(nodes.map(node => node.allocatable[unit])) ?? 0,
  }))
}
