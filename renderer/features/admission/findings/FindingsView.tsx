import { type ReactNode, useMemo, useState } from 'react'
import {
  Chip,
  EmptyState,
  ForbiddenState,
  fieldProps,
  NoMatches,
  Select,
  SplitPane,
  Tabs,
} from '#renderer/components/ui/index.ts'
import { type Caveat, CaveatChip } from '#renderer/components/view/CaveatChip.tsx'
import { CsvMenu } from '#renderer/components/view/CsvMenu.tsx'
import { LoadingOrError } from '#renderer/components/view/LoadingOrError.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { ConnectionBanners } from '#renderer/components/view/SourceBanners.tsx'
import { getSourceCaveats } from '#renderer/components/view/sourceCaveats.ts'
import { TextFilter } from '#renderer/components/view/TextFilter.tsx'
import { ToggleChip } from '#renderer/components/view/ToggleChip.tsx'
import viewStyles from '#renderer/components/view/View.module.css'
import { useFindings, useStream } from '#renderer/platform/live/index.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import { groupFindings, severities } from '#shared/admission/findings/types.ts'
import type { FindingsView as FindingsResult } from '#shared/ipc/index.ts'
import { toFindingsTable } from '#shared/policy/findings/export.ts'
import { mergeFindings } from '#shared/policy/findings/view.ts'
import { listSourcePermissions } from '#shared/rbac/forbidden.ts'
import { Engines } from './Engines.tsx'
import { FindingDetail } from './FindingDetail.tsx'
import { FindingList } from './FindingList.tsx'
import {
  countBySeverity,
  type FindingFilter,
  filterFindings,
  formatExtraChecks,
  formatLoadErrors,
  formatProgress,
  getSeverityTone,
  noFilter,
  severityLabels,
} from './findingsModel.ts'
import { ReadSecretsButton } from './ReadSecretsButton.tsx'

export interface FindingsViewProps extends ContextProps {
  /** The key of the selected finding. Empty selects the first. */
  readonly finding: string
}

const pendingScan = { findings: [], notes: [], pendingCount: 1 }

type Tab = 'findings' | 'engines'

/** Shows problems in the admission configuration and the installed policy engines. */
export function FindingsView({ context, finding }: FindingsViewProps) {
  const { value: admission, error: admissionError } = useFindings(context)
  const { value: scan, error: scanError } = useStream('apis.scan', { context, withCounts: false })
  const value = useMemo(() => admission && mergeFindings(admission, scan ?? pendingScan), [admission, scan])
  const error = admissionError ?? scanError
  const [tab, setTab] = useState<Tab>('findings')
  if (value === null || admission === null) {
    return <LoadingOrError noun="findings" loadingTitle="Checking admission configuration…" error={error} />
  }
  return (
    <div className={viewStyles.view}>
      <ConnectionBanners
        context={context}
        sources={value.sources.filter(({ state }) => state === 'stale')}
        error={error}
      />
      <Tabs
        label="Findings sections"
        items={[
          { id: 'findings', title: 'Findings', badge: <Count count={value.findings.length} /> },
          { id: 'engines', title: 'Engines', badge: <Count count={value.engines.length} /> },
        ]}
        selected={tab}
        onSelect={id => setTab(id === 'engines' ? id : 'findings')}
      >
        {tab === 'findings' && (
          <FindingsTab
            hasCrdGaps={Boolean(scan?.notes.length)}
            context={context}
            result={value}
            selectedKey={finding}
            saveMenu={
              <CsvMenu name="findings" getTable={() => toFindingsTable(admission, scan ?? pendingScan)} />
            }
          />
        )}
        {tab === 'engines' && (
          <Engines
            context={context}
            engines={value.engines}
            isLoading={value.pendingCount > 0}
            loadErrors={formatLoadErrors(value)}
          />
        )}
      </Tabs>
    </div>
  )
}

function Count({ count }: { readonly count: number }) {
  return count === 0 ? null : <Chip>{count}</Chip>
}

interface FindingsTabProps extends ContextProps {
  readonly result: FindingsResult
  readonly selectedKey: string
  readonly hasCrdGaps: boolean
  readonly saveMenu: ReactNode
}

function FindingsTab({ context, result, selectedKey, hasCrdGaps, saveMenu }: FindingsTabProps) {
  const [filter, setFilter] = useState(noFilter)
  const rows = useMemo(() => groupFindings(filterFindings(result, filter)), [result, filter])
  const selected =
    rows.find(({ members }) => members.some(({ key }) => key === selectedKey)) ?? rows[0] ?? null
  const select = (key: string) => navigate(urlFor.findings(context, key), { replace: true })
  if (result.findings.length === 0) return <NoFindings {...{ context, result, hasCrdGaps, saveMenu }} />
  return (
    <>
      <Toolbar result={result} filter={filter} onChange={setFilter} saveMenu={saveMenu} />
      {selected === null ? (
        <NoMatches title="No findings match the filter" onReset={() => setFilter(noFilter)} />
      ) : (
        <SplitPane
          direction="columns"
          label="Resize details pane"
          initialPercent={58}
          isExpandable
          first={
            <FindingList
              findings={rows}
              selectedKey={selected.key}
              onSelect={select}
              action={<ReadSecretsButton context={context} result={result} />}
            />
          }
          second={
            <FindingDetail key={selected.key} context={context} row={selected} selectedKey={selectedKey} />
          }
        />
      )}
    </>
  )
}

interface ToolbarProps extends Pick<FindingsTabProps, 'result' | 'saveMenu'> {
  readonly filter: FindingFilter
  readonly onChange: (filter: FindingFilter) => void
}

function Toolbar({ result, filter, onChange, saveMenu }: ToolbarProps) {
  const bindField = fieldProps(filter, onChange)
  const counts = countBySeverity(filterFindings(result, { ...filter, severity: null }))
  return (
    <div className={viewStyles.toolbar}>
      <TextFilter label="Filter findings" {...bindField('text')} />
      {severities.map(severity => {
        if (counts[severity] === 0 && filter.severity !== severity) return null
        const isPressed = filter.severity === severity
        return (
          <ToggleChip
            key={severity}
            tone={getSeverityTone(severity)}
            isPressed={isPressed}
            onPress={() => onChange({ ...filter, severity: isPressed ? null : severity })}
          >
            {`${counts[severity]} ${severityLabels[severity].toLowerCase()}`}
          </ToggleChip>
        )
      })}
      {result.engines.length > 0 && (
        <Select
          label="Engine:"
          options={[{ id: '', label: 'any' }, ...result.engines.map(({ id, name }) => ({ id, label: name }))]}
          {...bindField('engine')}
        />
      )}
      <span className={viewStyles.gap} />
      <span className={viewStyles.hint}>{formatProgress(result)}</span>
      <CaveatChip caveats={getCaveats(result)} />
      {saveMenu}
    </div>
  )
}

/** Which checks ran, and which were skipped or incomplete. */
function getCaveats(result: FindingsResult): readonly Caveat[] {
  const { notes, omitted, sources } = result
  const extraChecks = formatExtraChecks(result)
  const omittedNote = `${omitted} more findings are not shown. None is more severe than the findings in this list.`
  return [
    ...getSourceCaveats(sources),
    ...[...(omitted > 0 ? [omittedNote] : []), ...notes].map(text => ({ type: 'gap', text }) as const),
    ...(extraChecks === '' ? [] : [{ type: 'assumption', text: extraChecks } as const]),
  ]
}

/** Distinguishes a clean result from an incomplete check. */
function NoFindings({ context, result, hasCrdGaps, saveMenu }: Omit<FindingsTabProps, 'selectedKey'>) {
  const unreadable = result.sources.filter(({ state }) => state === 'unreadable')
  if (result.pendingCount > 0 || result.sources.some(({ state }) => state === 'loading'))
    return <EmptyState title="Checking admission configuration…" detail={formatProgress(result)} />
  const incomplete = 'Some resources could not be loaded, so they may have problems that are not shown.'
  const permissions = listSourcePermissions(unreadable)
  if (permissions.length > 0)
    return (
      <ForbiddenState
        title="Check incomplete"
        permissions={permissions}
        alternative={incomplete}
        actions={saveMenu}
      />
    )
  if (unreadable.length > 0)
    return (
      <EmptyState
        tone="unknown"
        title="Check incomplete"
        detail={incomplete}
        causes={formatLoadErrors(result)}
        actions={saveMenu}
      />
    )
  return (
    <EmptyState
      tone={hasCrdGaps || result.webhookGaps?.length ? 'unknown' : 'good'}
      title="No findings"
      actions={
        <>
          <CaveatChip caveats={getCaveats(result)} />
          <ReadSecretsButton context={context} result={result} />
        </>
      }
      detail="Checked webhooks, policies, bindings, parameters, Services and CA bundles. This list updates automatically."
    />
  )
}
