import { type ReactNode, useMemo, useState } from 'react'
import { NoMatches, SplitPane, useDelay } from '#renderer/components/ui/index.ts'
import { LoadingOrError } from '#renderer/components/view/LoadingOrError.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { ConnectionBanners, SourceEmptyState } from '#renderer/components/view/SourceBanners.tsx'
import styles from '#renderer/components/view/View.module.css'
import { useSelectedNamespaces, useStream } from '#renderer/platform/live/index.ts'
import { urlFor } from '#renderer/routing/index.ts'
import type { PolicySelection } from '#shared/ipc/index.ts'
import { isLoading } from '#shared/kube/index.ts'
import type { CatalogPolicy, PolicyCatalog } from '#shared/policy/catalog/types.ts'
import { pluralize } from '#shared/text/index.ts'
import { CreatePolicyButton } from '../authoring/CreatePolicyButton.tsx'
import { NotFoundBanner } from '../detail/NotFoundBanner.tsx'
import { useUrlSelection } from '../useUrlSelection.ts'
import { PolicyDetail } from './PolicyDetail.tsx'
import { PolicyFooter } from './PolicyFooter.tsx'
import { PolicyTable } from './PolicyTable.tsx'
import { PolicyToolbar } from './PolicyToolbar.tsx'
import { buildPolicyListings } from './policyListings.ts'
import { buildPolicyRows, filterRows, noFilter, type PolicyRow } from './policyRows.ts'
import { usePolicyAudit } from './usePolicyAudit.ts'

interface PoliciesViewProps extends ContextProps {
  readonly selection?: PolicySelection | undefined // The policy or binding named in the URL.
}

/** How long to wait for all kinds before showing the policies that have loaded. */
const maxWaitMs = 3000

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
          <ConnectionBanners context={context} sources={value.sources} error={error} />
          <PolicyBody context={context} catalog={value} urlSelection={selection} />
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
}

function PolicyBody({ context, catalog, urlSelection }: PolicyBodyProps): ReactNode {
  const selected = useSelectedNamespaces(context)
  const everywhere = useMemo(() => buildPolicyListings(catalog), [catalog])
  const listings = useMemo(
    () => (selected.length === 0 ? everywhere : buildPolicyListings(catalog, selected)),
    [everywhere, catalog, selected],
  )
  const audit = usePolicyAudit(context, catalog, everywhere, selected)
  const allRows = useMemo(() => buildPolicyRows(listings, audit.results), [listings, audit.results])
  const urlRowKey = urlSelection && findRowKey(allRows, urlSelection)
  const [{ filter, selectedKey }, updateSelection] = useUrlSelection(
    urlRowKey,
    noFilter,
    urlFor.policies(context),
  )
  const [isUnfolded, setIsUnfolded] = useState(false)
  const matching = useMemo(() => filterRows(allRows, filter), [allRows, filter])
  const unused = matching.filter(({ isUnused }) => isUnused)
  // A search or a link must find an unused policy too.
  const showsUnused =
    isUnfolded ||
    filter.text !== '' ||
    unused.length === matching.length ||
    unused.some(({ key }) => key === selectedKey)
  const rows = useMemo(
    () => matching.filter(({ isUnused }) => showsUnused || !isUnused),
    [matching, showsUnused],
  )
  const activeRow = rows.find(({ key }) => key === selectedKey) ?? rows[0]
  const activeKey = activeRow?.key ?? ''
  // The table tracks its own active row, so move it only if the URL or a filter changed the selection.
  const keyToReveal = urlSelection !== undefined || activeKey !== selectedKey ? activeKey : null
  // The row selected by the URL can change position while more policies load.
  const urlRowIndex = urlSelection && rows.findIndex(row => row.key === activeKey)
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new filter or URL scrolls to the row again
  const reveal = useMemo(() => ({ key: keyToReveal ?? '' }), [keyToReveal, filter, urlSelection, urlRowIndex])
  const toggleUnused = (): void => {
    setIsUnfolded(!showsUnused)
    updateSelection({ selectedKey: showsUnused ? null : (unused[0]?.key ?? null) })
  }
  return (
    <>
      {urlSelection && urlRowKey === null && (
        <NotFoundBanner objectLabel={formatSelection(urlSelection)} sources={catalog.sources} />
      )}
      <PolicyToolbar
        {...{ context, catalog, filter }}
        countText={
          isLoading(catalog.sources)
            ? 'Loading…'
            : `${rows.length} of ${pluralize(allRows.length, 'policy', 'policies')}`
        }
        onChange={next => updateSelection({ filter: next })}
      />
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
            <>
              <PolicyTable
                {...{ context, rows, reveal }}
                namespaceCount={selected.length || catalog.namespaces?.length}
                onSelect={key => key !== activeKey && updateSelection({ selectedKey: key })}
              />
              <PolicyFooter
                {...{ context, audit, showsUnused }}
                unusedCount={unused.length}
                sources={catalog.sources}
                onToggle={toggleUnused}
              />
            </>
          }
          second={
            <PolicyDetail
              {...{ context, audit }}
              row={activeRow}
              namespaces={catalog.namespaces}
              selection={urlRowKey ? urlSelection : undefined}
            />
          }
        />
      )}
    </>
  )
}
