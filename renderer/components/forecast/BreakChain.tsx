import type { ReactNode } from 'react'
import { ObjectName, objectKey } from '#renderer/components/problems/CauseNotice.tsx'
import { StatusIcon, type Tone } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import type { Break, BreakOrigin } from '#shared/ipc/index.ts'
import { healthTone, type LinkedObject } from '#shared/kinds/index.ts'
import styles from './Forecast.module.css'

/** A line of the manifest that is being edited. */
export interface OriginLine {
  readonly line: number
  /** Moves the editor's cursor to the line. */
  readonly reveal: () => void
}

export type OriginLocator = (origin: BreakOrigin) => OriginLine | null

export interface BreakProps extends ContextProps {
  readonly problem: Break
  /** Absent if the change does not come from an editor. */
  readonly locate?: OriginLocator | undefined
}

export function getBreakTone({ when, state }: Break): Tone {
  return when === 'later' && state !== 'unknown' ? 'warning' : (healthTone(state) ?? 'unknown')
}

/** One card for each object from the change to its effect. */
export function BreakChain({ context, problem, locate }: BreakProps): ReactNode {
  const { origin, steps } = problem
  if (origin === null && steps.length === 0) return null
  const line = origin && locate?.(origin)
  const tone = getBreakTone(problem)
  return (
    <ol className={styles.chain} aria-label="From cause to effect">
      {origin !== null && (
        <li className={styles.card}>
          <span className="caption-text">{line ? `Your change · line ${line.line}` : 'Your change'}</span>
          <strong className="strong">{`${formatKind(origin.object)} ${origin.object.name}`}</strong>
          {origin.summary}
        </li>
      )}
      {steps.map(({ object, status }) => (
        <li key={`${objectKey(object)} ${status}`} className={styles.card} data-tone={tone}>
          <span className="caption-text">
            {[formatKind(object), object.namespace].filter(Boolean).join(' · ')}
          </span>
          <strong className="strong">
            <ObjectName context={context} object={object} omitKind />
          </strong>
          {status !== '' && (
            <span className="baseline-row gap-1">
              <StatusIcon tone={tone} />
              {status}
            </span>
          )}
        </li>
      ))}
    </ol>
  )
}

/** The kinds of webhook configurations are wider than a card. */
function formatKind({ kind }: LinkedObject): string {
  return kind.replace(/WebhookConfiguration$/, ' webhook')
}
