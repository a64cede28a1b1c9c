import { type KeyboardEvent, type ReactNode, useCallback, useState } from 'react'
import { getHarm } from '#renderer/components/problems/harm.ts'
import { rowKeyTargetProps } from '#renderer/components/table/index.ts'
import { Chip, StatusIcon } from '#renderer/components/ui/index.ts'
import { type Caveat, CaveatChip } from '#renderer/components/view/CaveatChip.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { getKeyCommand } from '#renderer/platform/keys/keymap.ts'
import { getUnclampedRow } from '#renderer/platform/keys/rowKeys.ts'
import type { StreamState } from '#renderer/platform/live/index.ts'
import { urlFor } from '#renderer/routing/index.ts'
import {
  type ClusterProblems,
  type PrecedingChange,
  type Risks,
  selectWithClusterScope,
} from '#shared/ipc/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { CardLink, CardNote } from './Card.tsx'
import { ProblemGroup } from './ProblemGroup.tsx'
import styles from './Problems.module.css'
import { TimeAxis, type TimeAxisProps } from './TimeAxis.tsx'
import { useViolationCount } from './useViolationCount.ts'

interface ProblemsProps extends ContextProps, Pick<TimeAxisProps, 'applications' | 'takenAt'> {
  readonly report: ClusterProblems | null
  readonly risks: StreamState<Risks>
  /** Empty for all. */
  readonly namespaces: readonly string[]
  readonly caveats: readonly Caveat[]
  readonly canAdvise: boolean
}

const rowsPerPage = 10

/** The problems and risks of a cluster, grouped by harm, below their time axis. */
export function Problems(props: ProblemsProps): ReactNode {
  const { context, report, namespaces, caveats, canAdvise, applications, takenAt } = props
  const { problems = [], total = 0 } = report ?? {}
  const [changes, setChanges] = useState<TimeAxisProps['changes']>(new Map())
  const onPrecedingChange = useCallback((id: string, change: PrecedingChange | null) => {
    setChanges(previous =>
      change ? new Map(previous).set(id, change) : new Map([...previous].filter(([key]) => key !== id)),
    )
  }, [])
  const risks = selectWithClusterScope(props.risks.value?.risks ?? [], namespaces)
  const { blocked = [], down = [], atRisk = [] } = Object.groupBy([...problems, ...risks], getHarm)
  const [expandedIds] = useState(() => new Set<string>())
  const rowProps = { context, expandedIds, canAdvise, onPrecedingChange }
  const notes = useRiskNotes(props, risks.length)
  return (
    <section
      className="stack gap-2"
      aria-label="Problems"
      tabIndex={-1}
      onKeyDown={moveFocus}
      {...rowKeyTargetProps}
    >
      <div className="wrapping-row">
        <h2 className="card-title">Problems</h2>
        {total === 0 ? (
          <NoProblems report={report} namespaces={namespaces} />
        ) : (
          <span className="hint-text tabular">{total.toLocaleString()}</span>
        )}
        {total > problems.length && (
          <span className="hint-text">{`Showing the worst ${problems.length}. Select a namespace to see others.`}</span>
        )}
        <span className="spacer" />
        {total > 0 && !report?.complete && <Chip>checking…</Chip>}
        <CaveatChip caveats={caveats} />
      </div>
      <TimeAxis {...{ context, problems, changes, applications, takenAt }} />
      <ProblemGroup {...rowProps} title="Blocked" problems={blocked} />
      <ProblemGroup {...rowProps} title="Down" problems={down} />
      <ProblemGroup {...rowProps} title="At risk" problems={atRisk} notes={notes} />
    </section>
  )
}

/** At risk is hidden only if a full check finds nothing. */
function useRiskNotes(
  { context, report, risks: { value, error } }: ProblemsProps,
  shownCount: number,
): readonly ReactNode[] {
  const violations = useViolationCount(context)
  const { gaps = [], complete = false, risks = [] } = value ?? {}
  const findingCount = report?.riskCount ?? 0
  return [
    violations !== null && (
      <CardLink key="violations" to={urlFor.audit(context)}>
        {violations}
      </CardLink>
    ),
    findingCount > 0 && (
      <CardLink
        key="findings"
        to={urlFor.findings(context)}
      >{`${pluralize(findingCount, 'other finding')} in the admission configuration`}</CardLink>
    ),
    risks.length > shownCount && (
      <CardNote key="hidden">{`${pluralize(risks.length - shownCount, 'risk')} in other namespaces.`}</CardNote>
    ),
    error !== null && (
      <CardNote key="error" tone="unknown">{`Could not check for risks: ${error.message}`}</CardNote>
    ),
    error === null && !complete && <Chip key="checking">checking…</Chip>,
    error === null && complete && shownCount === 0 && gaps.length > 0 && (
      <CardNote key="gaps" tone="unknown">
        Unknown: some objects could not be checked.
      </CardNote>
    ),
  ]
}

function moveFocus(event: KeyboardEvent): void {
  // Dialogs and scrolling logs keep their keys.
  if ((event.target as Element).closest('[role=dialog], [data-problem] section')) return
  const rows = [...event.currentTarget.querySelectorAll('[data-problem]')]
  const index = rows.findIndex(row => row.contains(document.activeElement))
  const row = rows[getUnclampedRow(getKeyCommand(event), index, rowsPerPage, rows.length) ?? -1]
  if (row === undefined) return
  event.preventDefault()
  row.querySelector('button')?.focus()
}

function NoProblems({ report, namespaces }: Pick<ProblemsProps, 'report' | 'namespaces'>): ReactNode {
  if (report === null || !report.complete) return <p className={styles.verdict}>Checking for problems…</p>
  const isFullyChecked = report.unreadable.length === 0 && report.staleSince === null
  return (
    <p className={styles.verdict} data-tone={isFullyChecked ? 'good' : 'unknown'}>
      <StatusIcon tone={isFullyChecked ? 'good' : 'unknown'} />
      {isFullyChecked
        ? `No problems found${namespaces.length > 0 ? ' in the selected namespaces' : ''}`
        : 'No problems in the objects that could be checked'}
    </p>
  )
}
