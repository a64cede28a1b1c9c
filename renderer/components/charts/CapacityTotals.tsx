import type { ClusterUsage } from '#shared/ipc/index.ts'
import { amountText, amountWords, shareText, type Unit } from './amounts.ts'
import styles from './CapacityTotals.module.css'
import { levelOf } from './figure.ts'
import { ShareBar } from './ShareBar.tsx'

/** The allocatable CPU and memory of all nodes, with usage, requests and limits. */
export function CapacityTotals({ usage }: { readonly usage: ClusterUsage }) {
  return (
    <div className={styles.totals}>
      {totalsOf(usage)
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
    <section className={styles.card} aria-label={`${title} of all nodes`}>
      <h2 className={styles.cardTitle}>
        {title}
        <span className={styles.quiet}>{`${amountWords(unit, allocatable)} allocatable on all nodes`}</span>
      </h2>
      <dl className={styles.bars}>
        <TotalLine name="used" value={used} total={total} isUse />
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
  readonly isUse?: boolean
}

function TotalLine({ name, value, total: { unit, allocatable }, isUse = false }: TotalLineProps) {
  const share = value === null ? 0 : value / allocatable
  return (
    <>
      <dt>{name}</dt>
      <dd className={styles.barCell}>
        <ShareBar share={share} look={isUse ? levelOf(share) : 'promised'} />
        <span className={styles.amount}>
          {value === null ? 'unknown' : value === 0 ? 'none' : amountText(unit, value)}
        </span>
        <span className={styles.share}>
          {value === null || value === 0 ? '' : shareText(value, allocatable)}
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

function totalsOf({ nodes }: ClusterUsage): readonly Total[] {
  const summed = (values: readonly (number | null)[]): number | null => {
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
    used: summed(nodes.map(node => node[unit].used)),
    requests: summed(nodes.map(node => node[unit].requests)),
    limits: summed(nodes.map(node => node[unit].limits)),
    allocatable: summed(nodes.map(node => node.allocatable[unit])) ?? 0,
  }))
}
