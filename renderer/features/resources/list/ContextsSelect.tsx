import { type Ref, useRef, useState } from 'react'
import { Dialog, DialogTrigger, ListBox, ListBoxItem, Popover } from 'react-aria-components'
import {
  Button,
  ContextName,
  DropdownButton,
  focusFirstOption,
  getPortalProps,
  OptionCheckbox,
  TextField,
} from '#renderer/components/ui/index.ts'
import { useContextLabels, useContextList, useSessions } from '#renderer/platform/live/index.ts'
import { useContextOpener } from '#renderer/routing/index.ts'
import type { ContextEntry } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import styles from './ContextsSelect.module.css'

export interface ContextsSelectProps {
  /** The list's own context, which cannot be deselected. */
  readonly primary: ContextId
  readonly merged: readonly ContextId[]
  readonly onChange: (merged: readonly ContextId[]) => void
}

/** If there are more closed contexts than this, they are listed only as search results. */
const maxClosedContexts = 8

/** Selects the contexts to merge into one list. A closed context must be opened first. */
export function ContextsSelect(props: ContextsSelectProps) {
  const { primary, merged } = props
  const list = useContextList()
  const getContextLabel = useContextLabels()
  if ((list?.contexts.length ?? 0) < 2 && merged.length === 0) return null
  return (
    <DialogTrigger>
      <DropdownButton label={`Contexts: ${[primary, ...merged].map(getContextLabel).join(', ')}`}>
        Contexts
        <span className="strong">{merged.length + 1}</span>
      </DropdownButton>
      <Popover {...getPortalProps()} className={styles.popover ?? ''} offset={4} placement="bottom start">
        <Dialog aria-label="Contexts in this list" className={styles.dialog ?? ''}>
          <ContextOptions {...props} />
        </Dialog>
      </Popover>
    </DialogTrigger>
  )
}

function ContextOptions({ primary, merged, onChange }: ContextsSelectProps) {
  const [text, setText] = useState('')
  const searchFieldRef = useRef<HTMLInputElement>(null)
  const listBoxRef = useRef<HTMLDivElement>(null)
  const firstOpenButton = useRef<HTMLButtonElement>(null)
  const entries = useContextList()?.contexts ?? []
  const sessions = useSessions() ?? []
  const isOpen = (id: ContextId) =>
    sessions.some(({ context, phase }) => context === id && phase !== 'closed')
  const isIncluded = (id: ContextId) => id === primary || merged.includes(id)
  const query = text.trim().toLowerCase()
  const visible = entries.filter(({ label, name }) => `${label} ${name}`.toLowerCase().includes(query))
  const available = visible.filter(({ id }) => isOpen(id) || isIncluded(id))
  const closed = visible.filter(({ id, problem }) => !isOpen(id) && !isIncluded(id) && problem === undefined)
  const openIds = entries.filter(({ id }) => isOpen(id) && id !== primary).map(({ id }) => id)
  const selectable = available.filter(({ id }) => id !== primary)
  const setSelection = (ids: readonly ContextId[]) => {
    onChange(ids)
    // The pressed button is about to be disabled or removed, which would lose the focus.
    searchFieldRef.current?.focus()
  }
  const focusResults = () =>
    selectable.length > 0 ? focusFirstOption(listBoxRef.current) : firstOpenButton.current?.focus()
  /** Enter toggles the only match. For a closed context, it only focuses the Open button. */
  const submit = () => {
    const [match, ...otherMatches] = selectable
    if (query === '') return
    if (match === undefined || otherMatches.length > 0) focusResults()
    else {
      onChange(isIncluded(match.id) ? merged.filter(id => id !== match.id) : [...merged, match.id])
      setText('')
    }
  }
  return (
    <>
      <div className="search-bar">
        <TextField
          ref={searchFieldRef}
          label="Find a context"
          isLabelHidden
          placeholder="Find a context…"
          value={text}
          onChange={setText}
          onSubmit={submit}
          onArrowDown={focusResults}
          autoFocus
        />
      </div>
      <ListBox
        ref={listBoxRef}
        aria-label="Contexts in this list"
        className={styles.list ?? ''}
        selectionMode="multiple"
        escapeKeyBehavior="none"
        items={available}
        disabledKeys={[primary]}
        selectedKeys={[primary, ...merged]}
        onSelectionChange={keys => {
          const ids = keys === 'all' ? available.map(({ id }) => id) : [...keys].map(String)
          onChange(ids.filter(id => id !== primary))
        }}
        renderEmptyState={() => <div className={styles.empty}>No open context matches “{text}”.</div>}
      >
        {entry => <ContextItem entry={entry} isPrimary={entry.id === primary} isOpen={isOpen(entry.id)} />}
      </ListBox>
      <ClosedContexts
        entries={closed}
        isSearch={query !== ''}
        firstButtonRef={firstOpenButton}
        onAdd={entry => setSelection([...merged, entry.id])}
      />
      <div className="popover-footer">
        <Button
          isDisabled={openIds.every(isIncluded)}
          onPress={() => setSelection([...new Set([...merged, ...openIds])])}
        >
          Select open contexts
        </Button>
        <Button isDisabled={merged.length === 0} onPress={() => setSelection([])}>
          Only this context
        </Button>
      </div>
    </>
  )
}

interface ContextItemProps {
  readonly entry: ContextEntry
  readonly isPrimary: boolean
  readonly isOpen: boolean
}

function ContextItem({ entry, isPrimary, isOpen }: ContextItemProps) {
  return (
    <ListBoxItem id={entry.id} textValue={entry.label} className={styles.item ?? ''}>
      <OptionCheckbox />

      <span className="truncated grow">
        <ContextName entry={entry} />
      </span>
      {isPrimary && <span className="caption-text">current context</span>}
      {!isOpen && <span className="caption-text">not open</span>}
    </ListBoxItem>
  )
}

interface ClosedContextsProps {
  readonly entries: readonly ContextEntry[]
  readonly isSearch: boolean
  /** A ref to the first Open button. */
  readonly firstButtonRef: Ref<HTMLButtonElement>
  readonly onAdd: (entry: ContextEntry) => void
}

/** Closed contexts have an explicit Open button, so that selecting never starts a connection. */
function ClosedContexts({ entries, isSearch, firstButtonRef, onAdd }: ClosedContextsProps) {
  const open = useContextOpener()
  if (entries.length === 0) return null
  const visible = isSearch || entries.length <= maxClosedContexts ? entries.slice(0, maxClosedContexts) : []
  const hiddenCount = entries.length - visible.length
  return (
    <section className={styles.closed} aria-label="Contexts that are not open">
      <h3 className={styles.heading}>Not open</h3>
      {visible.map((entry, index) => (
        <div key={entry.id} className={styles.closedItem}>
          <span className="truncated grow">
            <ContextName entry={entry} />
          </span>
          <Button
            {...(index === 0 ? { ref: firstButtonRef } : {})}
            label={`Open ${entry.label} and add it to this list`}
            onPress={() => {
              open(entry)
              onAdd(entry)
            }}
          >
            Open context
          </Button>
        </div>
      ))}
      {hiddenCount > 0 && (
        <p className={styles.hint}>
          {visible.length === 0
            ? `${hiddenCount} more contexts are not open. Type a name to find one.`
            : `${hiddenCount} more contexts match.`}
        </p>
      )}
    </section>
  )
}
