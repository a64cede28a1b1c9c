import { Button, CodeBlock, copyText, Dialog } from '../ui/index.ts'
import styles from './Terminal.module.css'

export interface LinkDialogProps {
  readonly address: string
  readonly onClose: () => void
}

/** Confirms a terminal link in a browser. The desktop app uses a native dialog instead. */
export function LinkDialog({ address, onClose }: LinkDialogProps) {
  const copy = () => {
    void copyText(address, 'the address')
    onClose()
  }
  const open = () => {
    window.open(address, '_blank', 'noopener,noreferrer')
    onClose()
  }
  return (
    <Dialog
      title="Open this link?"
      isOpen
      onClose={onClose}
      actions={
        <>
          <Button autoFocus onPress={onClose}>
            Cancel
          </Button>
          <Button onPress={copy}>Copy link</Button>
          <Button look="primary" onPress={open}>
            Open link
          </Button>
        </>
      }
    >
      <div className={styles.body}>
        <p>
          This link comes from a process in the cluster. The URL may differ from the link text in the
          terminal. Check the URL before you open it.
        </p>
        <CodeBlock label="URL">{address}</CodeBlock>
      </div>
    </Dialog>
  )
}
