import { type DragEvent, type ReactNode, useState } from 'react'
import { announce } from '#renderer/components/ui/index.ts'
import { getFilePath } from '#renderer/platform/bridge/index.ts'
import { showAddDialog } from './addDialogStore.ts'
import { getDroppedPaths } from './droppedPaths.ts'
import styles from './FileDrop.module.css'

/** A drop zone that opens dropped files as a snapshot, if their paths are available. */
export function FileDrop({ children }: { readonly children: ReactNode }) {
  const [isOver, setIsOver] = useState(false)
  const onDragOver = (event: DragEvent) => {
    if (!['Files', 'text/uri-list'].some(type => event.dataTransfer.types.includes(type))) return
    event.preventDefault()
    setIsOver(true)
  }
  const onDragLeave = (event: DragEvent) => {
    if (event.relatedTarget instanceof Node && event.currentTarget.contains(event.relatedTarget)) return
    setIsOver(false)
  }
  const onDrop = (event: DragEvent) => {
    event.preventDefault()
    setIsOver(false)
    const paths = getDroppedPaths(event.dataTransfer, getFilePath)
    if (paths.length > 0) showAddDialog('snapshot', paths)
    else announce('The browser does not provide the paths of dropped files. Enter the path instead.')
  }
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the Open snapshot button is the accessible alternative
    <div className="pane relative" onDragOver={onDragOver} onDragLeave={onDragLeave} onDrop={onDrop}>
      {children}
      {isOver && (
        <div className={styles.overlay}>
          Drop YAML files, a folder or an archive to open as a snapshot or apply to a cluster
        </div>
      )}
    </div>
  )
}
