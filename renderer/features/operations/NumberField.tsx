import { useEffect, useRef, useState } from 'react'
import { TextField } from '#renderer/components/ui/index.ts'

export interface NumberFieldProps {
  readonly label: string
  readonly value: number
  readonly min: number
  readonly max: number
  /** If set, `min` means "unset" and is shown as an empty field with this placeholder. */
  readonly unsetLabel?: string
  readonly description?: string
  readonly autoFocus?: boolean
  readonly onChange: (value: number) => void
  readonly onFieldError: (field: string, error: string | null) => void
  readonly onSubmit?: () => void
}

/** An integer input with bounds. It keeps the text as typed and calls `onChange` only with valid values. */
export function NumberField({
  value,
  min,
  max,
  unsetLabel,
  onChange,
  onFieldError,
  ...rest
}: NumberFieldProps) {
  const [text, setText] = useState(unsetLabel !== undefined && value === min ? '' : String(value))
  const inputRef = useRef<HTMLInputElement>(null)
  // Select the initial value, so that typing replaces it.
  useEffect(() => inputRef.current?.setSelectionRange(0, inputRef.current.value.length), [])
  const normalize = (input: string) => input.trim() || (unsetLabel === undefined ? '' : String(min))
  const validate = (input: string) =>
    /^-?\d+$/.test(input) && Number(input) >= min && Number(input) <= max
      ? null
      : `Enter an integer from ${Math.max(0, min)} to ${max}.`
  const handleChange = (input: string) => {
    setText(input)
    const error = validate(normalize(input))
    onFieldError(rest.label, error)
    if (error === null) onChange(Number(normalize(input)))
  }
  return (
    <TextField
      {...rest}
      ref={inputRef}
      placeholder={unsetLabel ?? ''}
      value={text}
      onChange={handleChange}
      error={validate(normalize(text)) ?? undefined}
    />
  )
}
