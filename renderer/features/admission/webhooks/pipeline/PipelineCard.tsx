import type { ReactNode } from 'react'
import { rowKeyTargetProps } from '#renderer/components/table/index.ts'
import { StatusIcon } from '#renderer/components/ui/index.ts'
import type { CallsPerMinute } from '#shared/admission/health/types.ts'
import { EnforcementBar } from '../../detail/EnforcementBar.tsx'
import { LongName } from '../../detail/LongName.tsx'
import styles from './Pipeline.module.css'
import type { Card } from './types.ts'

interface PipelineCardProps {
  readonly card: Card
  readonly isCompact: boolean
  readonly isSelected: boolean
  readonly onSelect: (webhookId: string) => void
}

/** A webhook's card selects it. A policy's card opens it in Policies. */
export function PipelineCard({ card, isCompact, isSelected, onSelect }: PipelineCardProps): ReactNode {
  const { title, position, scope, tone, status, shortStatus, history, enforcement, target } = card
  const content = (
    <>
      <span className={styles.line}>
        {tone && <StatusIcon tone={tone} />}
        {position && <span className="strong tabular">{position} </span>}
        <span className={styles.title}>
          <LongName name={title} />{' '}
        </span>
        {isCompact && <span className={styles.shortStatus}>{shortStatus}</span>}
      </span>
      {!isCompact && (
        <>
          <span className="truncated secondary-text">{scope} </span>
          <span className={styles.line}>
            {enforcement ? (
              <EnforcementBar enforcement={enforcement} />
            ) : (
              <span className={styles.status}>{status}</span>
            )}
            {history && <CallBars history={history} />}
          </span>
        </>
      )}
    </>
  )
  const props = {
    className: isCompact ? styles.compact : styles.card,
    'data-tone': tone,
    title: [title, scope, status].join('\n'),
  }
  if (target.type === 'link')
    return (
      <a {...props} href={target.href}>
        {content}
      </a>
    )
  return (
    <button
      {...props}
      {...(isSelected && rowKeyTargetProps)}
      type="button"
      aria-pressed={isSelected}
      onClick={() => isSelected || onSelect(target.id)}
    >
      {content}
    </button>
  )
}

/** One bar for each minute. The status next to it says in words whether calls fail. */
function CallBars({ history }: { readonly history: readonly CallsPerMinute[] }): ReactNode {
  const max = Math.max(...history.map(([calls]) => calls))
  return (
    <span className={styles.bars} aria-hidden="true">
      {history.map(([calls, failed], minute) => (
        <span
          // biome-ignore lint/suspicious/noArrayIndexKey: the position is the minute
          key={minute}
          data-failed={failed > 0 || undefined}
          style={{ height: 1 + Math.ceil((12 * calls) / max) }}
        />
      ))}
    </span>
  )
}
