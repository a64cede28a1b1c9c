import type { ReactNode } from 'react'
import { Chip, TimeAgo } from '#renderer/components/ui/index.ts'
import type { Fix } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { getChangeLabel } from './advice.ts'
import { FixButton } from './FixButton.tsx'
import type { AdviceState } from './useAdvice.ts'

interface AdviceDetailsProps {
  readonly context: ContextId
  readonly state: AdviceState
  /** When the problem began. 0 if unknown. */
  readonly since: number
  /** The fix whose button is already shown. */
  readonly leadingFix?: Fix | undefined
}

/** The change that preceded a problem, and each fix with its predicted outcome. */
export function AdviceDetails({
  context,
  state: { advice, error },
  since,
  leadingFix,
}: AdviceDetailsProps): ReactNode {
  if (error !== null) return <p className="hint-text">{`Could not look for a fix: ${error.message}`}</p>
  if (advice === null) return <p className="hint-text">Looking for a fix…</p>
  const { change, differences, fixes } = advice
  return (
    <div className="stack gap-1 body-text hide-empty">
      {change !== null && (
        <p>
          <strong className="strong">{getChangeLabel(change.time, since)}:</strong> {change.text}{' '}
          <span className="secondary-text">
            <TimeAgo since={change.time} /> · may be unrelated
          </span>
        </p>
      )}
      {differences.map(text => (
        <p key={text}>{text}</p>
      ))}
      {fixes.map((fix, index) => (
        <div key={`${fix.label} ${fix.title}`} className="wrapping-row">
          {fix === leadingFix ? (
            <strong className="strong">Fix:</strong>
          ) : (
            <FixButton context={context} fix={fix} isPrimary={index === 0 && !fix.weakens} />
          )}
          <span>{fix.title}</span>
          {fix.weakens && <Chip tone="warning">Weakens protection</Chip>}
          {fix.outcome === 'resolves' ? (
            <Chip tone="good">Predicted to resolve</Chip>
          ) : (
            <Chip tone="unknown">Outcome unknown</Chip>
          )}
          {fix.note !== '' && <span className="secondary-text">{fix.note}</span>}
        </div>
      ))}
    </div>
  )
}
