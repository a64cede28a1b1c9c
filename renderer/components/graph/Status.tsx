import type { ReactNode } from 'react'
import { MeaningMark, meaningColour } from '#renderer/components/ui/index.ts'
import styles from './Graph.module.css'
import type { GraphStatus } from './model.ts'

/** Status text with the shape and color of its meaning. */
export function Status({ status: { text, meaning } }: { readonly status: GraphStatus }): ReactNode {
  return text === '' ? null : (
    <span className={`${styles.status} ${meaning === null ? styles.muted : meaningColour[meaning]}`}>
      {meaning !== null && <MeaningMark meaning={meaning} />}
      <span className={styles.text}>{text}</span>
    </span>
  )
}
