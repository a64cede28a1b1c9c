import { type KeyboardEvent, useState } from 'react'
import { openStreamDialog } from '#renderer/components/panels/streams.ts'
import { Button, Icon } from '#renderer/components/ui/index.ts'
import type { ObjectRef } from '#shared/kube/index.ts'
import { Browser } from './Browser.tsx'
import { CopyForm } from './CopyForm.tsx'
import type { ContainerTarget } from './containerTarget.ts'
import { joinPath } from './paths.ts'
import { useFolderBrowser } from './useFolderBrowser.ts'
import { useStartTransfer } from './useStartTransfer.ts'

export interface FilesProps {
  readonly target: ContainerTarget
  readonly initialFolder: string
  readonly objectRef: ObjectRef
  readonly onClose: () => void
}

type Direction = 'fromContainer' | 'toContainer'

const directions = [
  { id: 'fromContainer', title: 'Download' },
  { id: 'toContainer', title: 'Upload' },
] as const

/** A container file browser with a download and upload form. */
export function FileBrowser({ target, initialFolder, objectRef, onClose }: FilesProps) {
  const browser = useFolderBrowser(target, initialFolder)
  const { folder, activeFile } = browser
  const [direction, setDirection] = useState<Direction>('fromContainer')
  const [localPath, setLocalPath] = useState('~/')
  const transfer = useStartTransfer(target, onClose)
  const openDebugDialog = () => {
    onClose()
    openStreamDialog({ type: 'debug', context: target.context, objectRef })
  }
  const source = activeFile === null ? '' : joinPath(folder, activeFile.name)
  const canCopy = localPath.trim() !== '' && (direction === 'toContainer' || source !== '')
  const start = (overwrite = false) => {
    if (!canCopy || transfer.isStarting) return
    const paths =
      direction === 'fromContainer'
        ? { source, destination: localPath }
        : { source: localPath, destination: joinPath(folder, '') }
    void transfer.start({ direction, ...paths, overwrite })
  }
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return
    event.preventDefault()
    start()
  }
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: only handles the Copy button's shortcut
    <div className="stack gap-3" onKeyDown={onKeyDown}>
      <Browser browser={browser} onDebug={openDebugDialog} />
      {/* biome-ignore lint/a11y/useSemanticElements: a fieldset cannot be laid out as a row */}
      <div className="button-group" role="group" aria-label="Direction">
        {directions.map(({ id, title }) => (
          <Button
            key={id}
            variant={id === direction ? 'plain' : 'quiet'}
            isPressed={id === direction}
            onPress={() => {
              setDirection(id)
              transfer.clearFailure()
            }}
          >
            <Icon name={id === 'fromContainer' ? 'arrowDown' : 'arrowUp'} />
            {title}
          </Button>
        ))}
      </div>
      <CopyForm
        direction={direction}
        folder={folder}
        source={source}
        localPath={localPath}
        transfer={transfer}
        onLocalPathChange={value => {
          setLocalPath(value)
          transfer.clearFailure()
        }}
        onStart={start}
        onDebug={openDebugDialog}
      />
      <div className="action-row">
        <Button onPress={onClose}>Close</Button>
        <Button
          variant="primary"
          keys="Mod ↵"
          isDisabled={!canCopy || transfer.isStarting}
          onPress={() => start()}
        >
          {transfer.isStarting ? 'Checking paths…' : 'Copy'}
        </Button>
      </div>
    </div>
  )
}
