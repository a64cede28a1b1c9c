import { type KeyboardEvent, type SyntheticEvent, useEffect, useId } from 'react'
import { Dialog, Modal, ModalOverlay } from 'react-aria-components'
import { getPortalProps, Icon, KeyHint } from '#renderer/components/ui/index.ts'
import { currentAddress } from '#renderer/routing/index.ts'
import { findPastedErrors } from '#shared/admission/trace/pastedErrors.ts'
import styles from './Palette.module.css'
import type { PaletteItem } from './palette.ts'
import { SearchStatus } from './SearchStatus.tsx'
import { usePalette } from './usePalette.ts'
import type { PaletteItemOptions } from './usePaletteItems.ts'
import { requestViewFocus } from './useRestoreFocus.ts'

export interface PaletteProps extends PaletteItemOptions {
  readonly onClose: () => void
}

/** The command palette. Searches kinds, objects, contexts and actions. */
export function Palette({ onClose, ...source }: PaletteProps) {
  return (
    <ModalOverlay
      {...getPortalProps()}
      className={styles.backdrop ?? ''}
      isOpen
      isDismissable
      onOpenChange={open => !open && onClose()}
    >
      <Modal className={styles.modal ?? ''}>
        <Dialog aria-label="Command palette" className={styles.dialog ?? ''}>
          <PaletteSearch {...source} onClose={onClose} />
        </Dialog>
      </Modal>
    </ModalOverlay>
  )
}

function PaletteSearch({ onClose, ...source }: PaletteProps) {
  const id = useId()
  const run = (item: PaletteItem) => {
    const previousAddress = currentAddress()
    onClose()
    item.run()
    if (currentAddress() !== previousAddress || /^(Views|Kinds|Objects)$/.test(item.group)) requestViewFocus()
  }
  const palette = usePalette(source, run)
  const { text, items, selectedIndex } = palette
  useEffect(() => {
    document.getElementById(`${id}${selectedIndex}`)?.scrollIntoView({ block: 'nearest' })
  }, [id, selectedIndex])
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'ArrowDown') palette.select(Math.min(selectedIndex + 1, items.length - 1))
    else if (event.key === 'ArrowUp') palette.select(Math.max(selectedIndex - 1, 0))
    else if (event.key === 'Enter') palette.submit()
    else return
    event.preventDefault()
  }
  // An <input> drops line breaks, but parsing a pasted error needs them, so they are inserted as ↵.
  const insertMultilineError = (event: SyntheticEvent<HTMLInputElement>, data: string) => {
    if (!data.includes('\n') || findPastedErrors(data).length === 0) return
    event.preventDefault()
    event.currentTarget.setRangeText(data.trim().replace(/\r?\n/g, '↵'))
    palette.setText(event.currentTarget.value)
  }
  return (
    <>
      <div className={styles.field}>
        <Icon name="search" />
        <input
          className={styles.input}
          role="combobox"
          aria-label="Search objects, run a command, or paste an error"
          aria-expanded={items.length > 0}
          aria-controls={`${id}list`}
          aria-activedescendant={selectedIndex >= 0 ? `${id}${selectedIndex}` : undefined}
          aria-autocomplete="list"
          placeholder="Search objects, run a command, or paste an error"
          autoComplete="off"
          spellCheck={false}
          // biome-ignore lint/a11y/noAutofocus: this is the only input in a modal dialog
          autoFocus
          value={text}
          onPaste={event => insertMultilineError(event, event.clipboardData.getData('text'))}
          onBeforeInput={event => insertMultilineError(event, event.data)}
          onChange={event => palette.setText(event.target.value)}
          onKeyDown={onKeyDown}
        />
        <KeyHint keys="Esc" />
      </div>
      <div className={styles.list} id={`${id}list`} role="listbox" aria-label="Results" tabIndex={-1}>
        {items.map((item, index) => (
          <div
            key={item.id}
            id={`${id}${index}`}
            role="option"
            title={item.tooltip}
            data-group={item.group}
            aria-selected={index === selectedIndex}
            tabIndex={-1}
            className={`${styles.item} ${index === selectedIndex ? styles.current : ''} ${item.group === 'Causes' ? styles.cause : ''}`}
            onMouseMove={() => palette.select(index)}
            onMouseDown={event => event.preventDefault()}
            onClick={() => run(item)}
            onKeyDown={onKeyDown}
          >
            <span className={styles.title}>{item.title}</span>
            <span className={styles.detail}>{item.detail}</span>
            <span className="ellipsis faint-text no-shrink">
              {item.object?.contextName ?? groupLabels[item.group]}
            </span>
          </div>
        ))}
      </div>
      {palette.errorNotes !== null && <ErrorNotes notes={palette.errorNotes} />}
      {palette.errorNotes === null && text.trim() !== '' && (
        <SearchStatus search={palette.search} hasItems={items.length > 0} isWaiting={palette.isWaiting} />
      )}
    </>
  )
}

function ErrorNotes({ notes }: { readonly notes: readonly string[] }) {
  if (notes.length === 0) return null
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the notes scroll
    <div className={`${styles.status} ${styles.notes}`} role="status" tabIndex={0}>
      {notes.map(note => (
        <p key={note}>{note}</p>
      ))}
    </div>
  )
}

const groupLabels: Readonly<Record<PaletteItem['group'], string>> = {
  Causes: 'cause',
  Kinds: 'kind',
  Objects: 'object',
  Contexts: 'context',
  Views: 'view',
  Actions: 'action',
}
