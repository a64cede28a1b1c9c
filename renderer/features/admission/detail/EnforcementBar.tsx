import type { ReactNode } from 'react'
import type { Enforcement } from '#shared/policy/catalog/enforcement.ts'
import type { CoverageState } from '#shared/policy/catalog/types.ts'
import styles from './EnforcementBar.module.css'

const actionLabels: Readonly<Record<CoverageState, string>> = {
  failing: 'Broken',
  enforced: 'Deny',
  unknown: 'Unknown',
  warned: 'Warn',
  audited: 'Audit',
  mutated: 'Mutate',
  called: 'Call',
  exempt: 'Off',
  inactive: 'Off',
}

/** For example `Deny in 1, Warn in 3`. */
export function describeEnforcement({ segments, elsewhere }: Enforcement): string {
  if (elsewhere !== null && elsewhere.scope !== 'cluster')
    return elsewhere.scope === 'unknown' ? 'Unknown' : 'Background only'
  const parts = segments.map(({ state, namespaces }) => `${actionLabels[state]} in ${namespaces.length}`)
  return (
    [...(elsewhere ? [`${actionLabels[elsewhere.state]} (cluster-scoped)`] : []), ...parts].join(', ') ||
    'Off'
  )
}

interface EnforcementBarProps {
  readonly enforcement: Enforcement
  /** The bar does not shrink for its text, so that the bars of a table can be compared. */
  readonly isAligned?: boolean
}

/** The share of namespaces in which a policy denies, warns or audits, followed by the counts. */
export function EnforcementBar({ enforcement, isAligned }: EnforcementBarProps): ReactNode {
  const { segments, total, elsewhere } = enforcement
  const parts =
    elsewhere && segments.length === 0
      ? [{ state: elsewhere.state, count: 1 }]
      : segments.map(({ state, namespaces }) => ({ state, count: namespaces.length }))
  const offCount =
    segments.length === 0 && elsewhere ? 0 : total - parts.reduce((sum, { count }) => sum + count, 0)
  const text = describeEnforcement(enforcement)
  return (
    <span className={styles.enforcement} title={text}>
      <span className={isAligned ? styles.aligned : styles.bar}>
        {parts.map(({ state, count }) => (
          <span key={state} className={styles.segment} data-state={state} style={{ flexGrow: count }} />
        ))}
        <span style={{ flexGrow: offCount }} />
      </span>
      <span className={styles.text}>{text}</span>
    </span>
  )
}
