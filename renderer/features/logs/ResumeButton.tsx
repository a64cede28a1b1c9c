import { KeyHint } from '#renderer/components/ui/index.ts'
import { counted } from '#shared/text/index.ts'
import styles from './Logs.module.css'
import type { Reading } from './lines/follow.ts'

export interface ResumeButtonProps {
  readonly reading: Reading
  /** The number of lines received since following stopped. */
  readonly behind: number
  readonly onPress: () => void
}

/** Shown while the log is not being followed. Displays the number of new lines and jumps to the end. */
export function ResumeButton({ reading, behind, onPress }: ResumeButtonProps) {
  if (reading === 'following') return null
  return (
    <button type="button" className={styles.resume} onClick={onPress}>
      <span className={styles.resumeState}>{reading === 'paused' ? 'Paused' : 'Not following'}</span>
      {behind > 0 ? counted(behind, 'new line') : 'no new lines'}
      <KeyHint keys={reading === 'paused' ? 'Space' : 'G'} />
    </button>
  )
}
