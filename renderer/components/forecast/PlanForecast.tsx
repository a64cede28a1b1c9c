import type { ReactNode } from 'react'
import { ObjectName } from '#renderer/components/problems/CauseNotice.tsx'
import { Button, Consequences } from '#renderer/components/ui/index.ts'
import { CaveatChip } from '#renderer/components/view/CaveatChip.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { Consequence, Impact, ImpactEffect } from '#shared/ipc/index.ts'
import { pluralize } from '#shared/text/index.ts'
import type { OriginLocator } from './BreakChain.tsx'
import { LeadingBreaks, renderBreaks, renderNotes } from './Breaks.tsx'
import { EffectRow } from './EffectRow.tsx'
import styles from './Forecast.module.css'
import { getForecastCaveats } from './forecastCaveats.ts'
import { ForecastFrame, Row, RowGroup } from './layout.tsx'
import { failedVerdict, getPlanVerdict } from './verdict.ts'

interface PlanForecastProps extends ContextProps {
  readonly impact: Impact | null
  readonly error: AppErrorBody | null
  readonly locate: OriginLocator | undefined
  /** What the plan itself destroys, such as data. It comes right after the verdict. */
  readonly dangers: readonly Consequence[]
  /** Gaps of another forecast in the same view. They are listed, but do not change this verdict. */
  readonly moreGaps?: readonly string[] | undefined
  /** Set while a review waits for the forecast. */
  readonly onSkip?: (() => void) | undefined
  /** Called when the user follows a link. */
  readonly onNavigate?: () => void
}

/** What a plan would break, weaken and resolve. */
export function PlanForecast({
  impact,
  error,
  dangers,
  moreGaps = [],
  onSkip,
  onNavigate,
  ...options
}: PlanForecastProps): ReactNode {
  return (
    <ForecastFrame
      verdict={error === null ? getPlanVerdict(impact, dangers.length) : failedVerdict}
      onNavigate={onNavigate}
      controls={
        <>
          {error === null && impact?.state === 'running' && impact.total > 0 && (
            <span className="row figure-text">
              <progress
                className="progress-bar"
                aria-label="Objects checked"
                value={impact.checked}
                max={impact.total}
              />
              {`${impact.checked.toLocaleString('en-US')} of ${pluralize(impact.total, 'object')}`}
            </span>
          )}
          {onSkip && <Button onPress={onSkip}>Skip forecast</Button>}
          {impact !== null && (
            <CaveatChip
              caveats={getForecastCaveats({
                ...impact,
                gaps: [...impact.gaps, ...moreGaps],
                assumptions: getAssumptions(impact),
              })}
            />
          )}
        </>
      }
    >
      {error !== null && <p>{error.message}</p>}
      <Consequences consequences={dangers} />
      {impact !== null && <Sections {...options} impact={impact} />}
    </ForecastFrame>
  )
}

function getAssumptions({ checked, assumptions }: Impact): readonly string[] {
  return checked === 0 ? assumptions : [`Checked ${pluralize(checked, 'existing object')}.`, ...assumptions]
}

interface SectionsProps extends Pick<PlanForecastProps, 'context' | 'locate'> {
  readonly impact: Impact
}

function Sections({ impact: { breaks, notes, resolves, effects }, ...options }: SectionsProps): ReactNode {
  const { context } = options
  const { now = [], later = [] } = Object.groupBy(breaks, ({ when }) => when)
  const sections = Object.groupBy(effects, ({ section = 'evidence' }) => section)
  const otherEffects = sections.evidence ?? []
  const renderEffects = (group: readonly ImpactEffect[] = []): readonly ReactNode[] =>
    group.map(effect => (
      <EffectRow key={`${effect.id} ${effect.headline}`} context={context} effect={effect} />
    ))
  const resolvedRows = resolves.map(({ id, title, responsibleObject }) => (
    <Row key={id} tone="good" title={title}>
      <ObjectName context={context} object={responsibleObject} />
    </Row>
  ))
  // Without a break, these effects are the reason for the verdict.
  const isOpen = breaks.length === 0 && otherEffects.some(({ severity }) => severity !== 'info')
  return (
    <>
      <LeadingBreaks {...options} label="Breaks now" breaks={now} />
      <RowGroup
        label="Interrupts"
        rows={renderNotes(
          notes.filter(({ code }) => code === 'interruption'),
          context,
        )}
      />
      <RowGroup
        label="Later"
        rows={[
          ...renderBreaks(later, options),
          ...renderNotes(
            notes.filter(({ code }) => code !== 'interruption'),
            context,
          ),
        ]}
      />
      <RowGroup label="Weakens" rows={renderEffects(sections.weakens)} />
      <RowGroup label="Resolves" rows={[...resolvedRows, ...renderEffects(sections.resolves)]} />
      {otherEffects.length > 0 && (
        <details open={isOpen}>
          <summary>{`Details and other effects (${otherEffects.length})`}</summary>
          <div className={styles.group}>
            <ul aria-label="Other effects">{renderEffects(otherEffects)}</ul>
          </div>
        </details>
      )}
    </>
  )
}
