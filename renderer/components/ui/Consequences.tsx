import type { Consequence } from '#shared/ipc/index.ts'
import type { ObjectRef } from '#shared/kube/index.ts'
import styles from './Consequences.module.css'
import { StatusIcon } from './StatusIcon.tsx'

const severityOrder = { danger: 0, warning: 1, info: 2 } as const
/** Objects beyond this count are collapsed. */
const maxVisibleRefs = 4

interface ConsequencesProps {
  readonly consequences: readonly Consequence[]
  /** If set, objects are rendered as links. */
  readonly getUrl?: (ref: ObjectRef) => string
}

/** Lists an operation's consequences and the affected objects, most severe first. */
export function Consequences({ consequences, getUrl }: ConsequencesProps) {
  if (consequences.length === 0) return null
  const sorted = consequences.toSorted((a, b) => severityOrder[a.severity] - severityOrder[b.severity])
  const renderRefs = (refs: Consequence['refs'], omittedCount = 0) => (
    <ul className={styles.objects}>
      {refs.map(({ kind, ref }) => {
        const name = ref.namespace === '' ? ref.name : `${ref.namespace}/${ref.name}`
        return (
          <li key={`${kind} ${name}`}>
            {kind} <code>{getUrl ? <a href={getUrl(ref)}>{name}</a> : name}</code>
          </li>
        )
      })}
      {omittedCount > 0 && <li>{`and ${omittedCount.toLocaleString()} more`}</li>}
    </ul>
  )
  return (
    <ul className={styles.consequences} aria-label="Consequences">
      {sorted.map(({ severity, text, refs, total }) => (
        <li key={JSON.stringify([text, refs[0]])} data-severity={severity}>
          <span className={styles.mark}>
            {severity === 'info' ? '–' : <StatusIcon tone={severity === 'danger' ? 'bad' : 'warning'} />}
          </span>
          <div>
            {text}
            {refs.length > 0 &&
              renderRefs(
                refs.slice(0, maxVisibleRefs),
                refs.length > maxVisibleRefs ? 0 : total - refs.length,
              )}
            {refs.length > maxVisibleRefs && (
              <details>
                <summary>{`${(total - maxVisibleRefs).toLocaleString()} more`}</summary>
                {renderRefs(refs.slice(maxVisibleRefs), total - refs.length)}
              </details>
            )}
          </div>
        </li>
      ))}
    </ul>
  )
}
