/** Looks for a rejected request in all conditions and Warning events of an object that has a problem. */

import {
  eventKind,
  type GraphResource,
  mayReportRejection,
  toLinkedObject,
} from '#main/cluster/model/index.ts'
import { findDenials } from '#shared/admission/trace/denials.ts'
import { describeKnownError } from '#shared/admission/trace/knownErrors.ts'
import { kinds } from '#shared/kinds/index.ts'
import { explainBlockedRequest, type FailedRequest, findObject } from './blockedRequests.ts'
import {
  createExplanation,
  type Explanation,
  minuteMs,
  type RuleContext,
  toLink,
  withReasons,
} from './causes.ts'
import { explainNamedPod } from './namedPods.ts'
import { describeClaimTemplateChange } from './volumeCauses.ts'

/** Controllers retry at least every 1,000 s, so an older event means that the failure has ended. */
const maxEventAgeMs = 20 * minuteMs
const maxEvents = 5

/** Conditions first, then the events since the problem began, newest first. */
export function listReportedErrors(
  resource: GraphResource,
  since: number,
  { model, now }: RuleContext,
): readonly string[] {
  model.require(eventKind, resource.namespace)
  const events = model.graph
    .warningsOf(resource)
    .flatMap(({ symptom }) => symptom ?? [])
    .filter(event => event.since >= Math.max(since, now - maxEventAgeMs))
    .sort((a, b) => b.since - a.since)
  return [...resource.conditionErrors, ...events.slice(0, maxEvents).map(({ message }) => message)]
}

export function explainReportedErrors(
  messages: readonly string[],
  request: Omit<FailedRequest, 'message'>,
  context: RuleContext,
): Explanation | null {
  for (const message of messages) {
    const explanation =
      explainBlockedRequest({ ...request, message }, context) ??
      explainForbiddenRequest({ ...request, message }, context)
    if (explanation !== null) return explanation
  }
  return null
}

/** Replaces a problem that only repeats a status with its cause, if a message names one. */
export function refineStatus(
  resource: GraphResource,
  status: Explanation | null,
  context: RuleContext,
): Explanation | null {
  if (status?.cause.code !== 'status') return status
  const { since, detail } = status.cause
  const messages = [...new Set([detail, ...listReportedErrors(resource, since, context)])].filter(Boolean)
  const request = {
    object: toLinkedObject(resource),
    description: `${resource.kind.kind} ${resource.name}`,
    since,
  }
  const reasons = messages.map(
    message => describeKnownError(message) || describeClaimTemplateChange(resource, message, context.model),
  )
  const index = Math.max(0, reasons.findIndex(Boolean))
  return (
    explainReportedErrors(messages, request, context) ??
    explainNamedPod(resource, detail, context) ??
    withReasons(
      { ...status, cause: { ...status.cause, detail: messages[index] ?? '' } },
      reasons[index] ?? '',
    )
  )
}

/**
 * Finds a rejected request that a Pod waits for, such as one of a scheduler, a network plugin or a readiness gate.
 * @param message the error that is known to hold up the Pod. Without it, all conditions and events count.
 */
export function explainPodErrors(
  pod: GraphResource,
  workload: GraphResource,
  context: RuleContext,
  message?: string,
): Explanation | null {
  const since = pod.symptom?.since ?? 0
  const messages = message === undefined ? listReportedErrors(pod, since, context) : [message]
  const request = {
    object: toLinkedObject(workload),
    description: `${workload.kind.kind} ${workload.name}`,
    since,
  }
  return explainReportedErrors(messages.filter(mayReportRejection), request, context)
}

function explainForbiddenRequest(
  { object, description, message, since }: FailedRequest,
  context: RuleContext,
): Explanation | null {
  const denial = findDenials(message).find(({ attribution }) => attribution.phase === 'authorization')
  const [, namespace, name, verb] =
    /^User"system:serviceaccount:([a-z\d-]+):([a-z\d.-]+)"cannot(.+)(?:resource|path)"$/.exec(
      denial?.compactPhrase ?? '',
    ) ?? []
  if (!denial || !namespace || !name) return null
  const account = findObject(kinds.serviceAccount, namespace, name, context)
  const advice = context.model.isMissing(toLink(context.model, account))
    ? 'The ServiceAccount was not found. Restore it and its role binding.'
    : 'Bind a role with this permission to the ServiceAccount.'
  const explanation = createExplanation('forbidden', account, {
    title: `A missing permission blocks ${description}`,
    detail: `ServiceAccount ${namespace}/${name} cannot ${verb} ${denial.message.split('"', 1)[0]}.\n${message}\n${advice}`,
    since,
  })
  return { ...explanation, chain: [object, account] }
}
