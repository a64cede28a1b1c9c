import type { ReactNode } from 'react'
import { renderBreaks, renderNotes } from '#renderer/components/forecast/Breaks.tsx'
import { RowList } from '#renderer/components/forecast/layout.tsx'
import { failedVerdict, getPlanVerdict } from '#renderer/components/forecast/verdict.ts'
import { Checkbox, Consequences, Section, StatusIcon } from '#renderer/components/ui/index.ts'
import { summarizeDenial } from '#shared/admission/trace/denialSummary.ts'
import { findDenials } from '#shared/admission/trace/denials.ts'
import type { Impact, PlanStep } from '#shared/ipc/index.ts'
import { refKey } from '#shared/kube/index.ts'
import { explainForbidden } from '#shared/rbac/forbidden.ts'
import { formatErrorWithCauses } from './format.ts'
import { StepDetail, type StepLinkOptions } from './StepDetail.tsx'
import type { Restarts } from './useRestarts.ts'
import styles from './Writes.module.css'

interface RestartOfferProps {
  readonly restarts: Restarts
  /** The forecast of the change alone. */
  readonly impact: Impact | null
  readonly links: StepLinkOptions
}

/** The workloads that see a change only after a restart, and what restarting them would do. */
export function RestartOffer(props: RestartOfferProps): ReactNode {
  const { restarts, links } = props
  const { notes, steps, error, consequences } = restarts
  if (notes.length === 0) return null
  const stepsByObject = new Map(steps.map(step => [step.ref && refKey(step.ref), step]))
  const rows = [...Map.groupBy(notes, ({ object: { ref } }) => ref && refKey(ref))].map(([key, group]) => {
    const step = stepsByObject.get(key)
    const problem = step && describeProblem(step)
    return (
      <li key={key}>
        <Checkbox
          isChecked={step !== undefined && restarts.selected.has(step.index)}
          isDisabled={step === undefined || problem !== undefined}
          description={problem ?? group.map(({ detail }) => detail).join(' ')}
          onChange={isSelected => step && restarts.select(step, isSelected)}
        >
          {group[0]?.title}
        </Checkbox>
      </li>
    )
  })
  return (
    <Section title="Restart">
      {/* No row is folded, because each one is restarted. */}
      <ul className="stack gap-1" aria-label="Workloads">
        {rows}
      </ul>
      {error !== null && <p className="error-text">{`Could not plan the restart: ${error.message}`}</p>}
      {restarts.hasSelection && <RestartForecast {...props} />}
      <Consequences consequences={consequences.filter(({ severity }) => severity !== 'info')} />
      {steps.length > 0 && (
        <details className={styles.request} open={steps.some(hasSurprise)}>
          <summary>Restart details</summary>
          <div className="stack gap-3">
            <Consequences consequences={consequences.filter(({ severity }) => severity === 'info')} />
            {steps.map(step => (
              <StepDetail key={step.index} step={step} linkOptions={links} isSidePane />
            ))}
          </div>
        </details>
      )}
    </Section>
  )
}

function describeProblem({ problem }: PlanStep): string | undefined {
  if (problem === undefined) return undefined
  const text = formatErrorWithCauses(problem)
  const [denial] = findDenials(text)
  if (denial === undefined || denial.attribution.failure || denial.attribution.phase === 'authorization')
    return explainForbidden(text)
  return `Restart denied: ${summarizeDenial(denial, text).message}`
}

/** Whether the dry run failed, or shows more than the annotation that a restart sets. */
function hasSurprise({ problem, warnings, changes }: PlanStep): boolean {
  return (
    problem !== undefined ||
    warnings.length > 0 ||
    changes.some(({ cause }) => cause.by === 'admission' || cause.by === 'unknown')
  )
}

/** The verdict with the restarts, and the problems that they add. */
function RestartForecast({
  restarts,
  impact: before,
  links: { context, onNavigate },
}: RestartOfferProps): ReactNode {
  const { impact, error } = restarts.forecast
  const { tone, text } = error === null ? getPlanVerdict(impact) : failedVerdict
  const breaks = impact?.breaks.filter(
    ({ id, when }) => !before?.breaks.some(old => old.id === id && old.when === when),
  )
  const notes = impact?.notes.filter(({ title }) => !before?.notes.some(old => old.title === title))
  return (
    <div className="small" onClickCapture={event => (event.target as Element).closest('a') && onNavigate?.()}>
      <p className="tight-row" role="status">
        <StatusIcon tone={tone} />
        {`With the restart: ${text}`}
      </p>
      <RowList
        label="Effects of the restart"
        rows={[...renderBreaks(breaks ?? [], { context }), ...renderNotes(notes ?? [], context)]}
      />
    </div>
  )
}
