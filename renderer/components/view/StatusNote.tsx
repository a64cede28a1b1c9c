import type { ReactNode } from 'react'
import { Chip, type Tone } from '#renderer/components/ui/index.ts'
import styles from './SourceView.module.css'

interface StatusNoteProps {
  readonly tone?: Tone
  readonly title: ReactNode
  readonly detail: string | undefined
}

/** Shows a chip and an explanation for missing or stale data. */
export function StatusNote({ tone, title, detail }: StatusNoteProps) {
  return (
    <p className={styles.note}>
      <Chip tone={tone}>{title}</Chip>
      <span>{detail}</span>
    </p>
  )
}
