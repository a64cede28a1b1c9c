import type { ReactNode } from 'react'
import styles from './Banner.module.css'
import { StatusIcon } from './StatusIcon.tsx'
import type { Tone } from './tone.ts'

export interface BannerProps {
  readonly tone: Tone
  readonly children: ReactNode
  readonly actions?: ReactNode
}

/** A full-width status message. Screen readers announce it as a polite live region. */
export function Banner({ tone, children, actions }: BannerProps) {
  return (
    <div className={styles.banner} data-tone={tone} role="status">
      <StatusIcon tone={tone} />
      <div className={styles.text}>{children}</div>
      {actions ? <div className="wrapping-row">{actions}</div> : null}
    </div>
  )
}
