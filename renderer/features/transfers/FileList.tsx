import { type KeyboardEvent, useEffect, useId, useRef } from 'react'
import { EmptyState } from '#renderer/components/ui/index.ts'
import type { ContainerFile } from '#shared/ipc/index.ts'
import { formatBytes, pluralize } from '#shared/text/index.ts'
import { isFolder } from './paths.ts'
import styles from './Transfers.module.css'
import type { FolderBrowser } from './useFolderBrowser.ts'

export interface FileListProps {
  readonly browser: FolderBrowser
  readonly files: readonly ContainerFile[]
}

/** The number of rows that Page Up and Page Down move. */
const pageSize = 8

/** Lists a folder's entries. Enter or a double-click opens the active one. */
export function FileList({ browser, files }: FileListProps) {
  const { activeIndex, activeFile, isTruncated, select } = browser
  const id = useId()
  const listRef = useRef<HTMLDivElement>(null)
  useEffect(() => {
    document.getElementById(`${id}${activeIndex}`)?.scrollIntoView({ block: 'nearest' })
  }, [activeIndex, id])
  useEffect(() => listRef.current?.focus(), [])
  const onKeyDown = (event: KeyboardEvent) => {
    const targetIndex = getTargetIndex(event.key, activeIndex, files.length)
    if (targetIndex !== null) select(targetIndex)
    else if (event.key === 'Enter' && activeFile !== null && !event.ctrlKey && !event.metaKey)
      browser.open(activeFile)
    else return
    event.preventDefault()
  }
  return (
    <>
      <div
        ref={listRef}
        className={styles.list}
        role="listbox"
        aria-label="Folder contents"
        aria-activedescendant={activeFile === null ? undefined : `${id}${activeIndex}`}
        tabIndex={0}
        onKeyDown={onKeyDown}
      >
        {files.map((entry, index) => (
          <Row
            key={entry.name}
            id={`${id}${index}`}
            file={entry}
            isActive={index === activeIndex}
            onPress={() => {
              select(index)
              listRef.current?.focus()
            }}
            onOpen={() => browser.open(entry)}
          />
        ))}
        {files.length === 0 && <EmptyState title="This folder is empty" />}
      </div>
      <p className={styles.count}>
        {isTruncated
          ? `Showing the first ${pluralize(files.length, 'entry', 'entries')}. To open an entry that is not shown, type its path.`
          : pluralize(files.length, 'entry', 'entries')}{' '}
        <span className="spacer" /> Enter: open, Backspace: parent folder
      </p>
    </>
  )
}

function getTargetIndex(key: string, index: number, length: number): number | null {
  const targets: Readonly<Record<string, number>> = {
    ArrowDown: index + 1,
    ArrowUp: index - 1,
    PageDown: index + pageSize,
    PageUp: index - pageSize,
    Home: 0,
    End: length - 1,
  }
  const targetIndex = Object.hasOwn(targets, key) ? targets[key] : undefined
  return targetIndex === undefined ? null : Math.max(0, Math.min(targetIndex, length - 1))
}

interface RowProps {
  readonly id: string
  readonly file: ContainerFile
  readonly isActive: boolean
  readonly onPress: () => void
  readonly onOpen: () => void
}

const dateFormat = new Intl.DateTimeFormat('en-GB', { dateStyle: 'medium', timeStyle: 'short' })

function Row({ id, file, isActive, onPress, onOpen }: RowProps) {
  const { name, type, size, mode, modifiedAt, target } = file
  const isOpenable = isFolder(file)
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the parent listbox handles the keyboard
    <div
      id={id}
      role="option"
      aria-selected={isActive}
      tabIndex={-1}
      className={styles.row}
      onMouseDown={event => event.preventDefault()}
      onClick={onPress}
      onDoubleClick={onOpen}
    >
      <span className={styles.name}>
        <span className={isOpenable ? 'strong' : undefined}>
          {escapeWhitespace(name)}
          {isOpenable && '/'}
        </span>
        {type === 'link' && target !== '' && (
          <span className={styles.muted}> → {escapeWhitespace(target)}</span>
        )}
      </span>
      <span className="figure-text align-right">
        {type === 'file' && mode !== '' ? formatBytes(size) : ''}
      </span>
      <span className="figure-text align-right">
        {modifiedAt === null ? '' : dateFormat.format(modifiedAt)}
      </span>
      <span className={styles.mono}>{mode}</span>
    </div>
  )
}

/** File names may contain newlines and tabs, which would break the layout. */
function escapeWhitespace(text: string): string {
  return text.replace(/[\n\r\t]/g, char => ({ '\n': '⟨U+000A⟩', '\r': '⟨U+000D⟩' })[char] ?? '⟨U+0009⟩')
}
