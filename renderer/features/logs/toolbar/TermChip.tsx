import { useState } from 'react'
import { Dialog, DialogTrigger, Popover } from 'react-aria-components'
import { Button, getPortalProps, Icon, RadioGroup, TextField } from '#renderer/components/ui/index.ts'
import styles from '../Logs.module.css'
import type { FieldFilter } from '../useLogActions.ts'

export interface TermChipProps {
  readonly term: FieldFilter
  readonly onChange: (term: FieldFilter) => void
  readonly onRemove: () => void
}

const operators = [
  { id: 'is', label: 'is' },
  { id: 'differs', label: 'is not' },
  { id: 'contains', label: 'contains' },
  { id: 'exists', label: 'exists' },
] as const

/** An editable filter term: a condition on a JSON field. */
export function TermChip({ term, onChange, onRemove }: TermChipProps) {
  const text = formatTerm(term)
  return (
    <span className={styles.term}>
      <DialogTrigger>
        <Button label={`Edit condition ${text}`}>
          <span className={styles.termText}>{text}</span>
        </Button>
        <Popover {...getPortalProps()} className={styles.popover ?? ''} offset={4} placement="bottom start">
          <Dialog aria-label={`Condition on ${term.key}`} className={styles.choices ?? ''}>
            {({ close }) => <TermFields term={term} onChange={onChange} onDone={close} />}
          </Dialog>
        </Popover>
      </DialogTrigger>
      <Button label={`Remove condition ${text}`} onPress={onRemove}>
        <Icon name="close" />
      </Button>
    </span>
  )
}

/** Formats a term, such as `level is error`. */
export function formatTerm({ key, how: operator, value }: FieldFilter): string {
  const operatorLabel = operators.find(({ id }) => id === operator)?.label ?? operator
  return operator === 'exists'
    ? `${key} ${operatorLabel}`
    : `${key} ${operatorLabel} ${value === '' ? '“”' : value}`
}

interface TermFieldsProps {
  readonly term: FieldFilter
  readonly onChange: (term: FieldFilter) => void
  readonly onDone: () => void
}

function TermFields({ term, onChange, onDone }: TermFieldsProps) {
  const [value, setValue] = useState(term.value)
  const changeValue = (text: string) => {
    setValue(text)
    onChange({ ...term, value: text })
  }
  return (
    <>
      <RadioGroup
        label={term.key}
        options={operators}
        value={term.how}
        onChange={operator => onChange({ ...term, how: operator })}
      />
      {term.how !== 'exists' && (
        <TextField label="Value" isMono value={value} onChange={changeValue} onSubmit={onDone} autoFocus />
      )}
    </>
  )
}
