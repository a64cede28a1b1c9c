import { type KeyboardEvent, type ReactNode, type Ref, useId } from 'react'
import styles from './TextField.module.css'

export interface TextFieldProps {
  readonly label: string
  readonly isLabelHidden?: boolean
  readonly value: string
  readonly onChange: (value: string) => void
  /** Called on Enter. */
  readonly onSubmit?: (() => void) | undefined
  /** Typically moves focus to the search results. */
  readonly onArrowDown?: (() => void) | undefined
  readonly onBlur?: (() => void) | undefined
  readonly onEscape?: (() => void) | undefined
  readonly placeholder?: string
  readonly description?: string | undefined
  /** A validation message. */
  readonly error?: string | undefined
  readonly isMono?: boolean
  /** Hides the typed text. */
  readonly isSecret?: boolean
  readonly autoFocus?: boolean
  readonly prefix?: ReactNode
  readonly suffix?: ReactNode
  /** Marks the field that `/` focuses. */
  readonly hasFocusShortcut?: boolean
  readonly ref?: Ref<HTMLInputElement>
}

/** A single-line input with a label, description and error message. */
export function TextField(props: TextFieldProps) {
  const id = useId()
  const { label, value, error, description, prefix, suffix } = props
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'Enter' && props.onSubmit !== undefined) {
      // If onSubmit focuses a button, the same key press must not activate it.
      event.preventDefault()
      props.onSubmit()
    }
    if (event.key === 'ArrowDown' && props.onArrowDown !== undefined) {
      event.preventDefault()
      props.onArrowDown()
    }
    if (event.key === 'Escape' && props.onEscape !== undefined) {
      event.stopPropagation()
      props.onEscape()
    }
  }
  const describedBy = [error && `${id}e`, description && `${id}d`].filter(Boolean).join(' ')
  return (
    <div className="stack gap-1">
      <label htmlFor={id} className={props.isLabelHidden ? 'visually-hidden' : 'hint-text'}>
        {label}
      </label>
      <div className={`${styles.box} ${error ? styles.invalid : ''}`}>
        {prefix}
        <input
          ref={props.ref}
          id={id}
          type={props.isSecret ? 'password' : undefined}
          className={`${styles.input} ${props.isMono ? styles.mono : ''}`}
          value={value}
          placeholder={props.placeholder}
          // biome-ignore lint/a11y/noAutofocus: used only when the user has just opened the field or its dialog
          autoFocus={props.autoFocus}
          autoComplete="off"
          spellCheck={false}
          aria-invalid={error ? true : undefined}
          aria-describedby={describedBy === '' ? undefined : describedBy}
          data-filter={props.hasFocusShortcut ? '' : undefined}
          onChange={event => props.onChange(event.target.value)}
          onKeyDown={onKeyDown}
          onBlur={() => props.onBlur?.()}
        />
        {suffix}
      </div>
      {error && (
        <p id={`${id}e`} className="error-text" role="alert">
          {error}
        </p>
      )}
      {description && (
        <p id={`${id}d`} className="hint-text">
          {description}
        </p>
      )}
    </div>
  )
}
