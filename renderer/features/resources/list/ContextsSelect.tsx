import { type Ref, useRef, useState } from 'react'
import { Dialog, DialogTrigger, ListBox, ListBoxItem, Popover } from 'react-aria-components'
import {
  Button,
  ContextName,
  focusFirstOption,
  Icon,
  overlayPlace,
  TextField,
  Tick,
} from '#renderer/components/ui/index.ts'
import { useContextLabels, useContextList, useSessions } from '#renderer/platform/live/index.ts'
import { useContextOpener } from '#renderer/routing/index.ts'
import type { ContextEntry } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import styles from './ContextsSelect.module.css'

export interface ContextsSelectProps {
  /** The list's own context, which cannot be deselected. */
  readonly home: ContextId
  readonly merged: readonly ContextId[]
  readonly onChange: (merged: readonly ContextId[]) => void
}

/** If there are more closed contexts than this, they are listed only as search results. */
const mostClosed = 8

/** Selects the contexts to merge into one list. A closed context must be opened first. */
export function ContextsSelect(props: ContextsSelectProps) {
  const { home, merged } = props
  const list = useContextList()
  const nameOf = useContextLabels()
  if ((list?.contexts.length ?? 0) < 2 && merged.length === 0) return null
  const text = String(merged.length + 1)
  return (
    <DialogTrigger>
      <Button label={`Contexts: ${[home, ...merged].map(nameOf).join(', ')}`}>
        Contexts
        <span className={styles.value}>{text}</span>
        <Icon name="chevronDown" />
      </Button>
      <Popover {...overlayPlace()} className={styles.popover ?? ''} offset={4} placement="bottom start">
        <Dialog aria-label="Contexts in this list" className={styles.dialog ?? ''}>
          <Choices {...props} />
        </Dialog>
      </Popover>
    </DialogTrigger>
  )
}

function Choices({ home, merged, onChange }: ContextsSelectProps) {
  const [text, setText] = useState('')
  const field = useRef<HTMLInputElement>(null)
  const options = useRef<HTMLDivElement>(null)
  const firstClosed = useRef<HTMLButtonElement>(null)
  const entries = useContextList()?.contexts ?? []
  const sessions = useSessions() ?? []
  const isOpen = (id: ContextId) =>
    sessions.some(({ context, phase }) => context === id && phase !== 'closed')
  const stands = (id: ContextId) => id === home || merged.includes(id)
  const wanted = text.trim().toLowerCase()
  const shown = entries.filter(({ label, name }) => `${label} ${name}`.toLowerCase().includes(wanted))
  const ready = shown.filter(({ id }) => isOpen(id) || stands(id))
  const closed = shown.filter(({ id, problem }) => !isOpen(id) && !stands(id) && problem === undefined)
  const open = entries.filter(({ id }) => isOpen(id) && id !== home).map(({ id }) => id)
  const choosable = ready.filter(({ id }) => id !== home)
  const takeAll = (ids: readonly ContextId[]) => {
    onChange(ids)
    // The pressed button is about to be disabled or removed, which would lose the focus.
    field.current?.focus()
  }
  const goOn = () => (choosable.length > 0 ? focusFirstOption(options.current) : firstClosed.current?.focus())
  /** Enter toggles the only match. For a closed context, it only focuses the Open button. */
  const submit = () => {
    const [only, ...more] = choosable
    if (wanted === '') return
    if (only === undefined || more.length > 0) goOn()
    else {
      onChange(stands(only.id) ? merged.filter(id => id !== only.id) : [...merged, only.id])
      setText('')
    }
  }
  return (
    <>
      <div className={styles.search}>
        <TextField
          ref={field}
          label="Find a context"
          isLabelHidden
          placeholder="Find a context…"
          value={text}
          onChange={setText}
          onSubmit={submit}
          onArrowDown={goOn}
          autoFocus
        />
      </div>
      <ListBox
        ref={options}
        aria-label="Contexts in this list"
        className={styles.list ?? ''}
        selectionMode="multiple"
        escapeKeyBehavior="none"
        items={ready}
        disabledKeys={[home]}
        selectedKeys={[home, ...merged]}
        onSelectionChange={keys => {
          const ids = keys === 'all' ? ready.map(({ id }) => id) : [...keys].map(String)
          onChange(ids.filter(id => id !== home))
        }}
        renderEmptyState={() => <div className={styles.none}>No open context matches “{text}”.</div>}
      >
        {entry => <OpenItem entry={entry} isHome={entry.id === home} isOpen={isOpen(entry.id)} />}
      </ListBox>
      <ClosedContexts
        entries={closed}
        isSearch={wanted !== ''}
        first={firstClosed}
        onTake={entry => takeAll([...merged, entry.id])}
      />
      <div className={styles.foot}>
        <Button isDisabled={open.every(stands)} onPress={() => takeAll([...new Set([...merged, ...open])])}>
          Select open contexts
        </Button>
        <Button isDisabled={merged.length === 0} onPress={() => takeAll([])}>
          Only this context
        </Button>
      </div>
    </>
  )
}

interface OpenItemProps {
  readonly entry: ContextEntry
  readonly isHome: boolean
  readonly isOpen: boolean
}

function OpenItem({ entry, isHome, isOpen }: OpenItemProps) {
  return (
    <ListBoxItem id={entry.id} textValue={entry.label} className={styles.item ?? ''}>
      <Tick />

      <span className={styles.name}>
        <ContextName entry={entry} />
      </span>
      {isHome && <span className={styles.note}>current context</span>}
      {!isOpen && <span className={styles.note}>not open</span>}
    </ListBoxItem>
  )
}

interface ClosedProps {
  readonly entries: readonly ContextEntry[]
  readonly isSearch: boolean
  /** A ref to the first Open button. */
  readonly first: Ref<HTMLButtonElement>
  readonly onTake: (entry: ContextEntry) => void
}

/** Closed contexts have an explicit Open button, so that selecting never starts a connection. */
function ClosedContexts({ entries, isSearch, first, onTake }: ClosedProps) {
  const open = useContextOpener()
  if (entries.length === 0) return null
  const shown = isSearch || entries.length <= mostClosed ? entries.slice(0, mostClosed) : []
  const rest = entries.length - shown.length
  return (
    <section className={styles.closed} aria-label="Contexts that are not open">
      <h3 className={styles.heading}>Not open</h3>
      {shown.map((entry, index) => (
        <div key={entry.id} className={styles.closedItem}>
          <span className={styles.name}>
            <ContextName entry={entry} />
          </span>
          <Button
            {...(index === 0 ? { ref: first } : {})}
            label={`Open ${entry.label} and add it to this list`}
            onPress={() => {
              open(entry)
              onTake(entry)
            }}
          >
            Open context
          </Button>
        </div>
      ))}
      {rest > 0 && (
        <p className={styles.hint}>
          {shown.length === 0
            ? `${rest} more contexts are not open. Type a name to find one.`
            : `${rest} more contexts match.`}
        </p>
      )}
    </section>
  )
}
