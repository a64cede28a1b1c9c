import type { ReactElement, ReactNode } from 'react'
import { Dialog, DialogTrigger, Popover } from 'react-aria-components'
import styles from './Overlay.module.css'
import { getPortalProps } from './portalProps.ts'

interface PopoverButtonProps {
  /** The accessible name of the popover. */
  readonly label: string
  /** A `Button` that opens the popover. */
  readonly trigger: ReactElement
  readonly children: ReactNode
}

/** A small dialog under a button. */
export function PopoverButton({ label, trigger, children }: PopoverButtonProps): ReactNode {
  return (
    <DialogTrigger>
      {trigger}
      <Popover {...getPortalProps()} className={styles.popover ?? ''} offset={4} placement="bottom start">
        <Dialog aria-label={label}>{children}</Dialog>
      </Popover>
    </DialogTrigger>
  )
}
