import { type KeyboardEvent, useEffect, useRef, useState } from 'react'
import { Button, ErrorState, Icon, Loading, TextField } from '#renderer/components/ui/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import { FileList } from './FileList.tsx'
import styles from './Transfers.module.css'
import type { FolderBrowser } from './useFolderBrowser.ts'

export interface BrowserProps {
  readonly browser: FolderBrowser
  readonly onDebug: () => void
}

/** Browses a container's file system, one folder at a time. */
export function Browser({ browser, onDebug }: BrowserProps) {
  const { folder, files, error, goUp } = browser
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Backspace') return
    event.preventDefault()
    goUp()
  }
  return (
    <div className="column framed">
      <PathBar key={folder} browser={browser} />
      {/* biome-ignore lint/a11y/noStaticElementInteractions: handles keys bubbling from the list or its placeholder */}
      <div className={styles.listing} onKeyDown={onKeyDown}>
        {files !== null ? (
          <FileList key={folder} browser={browser} files={files} />
        ) : error !== null ? (
          <ListingError key={folder} error={error} onDebug={onDebug} />
        ) : (
          <Loading title="Loading folder…" key={folder} />
        )}
      </div>
    </div>
  )
}

function PathBar({ browser }: { readonly browser: FolderBrowser }) {
  const { folder, goUp, navigate, refresh } = browser
  const [input, setInput] = useState(folder)
  return (
    <div className="row search-bar">
      <Button label="Parent folder" isDisabled={folder === '/'} onPress={goUp}>
        <Icon name="arrowUp" />
      </Button>
      <div className="fill">
        <TextField
          label="Container path"
          isLabelHidden
          isMono
          value={input}
          onChange={setInput}
          onSubmit={() => (input === folder ? refresh() : navigate(input))}
        />
      </div>
      <Button variant="quiet" onPress={refresh}>
        Refresh
      </Button>
    </div>
  )
}

/** Receives focus in place of the list, so that Backspace keeps working. */
function ListingError({ error, onDebug }: { readonly error: AppErrorBody; readonly onDebug: () => void }) {
  const region = useRef<HTMLDivElement>(null)
  useEffect(() => region.current?.focus(), [])
  return (
    <div ref={region} className={styles.listingError} tabIndex={-1}>
      <ErrorState
        tone={error.kind === 'denied' ? 'warning' : 'bad'}
        title="Cannot list the folder"
        actions={error.reason === 'NoShell' ? <Button onPress={onDebug}>Debug container…</Button> : undefined}
        error={error}
      />
    </div>
  )
}
