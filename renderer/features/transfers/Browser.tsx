import { type KeyboardEvent, useEffect, useRef, useState } from 'react'
import { Button, EmptyState, Icon, TextField, useLater } from '#renderer/components/ui/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import { visibleText } from '#shared/kube/index.ts'
import { FileList } from './FileList.tsx'
import styles from './Transfers.module.css'
import type { OpenFolder } from './useFolder.ts'

export interface BrowserProps {
  readonly open: OpenFolder
  readonly onDebug: () => void
}

/** Browses a container's file system, one folder at a time. */
export function Browser({ open, onDebug }: BrowserProps) {
  const { folder, files, error, up } = open
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Backspace') return
    event.preventDefault()
    up()
  }
  return (
    <div className={styles.browser}>
      <Address key={folder} open={open} />
      {/* biome-ignore lint/a11y/noStaticElementInteractions: handles keys bubbling from the list or its placeholder */}
      <div className={styles.listing} onKeyDown={onKeyDown}>
        {files !== null ? (
          <FileList key={folder} open={open} files={files} />
        ) : error !== null ? (
          <Unlisted key={folder} error={error} onDebug={onDebug} />
        ) : (
          <Reading key={folder} />
        )}
      </div>
    </div>
  )
}

function Address({ open }: { readonly open: OpenFolder }) {
  const { folder, up, go, again } = open
  const [typed, setTyped] = useState(folder)
  return (
    <div className={styles.address}>
      <Button label="Parent folder" isDisabled={folder === '/'} onPress={up}>
        <Icon name="arrowUp" />
      </Button>
      <div className={styles.addressField}>
        <TextField
          label="Container path"
          isLabelHidden
          isMono
          value={typed}
          onChange={setTyped}
          onSubmit={() => (typed === folder ? again() : go(typed))}
        />
      </div>
      <Button look="quiet" onPress={again}>
        Refresh
      </Button>
    </div>
  )
}

function Reading() {
  return useLater(200) ? <EmptyState title="Loading folder…" /> : null
}

/** Receives focus in place of the list, so that Backspace keeps working. */
function Unlisted({ error, onDebug }: { readonly error: AppErrorBody; readonly onDebug: () => void }) {
  const region = useRef<HTMLDivElement>(null)
  useEffect(() => region.current?.focus(), [])
  return (
    <div ref={region} className={styles.unlisted} tabIndex={-1}>
      <EmptyState
        meaning={error.kind === 'denied' ? 'warning' : 'bad'}
        title="Cannot list the folder"
        detail={visibleText(error.message)}
        causes={error.causes}
        actions={error.reason === 'NoShell' ? <Button onPress={onDebug}>Debug container…</Button> : undefined}
      />
    </div>
  )
}
