import type { Consequence } from '#shared/ipc/index.ts'
import type { ObjectRef } from '#shared/kube/index.ts'
import styles from './Consequences.module.css'
import { MeaningMark } from './MeaningMark.tsx'

const order = { danger: 0, warning: 1, info: 2 } as const
/** Objects beyond this count are collapsed. */
const mostUnfolded = 4

interface ConsequencesProps {
  readonly consequences: readonly Consequence[]
  /** If set, objects are rendered as links. */
  readonly addressOf?: (ref: ObjectRef) => string
}

/** Lists an operation's consequences and the affected objects, most severe first. */
export function Consequences({ consequences, addressOf }: ConsequencesProps) {
  if (consequences.length === 0) return null
  const sorted = consequences.toSorted((one, other) => order[one.severity] - order[other.severity])
  const listOf = (refs: Consequence['refs'], unnamed = 0) => (
    <ul className={styles.objects}>
      {refs.map(({ kind, ref }) => {
        const name = ref.namespace === '' ? ref.name : `${ref.namespace}/${ref.name}`
        return (
          <li key={`${kind} ${name}`}>
            {kind} <code>{addressOf ? <a href={addressOf(ref)}>{name}</a> : name}</code>
          </li>
        )
      })}
      {unnamed > 0 && <li>{`and ${unnamed.toLocaleString()} more`}</li>}
    </ul>
  )
  return (
    <ul className={styles.consequences} aria-label="Consequences">
      {sorted.map(({ severity, text, refs, total }) => (
        <li key={JSON.stringify([text, refs[0]])} data-severity={severity}>
          <span className={styles.mark}>
            {severity === 'info' ? '–' : <MeaningMark meaning={severity === 'danger' ? 'bad' : 'warning'} />}
          </span>
          <div>
            {text}
            {refs.length > 0 &&
              listOf(refs.slice(0, mostUnfolded), refs.length > mostUnfolded ? 0 : total - refs.length)}
            {refs.length > mostUnfolded && (
              <details>
                <summary>{`${(total - mostUnfolded).toLocaleString()} more`}</summary>
                {listOf(refs.slice(mostUnfolded), total - refs.length)}
              </details>
            )}
          </div>
        </li>
      ))}
    </ul>
  )
}
