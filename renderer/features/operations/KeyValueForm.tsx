import { Button } from '#renderer/components/ui/index.ts'
import { omitKeys } from '#renderer/components/view/omitKeys.ts'
import { stringMapAt } from '#shared/kube/index.ts'
import type { FormProps } from './form.ts'
import styles from './Operations.module.css'
import { emptyPair, PairFields, useDraftPair, validatePair } from './PairFields.tsx'

/** Edits labels or annotations. For multiple objects, only the pending changes are listed. */
export function KeyValueForm({
  object,
  request,
  operation,
  onChange,
  onFieldError,
}: FormProps<'labels' | 'annotations'>) {
  const { changes } = operation
  const isBulk = request.targets.length > 1
  const current = isBulk ? {} : (stringMapAt(object, 'metadata', operation.type) ?? {})
  const keys = [...new Set([...Object.keys(current), ...Object.keys(changes)])].sort()
  const setValue = (key: string, value: string | null) =>
    onChange({ ...operation, changes: { ...changes, [key]: value } })
  const revert = (key: string) =>
    onChange({
      ...operation,
      changes: omitKeys(changes, key),
    })
  return (
    <>
      {isBulk && (
        <p className="hint-text">
          Changes apply to all {request.targets.length} objects. The next step shows their current values.
        </p>
      )}
      <AddPair
        isLabel={operation.type === 'labels'}
        isBulk={isBulk}
        onChange={setValue}
        onFieldError={onFieldError}
      />
      {keys.length > 0 && (
        <ul className={styles.entries} aria-label={operation.type}>
          {keys.map(key => {
            const isChanged = Object.hasOwn(changes, key)
            const value = isChanged ? changes[key] : current[key]
            return (
              <li key={key} className={styles.entry}>
                <span className={`growing-cell mono ${value === null ? styles.removed : ''}`}>
                  {value === null ? key : `${key}=${value}`}
                </span>
                {isChanged ? (
                  <Button variant="quiet" label={`Revert ${key}`} onPress={() => revert(key)}>
                    Revert
                  </Button>
                ) : (
                  <Button variant="quiet" label={`Remove ${key}`} onPress={() => setValue(key, null)}>
                    Remove
                  </Button>
                )}
              </li>
            )
          })}
        </ul>
      )}
    </>
  )
}

interface AddPairProps extends Pick<FormProps, 'onFieldError'> {
  readonly isLabel: boolean
  readonly isBulk: boolean
  readonly onChange: (key: string, value: string | null) => void
}

function AddPair({ isLabel, isBulk, onChange, onFieldError }: AddPairProps) {
  const [pair, setPair] = useDraftPair('pair', onFieldError)
  const problems = validatePair(pair, !isLabel)
  const isValid = problems.key === null && problems.value === null
  const commit = (value: string | null) => {
    onChange(pair.key, value)
    setPair(emptyPair)
  }
  const add = () => isValid && commit(pair.value)
  return (
    <div className={styles.row}>
      <PairFields pair={pair} errors={problems} onChange={setPair} onSubmit={add} />
      <Button isDisabled={!isValid} onPress={add}>
        Set
      </Button>
      {isBulk && (
        <Button isDisabled={problems.key !== null} onPress={() => commit(null)}>
          Remove
        </Button>
      )}
    </div>
  )
}
