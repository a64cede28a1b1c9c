import type { ReactNode } from 'react'
import { StatusIcon, type Tone } from '#renderer/components/ui/index.ts'
import styles from './Box.module.css'

/** One node of a diagram. Only `bad` and `warning` change its border. */
export function Box({
  tone,
  children,
}: Readonly<{ tone?: Tone | undefined; children: ReactNode }>): ReactNode {
  return (
    <div className={styles.box} data-tone={tone}>
      {children}
    </div>
  )
}

/** A line of text after its status shape. */
export function StatusLine({
  tone,
  children,
}: Readonly<{ tone?: Tone | undefined; children: ReactNode }>): ReactNode {
  return (
    <span className={styles.line}>
      {tone && <StatusIcon tone={tone} />}
      <span className="shrinkable">{children}</span>
    </span>
  )
}
