import type { ReactNode } from 'react'
import { Dialog as AriaDialog, Heading, Modal, ModalOverlay } from 'react-aria-components'
import { Button, type ButtonProps } from './Button.tsx'
import styles from './Overlay.module.css'
import { getPortalProps } from './portalProps.ts'

export interface DialogProps {
  readonly title: string
  readonly onClose: () => void
  readonly children: ReactNode
  /** Footer content before the primary button. */
  readonly actions?: ReactNode
  readonly primary?: Omit<ButtonProps, 'children' | 'variant'> & { readonly text: ReactNode }
  readonly isWide?: boolean
}

/** A modal dialog that traps focus, closes on Escape, and restores focus when it closes. */
export function Dialog({ title, onClose, children, actions, primary, isWide }: DialogProps) {
  const { text, ...button } = primary ?? {}
  return (
    <ModalOverlay
      {...getPortalProps()}
      className={styles.backdrop ?? ''}
      isOpen
      isDismissable
      onOpenChange={open => !open && onClose()}
    >
      <Modal className={styles.modal ?? ''}>
        <AriaDialog className={`${styles.dialog} ${isWide ? styles.wide : ''}`}>
          <Heading slot="title" level={2} className="view-title">
            {title}
          </Heading>
          {children}
          {(actions !== undefined || primary !== undefined) && (
            <div className="action-row wrap">
              {actions}
              {primary !== undefined && (
                <Button variant="primary" {...button}>
                  {text}
                </Button>
              )}
            </div>
          )}
        </AriaDialog>
      </Modal>
    </ModalOverlay>
  )
}

type ConfirmDialogProps = DialogProps & { readonly focusCancel?: boolean }

/** A dialog whose footer starts with Cancel. Use `focusCancel` if confirming by accident would do harm. */
export function ConfirmDialog({ focusCancel = false, actions, ...props }: ConfirmDialogProps) {
  return (
    <Dialog
      {...props}
      actions={
        <>
          <Button autoFocus={focusCancel} onPress={props.onClose}>
            Cancel
          </Button>
          {actions}
        </>
      }
    />
  )
}

/** An informational dialog with an auto-focused Close button. */
export function MessageDialog(props: Omit<DialogProps, 'primary'>) {
  return <Dialog {...props} primary={{ text: 'Close', autoFocus: true, onPress: props.onClose }} />
}
