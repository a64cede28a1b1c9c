import { type ReactNode, useCallback, useMemo, useState } from 'react'
import {
  column,
  filterRows,
  focusRows,
  ignoreSecondClick,
  type LocalRow,
  LocalTable,
  type LocalTableProps,
} from '#renderer/components/table/index.ts'
import { EmptyState, FilterField, NoMatches, useMinWidth } from '#renderer/components/ui/index.ts'
import { type Caveat, CaveatChip } from '#renderer/components/view/CaveatChip.tsx'
import { toGap } from '#renderer/components/view/CaveatScope.tsx'
import { LoadingOrError } from '#renderer/components/view/LoadingOrError.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { useSelectedNamespaces, useStream } from '#renderer/platform/live/index.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { HelmRevision, HelmRevisions } from '#shared/ipc/index.ts'
import { pluralize } from '#shared/text/index.ts'
import styles from './Helm.module.css'
import { describeListError, formatStatus, StaleBanner } from './status.tsx'

const columns = [
  column('Namespace'),
  column('Name'),
  column('Status'),
  column('Revision', 'integer'),
  column('Chart'),
  column('App version'),
  column('Updated', 'date'),
  column('Message'),
]
/** Drops Revision through Updated to fit the message in a narrow window. The release page shows them. */
const dropOptionalColumns = <Cell,>(cells: readonly Cell[]): readonly Cell[] => cells.toSpliced(3, 4)
const narrowColumns = dropOptionalColumns(columns)
const byName = { column: 'Name', descending: false }

function toRow(release: HelmRevision): LocalRow {
  const { namespace, name, status, revision, chart, appVersion, updatedAt, description, error } = release
  const statusLabel =
    release.failure?.code === 'releasePending'
      ? 'Stuck'
      : status.startsWith('pending')
        ? 'Pending'
        : formatStatus(status)
  return {
    key: `${namespace}/${name}`,
    namespace,
    name,
    cells: [
      namespace,
      name,
      statusLabel,
      revision,
      chart,
      appVersion,
      updatedAt || null,
      error?.message ?? (release.upgradeBlocker || description),
    ],
  }
}

export function ReleaseList({ context }: ContextProps): ReactNode {
  const { value, error } = useStream('helm.releases', { context })
  const [filter, setFilter] = useState('')
  const namespaces = useSelectedNamespaces(context)
  const allRows = useMemo(() => value?.revisions.map(toRow) ?? [], [value])
  const renderCell = useCallback<NonNullable<LocalTableProps['renderCell']>>(
    ({ namespace, name }, { type }) =>
      type === 'name' ? (
        <a href={urlFor.helm(context, namespace, name)} tabIndex={-1} onClick={ignoreSecondClick}>
          {name}
        </a>
      ) : undefined,
    [context],
  )
  const isWide = useMinWidth(1200)
  const rows = useMemo(
    () =>
      filterRows(allRows, filter)
        .filter(({ namespace }) => namespaces.length === 0 || namespaces.includes(namespace))
        .map(row => (isWide ? row : { ...row, cells: dropOptionalColumns(row.cells) })),
    [allRows, filter, isWide, namespaces],
  )
  if (value === null || (value.isLoading && allRows.length === 0))
    return <LoadingOrError noun="Helm releases" error={error} />
  const isRead = namespaces.length > 0 && namespaces.every(name => value.readIn?.includes(name))
  const gap = isRead ? null : value.gap
  const total = pluralize(allRows.length, value.gap === null ? 'release' : 'readable release')
  return (
    <div className="pane surface">
      <div className="toolbar">
        <h1 className="card-title">Helm releases</h1>
        <div className={styles.filter}>
          <FilterField label="Filter releases" value={filter} onChange={setFilter} onSubmit={focusRows} />
        </div>
        {allRows.length > 0 && (
          <span className="note-text">
            {rows.length === allRows.length ? total : `${rows.length} of ${total}`}
          </span>
        )}
        {gap !== null && allRows.length > 0 && <CaveatChip caveats={[toListCaveat(gap)]} />}
      </div>
      <StaleBanner value={value} error={error} />
      {rows.length === 0 ? (
        <NoRows value={value} gap={gap} hasFilter={filter !== ''} onClear={() => setFilter('')} />
      ) : (
        <LocalTable
          label="Helm releases"
          context={context}
          columns={isWide ? columns : narrowColumns}
          rows={rows}
          initialSort={byName}
          renderCell={renderCell}
          onOpen={({ namespace, name }) => navigate(urlFor.helm(context, namespace, name))}
        />
      )}
    </div>
  )
}

function toListCaveat(gap: AppErrorBody): Caveat {
  return toGap(
    gap.kind === 'denied'
      ? 'Showing only releases whose Secrets or ConfigMaps you can list.'
      : `This list may be incomplete. ${describeListError(gap)}`,
  )
}

interface NoRowsProps {
  readonly value: HelmRevisions
  /** Why releases in the selected namespaces may be missing. */
  readonly gap: AppErrorBody | null
  readonly hasFilter: boolean
  readonly onClear: () => void
}

function NoRows({ value, gap, hasFilter, onClear }: NoRowsProps): ReactNode {
  const hasReleases = value.revisions.length > 0
  if (hasReleases && hasFilter) return <NoMatches title="No matching releases" onReset={onClear} />
  if (gap !== null)
    return (
      <EmptyState tone="unknown" title="Could not list all Helm releases" detail={describeListError(gap)} />
    )
  if (hasReleases || value.gap !== null)
    return (
      <EmptyState
        title="No releases in the selected namespaces"
        detail="Select other namespaces in the top bar."
      />
    )
  return (
    <EmptyState
      title="No Helm releases"
      detail="Releases appear here after helm install. Argo CD renders charts without creating releases, so look for its applications in the Map."
    />
  )
}
