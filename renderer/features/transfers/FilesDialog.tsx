import { useState } from 'react'
import { getStreamDisabledReason } from '#renderer/components/panels/streamAccess.ts'
import {
  Button,
  Chip,
  ContextName,
  Dialog,
  EmptyState,
  Loading,
  Select,
} from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import {
  getPodContainers,
  getWatchFailure,
  type PodContainer,
  useContextEntry,
  useStream,
} from '#renderer/platform/live/index.ts'
import type { ObjectRef } from '#shared/kube/index.ts'
import { FileBrowser } from './FileBrowser.tsx'
import styles from './Transfers.module.css'

export interface FilesDialogProps extends ContextProps {
  /** The Pod whose files are shown. */
  readonly objectRef: ObjectRef
  readonly onClose: () => void
}

/** Browses the files of a Pod's containers, and copies them to and from the local machine. */
export function FilesDialog({ context, objectRef, onClose }: FilesDialogProps) {
  const disabledReason = getStreamDisabledReason(useContextEntry(context))
  const { value, error } = useStream(
    'objects.watch',
    disabledReason === null ? { context, ref: objectRef } : null,
  )
  const failure = getWatchFailure({ value, error })
  const title = `Files in ${objectRef.name}`
  const pod = value?.object ?? null
  if (pod !== null && disabledReason === null)
    return (
      <Dialog title={title} isWide onClose={onClose}>
        <PodFiles
          {...{ context, objectRef, onClose }}
          containers={getPodContainers(pod).filter(isSelectable)}
          isDeleted={value?.status.phase === 'deleted'}
        />
      </Dialog>
    )
  return (
    <Dialog title={title} onClose={onClose} actions={<Button onPress={onClose}>Close</Button>}>
      {disabledReason !== null ? (
        <EmptyState tone="unknown" title="Files unavailable" detail={disabledReason} />
      ) : failure !== null ? (
        <EmptyState tone="bad" title="Cannot load the Pod" detail={failure.message} />
      ) : (
        <Loading title="Loading Pod…" />
      )}
    </Dialog>
  )
}

/** Init containers have usually exited, so they are offered only while running. */
function isSelectable({ kind, isRunning }: PodContainer): boolean {
  return isRunning || kind === 'container'
}

interface PodFilesProps extends FilesDialogProps {
  readonly containers: readonly PodContainer[]
  readonly isDeleted: boolean
}

function PodFiles({ context, objectRef, containers, isDeleted, onClose }: PodFilesProps) {
  const [selectedName, setSelectedName] = useState('')
  const selected =
    containers.find(({ name }) => name === selectedName) ??
    containers.find(({ isRunning }) => isRunning) ??
    containers[0]
  const entry = useContextEntry(context)
  if (selected === undefined) return <EmptyState title="This Pod has no containers" />
  const { namespace, name: pod } = objectRef
  return (
    <>
      <div className="row shrinkable small">
        <ContextName entry={entry} />
        <span className={styles.muted}>namespace {namespace}</span>
        <span className="spacer" />
        <Select
          label="Container"
          options={containers.map(({ name, isRunning }) => ({
            id: name,
            label: name,
            ...(isRunning ? {} : { detail: 'not running' }),
          }))}
          value={selected.name}
          onChange={setSelectedName}
        />
        {isDeleted && <Chip tone="bad">Pod deleted</Chip>}
      </div>
      {selected.isRunning ? (
        <FileBrowser
          key={selected.name}
          target={{ context, namespace, pod, container: selected.name }}
          initialFolder={selected.workingDir}
          objectRef={objectRef}
          onClose={onClose}
        />
      ) : (
        <EmptyState
          tone="unknown"
          title={`${selected.name} is not running`}
          detail="Files are available only while a container is running. Choose another container, or try again later."
        />
      )}
    </>
  )
}
