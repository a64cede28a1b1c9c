import type { ReactNode } from 'react'
import styles from './Detail.module.css'

const maxPlainLength = 32
const tailLength = 7

/** One line that loses its middle if it does not fit, because generated names differ at the end. */
export function LongName({ name }: { readonly name: string }): ReactNode {
  if (name.length <= maxPlainLength) return <span className="truncated">{name}</span>
  return (
    <span className={styles.longName}>
      {/* A screen reader would read the two parts as two words. */}
      <span className="visually-hidden">{name}</span>
      <span className="truncated" aria-hidden="true">
        {name.slice(0, -tailLength)}
      </span>
      <span className="no-shrink" aria-hidden="true">
        {name.slice(-tailLength)}
      </span>
    </span>
  )
}
