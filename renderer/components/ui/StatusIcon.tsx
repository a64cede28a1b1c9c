import type { ReactElement } from 'react'
import styles from './StatusIcon.module.css'
import type { Tone } from './tone.ts'

const shapes: Readonly<Record<Tone, ReactElement>> = {
  good: <circle cx="5" cy="5" r="3.5" />,
  warning: <path d="M5 1.2 9 8.6H1Z" />,
  bad: <rect x="1.5" y="1.5" width="7" height="7" rx="0.8" />,
  unknown: <path d="M5 .6 9.4 5 5 9.4.6 5Z" />,
}

/** A colored status shape (● ▲ ■ ◆). It is decorative, so it needs a text label next to it. */
export function StatusIcon({ tone }: { readonly tone: Tone }) {
  return (
    <svg className={styles.mark} data-tone={tone} viewBox="0 0 10 10" aria-hidden="true">
      {shapes[tone]}
    </svg>
  )
}
