import type { ReactNode } from 'react'
import styles from './Banner.module.css'
import type { Meaning } from './meaning.ts'
import { StatusIcon } from './StatusIcon.tsx'
import { visibleNode } from './visibleNode.ts'

export interface BannerProps {
  readonly meaning: Meaning
  readonly children: ReactNode
  readonly actions?: ReactNode
}

/** A full-width status message. Screen readers announce it as a polite live region. */
export function Banner({ meaning, children, actions }: BannerProps) {
  return (
    <div className={`${styles.banner} ${styles[meaning]}`} role="status">
      <StatusIcon meaning={meaning} />
      <div className={styles.text}>{visibleNode(children)}</div>
      {actions ? <div className="wrapping-row">{actions}</div> : null}
    </div>
  )
}
