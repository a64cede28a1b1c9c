import { type ReactNode, useCallback, useMemo } from 'react'
import { LocalTable, type LocalTableProps } from '#renderer/components/table/index.ts'
import { NoMatches, SplitPane, useDelay, useMinWidth } from '#renderer/components/ui/index.ts'
import { isStale } from '#renderer/components/view/isStale.ts'
import { LoadingOrError } from '#renderer/components/view/LoadingOrError.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { SourceBanners, SourceEmptyState } from '#renderer/components/view/SourceBanners.tsx'
import { Status } from '#renderer/components/view/Status.tsx'
import styles from '#renderer/components/view/View.module.css'
import { useStream } from '#renderer/platform/live/index.ts'
import { formatAddress, navigate, urlFor } from '#renderer/routing/index.ts'
import type { PolicySelection } from '#shared/ipc/index.ts'
import { type ContextId, isLoading } from '#shared/kube/index.ts'
import type { CatalogPolicy, PolicyCatalog } from '#shared/policy/catalog/types.ts'
import { CreatePolicyButton } from '../authoring/CreatePolicyButton.tsx'
import { NotFoundBanner } from '../detail/NotFoundBanner.tsx'
import { useUrlSelection } from '../useUrlSelection.ts'
import { PolicyDetail } from './PolicyDetail.tsx'
import { PolicyToolbar } from './PolicyToolbar.tsx'
import { usePolicyResults } from './PolicyViolations.tsx'
import { buildPolicyRows, buildPolicyTable, filterRows, noFilter, type PolicyRow } from './policyRows.ts'

interface PoliciesViewProps extends ContextProps {
  readonly selection?: PolicySelection | undefined // The policy or binding named in the URL.
}

/** How long to wait for all kinds before showing the policies that have loaded. */
const maxWaitMs = 3000
const defaultSort = { column: 'Status', descending: false }

/** The policies of all engines as a table, with the details of the selected policy below. */
export function PoliciesView({ context, selection }: PoliciesViewProps): ReactNode {
  const { value, error } = useStream('admission.catalog', { context })
  const hasWaited = useDelay(maxWaitMs)
  if (value === null || (!hasWaited && isLoading(value.sources)))
    return <LoadingOrError noun="policies" error={error} />
  return (
    <div className={styles.view}>
      {value.policies.length === 0 ? (
        <SourceEmptyState
          sources={limitForbiddenErrors(value.sources)}
          plural="policies"
          emptyDetail="This cluster has no admission policies or bindings."
          actions={<CreatePolicyButton context={context} />}
        />
      ) : (
        <>
          <SourceBanners context={context} sources={value.sources} error={error} />
          <PolicyBody
            context={context}
            catalog={value}
            urlSelection={selection}
            isOutdated={isStale(value.sources, error)}
          />
        </>
      )}
    </div>
  )
}

/** Keeps the first four Forbidden errors. Gatekeeper would otherwise add one per template. */
function limitForbiddenErrors(sources: PolicyCatalog['sources']): PolicyCatalog['sources'] {
  const extraSources = sources.filter(({ error }) => error?.kind === 'denied').slice(4)
  return sources.filter(source => !extraSources.includes(source))
}

function matchesSelection(
  { id, bindings, aliases }: CatalogPolicy,
  { policy, binding }: PolicySelection,
): boolean {
  if (aliases?.includes(policy || binding)) return true
  return policy === '' ? bindings.some(item => item.id === binding) : id === policy
}

function findRowKey(rows: readonly PolicyRow[], selection: PolicySelection): string | null {
  const matches = rows.filter(({ policy }) => matchesSelection(policy, selection))
  // Compare case-insensitively: violation links use the template name, which is the lowercased kind.
  const bindingRow = matches.find(({ key }) => key.toLowerCase() === selection.binding.toLowerCase())
  return (bindingRow ?? matches[0])?.key ?? null
}

function formatSelection({ policy, binding }: PolicySelection): string {
  const name = (policy || binding).replace(/^[\w-]+\//, '')
  return policy === '' ? `Binding ${name}` : `Policy ${name}`
}

interface PolicyBodyProps extends ContextProps {
  readonly urlSelection: PolicySelection | undefined
  readonly catalog: PolicyCatalog
  readonly isOutdated: boolean
}

function PolicyBody({ context, catalog, urlSelection, isOutdated }: PolicyBodyProps): ReactNode {
  const results = usePolicyResults(context)
  const allRows = useMemo(() => buildPolicyRows(catalog, results, isOutdated), [catalog, results, isOutdated])
  const urlRowKey = urlSelection && findRowKey(allRows, urlSelection)
  const [{ filter, selectedKey }, updateSelection] = useUrlSelection(
    urlRowKey,
    noFilter,
    urlFor.policies(context),
  )
  const rows = useMemo(() => filterRows(allRows, filter, catalog.namespaces), [allRows, filter, catalog])
  const isNarrow = !useMinWidth(1200)
  const table = useMemo(() => buildPolicyTable(rows, isNarrow), [rows, isNarrow])
  const activeRow = rows.find(({ key }) => key === selectedKey) ?? rows[0]
  const activeKey = activeRow?.key ?? ''
  // The table tracks its own active row, so move it only if the URL or a filter changed the selection.
  const keyToReveal = urlSelection !== undefined || activeKey !== selectedKey ? activeKey : null
  // The row selected by the URL can change position while more policies load.
  const urlRowIndex = urlSelection && rows.findIndex(row => row.key === activeKey)
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new filter or URL scrolls to the row again
  const reveal = useMemo(() => ({ key: keyToReveal ?? '' }), [keyToReveal, filter, urlSelection, urlRowIndex])
  const renderCell = useCallback<NonNullable<LocalTableProps['renderCell']>>(
    (row, column) => {
      const status = column.name === 'Status' ? allRows.find(item => item.key === row.key)?.status : undefined
      return status && <Status {...status} />
    },
    [allRows],
  )
  return (
    <>
      {urlSelection && urlRowKey === null && (
        <NotFoundBanner objectLabel={formatSelection(urlSelection)} sources={catalog.sources} />
      )}
      <PolicyToolbar
        {...{ context, catalog, filter }}
        countText={isLoading(catalog.sources) ? 'Loading…' : `${rows.length} of ${allRows.length}`}
        onChange={next => updateSelection({ filter: next })}
      />
      {filter.namespace !== '' && (
        <HiddenPoliciesNotice
          context={context}
          namespace={filter.namespace}
          count={filterRows(allRows, { ...filter, namespace: '' }, null).length - rows.length}
        />
      )}
      {activeRow === undefined ? (
        <NoMatches
          title="No policies match the filter"
          onReset={() => updateSelection({ filter: noFilter })}
        />
      ) : (
        <SplitPane
          isExpandable
          direction="rows"
          label="Resize details pane"
          initialPercent={50}
          first={
            <LocalTable
              {...{ context, ...table, initialSort: defaultSort, reveal, renderCell }}
              label="Policies"
              onActiveChange={row =>
                row &&
                (urlSelection === undefined || row.key !== activeKey) &&
                updateSelection({ selectedKey: row.key })
              }
              onOpen={row => openPolicy(context, allRows.find(item => item.key === row.key)?.policy)}
            />
          }
          second={
            <PolicyDetail
              {...{ context, results }}
              policy={catalog.policies.find(({ id }) => id === activeRow.policy.id) ?? activeRow.policy}
              constraint={activeKey === activeRow.policy.id ? undefined : activeRow.policy.bindings[0]}
              namespaces={catalog.namespaces}
              selection={urlRowKey ? urlSelection : undefined}
            />
          }
        />
      )}
    </>
  )
}

interface HiddenPoliciesNoticeProps extends ContextProps {
  readonly namespace: string
  readonly count: number
}

function HiddenPoliciesNotice({ context, namespace, count }: HiddenPoliciesNoticeProps): ReactNode {
  if (count === 0) return null
  const text =
    count === 1
      ? `1 policy is hidden because it does not apply to namespace ${namespace}.`
      : `${count} policies are hidden because they do not apply to namespace ${namespace}.`
  return (
    <p className={styles.notice}>
      {text} <a href={formatAddress({ view: 'coverage', context, namespace })}>See why in Coverage</a>
    </p>
  )
}

function openPolicy(context: ContextId, policy: CatalogPolicy | undefined): void {
  const binding = policy?.bindings[0]
  const ref = binding?.caption === 'Constraint' ? binding.ref : (policy?.ref ?? binding?.ref)
  if (ref) navigate(urlFor.object(context, ref))
}
