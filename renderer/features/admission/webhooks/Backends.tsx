import { type ReactNode, useCallback, useMemo, useState } from 'react'
import { filterRows, LocalTable, type LocalTableProps } from '#renderer/components/table/index.ts'
import { DefinitionList, Section, SplitPane } from '#renderer/components/ui/index.ts'
import { getBackendStatus } from '#renderer/components/view/backendStatus.ts'
import { CaveatChip } from '#renderer/components/view/CaveatChip.tsx'
import { isStale } from '#renderer/components/view/isStale.ts'
import { LoadingOrError } from '#renderer/components/view/LoadingOrError.tsx'
import { ObjectLink } from '#renderer/components/view/ObjectLink.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { ConnectionBanners, SourceEmptyState } from '#renderer/components/view/SourceBanners.tsx'
import { Status, statusCell } from '#renderer/components/view/Status.tsx'
import { getSourceCaveats } from '#renderer/components/view/sourceCaveats.ts'
import { TextFilter } from '#renderer/components/view/TextFilter.tsx'
import styles from '#renderer/components/view/View.module.css'
import { useFindings, useStream } from '#renderer/platform/live/index.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import type { Finding } from '#shared/admission/findings/types.ts'
import type { BackendEntry } from '#shared/admission/inventory/backendHealth.ts'
import type { Column } from '#shared/ipc/index.ts'
import { isLoading } from '#shared/kube/index.ts'
import detailStyles from '../detail/Detail.module.css'
import { ProblemList } from '../detail/ProblemList.tsx'

const columns: readonly Column[] = Object.entries({
  Name: 'Name of the CRD or APIService',
  Backend: 'Conversion webhook or APIService',
  Endpoints: 'Ready endpoints of the Service',
  'CA bundle': 'Time until the CA bundle expires',
  Status: 'The worst problem',
}).map(([name, description]) => ({ name, description, type: 'string', priority: 0 }))

const defaultSort = { column: 'Status', descending: false }

function toRow(entry: BackendEntry, isOutdated: boolean, findings: readonly Finding[] = []) {
  const { type, ref, endpoint, certificate } = entry
  const status = getBackendStatus(entry, isOutdated, findings)
  const cells = [ref.name, type, endpoint.label, certificate.label, statusCell(status)]
  return { key: `${type} ${ref.name}`, namespace: '', name: ref.name, cells, entry, status }
}

/** CRD conversion webhooks and aggregated APIs, with the health of the servers behind them. */
export function Backends({ context }: ContextProps): ReactNode {
  const { value, error } = useStream('admission.backends', { context })
  const findings = useFindings(context).value?.findings
  const [filter, setFilter] = useState('')
  const [selectedKey, setSelectedKey] = useState<string | null>(null)
  const allRows = useMemo(
    () => value?.backends.map(entry => toRow(entry, isStale(value.sources, error), findings)) ?? [],
    [value, error, findings],
  )
  const rows = useMemo(() => filterRows(allRows, filter), [allRows, filter])
  const findRow = useCallback((key: string | null) => allRows.find(row => row.key === key), [allRows])
  const renderCell = useCallback<NonNullable<LocalTableProps['renderCell']>>(
    (row, column) => {
      const status = column.name === 'Status' ? findRow(row.key)?.status : undefined
      return status && <Status {...status} />
    },
    [findRow],
  )
  const plural = 'conversion webhooks or APIServices'
  if (value === null) return <LoadingOrError noun={plural} loadingTitle="Loading…" error={error} />
  if (allRows.length === 0)
    return (
      <SourceEmptyState
        sources={value.sources}
        plural={plural}
        emptyDetail="No CRD uses a conversion webhook, and no APIService has a Service."
      />
    )
  const selected = findRow(selectedKey)?.entry
  return (
    <>
      <ConnectionBanners context={context} sources={value.sources} error={error} />
      <div className={styles.toolbar}>
        <TextFilter label="Filter backends" value={filter} onChange={setFilter} />
        <span className={styles.gap} />
        <span className={styles.hint}>
          {isLoading(value.sources) ? 'Loading…' : `${rows.length} of ${allRows.length}`}
        </span>
        <CaveatChip caveats={getSourceCaveats(value.sources)} />
      </div>
      <SplitPane
        isExpandable
        direction="rows"
        label="Resize details pane"
        first={
          <LocalTable
            {...{ context, columns, rows, initialSort: defaultSort, renderCell }}
            label="Conversion webhooks and APIServices"
            onActiveChange={row => setSelectedKey(row?.key ?? null)}
            onOpen={({ key }) => {
              const ref = findRow(key)?.entry.ref
              if (ref) navigate(urlFor.object(context, ref))
            }}
          />
        }
        second={selected ? <BackendDetail context={context} entry={selected} /> : null}
      />
    </>
  )
}

interface BackendDetailProps extends ContextProps {
  readonly entry: BackendEntry
}

function BackendDetail({ context, entry }: BackendDetailProps): ReactNode {
  const { type, ref, address, endpoint, certificate, problems, unavailableReason } = entry
  return (
    <div className={detailStyles.detail}>
      <Section title={type}>
        <DefinitionList
          items={[
            { term: 'Object', description: <ObjectLink context={context} target={ref} /> },
            { term: 'Address', description: address || 'Not set' },
            { term: 'Endpoints', description: endpoint.label },
            { term: 'CA bundle', description: certificate.label },
            ...(unavailableReason === null ? [] : [{ term: 'Unavailable', description: unavailableReason }]),
          ]}
        />
        <p className="note-text">Gatehouse checks the configuration and does not call the backend.</p>
      </Section>
      <ProblemList problems={problems} />
    </div>
  )
}
