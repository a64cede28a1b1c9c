import { useEffect, useRef, useState } from 'react'
import { TextField } from '#renderer/components/ui/index.ts'

export interface NumberFieldProps {
  readonly label: string
  readonly value: number
  readonly least: number
  readonly most: number
  /** What `least` stands for, where it is no amount: then an empty field says so. */
  readonly unset?: string
  readonly description?: string
  readonly autoFocus?: boolean
  readonly onChange: (value: number) => void
  readonly onProblem: (field: string, problem: string | null) => void
  readonly onSubmit?: () => void
}

/** A whole number within bounds. What is typed stays as it is, and is handed on once it is one. */
export function NumberField({ value, least, most, unset, onChange, onProblem, ...rest }: NumberFieldProps) {
  const [text, setText] = useState(unset !== undefined && value === least ? '' : String(value))
  const field = useRef<HTMLInputElement>(null)
  // What is typed takes the place of the number: 4 after 2 is not 24.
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
