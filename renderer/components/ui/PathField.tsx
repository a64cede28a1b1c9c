import { type KeyboardEvent, type ReactNode, useEffect, useId, useRef, useState } from 'react'
import { visibleText } from '#shared/kube/index.ts'
import { commonStart } from './commonStart.ts'
import styles from './PathField.module.css'

export interface PathFieldProps {
  readonly label: string
  readonly value: string
  /** File system paths that start with the value. */
  readonly completions: readonly string[]
  readonly placeholder: string
  /** Shown below the field when there are no completions. */
  readonly hint: ReactNode
  readonly error?: string | undefined
  readonly autoFocus?: boolean
  /** Shows completions as an overlay, so that the layout does not shift. */
  readonly isCompact?: boolean
  readonly onChange: (value: string) => void
  /** Called on Enter if no completion is selected. */
  readonly onSubmit: () => void
}

/** A path input for the engine's machine. Tab completes the common prefix, and arrow keys select. */
export function PathField(props: PathFieldProps) {
  const { label, value, completions, error, hint, isCompact = false, onChange, onSubmit } = props
  const id = useId()
  const field = useRef<HTMLInputElement>(null)
  const [isShown, setIsShown] = useState(false)
  const [active, setActive] = useState(-1)
  // Completions may be stale, so filter them against the current value.
  const shown = isShown ? completions.filter(entry => entry.startsWith(value)) : []
  const take = (entry: string) => {
    onChange(entry)
    setActive(-1)
    setIsShown(/[/\\]$/.test(entry))
    field.current?.focus()
  }
  const onKeyDown = (event: KeyboardEvent) => {
    const chosen = shown[active]
    if (event.key === 'ArrowDown') setActive(Math.min(active + 1, shown.length - 1))
    else if (event.key === 'ArrowUp') setActive(Math.max(active - 1, -1))
    else if (event.key === 'Enter' && !event.ctrlKey && !event.metaKey)
      chosen === undefined ? onSubmit() : take(chosen)
    else if (event.key === 'Tab' && !event.shiftKey && canComplete(value, shown, chosen)) {
      take(chosen ?? commonStart(shown))
      // Prevent the dialog from moving focus.
      event.stopPropagation()
    } else if (event.key === 'Escape' && shown.length > 0) {
      event.stopPropagation()
      setIsShown(false)
      return
    } else return
    event.preventDefault()
  }
  useEffect(() => {
    if (active >= 0) document.getElementById(`${id}${active}`)?.scrollIntoView({ block: 'nearest' })
  }, [id, active])
  return (
    <div className={styles.field} data-compact={isCompact ? '' : undefined}>
      <label htmlFor={id} className={styles.label}>
        {label}
      </label>
      <input
        ref={field}
        id={id}
        className={styles.input}
        role="combobox"
        aria-expanded={shown.length > 0}
        aria-controls={shown.length > 0 ? `${id}list` : undefined}
        aria-autocomplete="list"
        aria-activedescendant={active >= 0 ? `${id}${active}` : undefined}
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
          setActive(-1)
          setIsShown(true)
        }}
        onKeyDown={onKeyDown}
        onBlur={() => setIsShown(false)}
      />
      {shown.length > 0 && (
        <div
          className={styles.completions}
          id={`${id}list`}
          role="listbox"
          aria-label="Completions"
          tabIndex={-1}
        >
          {shown.map((entry, index) => (
            <div
              key={entry}
              id={`${id}${index}`}
              role="option"
              aria-selected={index === active}
              tabIndex={-1}
              className={`${styles.completion} ${index === active ? styles.active : ''}`}
              onMouseDown={event => event.preventDefault()}
              onClick={() => take(entry)}
              onKeyDown={onKeyDown}
            >
              {visibleText(entry)}
            </div>
          ))}
        </div>
      )}
      {(shown.length === 0 || isCompact) && <p className={styles.hint}>{hint}</p>}
      {error !== undefined && (
        <p id={`${id}e`} role="alert" className={styles.error}>
          {error}
        </p>
      )}
    </div>
  )
}

function canComplete(value: string, shown: readonly string[], chosen: string | undefined): boolean {
  return chosen !== undefined || (shown.length > 0 && commonStart(shown).length > value.length)
}
