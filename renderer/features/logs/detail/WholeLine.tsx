import { Button, copyText, EmptyState, useLater } from '#renderer/components/ui/index.ts'
import { useCall } from '#renderer/platform/live/index.ts'
import { chunksOf } from './chunks.ts'
import styles from './LineDetail.module.css'

export interface WholeLineProps {
  readonly session: string
  readonly number: number
}

/** Loads the full text of a truncated line. Only the visible chunks are laid out. */
export function WholeLine({ session, number }: WholeLineProps) {
  const { value, error, again } = useCall('logs.line', { session, number })
  const isLate = useLater(200)
  if (error !== null)
    return (
      <EmptyState
        meaning="warning"
        title="Cannot load the line"
        detail={error.message}
        actions={<Button onPress={again}>Retry</Button>}
      />
    )
  if (value === null) return isLate ? <p>Loading…</p> : null
  return (
    <>
      <div>
        <Button onPress={() => void copyText(value, 'the whole line')}>Copy all</Button>
      </div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable */}
      <section className={styles.whole} aria-label="Full line" tabIndex={0}>
        {chunksOf(value).map((chunk, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: chunks are identified by position
          <pre key={index} className={styles.chunk}>
            {chunk}
          </pre>
        ))}
      </section>
    </>
  )
}
