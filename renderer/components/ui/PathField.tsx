import { type KeyboardEvent, type ReactNode, useEffect, useId, useRef, useState } from 'react'
import { commonPrefix } from './commonPrefix.ts'
import styles from './PathField.module.css'
import type { TextFieldProps } from './TextField.tsx'

export interface PathFieldProps
  extends Pick<TextFieldProps, 'label' | 'value' | 'onChange' | 'error' | 'autoFocus'> {
  /** File system paths that start with the value. */
  readonly completions: readonly string[]
  readonly placeholder: string
  /** Shown below the field when there are no completions. */
  readonly hint: ReactNode
  /** Shows completions as an overlay, so that the layout does not shift. */
  readonly isCompact?: boolean
  /** Places that overlay below the field, for a field at the top of a page. */
  readonly opensBelow?: boolean
  /** Called on Enter if no completion is selected. */
  readonly onSubmit: () => void
}

/** A file path input with completion. Tab completes the common prefix, and arrow keys select. */
export function PathField(props: PathFieldProps) {
  const { label, value, completions, error, hint, isCompact = false, onChange, onSubmit } = props
  const id = useId()
  const inputRef = useRef<HTMLInputElement>(null)
  const [isOpen, setIsOpen] = useState(false)
  const [activeIndex, setActiveIndex] = useState(-1)
  // Completions may be stale, so filter them against the current value.
  const suggestions = isOpen ? completions.filter(entry => entry.startsWith(value)) : []
  const accept = (entry: string) => {
    onChange(entry)
    setActiveIndex(-1)
    setIsOpen(/[/\\]$/.test(entry))
    inputRef.current?.focus()
  }
  const submit = () => {
    setIsOpen(false)
    onSubmit()
  }
  const onKeyDown = (event: KeyboardEvent) => {
    const selected = suggestions[activeIndex]
    if (event.key === 'ArrowDown') setActiveIndex(Math.min(activeIndex + 1, suggestions.length - 1))
    else if (event.key === 'ArrowUp') setActiveIndex(Math.max(activeIndex - 1, -1))
    else if (event.key === 'Enter' && !event.ctrlKey && !event.metaKey)
      selected === undefined ? submit() : accept(selected)
    else if (event.key === 'Tab' && !event.shiftKey && canComplete(value, suggestions, selected)) {
      accept(selected ?? commonPrefix(suggestions))
      // Prevent the dialog from moving focus.
      event.stopPropagation()
    } else if (event.key === 'Escape' && suggestions.length > 0) {
      event.stopPropagation()
      setIsOpen(false)
      return
    } else return
    event.preventDefault()
  }
  useEffect(() => {
    if (activeIndex >= 0) document.getElementById(`${id}${activeIndex}`)?.scrollIntoView({ block: 'nearest' })
  }, [id, activeIndex])
  return (
    <div className={styles.field} data-compact={isCompact ? (props.opensBelow ? 'below' : '') : undefined}>
      <label htmlFor={id} className={styles.label}>
        {label}
      </label>
      <input
        ref={inputRef}
        id={id}
        className={styles.input}
        role="combobox"
        aria-expanded={suggestions.length > 0}
        aria-controls={suggestions.length > 0 ? `${id}list` : undefined}
        aria-autocomplete="list"
        aria-activedescendant={activeIndex >= 0 ? `${id}${activeIndex}` : undefined}
        aria-invalid={error !== undefined ? true : undefined}
        aria-describedby={error === undefined ? undefined : `${id}e`}
        placeholder={props.placeholder}
        autoComplete="off"
        spellCheck={false}
        // biome-ignore lint/a11y/noAutofocus: used only for the first field of a dialog
        autoFocus={props.autoFocus}
        value={value}
        onChange={event => {
          onChange(event.target.value)
          setActiveIndex(-1)
          setIsOpen(true)
        }}
        onKeyDown={onKeyDown}
        onBlur={() => setIsOpen(false)}
      />
      {suggestions.length > 0 && (
        <div
          className={styles.completions}
          id={`${id}list`}
          role="listbox"
          aria-label="Completions"
          tabIndex={-1}
        >
          {suggestions.map((entry, index) => (
            <div
              key={entry}
              id={`${id}${index}`}
              role="option"
              aria-selected={index === activeIndex}
              tabIndex={-1}
              className={`${styles.completion} ${index === activeIndex ? styles.active : ''}`}
              onMouseDown={event => event.preventDefault()}
              onClick={() => accept(entry)}
              onKeyDown={onKeyDown}
            >
              {entry}
            </div>
          ))}
        </div>
      )}
      {(suggestions.length === 0 || isCompact) && <p className={styles.hint}>{hint}</p>}
      {error !== undefined && (
        <p id={`${id}e`} role="alert" className="error-text break-anywhere">
          {error}
        </p>
      )}
    </div>
  )
}

function canComplete(value: string, suggestions: readonly string[], selected: string | undefined): boolean {
  return selected !== undefined || (suggestions.length > 0 && commonPrefix(suggestions).length > value.length)
}
