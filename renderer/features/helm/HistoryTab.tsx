import type { ReactNode } from 'react'
import { LinkedMessage } from '#renderer/components/problems/LinkedMessage.tsx'
import { Age, Button, type DataColumn, DataTable, StatusIcon } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { urlFor } from '#renderer/routing/index.ts'
import type { HelmRevision } from '#shared/ipc/index.ts'
import styles from './Helm.module.css'
import { StatusChip } from './status.tsx'

interface HistoryTabProps extends ContextProps {
  readonly revisions: readonly HelmRevision[]
  readonly onShowDiff: (revision: number) => void
}

export function HistoryTab({ context, revisions, onShowDiff }: HistoryTabProps): ReactNode {
  const columns: DataColumn<HelmRevision>[] = [
    { title: 'Revision', cell: row => row.revision },
    { title: 'Updated', cell: row => row.updatedAt > 0 && <Age since={row.updatedAt} /> },
    { title: 'Status', cell: row => <StatusChip status={row.status} /> },
    { title: 'Chart', cell: row => row.chart },
    { title: 'App version', cell: row => row.appVersion },
    {
      title: 'Description',
      className: styles.message,
      cell: ({ error, storage, description }) => (
        <>
          {error !== null && <StatusIcon tone="bad" />}{' '}
          {error?.message ?? (
            <LinkedMessage context={context} namespace={storage.namespace} text={description} />
          )}
        </>
      ),
    },
    {
      title: 'Storage',
      cell: ({ storage }) => (
        <a href={urlFor.object(context, storage)}>
          {storage.resource.resource === 'secrets' ? 'Secret' : 'ConfigMap'}
        </a>
      ),
    },
    {
      title: 'Changes',
      cell: ({ revision }) => (
        <Button
          variant="quiet"
          label={`Show diff of revision ${revision}`}
          onPress={() => onShowDiff(revision)}
        >
          Show diff
        </Button>
      ),
    },
  ]
  return (
    <DataTable
      className={styles.table}
      aria-label="History"
      columns={columns}
      rows={revisions}
      getKey={row => row.revision}
    />
  )
}
