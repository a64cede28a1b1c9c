import { formatUsage, type Unit } from '#renderer/components/charts/format.ts'
import { UsageBar } from '#renderer/components/charts/UsageBar.tsx'
import { Chip } from '#renderer/components/ui/index.ts'
import type { ComputeUsage, ContainerResourceUsage } from '#shared/ipc/index.ts'
import { visibleText } from '#shared/kube/index.ts'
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
  return (
    // biome-ignore lint/a11y/useSemanticElements: this is a scroll container, not a fieldset
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable
    <div className={objectStyles.tableContainer} role="group" aria-label="Usage by container" tabIndex={0}>
      <table className={`${objectStyles.table} ${styles.containers}`}>
        <caption className="visually-hidden">CPU and memory by container</caption>
        <thead>
          <tr>
            <th scope="col">Container</th>
            {(['CPU', 'Memory'] as const).flatMap(name =>
              ['', ' requested', ' limit'].map(suffix => (
                <th key={`${name}${suffix}`} scope="col" className={styles.number}>
                  {`${name}${suffix}`}
                </th>
              )),
            )}
          </tr>
        </thead>
        <tbody>
          {containers.map(container => (
            <tr key={container.name}>
              <th scope="row" className={styles.name}>
                <span className={objectStyles.mono}>{visibleText(container.name)}</span>{' '}
                {container.type !== 'container' && <Chip>{container.type}</Chip>}
              </th>
              <UsageCells usage={container} hasUsage={container.type !== 'init'} />
            </tr>
          ))}
          {containers.length > 1 && (
            <tr>
              <th scope="row" className={styles.name}>
                {subject.type === 'pod' ? 'Pod' : 'All Pods'}
              </th>
              <UsageCells usage={total} hasUsage />
            </tr>
          )}
        </tbody>
      </table>
    </div>
  )
}

function UsageCells({ usage, hasUsage }: { readonly usage: ComputeUsage; readonly hasUsage: boolean }) {
  return (['cpu', 'memory'] as const).map(unit => (
    <ResourceCells key={unit} unit={unit} usage={usage} hasUsage={hasUsage} />
  ))
}

interface ResourceCellsProps {
  readonly unit: Unit
  readonly usage: ComputeUsage
  readonly hasUsage: boolean
}

function ResourceCells({ unit, usage, hasUsage }: ResourceCellsProps) {
  const resourceUsage = usage[unit]
  return (
    <>
      <td className={styles.number}>{hasUsage && <UsageBar unit={unit} usage={resourceUsage} />}</td>
      <td className={styles.number}>{renderQuantity(unit, resourceUsage.requests)}</td>
      <td className={styles.number}>{renderQuantity(unit, resourceUsage.limits)}</td>
    </>
  )
}

function renderQuantity(unit: Unit, value: number | null) {
  if (value === null) return <span className="hint-text">none</span>
  return <span className={objectStyles.mono}>{formatUsage(unit, value)}</span>
}
