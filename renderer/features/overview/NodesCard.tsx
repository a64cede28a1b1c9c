import type { ReactNode } from 'react'
import type { ContextProps } from '#renderer/components/view/props.ts'
import type { Overview, StateCount } from '#shared/ipc/index.ts'
import { Card, CardLink, CardNote, isUnavailable, UnavailableNotice } from './Card.tsx'
import styles from './Overview.module.css'
import { getListUrl, StateCountTag } from './StateCountTag.tsx'

interface NodesCardProps extends ContextProps {
  readonly overview: Overview
}

/** Nodes by state, role, version and pressure. */
export function NodesCard({ context, overview }: NodesCardProps) {
  const { source, total, statuses, roles, versions, pressures } = overview.nodes
  const problems = pressures.map(
    ({ condition, nodes, filter }): StateCount => ({
      state: condition,
      count: nodes.length,
      tone: 'bad',
      filter,
    }),
  )
  const rows = [
    { label: 'Status', stateCounts: statuses },
    { label: 'Role', stateCounts: roles },
    { label: 'Version', stateCounts: versions },
    ...(problems.length > 0 ? [{ label: 'Problems', stateCounts: problems }] : []),
  ]
  const href = getListUrl(context, source)
  return (
    <Card
      title="Nodes"
      sources={[source]}
      subtitle={
        href !== null && !isUnavailable(source) ? (
          <CardLink to={href}>{total.toLocaleString()}</CardLink>
        ) : undefined
      }
    >
      {isUnavailable(source) ? (
        <UnavailableNotice source={source} plural="nodes" />
      ) : total === 0 && source.state !== 'loading' ? (
        <CardNote>No nodes.</CardNote>
      ) : (
        <dl className={styles.details}>
          {rows.map(({ label, stateCounts }) => (
            <DetailRow key={label} label={label}>
              {stateCounts.map(stateCount => (
                <StateCountTag
                  key={stateCount.state}
                  context={context}
                  source={source}
                  stateCount={stateCount}
                />
              ))}
            </DetailRow>
          ))}
        </dl>
      )}
    </Card>
  )
}

function DetailRow({ label, children }: { readonly label: string; readonly children: ReactNode }) {
  return (
    <>
      <dt>{label}</dt>
      <dd className={styles.wrap}>{children}</dd>
    </>
  )
}
