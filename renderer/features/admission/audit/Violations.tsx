import { type ReactNode, useState } from 'react'
import { effectDisplay } from '#renderer/components/problems/ViolationLine.tsx'
import { Button, EmptyState, Icon, NoMatches, Select } from '#renderer/components/ui/index.ts'
import { CaveatChip } from '#renderer/components/view/CaveatChip.tsx'
import { TextFilter } from '#renderer/components/view/TextFilter.tsx'
import { ToggleChip } from '#renderer/components/view/ToggleChip.tsx'
import viewStyles from '#renderer/components/view/View.module.css'
import { useStream } from '#renderer/platform/live/index.ts'
import type { AuditView, ViolationQuery, ViolationScope, ViolationsView } from '#shared/ipc/index.ts'
import { auditEffects } from '#shared/policy/audit/types.ts'
import { pluralize } from '#shared/text/index.ts'
import styles from './Audit.module.css'
import { getAuditCaveats } from './auditCaveats.ts'
import { auditChanges, changeLabels, describeDraftEffect, getCombinedTotals } from './auditSummary.ts'
import { SaveMenu } from './SaveMenu.tsx'
import { getDefaultSort, ViolationTable, type ViolationTableProps } from './ViolationTable.tsx'

interface ViolationsProps {
  readonly scope: ViolationScope
  readonly audit: AuditView | null
  readonly isDraft: boolean
  readonly isBackground: boolean
}

const initialQuery: ViolationQuery = { start: 0, count: 120 }
const groupByOptions = ['owner', 'policy', 'namespace', 'nothing'].map(id => ({ id, label: id }))

/** The violations from the audit, PolicyReports and Gatekeeper constraints in one table. */
export function Violations({ scope, audit, isDraft, isBackground }: ViolationsProps): ReactNode {
  const [query, setQuery] = useState(initialQuery)
  const isGrouped = query.groupBy !== undefined && query.group === undefined
  const sort = query.sort ?? (isGrouped ? undefined : getDefaultSort(isDraft))
  const request = { ...scope, query: { ...query, sort } }
  const { value: view, params, error } = useStream('violations.view', request, { updateWith: 'query' })
  const updateQuery = (patch: Partial<ViolationQuery>): void =>
    setQuery(previous => ({ ...previous, ...('start' in patch ? {} : initialQuery), ...patch }))
  if (error !== null)
    return <EmptyState tone="bad" title="Could not load violations" detail={error.message} />
  if (view === null || params === null) return <EmptyState title="Loading…" />
  // Changing the key remounts the table, so a new filter starts scrolled to the top.
  const tableKey = JSON.stringify({ ...params.query, start: 0, count: 0, sort: null })
  const runId = audit === null || isBackground || audit.state === 'invalid' ? undefined : audit.runId
  const caveats = <CaveatChip caveats={getAuditCaveats(audit, view)} />
  return (
    <>
      {audit?.state === 'done' && Boolean(view.byChange.new || view.byChange.gone) && (
        <p className={styles.progress}>{describeDraftEffect(view)}</p>
      )}
      {view.total === 0 ? (
        <>
          <NoResults {...{ view, scope, audit, isDraft }} />
          <div className="action-row">
            {caveats}
            {audit?.state === 'done' && runId !== undefined && <SaveMenu tableId={view.id} runId={runId} />}
          </div>
        </>
      ) : (
        <div className={viewStyles.toolbar}>
          <Filters view={view} query={query} onChange={updateQuery} />
          <span className={viewStyles.gap} />
          {Boolean(scope.namespaces?.length) && (
            <span className={viewStyles.hint}>Selected namespaces only</span>
          )}
          {view.isLoading && <span className={viewStyles.hint}>Loading reports…</span>}
          {caveats}
          <SaveMenu tableId={view.id} runId={runId} />
        </div>
      )}
      {view.total > 0 && view.matchCount === 0 && (
        <NoMatches title="No results match the filter" onReset={() => setQuery(initialQuery)} />
      )}
      {view.matchCount > 0 && (
        <ViolationTable
          key={tableKey}
          {...{ view, isDraft }}
          context={scope.context}
          query={params.query}
          onChange={patch => {
            const keepsWindow = 'sort' in patch && !('group' in patch)
            updateQuery(keepsWindow ? { ...patch, start: query.start, count: query.count } : patch)
          }}
        />
      )}
    </>
  )
}

function Filters({
  view: { byEffect, byChange },
  query,
  onChange,
}: Pick<ViolationTableProps, 'view' | 'query' | 'onChange'>): ReactNode {
  const chips = [
    // `change` is whether the draft adds a violation (`new`), resolves it (`gone`) or keeps it (`same`).
    ...auditChanges.map(id => ({
      field: 'change' as const,
      id,
      count: byChange[id],
      label: changeLabels[id],
      tone: ({ new: 'warning', gone: 'good', same: undefined } as const)[id],
    })),
    ...auditEffects.map(id => ({ field: 'effect' as const, id, count: byEffect[id], ...effectDisplay[id] })),
  ]
  return (
    <>
      <TextFilter
        label="Filter violations"
        value={query.text ?? ''}
        onChange={text => onChange({ text: text.slice(0, 1000) })}
      />
      <Select
        label="Group by"
        options={groupByOptions}
        value={query.groupBy ?? (query.isUnfolded ? 'nothing' : 'owner')}
        onChange={id =>
          onChange({
            groupBy: id === 'policy' || id === 'namespace' ? id : undefined,
            isUnfolded: id === 'nothing',
            group: undefined,
            sort: undefined,
          })
        }
      />
      {query.group !== undefined && (
        <Button
          label={`Leave group ${query.group}`}
          onPress={() => onChange({ group: undefined, sort: undefined })}
        >
          {query.group}
          <Icon name="close" />
        </Button>
      )}
      {chips.map(({ field, id, count = 0, label, tone }) =>
        count === 0 && query[field] !== id ? null : (
          <ToggleChip
            key={id}
            tone={tone}
            isPressed={query[field] === id}
            onPress={() => onChange({ [field]: query[field] === id ? undefined : id })}
          >
            {`${count.toLocaleString('en-US')} ${label}`}
          </ToggleChip>
        ),
      )}
    </>
  )
}

function NoResults({
  view,
  scope,
  audit,
  isDraft,
}: Pick<ViolationsProps, 'scope' | 'audit' | 'isDraft'> & { readonly view: ViolationsView }): ReactNode {
  if (view.isLoading) return <EmptyState title="Loading reports…" />
  const noReportsTitle = scope.namespaces?.length
    ? 'No violations are reported in the selected namespaces'
    : 'No violations are reported'
  if (audit === null)
    return (
      <EmptyState
        title={
          view.hasReports && view.gaps.length === 0
            ? noReportsTitle
            : 'Find existing objects that violate policies'
        }
        detail="An audit evaluates each object locally, as if it were submitted again. Nothing is changed in the cluster."
      />
    )
  if (view.run !== audit.runId) return null
  if (audit.state === 'cancelled')
    return <EmptyState title="No violations found before the audit was canceled" />
  if (audit.state !== 'done') return null
  const totals = getCombinedTotals(audit)
  const policyCount = audit.policies + (audit.engines?.policies ?? 0)
  const isComplete =
    audit.gaps.length + (audit.engines?.gaps.length ?? 0) + view.gaps.length + view.truncations.length ===
      0 && !audit.skipsSecrets
  if (totals.findings > 0)
    return (
      <EmptyState
        tone={isComplete ? undefined : 'unknown'}
        title={
          isComplete
            ? 'No results for the selected policies and namespaces'
            : 'No matching results in the data that could be loaded'
        }
        detail="The audit has results for other policies or namespaces."
      />
    )
  const summary = isDraft ? describeDraftEffect(totals) : 'No violations found.'
  if (policyCount === 0)
    return isComplete ? (
      <EmptyState
        title="No bound policies"
        detail="Select “Test a draft” to see what a new policy would do."
      />
    ) : (
      <EmptyState
        tone="unknown"
        title="Could not load policies"
        detail="Policies may still be enforced in this cluster."
      />
    )
  if (isComplete && audit.checked?.length === 0)
    return (
      <EmptyState
        title={isDraft ? summary : 'Nothing to audit'}
        detail="No existing object matches the audited policies."
      />
    )
  return (
    <EmptyState
      tone={isComplete ? 'good' : 'unknown'}
      title={isComplete ? summary : 'No violations found in the data that could be loaded.'}
      detail={`Evaluated ${pluralize(policyCount, 'policy', 'policies')} against ${pluralize(audit.done, 'object')} (${pluralize(totals.evaluations, 'evaluation')}).`}
    />
  )
}
