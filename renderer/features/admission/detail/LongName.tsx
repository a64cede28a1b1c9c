import type { ReactNode } from 'react'
import styles from './Detail.module.css'

const maxPlainLength = 32
const tailLength = 7

/** One line that loses its middle if it does not fit, because generated names differ at the end. */
export function LongName({ name }: { readonly name: string }): ReactNode {
  if (name.length <= maxPlainLength) return <span className="truncated">{name}</span>
  return (
    <span className={styles.longName}>
      <span className="truncated">{name.slice(0, -tailLength)}</span>
      <span className="no-shrink">{name.slice(-tailLength)}</span>
    </span>
  )
}
