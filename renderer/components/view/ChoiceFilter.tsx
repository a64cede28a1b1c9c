import type { ReactNode } from 'react'
import { SearchSelect } from '#renderer/components/ui/index.ts'

interface ChoiceFilterProps {
  readonly label: string
  readonly choices: readonly string[]
  /** Empty means all. */
  readonly value: string
  readonly onChange: (value: string) => void
  /** Accepts a typed value, for when the choices could not be listed. */
  readonly allowsCustomValue?: boolean
}

export function ChoiceFilter({ choices, ...props }: ChoiceFilterProps): ReactNode {
  const options = [{ id: '', label: 'all' }, ...[...new Set(choices)].map(id => ({ id, label: id }))]
  return <SearchSelect {...props} options={options} placeholder="all" />
}
