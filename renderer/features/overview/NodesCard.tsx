import type { ReactNode } from 'react'
import type { Overview } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import styles from './Overview.module.css'
import {
  AppLink,
  Card,
  formatNumber,
  getListUrl,
  isUnavailable,
  Remark,
  TallyTag,
  UnavailableNotice,
} from './parts.tsx'

/** Nodes by state, role, version and pressure. */
export function NodesCard({
  context,
  overview,
}: {
  readonly context: ContextId
  readonly overview: Overview
}) {
  const { source, total, statuses, roles, versions, pressures } = overview.nodes
  const parts = [
    { label: 'Status', tallies: statuses },
    { label: 'Role', tallies: roles },
    { label: 'Version', tallies: versions },
  ]
  const href = getListUrl(context, source)
  return (
    <Card
      title="Nodes"
      sources={[source]}
      aside={
        href !== null && !isUnavailable(source) ? (
          <AppLink to={href}>{formatNumber(total)}</AppLink>
        ) : undefined
      }
    >
      {isUnavailable(source) ? (
        <UnavailableNotice source={source} plural="nodes" />
      ) : total === 0 && source.state !== 'loading' ? (
        <Remark>No nodes.</Remark>
      ) : (
        <dl className={styles.details}>
          {parts.map(({ label, tallies }) => (
            <NodeLine key={label} label={label}>
              {tallies.map(tally => {
                const url =
                  tally.filter === null ? null : getListUrl(context, source, { filter: tally.filter })
                return <TallyTag key={tally.state} to={url} tally={tally} />
              })}
            </NodeLine>
          ))}
          {pressures.length > 0 && (
            <NodeLine label="Problems">
              {pressures.map(({ condition, nodes, filter }) => (
                <TallyTag
                  key={condition}
                  to={filter === null ? null : getListUrl(context, source, { filter })}
                  tally={{ state: condition, count: nodes.length, tone: 'bad' }}
                />
              ))}
            </NodeLine>
          )}
        </dl>
      )}
    </Card>
  )
}

function NodeLine({ label, children }: { readonly label: string; readonly children: ReactNode }) {
  return (
    <>
      <dt>{label}</dt>
      <dd className={styles.wrap}>{children}</dd>
    </>
  )
}
