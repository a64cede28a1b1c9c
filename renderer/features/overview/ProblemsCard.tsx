import { type KeyboardEvent, type ReactNode, useState } from 'react'
import { rowKeyTargetProps } from '#renderer/components/table/index.ts'
import { Button, Chip, StatusIcon } from '#renderer/components/ui/index.ts'
import { type Caveat, CaveatChip } from '#renderer/components/view/CaveatChip.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { getKeyCommand } from '#renderer/platform/keys/keymap.ts'
import { getUnclampedRow } from '#renderer/platform/keys/rowKeys.ts'
import { urlFor } from '#renderer/routing/index.ts'
import type { ClusterProblems } from '#shared/ipc/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { Card, CardLink } from './Card.tsx'
import { CurrentProblemRow } from './CurrentProblemRow.tsx'
import styles from './Problems.module.css'
import { ViolationsRow } from './ViolationsRow.tsx'

interface ProblemsCardProps extends ContextProps {
  readonly report: ClusterProblems | null
  /** Whether the report leaves out some namespaces. */
  readonly isScoped: boolean
  readonly caveats: readonly Caveat[]
}

const initialRowCount = 10

/** Lists the cluster's problems by root cause, most severe first. */
export function ProblemsCard({ context, report, isScoped, caveats }: ProblemsCardProps): ReactNode {
  const [showAll, setShowAll] = useState(false)
  const { problems = [], total = 0, riskCount = 0 } = report ?? {}
  const visible = showAll ? problems : problems.slice(0, initialRowCount)
  return (
    <Card
      title="Problems"
      subtitle={total > 0 ? total.toLocaleString() : undefined}
      status={
        <>
          {total > 0 && !report?.complete && <Chip>checking…</Chip>}
          <CaveatChip caveats={caveats} />
        </>
      }
    >
      {total === 0 ? (
        <NoProblems report={report} isScoped={isScoped} />
      ) : (
        <ol
          className="small"
          aria-label="Problems"
          tabIndex={-1}
          onKeyDown={moveFocus}
          {...rowKeyTargetProps}
        >
          {visible.map(problem => (
            <CurrentProblemRow key={problem.id} context={context} problem={problem} />
          ))}
        </ol>
      )}
      {problems.length > initialRowCount && (
        <div className="wrapping-row hint-text">
          <Button onPress={() => setShowAll(!showAll)}>{showAll ? 'Show fewer' : 'Show all'}</Button>
          {`Showing ${visible.length.toLocaleString()} of ${total.toLocaleString()}.`}
          {showAll && total > visible.length && (
            <CardLink to={urlFor.map(context)}>See the rest on the map</CardLink>
          )}
        </div>
      )}
      {riskCount > 0 && (
        <p className="wrapping-row hint-text">
          <CardLink
            to={urlFor.findings(context)}
          >{`${pluralize(riskCount, 'other finding')} in the admission configuration`}</CardLink>
        </p>
      )}
      <ViolationsRow context={context} />
    </Card>
  )
}

function moveFocus(event: KeyboardEvent): void {
  const rows = [...event.currentTarget.children]
  const index = rows.findIndex(row => row.contains(document.activeElement))
  const row = rows[getUnclampedRow(getKeyCommand(event), index, initialRowCount, rows.length) ?? -1]
  if (row === undefined) return
  event.preventDefault()
  row.querySelector('button')?.focus()
}

function NoProblems({ report, isScoped }: Pick<ProblemsCardProps, 'report' | 'isScoped'>): ReactNode {
  if (report === null || !report.complete) return <p className={styles.verdict}>Checking for problems…</p>
  const isFullyChecked = report.unreadable.length === 0 && report.staleSince === null
  return (
    <p className={styles.verdict} data-tone={isFullyChecked ? 'good' : 'unknown'}>
      <StatusIcon tone={isFullyChecked ? 'good' : 'unknown'} />
      {isFullyChecked
        ? `No problems found${isScoped ? ' in the selected namespaces' : ''}`
        : 'No problems in the objects that could be checked'}
    </p>
  )
}
