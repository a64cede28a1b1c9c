import { getCallIdentifiers } from '#shared/admission/health/health.ts'
import type { Counts, WebhookTest } from '#shared/admission/health/types.ts'
import { parseCallError, parseFailedWebhookName } from '#shared/admission/health/verdict.ts'
import { readWebhooks, type Webhook } from '#shared/admission/model/webhooks.ts'
import type { TraceStep } from '#shared/apiserver/request/types.ts'
import { appError } from '#shared/errors/index.ts'
import type { ObjectRef } from '#shared/kube/index.ts'
import { type DryRunResponse, dryRun } from '../trace/dryRun.ts'
import { hasUnknownMutation } from '../trace/mergeDryRun.ts'
import { requireTrace, runOnce, type TraceCall } from '../trace/runTrace.ts'
import { createObservation, ObservedCalls } from './calls.ts'
import { generateTestRequests } from './testRequests.ts'

const maxDryRuns = 4

type Result = Pick<WebhookTest, 'outcome' | 'message'>

const unknownResult = (message: string): Result => ({ outcome: 'unknown', message })

/** Sends dry runs until one reaches the webhook, and adds the result to the webhook's status. */
export async function testWebhook(
  traceCall: TraceCall,
  { ref, name }: { readonly ref: ObjectRef; readonly name: string },
): Promise<WebhookTest> {
  const { deps, api, signal } = traceCall
  const webhook = readWebhooks(await api.get(ref, signal)).find(candidate => candidate.name === name)
  if (webhook === undefined) throw appError('gone', `Webhook ${name} was not found.`)
  const { id, series } = getCallIdentifiers(webhook)
  const { calls, release } = ObservedCalls.acquire(api, deps.clock, () => undefined)
  let result: WebhookTest = unknownResult(
    'Could not build a request that this webhook matches. Write one in Trace and run a dry run.',
  )
  let dryRunCount = 0
  try {
    for await (const query of generateTestRequests(api, webhook, signal)) {
      const { state } = await runOnce(traceCall, query, { dryRun: true })
      if (state.state === 'invalid') continue
      const { trace, request } = requireTrace(state)
      const steps = trace.steps.filter(
        step =>
          step.webhook === name &&
          step.outcome !== 'notMatched' &&
          (step.outcome !== 'skipped' || step.isNotReached),
      )
      if (!steps.some(step => step.name === ref.name && step.phase.startsWith(webhook.phase))) continue
      if (dryRunCount === 0) await calls.metricsPoller.scrape()
      const response = await dryRun(api, request, null, signal)
      const testedAt = deps.clock.now()
      const observation = (await calls.metricsPoller.scrape()).get(series)
      const counts = observation?.source === 'metrics' ? observation.counts : {}
      result = {
        ...classifyResult(webhook, steps, response, counts, trace.steps),
        request: `${request.verb} ${request.kind.kind} ${[query.namespace, request.name].filter(Boolean).join('/')}`,
        durationMs: Math.round(response.durationMs),
      }
      const error = result.outcome === 'failed' ? result.message : undefined
      if (result.outcome !== 'unknown') calls.record(id, createObservation('test', testedAt, error))
      if (result.outcome !== 'unknown' || response.allowed || ++dryRunCount === maxDryRuns) break
    }
    return result
  } finally {
    release()
  }
}

function classifyResult(
  { name, failurePolicy, matchConditions, objectSelector, timeoutSeconds }: Webhook,
  steps: readonly TraceStep[],
  { allowed, message, durationMs }: DryRunResponse,
  { calls = 0, failed = 0 }: Counts,
  allSteps: readonly TraceStep[],
): Result {
  const ignoresFailures = failurePolicy.value === 'Ignore'
  const isNameAmbiguous = new Set(steps.map(step => `${step.phase}/${step.name}`)).size > 1
  if (isNameAmbiguous && (!allowed || failed > 0))
    return unknownResult(`Another webhook with the same name also matches the request. ${message}`)
  if (parseFailedWebhookName(message) === name) return { outcome: 'failed', message: parseCallError(message) }
  if (message.includes(`admission webhook "${name}" denied the request`))
    return { outcome: 'passed', message }
  if (failed > 0 && failed >= calls) {
    const hasTimedOut = durationMs >= timeoutSeconds.value * 1000
    const cause = hasTimedOut ? `, probably at its timeout of ${timeoutSeconds.value} s` : ''
    return { outcome: 'failed', message: `API server metrics show that the test call failed${cause}` }
  }
  if (!allowed) return unknownResult(`Another step rejected the request: ${message}`)
  // An earlier mutation can change the fields that selectors and match conditions read.
  const readsObject = matchConditions.length + objectSelector.requirements.length > 0
  const wasCertainlyCalled = steps.some(
    step =>
      step.outcome === 'called' &&
      !(readsObject && allSteps.slice(0, allSteps.indexOf(step)).some(hasUnknownMutation)),
  )
  if ((calls > 0 && failed === 0) || (wasCertainlyCalled && !ignoresFailures))
    return { outcome: 'passed', message: 'The webhook allowed the request.' }
  return unknownResult(
    ignoresFailures
      ? 'The request was allowed, but failurePolicy Ignore hides failed calls, and no metrics confirm the call.'
      : 'The request was allowed, but the webhook may not have been called.',
  )
}
