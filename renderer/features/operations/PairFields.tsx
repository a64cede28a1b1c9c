import { useRef, useState } from 'react'
import { TextField } from '#renderer/components/ui/index.ts'
import { validateLabelValue, validateMetadataKey } from './draft.ts'
import type { FormProps } from './form.ts'

export interface KeyValuePair {
  readonly key: string
  readonly value: string
}

export const emptyPair: KeyValuePair = { key: '', value: '' }

/** Tracks a key-value pair being entered. The form is invalid until the pair is added or cleared. */
export function useDraftPair(field: string, onProblem: FormProps['onFieldError']) {
  const [pair, setPair] = useState(emptyPair)
  const updatePair = (next: KeyValuePair) => {
    setPair(next)
    onProblem(field, next.key + next.value === '' ? null : 'Press Enter to add this entry.')
  }
  return [pair, updatePair] as const
}

/** Validates a pair. Set `allowAnyValue` for annotations. */
export function validatePair({ key, value }: KeyValuePair, allowAnyValue = false) {
  return { key: validateMetadataKey(key), value: allowAnyValue ? null : validateLabelValue(value) }
}

export interface PairFieldsProps {
  readonly pair: KeyValuePair
  readonly errors: ReturnType<typeof validatePair>
  readonly onChange: (pair: KeyValuePair) => void
  readonly onSubmit: () => void
}

/** Inputs for the key and value of a label, an annotation or a taint. */
export function PairFields({ pair, errors, onChange, onSubmit }: PairFieldsProps) {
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
        error={pair.key === '' ? undefined : (errors.key ?? undefined)}
      />
      <TextField
        label="Value"
        value={pair.value}
        isMono
        onChange={value => onChange({ ...pair, value })}
        onSubmit={() => {
          if (errors.value === null) keyInput.current?.focus()
          onSubmit()
        }}
        error={errors.value ?? undefined}
      />
    </>
  )
}
