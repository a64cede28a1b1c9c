import type { ReactElement } from 'react'
import { type Meaning, statusColorClass } from './meaning.ts'
import styles from './StatusIcon.module.css'

const shapes: Readonly<Record<Meaning, ReactElement>> = {
  good: <circle cx="5" cy="5" r="3.5" />,
  warning: <path d="M5 1.2 9 8.6H1Z" />,
  bad: <rect x="1.5" y="1.5" width="7" height="7" rx="0.8" />,
  unknown: <path d="M5 .6 9.4 5 5 9.4.6 5Z" />,
}

/** A colored status shape (● ▲ ■ ◆). It is decorative, so it needs a text label next to it. */
export function StatusIcon({ meaning }: { readonly meaning: Meaning }) {
  return (
    <svg className={`${styles.mark} ${statusColorClass[meaning]}`} viewBox="0 0 10 10" aria-hidden="true">
      {shapes[meaning]}
    </svg>
  )
}
