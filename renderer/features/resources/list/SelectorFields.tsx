import { type KeyboardEvent, useEffect, useId, useRef, useState } from 'react'
import type { TableSnapshot } from '#renderer/components/table/index.ts'
import { TextField } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import type { LabelSuggestions } from '#shared/ipc/index.ts'
import { type ContextId, type Resource, toResource } from '#shared/kube/index.ts'
import {
  type Completion,
  completeSelector,
  getFieldKeys,
  getLabelKeys,
  type SelectorKey,
} from './completion.ts'
import type { ListModel } from './listModel.ts'
import styles from './SelectorFields.module.css'
import { getSelectorErrors } from './selectorErrors.ts'

/** Inputs for the server-side label and field selectors, with autocompletion. */
export function SelectorFields(props: ListModel & { readonly autoFocus: boolean }) {
  const { context, resource, kind, query, snapshot, onChange, autoFocus } = props
  const serverError =
    snapshot.error?.kind === 'invalid' ? snapshot.error.message : findValidationError(snapshot)
  const errors = getSelectorErrors(query, serverError)
  const [labels, loadLabels] = useLabels(context, resource)
  const getFields = () =>
    getFieldKeys(resource, kind?.namespaced !== false, column => getColumnValues(snapshot, column))
  return (
    <div className={styles.fields}>
      <SelectorField
        label="Label selector"
        placeholder="app=web,tier in (front, back)"
        value={query.labelSelector}
        error={errors.label}
        autoFocus={autoFocus}
        getKeys={() => getLabelKeys(labels)}
        onFocus={loadLabels}
        onChange={labelSelector => onChange({ labelSelector })}
      />
      <SelectorField
        label="Field selector"
        placeholder="spec.nodeName=node-1"
        value={query.fieldSelector}
        error={errors.field}
        getKeys={getFields}
        onChange={fieldSelector => onChange({ fieldSelector })}
      />
    </div>
  )
}

/** Loads the kind's labels when the field is first focused. */
function useLabels(context: ContextId, resource: Resource): readonly [LabelSuggestions | null, () => void] {
  const key = JSON.stringify([context, resource])
  const [loaded, setLoaded] = useState<{ readonly key: string; readonly labels: LabelSuggestions } | null>(
    null,
  )
  const requestedKey = useRef<string | null>(null)
  const load = () => {
    if (requestedKey.current === key) return
    requestedKey.current = key
    engine.call('tables.labels', { context, resource: toResource(resource) }).then(
      labels => setLoaded({ key, labels }),
      // Completions are optional, so ignore the error and retry on the next focus.
      () => {
        requestedKey.current = null
      },
    )
  }
  return [loaded?.key === key ? loaded.labels : null, load]
}

/** Returns a column's distinct values in the loaded rows. */
function getColumnValues({ columns, rows }: TableSnapshot, name: string): readonly string[] {
  const index = columns.findIndex(column => column.name === name)
  const values = new Set<string>()
  if (index >= 0)
    for (const row of rows) {
      const cell = row?.cells[index]
      if (typeof cell === 'string' && cell !== '' && cell !== '<none>') values.add(cell)
    }
  return [...values].sort().slice(0, 200)
}

function findValidationError({ sources }: TableSnapshot): string | undefined {
  for (const { status } of sources) {
    if (status.phase === 'failed' && status.error.kind === 'invalid') return status.error.message
  }
  return undefined
}

interface SelectorFieldProps {
  readonly label: string
  readonly placeholder: string
  readonly value: string
  readonly error: string | undefined
  readonly autoFocus?: boolean
  readonly getKeys: () => readonly SelectorKey[]
  readonly onFocus?: () => void
  readonly onChange: (value: string) => void
}

/** Applies its value on Enter or blur, because a partial selector would be invalid. */
function SelectorField({ value, onChange, getKeys, onFocus, ...rest }: SelectorFieldProps) {
  const id = useId()
  const input = useRef<HTMLInputElement>(null)
  const [draft, setDraft] = useState(value)
  const [caret, setCaret] = useState<number | null>(null)
  const [activeIndex, setActiveIndex] = useState(0)
  useEffect(() => setDraft(value), [value])
  const suggestions = caret === null ? null : completeSelector(draft, caret, getKeys())
  const options = suggestions?.options ?? []
  const highlightedIndex = Math.min(activeIndex, options.length - 1)
  const updateDraft = (text: string, position: number) => {
    setDraft(text)
    setCaret(position)
    setActiveIndex(0)
  }
  const accept = (completion: Completion, index: number) => {
    const option = completion.options[index]
    if (option === undefined) return
    const text = draft.slice(0, completion.from) + option.text + draft.slice(completion.to)
    const position = completion.from + option.text.length
    updateDraft(text, position)
    requestAnimationFrame(() => input.current?.setSelectionRange(position, position))
  }
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === ' ' && event.ctrlKey) setCaret(input.current?.selectionStart ?? draft.length)
    else if (suggestions === null) {
      if (event.key !== 'ArrowDown') return
      setCaret(input.current?.selectionStart ?? draft.length)
    } else if (event.key === 'ArrowDown') setActiveIndex((highlightedIndex + 1) % options.length)
    else if (event.key === 'ArrowUp') setActiveIndex((highlightedIndex - 1 + options.length) % options.length)
    else if (event.key === 'Tab' && !event.shiftKey) accept(suggestions, highlightedIndex)
    else if (event.key === 'Escape') setCaret(null)
    else return
    event.preventDefault()
    event.stopPropagation()
  }
  useComboboxRole(input, `${id}list`, suggestions === null ? null : `${id}${highlightedIndex}`)
  return (
    <div className={styles.field} onKeyDownCapture={onKeyDown} onFocusCapture={onFocus}>
      <TextField
        {...rest}
        ref={input}
        value={draft}
        isMono
        onChange={text => updateDraft(text, input.current?.selectionStart ?? text.length)}
        onSubmit={() => {
          setCaret(null)
          onChange(draft.trim())
        }}
        onBlur={() => {
          setCaret(null)
          if (draft.trim() !== value) onChange(draft.trim())
        }}
        onEscape={() => setDraft(value)}
      />
      <div
        id={`${id}list`}
        className={styles.options}
        role="listbox"
        aria-label={`${rest.label} suggestions`}
        hidden={suggestions === null}
      >
        {options.map((option, index) => (
          // biome-ignore lint/a11y/useKeyWithClickEvents: the input handles keyboard events
          <div
            key={option.text}
            id={`${id}${index}`}
            role="option"
            aria-selected={index === highlightedIndex}
            tabIndex={-1}
            className={`${styles.option} ${index === highlightedIndex ? styles.current : ''}`}
            onMouseMove={() => setActiveIndex(index)}
            onMouseDown={event => event.preventDefault()}
            onClick={() => suggestions !== null && accept(suggestions, index)}
          >
            <span className="truncated mono grow">{option.text}</span>
            <span className="caption-text">{option.detail}</span>
          </div>
        ))}
        {options.length > 0 && <div className={styles.hint}>Tab to complete, Enter to apply</div>}
      </div>
    </div>
  )
}

/** Sets the ARIA combobox attributes on the input. */
function useComboboxRole(
  input: React.RefObject<HTMLInputElement | null>,
  listId: string,
  activeOptionId: string | null,
): void {
  useEffect(() => {
    const element = input.current
    if (element === null) return
    element.role = 'combobox'
    element.ariaAutoComplete = 'list'
    element.setAttribute('aria-controls', listId)
    element.ariaExpanded = String(activeOptionId !== null)
    if (activeOptionId === null) element.removeAttribute('aria-activedescendant')
    else element.setAttribute('aria-activedescendant', activeOptionId)
  }, [input, listId, activeOptionId])
}
