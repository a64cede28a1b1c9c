import { useRef, useState } from 'react'
import { TextField } from '#renderer/components/ui/index.ts'
import { validateLabelValue, validatePairKey } from './draft.ts'
import type { FormProps } from './form.ts'

export interface Pair {
  readonly key: string
  readonly value: string
}

export const emptyPair: Pair = { key: '', value: '' }

/** Tracks a key-value pair being entered. The form is invalid until the pair is added or cleared. */
export function usePair(field: string, onProblem: FormProps['onProblem']) {
  const [pair, setPair] = useState(emptyPair)
  const change = (next: Pair) => {
    setPair(next)
    onProblem(field, next.key + next.value === '' ? null : 'Press Enter to add this entry.')
  }
  return [pair, change] as const
}

/** Validates a pair. Set `allowAnyValue` for annotations. */
export function validatePair({ key, value }: Pair, allowAnyValue = false) {
  return { key: validatePairKey(key), value: allowAnyValue ? null : validateLabelValue(value) }
}

export interface PairFieldsProps {
  readonly pair: Pair
  readonly problems: ReturnType<typeof validatePair>
  readonly onChange: (pair: Pair) => void
  readonly onSubmit: () => void
}

/** Inputs for the key and value of a label, an annotation or a taint. */
export function PairFields({ pair, problems, onChange, onSubmit }: PairFieldsProps) {
  const keyInput = useRef<HTMLInputElement>(null)
  return (
    <>
      <TextField
        ref={keyInput}
        label="Key"
        value={pair.key}
        isMono
        autoFocus
        onChange={key => onChange({ ...pair, key })}
        onSubmit={onSubmit}
        error={pair.key === '' ? undefined : (problems.key ?? undefined)}
      />
      <TextField
        label="Value"
        value={pair.value}
        isMono
        onChange={value => onChange({ ...pair, value })}
        onSubmit={() => {
          if (problems.value === null) keyInput.current?.focus()
          onSubmit()
        }}
        error={problems.value ?? undefined}
      />
    </>
  )
}
