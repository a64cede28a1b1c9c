import type { Ref } from 'react'
import { Button, Chip } from '#renderer/components/ui/index.ts'
import { counted } from '#shared/text/index.ts'
import type { Contested, Decision } from './contested.ts'
import styles from './Writes.module.css'
import { sideText } from './words.ts'

export interface ConflictListProps {
  readonly contested: readonly Contested[]
  /** Shows each conflict's object, for drafts that contain several. */
  readonly namesObjects: boolean
  readonly onDecide: (those: readonly Contested[], decision: Decision) => void
  readonly ref: Ref<HTMLElement>
}

const words = {
  take: { button: 'Take ownership', state: 'override' },
  leave: { button: 'Keep live value', state: 'keep live value' },
  release: { button: 'Release ownership', state: 'release' },
} as const

/** Above this limit, unresolved conflicts are listed first. */
const mostRows = 100

/** Lists field ownership conflicts and lets the user resolve them. */
export function ConflictList({ contested, namesObjects, onDecide, ref }: ConflictListProps) {
  const open = contested.filter(({ decision }) => decision === null)
  const rows =
    contested.length > mostRows ? [...new Set([...open, ...contested])].slice(0, mostRows) : contested
  return (
    <section
      ref={ref}
      className={styles.conflicts}
      aria-label="Conflicts"
      tabIndex={-1}
      hidden={rows.length === 0}
    >
      <div className={styles.conflict}>
        <span className={styles.words} role="status">
          <strong>
            {open.length > 0
              ? `${counted(open.length, 'unresolved conflict')}. `
              : 'All conflicts resolved. '}
          </strong>
          <span className={styles.quiet}>
            If you take ownership of a field, the other field manager may overwrite it later.
          </span>
        </span>
        {contested.length > 1 && (
          <>
            <Button look="quiet" onPress={() => onDecide(contested, 'take')}>
              Take all fields
            </Button>
            <Button look="quiet" onPress={() => onDecide(contested, 'leave')}>
              Keep live values
            </Button>
          </>
        )}
      </div>
      <ul className={styles.conflictList}>
        {rows.map(one => {
          const { key, field, managers, mine, theirs, decision } = one
          const where = namesObjects
            ? ` of ${one.kind} ${[one.ref.namespace, one.ref.name].filter(Boolean).join('/')}`
            : ''
          return (
            <li key={key} className={styles.conflict}>
              <span className={styles.state}>
                {decision === null ? (
                  <Chip meaning="warning">conflict</Chip>
                ) : (
                  <Chip>{words[decision].state}</Chip>
                )}
              </span>
              <span className={styles.words}>
                <code>{field}</code>
                {where} is managed by <strong>{managers.join(', ')}</strong>.
                {` Live: ${sideText(theirs)}. Draft: ${sideText(mine)}.`}
              </span>
              {(['take', 'leave', 'release'] as const).map(each => (
                <Button
                  key={each}
                  label={`${words[each].button} ${field}${where}`}
                  isPressed={decision === each}
                  onPress={() => onDecide([one], each)}
                >
                  {words[each].button}
                </Button>
              ))}
            </li>
          )
        })}
      </ul>
    </section>
  )
}
