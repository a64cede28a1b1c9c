import { Button, EmptyState, useLater } from '#renderer/components/ui/index.ts'
import { addressOf, navigate } from '#renderer/routing/index.ts'
import type { ContextEntry, Snapshot, SnapshotPhase } from '#shared/ipc/index.ts'
import { counted } from '#shared/text/index.ts'
import { closeContext, removeDump } from './contextActions.ts'
import styles from './Dump.module.css'
import { DumpProblemsButton } from './DumpProblems.tsx'
import { megabytes } from './dumpText.ts'

export interface SnapshotViewProps {
  readonly entry: ContextEntry
  readonly snapshot: Snapshot
  readonly onOpen: () => void
}

/** Shown while a snapshot is closed, loading or has failed to load. */
export function SnapshotView({ entry, snapshot, onOpen }: SnapshotViewProps) {
  const { status } = snapshot
  switch (status.phase) {
    case 'reading':
      return <Reading entry={entry} status={status} />
    case 'failed':
      return (
        <EmptyState
          meaning="bad"
          title={`Could not load ${entry.label}`}
          detail={status.error.message}
          causes={status.error.causes ?? snapshot.paths}
          actions={
            <>
              <Button look="primary" onPress={onOpen}>
                Retry
              </Button>
              <DumpProblemsButton snapshot={snapshot} />
              <Button onPress={() => navigate(addressOf.contexts())}>All contexts</Button>
              <Button
                onPress={() => {
                  removeDump(entry)
                  navigate(addressOf.contexts())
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
              <Button look="primary" onPress={onOpen}>
                Open
              </Button>
              <Button onPress={() => navigate(addressOf.contexts())}>All contexts</Button>
            </>
          }
        />
      )
  }
}

interface ReadingProps {
  readonly entry: ContextEntry
  readonly status: Extract<SnapshotPhase, { readonly phase: 'reading' }>
}

function Reading({ entry, status }: ReadingProps) {
  // Small snapshots load within 200 ms, so wait that long to avoid flicker.
  const isPatient = useLater(200)
  if (!isPatient) return null
  const { files, objects, bytes, bytesTotal } = status
  const size = bytesTotal === null ? megabytes(bytes) : `${megabytes(bytes)} of ${megabytes(bytesTotal)}`
  return (
    <EmptyState
      title={`Loading ${entry.label}`}
      detail={
        <div className={styles.progress}>
          <progress
            className={styles.meter}
            aria-label={`Loading ${entry.label}`}
            max={1}
            {...(bytesTotal === null || bytesTotal === 0 ? {} : { value: Math.min(1, bytes / bytesTotal) })}
          />
          <span>{`${counted(files, 'file')} · ${counted(objects, 'object')} · ${size}`}</span>
        </div>
      }
      actions={<Button onPress={() => closeContext(entry.id)}>Cancel</Button>}
    />
  )
}
