import type { ReactNode } from 'react'
import { LinkedMessage } from '#renderer/components/problems/LinkedMessage.tsx'
import { Age, Button, StatusIcon } from '#renderer/components/ui/index.ts'
import { addressOf } from '#renderer/routing/index.ts'
import type { HelmRevision } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import styles from './Helm.module.css'
import { StatusChip } from './parts.tsx'

interface HistoryTabProps {
  readonly context: ContextId
  readonly revisions: readonly HelmRevision[]
  readonly onChanges: (revision: number) => void
}

export function HistoryTab({ context, revisions, onChanges }: HistoryTabProps): ReactNode {
  return (
    <table className={styles.table} aria-label="History">
      <thead>
        <tr>
          {['Revision', 'Updated', 'Status', 'Chart', 'App version', 'Description', 'Storage', 'Changes'].map(
            title => (
              <th key={title}>{title}</th>
            ),
          )}
        </tr>
      </thead>
      <tbody>
        {revisions.map(({ revision, updated, status, chart, appVersion, description, storage, error }) => (
          <tr key={revision}>
            <td>{revision}</td>
            <td>{updated > 0 && <Age since={updated} />}</td>
            <td>
              <StatusChip status={status} />
            </td>
            <td>{chart}</td>
            <td>{appVersion}</td>
            <td className={styles.message}>
              {error !== null && <StatusIcon tone="bad" />}{' '}
              {error?.message ?? (
                <LinkedMessage context={context} namespace={storage.namespace} text={description} />
              )}
            </td>
            <td>
              <a href={addressOf.object(context, storage)}>
                {storage.resource.resource === 'secrets' ? 'Secret' : 'ConfigMap'}
              </a>
            </td>
            <td>
              <Button
                variant="quiet"
                label={`Show diff of revision ${revision}`}
                onPress={() => onChanges(revision)}
              >
                Show diff
              </Button>
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}
