import { Fragment } from 'react'
import { StatusIcon } from '#renderer/components/ui/index.ts'
import { formatOriginType, getStepCause } from '#shared/admission/trace/children.ts'
import type { TraceStep } from '#shared/apiserver/request/types.ts'
import { formatGaps } from '../gaps.ts'
import { StepName } from './StepName.tsx'
import { isPolicyOrWebhook, oneLineReason } from './steps.ts'
import type { StepLinks } from './stepTarget.ts'
import type { RequestState } from './useRequest.ts'
import styles from './VerdictBanner.module.css'
import { formatDryRunResult, type Verdict } from './verdict.ts'

interface VerdictBannerProps {
  readonly verdict: Verdict
  readonly request: RequestState
  readonly links: StepLinks
}

const maxNames = 3
const timeFormat = new Intl.DateTimeFormat('en-GB', { timeStyle: 'medium' })

/** The verdict, its cause, and anything that makes it less certain. */
export function VerdictBanner({ verdict, request, links }: VerdictBannerProps) {
  const { cause, dependencies, source } = verdict
  const caveats = getCaveats(request, verdict)
  const tone = verdict.tone === 'good' && caveats.length > 0 ? 'unknown' : verdict.tone
  const isNeutral = request.isKindOnly && tone === 'unknown' && source.gaps.length === 0
  const { result, predicted, error } = request.dryRun
  const assumption = request.state.traced?.request.assumeWebhooks ?? 'unknown'
  const message = source.status?.message ?? source.warnings[0]
  const names = dependencies.slice(0, maxNames).map((step, index) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: the list has no state
    <Fragment key={index}>
      {index > 0 && ', '}
      <StepName step={step} links={links} />
    </Fragment>
  ))
  const moreText = dependencies.length > maxNames ? ` and ${dependencies.length - maxNames} more` : ''
  return (
    <div className={styles.verdict} data-tone={isNeutral ? null : tone} role="status" aria-label="Verdict">
      <h2 className="row view-title">
        {!isNeutral && <StatusIcon tone={tone} />}
        {verdict.headline}
      </h2>
      {cause !== undefined && <Cause step={cause} links={links} />}
      {cause === undefined && message !== undefined && <p className={styles.cause}>{message}</p>}
      {names.length > 0 && (
        <p className="note-text">
          {cause?.outcome === 'denied' ? 'The object may first be changed by ' : 'Depends on '}
          {names}
          {moreText}.
        </p>
      )}
      {verdict.podCause !== undefined && <Cause step={verdict.podCause} links={links} isPodCause />}
      {result === null && assumption !== 'unknown' && (
        <p className="note-text">{`Assumes that webhooks ${assumption} the request.`}</p>
      )}
      {result !== null && <p className="note-text">{formatDryRunResult(result, predicted?.trace.verdict)}</p>}
      {error !== null && <p>Could not run the dry run: {error.message}</p>}
      {caveats.map(caveat => (
        <p key={caveat} className={styles.cause}>
          {caveat}
        </p>
      ))}
    </div>
  )
}

interface CauseProps {
  readonly step: TraceStep
  readonly links: StepLinks
  readonly isPodCause?: boolean
}

function Cause({ step: outer, links, isPodCause = false }: CauseProps) {
  const step = getStepCause(outer)
  const nativePrefix = isPolicyOrWebhook(step) && (step.webhook === undefined ? 'Policy ' : 'Webhook ')
  const type = step.origin === undefined ? nativePrefix : `${formatOriginType(step.origin)} `
  return (
    <p className={styles.cause}>
      {isPodCause ? 'Pods are denied by ' : type}
      <StepName step={step} links={links} />: {oneLineReason(step)}
    </p>
  )
}

function getCaveats({ state, dryRun, trace }: RequestState, { source }: Verdict): readonly string[] {
  const { staleSince, dependencies = [] } = state.traced?.trace ?? {}
  const gaps = formatGaps(source.gaps)
  const isPodPredicted =
    dryRun.result !== null && source !== trace && source.steps.every(step => step.certainty !== 'observed')
  return [
    gaps.length > 0 && `Could not load: ${gaps.join('; ')}`,
    staleSince !== undefined && `Connection lost. Showing data from ${timeFormat.format(staleSince)}.`,
    (dependencies.length > 0 || state.view?.state === 'reading') && 'Loading…',
    state.error !== null && `${state.error.message} The trace may be outdated.`,
    dryRun.isStale && `The dry run from ${timeFormat.format(dryRun.startedAt)} is outdated. Run it again.`,
    isPodPredicted && 'The result for the Pods is a prediction.',
  ].filter(caveat => caveat !== false)
}
