import type { ReactNode } from 'react'
import { Chip, type Tone } from '#renderer/components/ui/index.ts'
import styles from './SourceView.module.css'

interface StatusNoteProps {
  readonly tone?: Tone
  readonly title: ReactNode
  readonly detail: string | undefined
}

/** A chip that names a gap in the data, followed by its explanation. */
export function StatusNote({ tone, title, detail }: StatusNoteProps) {
  return (
    <p className={styles.note}>
      <Chip tone={tone}>{title}</Chip>
      <span>{detail}</span>
    </p>
  )
}
