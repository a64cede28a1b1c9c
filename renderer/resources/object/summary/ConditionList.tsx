import { visibleText } from '../../../../shared/kube/index.ts'
import { Age, Chip, Section } from '../../../ui/index.ts'
import styles from '../Object.module.css'
import type { Condition } from './conditions.ts'

/** Conditions as a timeline: what changed last stands first. */
export function ConditionList({ conditions }: { readonly conditions: readonly Condition[] }) {
  if (conditions.length === 0) return null
  return (
    <Section title="Conditions" aside="newest first">
      <ol className={styles.timeline}>
        {conditions.map(condition => (
          <li key={condition.type} className={styles.moment}>
            <span className={styles.when}>
              {condition.since === null ? 'unknown' : <Age since={condition.since} />}
            </span>
            <span
              className={`${styles.dot} ${condition.meaning === null ? '' : styles[condition.meaning]}`}
              aria-hidden="true"
            />
            <div className={styles.what}>
              <span className={styles.whatHead}>
                <Chip meaning={condition.meaning ?? undefined}>
                  {condition.type}: {condition.status === '' ? 'not set' : condition.status}
                </Chip>
                {condition.reason !== '' && (
                  <span className={styles.mono}>{visibleText(condition.reason)}</span>
                )}
              </span>
              {condition.message !== '' && (
                <span className={styles.message}>{visibleText(condition.message)}</span>
              )}
            </div>
          </li>
        ))}
      </ol>
    </Section>
  )
}
