/** Explains why an object is still terminating. */

import {
  byId,
  type GraphResource,
  internKind,
  podKind,
  refOf,
  type Symptom,
  toLinkedObject,
} from '#main/cluster/model/index.ts'
import { explainBlockedRequest } from './blockedRequests.ts'
import { createExplanation, type Explanation, minuteMs, type RuleContext } from './causes.ts'
import { explainNodeFailure } from './podCauses.ts'

/** A deletion is reported after `slowDeletionMs`, and counts as stuck after `stuckDeletionMs`. */
const slowDeletionMs = 15_000
const stuckDeletionMs = 5 * minuteMs

export function explainStuckDeletion(
  resource: GraphResource,
  symptom: Symptom,
  context: RuleContext,
): Explanation | null {
  const { detail: finalizers, message, since } = symptom
  const label = `${resource.kind.kind} ${resource.name}`
  const waitedMs = context.now - since
  const isNamespace = resource.kind.key === '/Namespace'
  const request = {
    object: toLinkedObject(resource),
    description: `the deletion of ${label}`,
    message,
    since,
  }
  const blocker = explainBlockedRequest(request, context)
  if (blocker !== null || waitedMs < slowDeletionMs) return blocker
  let rootCause: Explanation | null = null
  if (resource.kind === podKind) rootCause = explainNodeFailure(resource, context)
  else if (isNamespace) rootCause = explainRemainingContent(resource, symptom, context)
  if (rootCause !== null) return rootCause
  // A namespace always has a finalizer, and deleting its content takes a while.
  if ((isNamespace ? message : finalizers) === '' && waitedMs < stuckDeletionMs) return null
  const waitsForFinalizer = finalizers !== '' && !isNamespace
  // Key the cache by owner, so that replicas share one admission trace.
  const ownerId = resource.owners[0]?.uid || resource.id
  const cacheKey = JSON.stringify([resource.kind.key, ownerId, resource.labels, finalizers])
  const trace = waitsForFinalizer
    ? context.evidence.trace(cacheKey, { type: 'finalizer', ref: refOf(resource) })
    : undefined
  const description = `the removal of finalizer ${finalizers}`
  return (
    explainBlockedRequest({ ...request, description, message: trace?.denial ?? '' }, context) ?? {
      ...createExplanation('finalizer', resource, {
        title: waitsForFinalizer
          ? `Deletion of ${label} waits for finalizer ${finalizers}`
          : `${label} is stuck terminating`,
        detail:
          message || (waitsForFinalizer ? 'Check the controller that is responsible for the finalizer.' : ''),
        state: waitedMs < stuckDeletionMs ? 'progressing' : 'degraded',
        since,
      }),
      effect: 'stuck',
      errorKeys: trace?.matches.map(({ webhook }) => `webhook|${webhook}`) ?? [],
    }
  )
}

/** Explains why the first remaining object in the namespace is still terminating. */
function explainRemainingContent(
  namespace: GraphResource,
  { remainingMessage }: Symptom,
  { model, candidates, explain }: RuleContext,
): Explanation | null {
  const { resources } = model.sources.servedApis
  const kinds = resources
    .filter(({ resource, group }) => remainingMessage?.includes(` ${resource}.${group} has `))
    .map(internKind)
  for (const kind of kinds) model.require(kind, namespace.name)
  const [first] = [...candidates]
    .filter(
      resource =>
        resource.namespace === namespace.name &&
        resource.symptom?.type === 'deleting' &&
        kinds.includes(resource.kind),
    )
    .sort(byId)
  return first === undefined ? null : explain(first)
}
