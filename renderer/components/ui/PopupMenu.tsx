import { useRef } from 'react'
import { Menu as AriaMenu, Popover } from 'react-aria-components'
import { type MenuEntry, renderMenuItems } from './Menu.tsx'
import styles from './Overlay.module.css'
import { getPortalProps } from './portalProps.ts'

export interface PopupMenuProps {
  readonly label: string
  /** Viewport coordinates in pixels. */
  readonly position: { readonly x: number; readonly y: number }
  readonly entries: readonly MenuEntry[]
  readonly onClose: () => void
}

/** A context menu, opened by right-click or the Menu key. */
export function PopupMenu({ label, position, entries, onClose }: PopupMenuProps) {
  const anchorRef = useRef<HTMLSpanElement>(null)
  return (
    <>
      <span ref={anchorRef} className={styles.anchor} style={{ left: position.x, top: position.y }} />
      <Popover
        {...getPortalProps()}
        className={styles.popover ?? ''}
        isOpen
        triggerRef={anchorRef}
        placement="bottom start"
        offset={2}
        onOpenChange={isOpen => !isOpen && onClose()}
      >
        <AriaMenu aria-label={label} className={styles.list ?? ''} autoFocus="first" onClose={onClose}>
          {renderMenuItems(entries)}
        </AriaMenu>
      </Popover>
    </>
  )
}
