import { type ReactNode, useCallback, useMemo, useState } from 'react'
import { filterRows, LocalTable, type LocalTableProps } from '#renderer/components/table/index.ts'
import { Button, NoMatches, SplitPane } from '#renderer/components/ui/index.ts'
import { CaveatChip } from '#renderer/components/view/CaveatChip.tsx'
import { toGap } from '#renderer/components/view/CaveatScope.tsx'
import { isStale } from '#renderer/components/view/isStale.ts'
import { LoadingOrError } from '#renderer/components/view/LoadingOrError.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { ConnectionBanners, SourceEmptyState } from '#renderer/components/view/SourceBanners.tsx'
import { getSourceCaveats } from '#renderer/components/view/sourceCaveats.ts'
import { TextFilter } from '#renderer/components/view/TextFilter.tsx'
import styles from '#renderer/components/view/View.module.css'
import { useFindings, useStream } from '#renderer/platform/live/index.ts'
import { formatAddress, navigate, urlFor } from '#renderer/routing/index.ts'
import { sortBySeverity } from '#shared/admission/findings/types.ts'
import type { ApiEntry } from '#shared/ipc/index.ts'
import { isLoading, type SourceLoadState } from '#shared/kube/index.ts'
import { ApiDetail, renderField } from './ApiDetail.tsx'
import { columns, toRows } from './rows.ts'

interface ApisViewProps extends ContextProps {
  /** The selected CRD or APIService. */
  readonly name: string
}

const initialSort = { column: 'Findings', descending: false }

export function ApisView({ context, name }: ApisViewProps): ReactNode {
  const { value, error } = useStream('apis.list', { context })
  if (value === null) return <LoadingOrError noun="APIs" error={error} />
  const { entries, sources } = value
  if (entries.length === 0)
    return (
      <SourceEmptyState
        sources={sources}
        plural="CRDs or APIServices"
        emptyDetail="Only built-in APIs exist."
      />
    )
  return (
    <div className={styles.view}>
      <ConnectionBanners context={context} sources={sources} error={error} />
      <ApiTable
        context={context}
        name={name}
        entries={entries}
        sources={sources.filter(({ state }) => state !== 'notServed')}
      />
    </div>
  )
}

interface ApiTableProps extends ApisViewProps {
  readonly entries: readonly ApiEntry[]
  readonly sources: readonly SourceLoadState[]
}

/** Opens the slower streams, so that they start after the first rows. */
function ApiTable({ context, name, entries, sources }: ApiTableProps): ReactNode {
  const [filter, setFilter] = useState('')
  const [refreshCount, setRefreshCount] = useState(0)
  const { value: scan, error } = useStream('apis.scan', { context, withCounts: true, refreshCount })
  const { value: health, error: healthError } = useStream('admission.backends', { context })
  const admission = useFindings(context).value
  const allRows = useMemo(() => {
    const findings = sortBySeverity([...(admission?.findings ?? []), ...(scan?.findings ?? [])])
    const isOutdated = isStale(health?.sources ?? [], healthError)
    return toRows(entries, { scan, findings, backends: health?.backends ?? [], isOutdated })
  }, [entries, scan, admission, health, healthError])
  const byName = useMemo(() => new Map(allRows.map(row => [row.name, row])), [allRows])
  const rows = useMemo(() => filterRows(allRows, filter), [allRows, filter])
  const reveal = useMemo(() => (name === '' ? undefined : { key: name }), [name])
  const renderCell = useCallback<NonNullable<LocalTableProps['renderCell']>>(
    ({ key }, column) => {
      const row = byName.get(key)
      return row && renderField(context, row, column.name)
    },
    [context, byName],
  )
  const selected = byName.get(name)
  const isChecking = isLoading(sources) || scan?.pendingCount !== 0 || admission?.pendingCount !== 0
  const caveats = [
    ...getSourceCaveats([...sources, ...(admission?.sources.filter(source => source.error) ?? [])]),
    ...(scan?.notes ?? []).map(toGap),
    ...(error === null ? [] : [toGap(`Could not check the CRDs: ${error.message}`)]),
  ]
  const table = (
    <LocalTable
      {...{ context, columns, rows, initialSort, renderCell, reveal }}
      label="APIs"
      onActiveChange={row => {
        if (row && row.name !== name)
          navigate(formatAddress({ view: 'apis', context, name: row.name }), { replace: true })
      }}
      onOpen={({ key }) => {
        const ref = byName.get(key)?.entry.ref
        if (ref) navigate(urlFor.object(context, ref))
      }}
    />
  )
  return (
    <>
      <div className={styles.toolbar}>
        <TextFilter label="Filter APIs" value={filter} onChange={setFilter} />
        <span className={styles.gap} />
        {caveats.length > 0 && <a href={urlFor.findings(context)}>Check incomplete</a>}
        <span className={styles.hint}>
          {isChecking ? 'Checking…' : `${rows.length} of ${allRows.length}`}
        </span>
        <CaveatChip caveats={caveats} />
        <Button onPress={() => setRefreshCount(refreshCount + 1)}>Refresh counts</Button>
      </div>
      {rows.length === 0 ? (
        <NoMatches title="No matching APIs" onReset={() => setFilter('')} />
      ) : (
        <SplitPane
          direction="rows"
          initialPercent={50}
          label="Resize details pane"
          first={table}
          second={selected ? <ApiDetail context={context} row={selected} /> : null}
        />
      )}
    </>
  )
}
