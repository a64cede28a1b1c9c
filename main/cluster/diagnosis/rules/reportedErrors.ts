/** Looks for a rejected request in all conditions and Warning events of an object that has a problem. */

import { eventKind, type GraphResource, toLinkedObject } from '#main/cluster/model/index.ts'
import { findDenials } from '#shared/admission/trace/denials.ts'
import { kinds } from '#shared/kinds/index.ts'
import { explainBlockedRequest, type FailedRequest, findObject } from './blockedRequests.ts'
import { createExplanation, type Explanation, minuteMs, type RuleContext, toLink } from './causes.ts'
import { explainNamedPod } from './namedPods.ts'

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
  return (
    explainReportedErrors(messages, request, context) ??
    explainNamedPod(resource, detail, context) ?? {
      ...status,
      cause: { ...status.cause, detail: messages[0] ?? '' },
    }
  )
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
