import { useState } from 'react'
import { Button, Select } from '#renderer/components/ui/index.ts'
import { listAt, textAt } from '#shared/kube/index.ts'
import type { FormProps } from './form.ts'
import styles from './Operations.module.css'
import { emptyPair, PairFields, useDraftPair, validatePair } from './PairFields.tsx'

const effects = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'] as const
type Effect = (typeof effects)[number]
type TaintId = { readonly key: string; readonly effect: string }
const parseEffect = (text: string): Effect => effects.find(candidate => candidate === text) ?? 'NoSchedule'

/** Edits node taints. For multiple nodes, only the pending changes are listed. */
export function TaintsForm({ object, request, operation, onChange, onFieldError }: FormProps<'taints'>) {
  const { set: toSet, remove: toRemove } = operation
  const isBulk = request.targets.length > 1
  const visibleTaints = isBulk ? toRemove : listAt(object, 'spec', 'taints')
  const omitTaint = <T extends TaintId>(taints: readonly T[], { key, effect }: TaintId) =>
    taints.filter(other => other.key !== key || other.effect !== effect)
  return (
    <>
      <AddTaint
        onFieldError={onFieldError}
        onRemove={
          isBulk ? taint => onChange({ ...operation, remove: [...omitTaint(toRemove, taint), taint] }) : null
        }
        onAdd={taint => onChange({ ...operation, set: [...omitTaint(toSet, taint), taint] })}
      />
      <ul className={styles.entries} aria-label="Taints">
        {visibleTaints.map(taint => {
          const key = textAt(taint, 'key')
          const effect = parseEffect(textAt(taint, 'effect'))
          const otherRemovals = omitTaint(toRemove, { key, effect })
          const isRemoved = otherRemovals.length < toRemove.length
          return (
            <li key={`${key} ${effect}`} className={styles.entry}>
              <span className={`growing-cell mono ${isRemoved ? styles.removed : ''}`}>
                {`${key}=${textAt(taint, 'value')}:${effect}`}
              </span>
              <Button
                variant="quiet"
                label={`${isRemoved ? 'Keep' : 'Remove'} ${key}`}
                onPress={() =>
                  onChange({
                    ...operation,
                    remove: isRemoved ? otherRemovals : [...otherRemovals, { key, effect }],
                  })
                }
              >
                {isRemoved ? 'Keep' : 'Remove'}
              </Button>
            </li>
          )
        })}
        {toSet.map(taint => (
          <li key={`set ${taint.key} ${taint.effect}`} className={styles.entry}>
            <span className="growing-cell mono">{`${taint.key}=${taint.value}:${taint.effect}`}</span>
            <Button
              variant="quiet"
              label={`Revert ${taint.key}`}
              onPress={() => onChange({ ...operation, set: toSet.filter(candidate => candidate !== taint) })}
            >
              Revert
            </Button>
          </li>
        ))}
        {visibleTaints.length + toSet.length === 0 && (
          <li className={styles.entry}>{isBulk ? 'No changes yet.' : 'No taints.'}</li>
        )}
      </ul>
    </>
  )
}

interface AddTaintProps extends Pick<FormProps, 'onFieldError'> {
  /** Set only for multiple nodes, whose existing taints are not listed. */
  readonly onRemove: ((taint: { key: string; effect: Effect }) => void) | null
  readonly onAdd: (taint: { key: string; value: string; effect: Effect }) => void
}

function AddTaint({ onAdd, onRemove, onFieldError }: AddTaintProps) {
  const [pair, setPair] = useDraftPair('taint', onFieldError)
  const [effect, setEffect] = useState<Effect>('NoSchedule')
  const problems = validatePair(pair)
  const isValid = problems.key === null && problems.value === null
  const add = () => {
    if (!isValid) return
    onAdd({ ...pair, effect })
    setPair(emptyPair)
  }
  return (
    <div className={styles.row}>
      <PairFields pair={pair} errors={problems} onChange={setPair} onSubmit={add} />
      <Select
        label="Effect"
        options={effects.map(id => ({ id, label: id }))}
        value={effect}
        onChange={id => setEffect(parseEffect(id))}
      />
      <Button isDisabled={!isValid} onPress={add}>
        Set
      </Button>
      {onRemove !== null && (
        <Button
          isDisabled={problems.key !== null}
          onPress={() => {
            onRemove({ key: pair.key, effect })
            setPair(emptyPair)
          }}
        >
          Remove
        </Button>
      )}
    </div>
  )
}
