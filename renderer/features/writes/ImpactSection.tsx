import type { ReactNode } from 'react'
import { StatusIcon, type Tone } from '#renderer/components/ui/index.ts'
import { CrdDetails } from '#renderer/components/upgrade/CrdReportView.tsx'
import { useContextEntry, useStream } from '#renderer/platform/live/index.ts'
import { urlFor } from '#renderer/routing/index.ts'
import {
  type Impact,
  type ImpactCause,
  type ImpactEffect,
  type ImpactObject,
  isCrdUpdate,
  type Plan,
  type PlanStep,
} from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import styles from './ImpactSection.module.css'

interface ImpactSectionProps {
  readonly plan: Plan
  /** Indexes of the steps that would be applied. */
  readonly steps: Iterable<number>
  /** Called when the user follows a link to an object. */
  readonly onNavigate?: () => void
}

interface LinkOptions {
  readonly context: ContextId
  readonly onNavigate: (() => void) | undefined
}

const severityTones = { danger: 'bad', warning: 'warning', unknown: 'unknown', info: null } as const
const maxVisibleCauses = 3
const maxVisibleLines = 4
const maxVisibleExamples = 4

/** Other steps rarely have an impact check, so announcing one before the engine responds would flicker. */
const isPolicyStep = ({ ref }: PlanStep): boolean =>
  /^admissionregistration\.k8s\.io$|kyverno\.io$|gatekeeper\.sh$/.test(ref?.resource.group ?? '')

/** Shows a plan's predicted impact on other objects. Renders nothing if no check applies. */
export function ImpactSection({ plan, steps, onNavigate }: ImpactSectionProps): ReactNode {
  // Snapshots and read-only contexts reject every step, but the impact can still be predicted.
  const isReadOnly = useContextEntry(plan.context)?.origin === 'snapshot' || plan.isReadOnly
  const selected = new Set(steps)
  const indexes = plan.steps
    .filter(
      step => isReadOnly || selected.has(step.index) || (step.problem !== undefined && isCrdUpdate(step)),
    )
    .map(({ index }) => index)
  const { value, error } = useStream(
    'impact.ofPlan',
    indexes.length === 0 ? null : { plan: plan.id, steps: indexes },
  )
  // The plan is gone once it is applied.
  if (error?.reason === 'NoPlan') return null
  const isPending = indexes.length > 0 && (value === null || value.state === 'pending')
  if (error !== null || (isPending && plan.steps.some(isPolicyStep)))
    return (
      <section className={styles.impact} aria-label="Impact">
        <Row tone="unknown" headline={error ? 'Impact unknown' : 'Checking impact…'}>
          {error?.message}
        </Row>
      </section>
    )
  if (value === null || value.state === 'none' || value.state === 'pending') return null
  const { state, effects, gaps: uncheckedReasons, assumptions } = value
  const isEmpty = state === 'done' && effects.length === 0
  const links = { context: plan.context, onNavigate }
  return (
    <section className={styles.impact} aria-label="Impact">
      <div role="status">
        {state === 'running' && <Progress impact={value} />}
        {effects.map(effect => (
          <Effect key={effect.id} effect={effect} links={links} />
        ))}
        {isEmpty && uncheckedReasons.length === 0 && (
          <Row tone={null} headline="No existing objects are affected" />
        )}
        {uncheckedReasons.length > 0 && (
          <Row
            tone="unknown"
            headline={
              isEmpty && assumptions.length > 0
                ? 'No impact found, but the check is incomplete'
                : 'Not checked'
            }
          >
            <Lines lines={uncheckedReasons} />
          </Row>
        )}
      </div>
      {state === 'done' && assumptions.length > 0 && (
        <details className={styles.assumptions}>
          <summary>{`Checked ${pluralize(value.checked, 'existing object')} · Assumptions`}</summary>
          <Lines lines={assumptions} />
        </details>
      )}
    </section>
  )
}

function Progress({ impact: { checked, total } }: { readonly impact: Impact }): ReactNode {
  return (
    <Row tone="unknown" headline="Checking impact…">
      {total > 0 && (
        <div className="row" aria-live="off">
          <progress aria-label="Objects checked" value={checked} max={total} />
          {`${checked.toLocaleString('en-US')} of ${pluralize(total, 'object')}`}
        </div>
      )}
    </Row>
  )
}

interface RowProps {
  readonly tone: Tone | null
  readonly headline: string
  readonly children?: ReactNode
}

function Row({ tone, headline, children }: RowProps): ReactNode {
  return (
    <div className={styles.row} data-tone={tone}>
      <span className={styles.mark}>{tone === null ? '–' : <StatusIcon tone={tone} />}</span>
      <div>
        <p className={styles.headline}>{headline}</p>
        {children}
      </div>
    </div>
  )
}

function Lines({ lines }: { readonly lines: readonly string[] }): ReactNode {
  const [visible, collapsed] = [lines.slice(0, maxVisibleLines), lines.slice(maxVisibleLines)].map(part =>
    part.map(line => (
      <p key={line} className={styles.cause}>
        {line}
      </p>
    )),
  )
  return (
    <>
      {visible}
      <ShowMore count={lines.length - maxVisibleLines}>{collapsed}</ShowMore>
    </>
  )
}

interface ShowMoreProps {
  readonly count: number
  readonly noun?: string
  readonly children: ReactNode
}

function ShowMore({ count, noun, children }: ShowMoreProps): ReactNode {
  if (count <= 0) return null
  return (
    <details aria-live="off">
      <summary>
        {noun === undefined ? `${count.toLocaleString('en-US')} more` : pluralize(count, `more ${noun}`)}
      </summary>
      {children}
    </details>
  )
}

function Effect({
  effect,
  links,
}: {
  readonly effect: ImpactEffect
  readonly links: LinkOptions
}): ReactNode {
  const { severity, headline, causes, omittedCauses, detail } = effect
  if (detail !== undefined)
    return (
      <>
        <Row tone={severityTones[severity]} headline={headline} />
        <div
          className={styles.detail}
          aria-live="off"
          onClickCapture={event => (event.target as Element).closest('a') && links.onNavigate?.()}
        >
          <CrdDetails context={links.context} report={detail} />
        </div>
      </>
    )
  const rows = causes.map(cause => (
    <Cause key={`${cause.source} ${cause.message}`} cause={cause} links={links} />
  ))
  return (
    <Row tone={severityTones[severity]} headline={headline}>
      <div aria-live="off">
        {rows.slice(0, maxVisibleCauses)}
        <ShowMore count={causes.length + omittedCauses - maxVisibleCauses} noun="cause">
          {rows.slice(maxVisibleCauses)}
          {omittedCauses > 0 && <p>{`and ${omittedCauses.toLocaleString('en-US')} more`}</p>}
        </ShowMore>
      </div>
    </Row>
  )
}

function Cause({ cause, links }: { readonly cause: ImpactCause; readonly links: LinkOptions }): ReactNode {
  const { source, message, count, examples } = cause
  return (
    <div className={styles.cause}>
      <p>
        <span className="primary-text">{source}:</span> {message}
      </p>
      <Examples objects={examples.slice(0, maxVisibleExamples)} omittedCount={0} links={links} />
      <ShowMore count={count - maxVisibleExamples}>
        <Examples
          objects={examples.slice(maxVisibleExamples)}
          omittedCount={count - examples.length}
          links={links}
        />
      </ShowMore>
    </div>
  )
}

interface ExamplesProps {
  readonly objects: readonly ImpactObject[]
  readonly omittedCount: number
  readonly links: LinkOptions
}

function Examples({ objects, omittedCount, links }: ExamplesProps): ReactNode {
  if (objects.length === 0) return null
  return (
    <ul className={styles.examples}>
      {objects.map(({ kind, ref }) => {
        const name = ref.namespace === '' ? ref.name : `${ref.namespace}/${ref.name}`
        return (
          <li key={`${kind} ${name}`}>
            {kind}{' '}
            <a href={urlFor.object(links.context, ref)} onClick={links.onNavigate}>
              {name}
            </a>
          </li>
        )
      })}
      {omittedCount > 0 && <li>{`and ${omittedCount.toLocaleString('en-US')} more`}</li>}
    </ul>
  )
}
