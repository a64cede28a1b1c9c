import { useEffect, useRef, useState } from 'react'
import { TextField } from '#renderer/components/ui/index.ts'

export interface NumberFieldProps {
  readonly label: string
  readonly value: number
  readonly least: number
  readonly most: number
  /** If set, `min` means "unset" and is shown as an empty field with this placeholder. */
  readonly unset?: string
  readonly description?: string
  readonly autoFocus?: boolean
  readonly onChange: (value: number) => void
  readonly onProblem: (field: string, problem: string | null) => void
  readonly onSubmit?: () => void
}

/** An integer input with bounds. It keeps the text as typed and calls `onChange` only with valid values. */
export function NumberField({ value, least, most, unset, onChange, onProblem, ...rest }: NumberFieldProps) {
  const [text, setText] = useState(unset !== undefined && value === least ? '' : String(value))
  const field = useRef<HTMLInputElement>(null)
  // Select the initial value, so that typing replaces it.
  useEffect(() => field.current?.setSelectionRange(0, field.current.value.length), [])
  const meant = (typed: string) => typed.trim() || (unset === undefined ? '' : String(least))
  const problemOf = (typed: string) =>
    /^-?\d+$/.test(typed) && Number(typed) >= least && Number(typed) <= most
      ? null
      : `Enter an integer from ${Math.max(0, least)} to ${most}.`
  const type = (typed: string) => {
    setText(typed)
    const problem = problemOf(meant(typed))
    onProblem(rest.label, problem)
    if (problem === null) onChange(Number(meant(typed)))
  }
  return (
    <TextField
      {...rest}
      ref={field}
      placeholder={unset ?? ''}
      value={text}
      onChange={type}
      error={problemOf(meant(text)) ?? undefined}
    />
  )
}
