import { Button, EmptyState, Loading } from '#renderer/components/ui/index.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import { chooseClusterReason } from '#shared/errors/index.ts'
import type { ContextEntry, Snapshot, SnapshotStatus } from '#shared/ipc/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { closeContext, removeSnapshot } from './contextActions.ts'
import { ClusterChoice } from './Repository.tsx'
import styles from './Snapshot.module.css'
import { SnapshotProblemsButton } from './SnapshotProblems.tsx'
import { formatFileSize } from './snapshotText.ts'

export interface SnapshotViewProps {
  readonly entry: ContextEntry
  readonly snapshot: Snapshot
  readonly onOpen: () => void
}

/** Shown while a snapshot is closed, loading or has failed to load. */
export function SnapshotView({ entry, snapshot, onOpen }: SnapshotViewProps) {
  const { status } = snapshot
  switch (status.phase) {
    case 'loading':
      return <LoadingProgress entry={entry} status={status} />
    case 'failed':
      if (status.error.reason === chooseClusterReason)
        return <ClusterChoice snapshot={snapshot} error={status.error} />
      return (
        <EmptyState
          tone="bad"
          title={`Could not load ${entry.label}`}
          detail={status.error.message}
          causes={status.error.causes ?? snapshot.paths}
          actions={
            <>
              <Button variant="primary" onPress={onOpen}>
                Retry
              </Button>
              <SnapshotProblemsButton snapshot={snapshot} />
              <Button onPress={() => navigate(urlFor.contexts())}>All contexts</Button>
              <Button
                onPress={() => {
                  removeSnapshot(entry)
                  navigate(urlFor.contexts())
                }}
              >
                Remove snapshot
              </Button>
            </>
          }
        />
      )
    case 'closed':
    case 'ready':
      return (
        <EmptyState
          title={`${entry.label} is not open`}
          detail="Open the snapshot to load its files. Gatehouse does not change or upload the files."
          causes={snapshot.paths}
          actions={
            <>
              <Button variant="primary" onPress={onOpen}>
                Open
              </Button>
              <Button onPress={() => navigate(urlFor.contexts())}>All contexts</Button>
            </>
          }
        />
      )
  }
}

interface LoadingProgressProps {
  readonly entry: ContextEntry
  readonly status: Extract<SnapshotStatus, { readonly phase: 'loading' }>
}

function LoadingProgress({ entry, status }: LoadingProgressProps) {
  const { fileCount, objectCount, bytes, bytesTotal, builds } = status
  const size =
    bytesTotal === null ? formatFileSize(bytes) : `${formatFileSize(bytes)} of ${formatFileSize(bytesTotal)}`
  return (
    <Loading
      title={`Loading ${entry.label}`}
      detail={
        <div className="spaced-column tabular">
          <progress
            className={styles.meter}
            aria-label={`Loading ${entry.label}`}
            max={1}
            {...(bytesTotal === null || bytesTotal === 0 ? {} : { value: Math.min(1, bytes / bytesTotal) })}
          />
          <span>
            {builds
              ? `Building kustomizations and charts${builds.total > 0 ? `: ${builds.done} of ${builds.total}` : '…'}`
              : `${pluralize(fileCount, 'file')} · ${pluralize(objectCount, 'object')} · ${size}`}
          </span>
        </div>
      }
      actions={<Button onPress={() => closeContext(entry.id)}>Cancel</Button>}
    />
  )
}
