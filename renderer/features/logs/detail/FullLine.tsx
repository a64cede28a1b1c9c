import { Button, copyText, EmptyState, ScrollRegion, useDelay } from '#renderer/components/ui/index.ts'
import { useCall } from '#renderer/platform/live/index.ts'
import { splitIntoChunks } from './chunks.ts'
import styles from './LineDetail.module.css'

export interface FullLineProps {
  readonly session: string
  readonly lineNumber: number
}

/** Loads the full text of a truncated line. Only the visible chunks are laid out. */
export function FullLine({ session, lineNumber }: FullLineProps) {
  const { value, error, refetch } = useCall('logs.line', { session, lineNumber })
  const isSlow = useDelay(200)
  if (error !== null)
    return (
      <EmptyState
        tone="warning"
        title="Cannot load the line"
        detail={error.message}
        actions={<Button onPress={refetch}>Retry</Button>}
      />
    )
  if (value === null) return isSlow ? <p>Loading…</p> : null
  return (
    <>
      <div>
        <Button onPress={() => void copyText(value, 'the whole line')}>Copy all</Button>
      </div>
      <ScrollRegion className={styles.fullLine} aria-label="Full line">
        {splitIntoChunks(value).map((chunk, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: chunks are identified by position
          <pre key={index} className={styles.chunk}>
            {chunk}
          </pre>
        ))}
      </ScrollRegion>
    </>
  )
}
