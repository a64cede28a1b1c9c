import { Suspense, useRef } from 'react'
import { useDock } from '#renderer/components/panels/dock.ts'
import { dockKey } from '#renderer/components/panels/dockItems.ts'
import { lazyNamed } from '#renderer/components/ui/index.ts'
import styles from './Dock.module.css'
import { useDockSync } from './useDockSync.ts'

const Dock = lazyNamed(async () => (await import('./Dock.tsx')).Dock)

/** Mounts the dock on first open, and keeps it mounted while hidden to preserve its sessions. */
export function DockContainer() {
  useDockSync()
  const isOpen = useDock(state => state.isOpen)
  const isMaximized = useDock(state => state.isMaximized)
  const height = useDock(state => state.height)
  // The tab with the results of writes fits its content. Other tabs use the full height.
  const fitsContent = useDock(state => state.activeKey === dockKey({ kind: 'runs' }))
  const wasOpen = useRef(false)
  if (isOpen) wasOpen.current = true
  if (!wasOpen.current) return null
  return (
    <div
      className={`${styles.container} ${isMaximized ? styles.maximized : ''}`}
      style={
        isMaximized
          ? undefined
          : fitsContent
            ? { maxHeight: `min(${height}px, var(--max-height))` }
            : { height }
      }
      hidden={!isOpen}
    >
      <Suspense fallback={null}>
        <Dock />
      </Suspense>
    </div>
  )
}
