import { KeyHint } from '#renderer/components/ui/index.ts'
import { pluralize } from '#shared/text/index.ts'
import styles from './Logs.module.css'
import type { FollowMode } from './lines/follow.ts'

export interface ResumeButtonProps {
  readonly mode: FollowMode
  /** The number of lines received since following stopped. */
  readonly newLineCount: number
  readonly onPress: () => void
}

/** Shown while the log is not being followed. Displays the number of new lines and jumps to the end. */
export function ResumeButton({ mode, newLineCount, onPress }: ResumeButtonProps) {
  if (mode === 'following') return null
  return (
    <button type="button" className={styles.resume} onClick={onPress}>
      <span className="strong">{mode === 'paused' ? 'Paused' : 'Not following'}</span>
      {newLineCount > 0 ? pluralize(newLineCount, 'new line') : 'no new lines'}
      <KeyHint keys={mode === 'paused' ? 'Space' : 'G'} />
    </button>
  )
}
