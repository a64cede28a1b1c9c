import type { Ref } from 'react'
import { Button, Chip } from '#renderer/components/ui/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { formatConflictValue } from './format.ts'
import type { ConflictDecision, OwnershipConflict } from './ownershipConflicts.ts'
import styles from './Writes.module.css'

export interface ConflictListProps {
  readonly conflicts: readonly OwnershipConflict[]
  /** Shows each conflict's object, for drafts that contain several. */
  readonly showObjectNames: boolean
  readonly onResolve: (conflicts: readonly OwnershipConflict[], decision: ConflictDecision) => void
  readonly ref: Ref<HTMLElement>
}

const decisionLabels = {
  force: { button: 'Take ownership', state: 'override' },
  keep: { button: 'Keep live value', state: 'keep live value' },
  release: { button: 'Release ownership', state: 'release' },
} as const

/** Longer lists are truncated, with unresolved conflicts first. */
const maxRows = 100

/** Lists field ownership conflicts and lets the user resolve them. */
export function ConflictList({ conflicts, showObjectNames, onResolve, ref }: ConflictListProps) {
  const unresolved = conflicts.filter(({ decision }) => decision === null)
  const rows =
    conflicts.length > maxRows ? [...new Set([...unresolved, ...conflicts])].slice(0, maxRows) : conflicts
  return (
    <section
      ref={ref}
      className={styles.conflicts}
      aria-label="Conflicts"
      tabIndex={-1}
      hidden={rows.length === 0}
    >
      <div className={styles.conflict}>
        <span className="growing-cell" role="status">
          <strong>
            {unresolved.length > 0
              ? `${pluralize(unresolved.length, 'unresolved conflict')}. `
              : 'All conflicts resolved. '}
          </strong>
          <span className="hint-text">
            If you take ownership of a field, the other field manager may overwrite it later.
          </span>
        </span>
        {conflicts.length > 1 && (
          <>
            <Button variant="quiet" onPress={() => onResolve(conflicts, 'force')}>
              Take all fields
            </Button>
            <Button variant="quiet" onPress={() => onResolve(conflicts, 'keep')}>
              Keep live values
            </Button>
          </>
        )}
      </div>
      <ul>
        {rows.map(conflict => {
          const { key, field, managers, draftValue, liveValue, decision } = conflict
          const objectSuffix = showObjectNames
            ? ` of ${conflict.kind} ${[conflict.ref.namespace, conflict.ref.name].filter(Boolean).join('/')}`
            : ''
          return (
            <li key={key} className={styles.conflict}>
              <span className={styles.state}>
                {decision === null ? (
                  <Chip tone="warning">conflict</Chip>
                ) : (
                  <Chip>{decisionLabels[decision].state}</Chip>
                )}
              </span>
              <span className="growing-cell">
                <code>{field}</code>
                {objectSuffix} is managed by <strong>{managers.join(', ')}</strong>.
                {` Live: ${formatConflictValue(liveValue)}. Draft: ${formatConflictValue(draftValue)}.`}
              </span>
              {(['force', 'keep', 'release'] as const).map(option => (
                <Button
                  key={option}
                  label={`${decisionLabels[option].button} ${field}${objectSuffix}`}
                  isPressed={decision === option}
                  onPress={() => onResolve([conflict], option)}
                >
                  {decisionLabels[option].button}
                </Button>
              ))}
            </li>
          )
        })}
      </ul>
    </section>
  )
}
