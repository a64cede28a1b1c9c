import { memo } from 'react'
import { DataTable } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import type { KindCounts, Overview } from '#shared/ipc/index.ts'
import { isEqual } from '#shared/kube/index.ts'
import { Card, CardLink, isAbsentFromSnapshot, isUnavailable, UnavailableNotice } from './Card.tsx'
import styles from './Overview.module.css'
import { getListUrl, StateCountTag } from './StateCountTag.tsx'

const columns = [{ title: 'Kind' }, { title: 'Total' }, { title: 'Health' }]

interface WorkloadsCardProps extends ContextProps {
  readonly workloads: Overview['workloads']
}

/** Shows workload counts by state, with one row per kind. */
export function WorkloadsCard({ context, workloads }: WorkloadsCardProps) {
  return (
    <Card title="Workloads" sources={workloads.map(({ source }) => source)}>
      <DataTable className={styles.table} caption="Workloads by health" columns={columns} isHeaderHidden>
        <tbody>
          {workloads.map(counts => (
            <KindRow key={counts.source.kind} context={context} counts={counts} />
          ))}
        </tbody>
      </DataTable>
    </Card>
  )
}

interface KindRowProps extends ContextProps {
  readonly counts: KindCounts
}

const KindRow = memo(function KindLine({ context, counts }: KindRowProps) {
  const { source, total, stateCounts } = counts
  const plural = `${source.kind}s`
  const href = getListUrl(context, source)
  const totalText =
    isUnavailable(source) || (source.state === 'loading' && total === 0) ? '–' : total.toLocaleString()
  return (
    <tr>
      <th scope="row">{href === null ? plural : <CardLink to={href}>{plural}</CardLink>}</th>
      <td className={styles.number}>{totalText}</td>
      <td>
        {stateCounts.length > 0 ? (
          <ul className={styles.tallies} aria-label={`${plural} by health`}>
            {stateCounts.map(stateCount => (
              <li key={stateCount.state} className="shrinkable">
                <StateCountTag context={context} source={source} stateCount={stateCount} />
              </li>
            ))}
          </ul>
        ) : isAbsentFromSnapshot(source) ? (
          <span className="secondary-text">not in snapshot</span>
        ) : isUnavailable(source) || source.state === 'loading' ? (
          <UnavailableNotice source={source} plural={plural} />
        ) : (
          <span className="secondary-text">none</span>
        )}
      </td>
    </tr>
  )
}, isEqual)
