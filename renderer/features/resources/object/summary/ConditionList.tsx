import { LinkedMessage } from '#renderer/components/problems/LinkedMessage.tsx'
import { Age, Chip, Section } from '#renderer/components/ui/index.ts'
import { useCurrentObject } from '../currentObject.ts'
import styles from '../Object.module.css'
import type { Condition } from './conditions.ts'

export function ConditionList({ conditions }: { readonly conditions: readonly Condition[] }) {
  const { context, ref } = useCurrentObject()
  if (conditions.length === 0) return null
  return (
    <Section title="Conditions">
      <ol className="small-column">
        {conditions.map((condition, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a type can occur more than once
          <li key={index} className={styles.timelineItem}>
            <span className="secondary-text tabular align-right">
              {condition.since === null ? 'unknown' : <Age since={condition.since} />}
            </span>
            <span className={styles.dot} data-tone={condition.tone} aria-hidden="true" />
            <div className={styles.timelineContent}>
              <span className="wrapping-row">
                <Chip tone={condition.tone ?? undefined}>
                  {condition.status === '' ? condition.type : `${condition.type}: ${condition.status}`}
                </Chip>
                {condition.reason !== '' && condition.reason !== condition.type && (
                  <span className={styles.mono}>{condition.reason}</span>
                )}
                {condition.part !== '' && <span className="hint-text">{condition.part}</span>}
              </span>
              {condition.message !== '' && (
                <span className={styles.message}>
                  <LinkedMessage context={context} namespace={ref.namespace} text={condition.message} />
                </span>
              )}
            </div>
          </li>
        ))}
      </ol>
    </Section>
  )
}
