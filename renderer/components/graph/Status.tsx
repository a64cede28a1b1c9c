import type { ReactNode } from 'react'
import { StatusIcon } from '#renderer/components/ui/index.ts'
import styles from './Graph.module.css'
import type { GraphStatus } from './model.ts'

/** Renders status text with an icon and color for its tone. */
export function Status({ status: { text, tone } }: { readonly status: GraphStatus }): ReactNode {
  return text === '' ? null : (
    <span className={styles.status} data-tone={tone}>
      {tone !== null && <StatusIcon tone={tone} />}
      <span className={styles.text}>{text}</span>
    </span>
  )
}
