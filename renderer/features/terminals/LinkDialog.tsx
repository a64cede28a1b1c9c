import { Button, CodeBlock, ConfirmDialog, copyText } from '#renderer/components/ui/index.ts'

export interface LinkDialogProps {
  readonly url: string
  readonly onClose: () => void
}

/** Confirms a terminal link in a browser. The desktop app uses a native dialog instead. */
export function LinkDialog({ url, onClose }: LinkDialogProps) {
  const copy = () => {
    void copyText(url, 'the address')
    onClose()
  }
  const open = () => {
    window.open(url, '_blank', 'noopener,noreferrer')
    onClose()
  }
  return (
    <ConfirmDialog
      title="Open this link?"
      onClose={onClose}
      focusCancel
      actions={<Button onPress={copy}>Copy link</Button>}
      primary={{ text: 'Open link', onPress: open }}
    >
      <div className="stack gap-3">
        <p>
          This link comes from a process in the cluster. The URL may differ from the link text in the
          terminal. Check the URL before you open it.
        </p>
        <CodeBlock label="URL">{url}</CodeBlock>
      </div>
    </ConfirmDialog>
  )
}
