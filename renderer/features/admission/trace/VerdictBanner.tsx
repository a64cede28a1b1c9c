import { Fragment } from 'react'
import { showRollout } from '#renderer/components/panels/rollout.ts'
import { useIsAdmissionHidden } from '#renderer/components/problems/forbiddenKinds.ts'
import { Button, StatusIcon } from '#renderer/components/ui/index.ts'
import { CaveatChip } from '#renderer/components/view/CaveatChip.tsx'
import { formatOriginType, getStepCause } from '#shared/admission/trace/children.ts'
import { describePodDryRun } from '#shared/admission/trace/headline.ts'
import type { Trace, TraceStep } from '#shared/apiserver/request/types.ts'
import { toTraceSubject } from '../rollout/traceSubject.ts'
import { formatWebhookCalls } from './dryRunSummary.ts'
import { StepName } from './StepName.tsx'
import { isPolicyOrWebhook, oneLineReason } from './steps.ts'
import type { StepUrlOptions } from './stepTarget.ts'
import { getTraceCaveats } from './TraceNotes.tsx'
import { TraceReportButton } from './TraceReportButton.tsx'
import type { RequestState } from './useTraceRequest.ts'
import styles from './VerdictBanner.module.css'
import { formatDryRunResult, type Verdict } from './verdict.ts'

interface VerdictBannerProps {
  readonly verdict: Verdict
  readonly request: RequestState
  readonly links: StepUrlOptions
  /** Names the object of the dry run, if the page is about another one. */
  readonly dryRunLabel?: string | undefined
}

const maxDependencies = 3
const timeFormat = new Intl.DateTimeFormat('en-GB', { timeStyle: 'medium' })

/** The verdict, its cause, and anything that makes it less certain. */
export function VerdictBanner({ verdict, request, links, dryRunLabel }: VerdictBannerProps) {
  const { cause, dependencies, source: sourceTrace } = verdict
  const caveats = getCaveats(request, sourceTrace)
  const isUncertain = caveats.length + sourceTrace.gaps.length > 0
  const tone = verdict.tone === 'good' && isUncertain ? 'unknown' : verdict.tone
  const isAdmissionHidden = useIsAdmissionHidden(links.context)
  const podDryRun = request.trace?.pods?.podDryRun
  const isNeutral = request.isKindOnly && tone === 'unknown' && sourceTrace.gaps.length === 0
  const { result, predicted, error } = request.dryRun
  const assumption = request.state.lastTrace?.request.assumeWebhooks ?? 'unknown'
  const message = sourceTrace.status?.message ?? sourceTrace.warnings[0]
  const dependencyNames = dependencies.slice(0, maxDependencies).map((step, index) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: the list has no state
    <Fragment key={index}>
      {index > 0 && ', '}
      <StepName step={step} links={links} />
    </Fragment>
  ))
  const subject = cause && request.trace ? toTraceSubject(request.trace, cause, links.namespace) : undefined
  const addException = () => showRollout({ type: 'exempt', context: links.context, subject })
  const moreText =
    dependencies.length > maxDependencies ? ` and ${dependencies.length - maxDependencies} more` : ''
  return (
    <div className={styles.verdict} data-tone={isNeutral ? null : tone} role="status" aria-label="Verdict">
      <h2 className="row view-title">
        {!isNeutral && <StatusIcon tone={tone} />}
        {verdict.headline}
      </h2>
      {cause !== undefined && <Cause step={cause} links={links} />}
      {cause === undefined && message !== undefined && <p className={styles.cause}>{message}</p>}
      {dependencyNames.length > 0 && (
        <p className="note-text">
          {cause?.outcome === 'denied' ? 'The object may first be changed by ' : 'Depends on '}
          {dependencyNames}
          {moreText}.
        </p>
      )}
      {verdict.podCause !== undefined && <Cause step={verdict.podCause} links={links} isPodCause />}
      {result === null && assumption !== 'unknown' && (
        <p className="note-text">{`Assumes that webhooks ${assumption} the request.`}</p>
      )}
      {result !== null && (
        <p className="note-text">{formatDryRunResult(result, predicted?.trace.verdict, dryRunLabel)}</p>
      )}
      {result === null && isAdmissionHidden && !request.isKindOnly && (
        <p className="note-text">
          You cannot read all policies and webhooks. Run a dry run to see the API server’s response.
        </p>
      )}
      {podDryRun && <p className="note-text">{describePodDryRun(podDryRun)}</p>}
      {result?.webhookCalls?.check === 'same' && (
        <p className="note-text">{formatWebhookCalls(result.webhookCalls)}</p>
      )}
      {error !== null && <p>Could not run the dry run: {error.message}</p>}
      {caveats.map(caveat => (
        <p key={caveat} className={styles.cause}>
          {caveat}
        </p>
      ))}
      <div className="wrapping-row">
        {isAdmissionHidden ? (
          <TraceReportButton context={links.context} request={request} trace={sourceTrace} />
        ) : (
          subject && <Button onPress={addException}>Add exception…</Button>
        )}
        <CaveatChip caveats={getTraceCaveats(request.trace ?? sourceTrace)} />
      </div>
    </div>
  )
}

interface CauseProps {
  readonly step: TraceStep
  readonly links: StepUrlOptions
  readonly isPodCause?: boolean
}

function Cause({ step: parentStep, links, isPodCause = false }: CauseProps) {
  const step = getStepCause(parentStep)
  const nativePrefix = isPolicyOrWebhook(step) && (step.webhook === undefined ? 'Policy ' : 'Webhook ')
  const prefix = step.origin === undefined ? nativePrefix : `${formatOriginType(step.origin)} `
  return (
    <p className={styles.cause}>
      {isPodCause ? 'Pods are denied by ' : prefix}
      <StepName step={step} links={links} />: {oneLineReason(step)}
    </p>
  )
}

function getCaveats({ state, dryRun, trace }: RequestState, sourceTrace: Trace): readonly string[] {
  const { staleSince, dependencies: pendingLookups = [] } = state.lastTrace?.trace ?? {}
  const isPodPredicted =
    dryRun.result !== null &&
    sourceTrace !== trace &&
    sourceTrace.podDryRun === undefined &&
    sourceTrace.steps.every(step => step.certainty !== 'observed' || step.isDirectCall)
  const calls = dryRun.result?.webhookCalls
  return [
    staleSince !== undefined && `Connection lost. Showing data from ${timeFormat.format(staleSince)}.`,
    (pendingLookups.length > 0 || state.view?.state === 'loading') && 'Loading…',
    state.error !== null && `${state.error.message} The trace may be outdated.`,
    dryRun.isStale && `The dry run from ${timeFormat.format(dryRun.startedAt)} is outdated. Run it again.`,
    isPodPredicted && 'The result for the Pods is a prediction.',
    calls !== undefined && calls.check !== 'same' && formatWebhookCalls(calls),
    ...(calls?.skipped ?? []).map(
      ({ name, reason }) => `The changes of ${name} are unknown, so later changes are uncertain. ${reason}`,
    ),
  ].filter(caveat => caveat !== false)
}
