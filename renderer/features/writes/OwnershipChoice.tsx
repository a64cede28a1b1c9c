import type { ReactNode } from 'react'
import { RadioGroup, Section, Select } from '#renderer/components/ui/index.ts'
import { namespacedName } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { formatConflictValue } from './format.ts'
import type { ConflictDecision, OwnershipConflict } from './ownershipConflicts.ts'
import styles from './Writes.module.css'

export type DecideOwnership = (conflicts: readonly OwnershipConflict[], decision: ConflictDecision) => void

interface OwnershipChoiceProps {
  readonly conflicts: readonly OwnershipConflict[]
  readonly showObjectNames: boolean
  /** Absent if the plan cannot be made again with another decision. */
  readonly onDecide: DecideOwnership | undefined
}

const decisions = [
  { id: 'force', label: 'Take ownership' },
  { id: 'keep', label: 'Keep live value' },
  { id: 'release', label: 'Release ownership' },
] as const

/** The details of each request name all of its fields. */
const maxRows = 100

/** Lists the field managers that a plan conflicts with, and offers one choice for all of their fields. */
export function OwnershipChoice({ conflicts, showObjectNames, onDecide }: OwnershipChoiceProps): ReactNode {
  const [first] = conflicts
  if (first === undefined) return null
  const isUniform = conflicts.every(({ decision }) => decision === first.decision)
  const otherManagers = new Set(conflicts.slice(maxRows).flatMap(({ managers }) => managers))
  return (
    <Section title="Field ownership">
      {onDecide && (
        <div className={styles.decisions}>
          <RadioGroup<ConflictDecision | 'mixed'>
            label="Fields of other managers"
            isLabelHidden
            options={decisions}
            value={isUniform ? first.decision : 'mixed'}
            onChange={decision => decision !== 'mixed' && onDecide(conflicts, decision)}
          />
        </div>
      )}
      <ul className="small" aria-label="Conflicts">
        {conflicts.slice(0, maxRows).map(conflict => {
          const { key, field, kind, ref, decision } = conflict
          const subject = showObjectNames ? `${field} of ${kind} ${namespacedName(ref)}` : field
          return (
            <li key={key} className="row">
              <span className="growing-cell">{describeDecision(conflict, subject)}</span>
              {onDecide && conflicts.length > 1 && (
                <Select
                  label="This field"
                  options={decisions}
                  value={decision}
                  onChange={next => onDecide([conflict], next)}
                />
              )}
            </li>
          )
        })}
        {conflicts.length > maxRows && (
          <li>{`${pluralize(conflicts.length - maxRows, 'more field')}, managed by ${[...otherManagers].join(', ')}.`}</li>
        )}
      </ul>
    </Section>
  )
}

function describeDecision({ decision, managers, liveValue }: OwnershipConflict, subject: string): string {
  const owners = managers.join(', ')
  if (decision === 'force')
    return `Takes ownership of ${subject} from ${managers.length === 1 ? 'field manager' : 'field managers'} ${owners}.`
  const value = formatConflictValue(liveValue)
  return decision === 'keep'
    ? `Does not change ${subject}, which ${owners} manages. Live value: ${value}.`
    : `Does not change ${subject}, and leaves it to ${owners} alone. Live value: ${value}.`
}
