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
import { builtInFinalizers, findStoppedOperator } from './operators.ts'
import { explainNodeFailure } from './podCauses.ts'
import { explainReportedErrors, listReportedErrors } from './reportedErrors.ts'

/** A deletion is reported after `slowDeletionMs`, and counts as stuck after `stuckDeletionMs`. */
const slowDeletionMs = 15_000
const stuckDeletionMs = 5 * minuteMs
const crdKindKey = 'apiextensions.k8s.io/CustomResourceDefinition'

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
  else if (resource.kind.key === crdKindKey) rootCause = explainRemainingInstances(resource, context)
  const errors = resource.kind === podKind || isNamespace ? [] : listReportedErrors(resource, since, context)
  rootCause ??= explainReportedErrors(errors, request, context)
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
  const needsOperator =
    waitsForFinalizer && finalizers.split(', ').some(name => !builtInFinalizers.includes(name))
  const operator = needsOperator ? findStoppedOperator(resource.kind, context) : null
  const advice =
    resource.kind.key === crdKindKey
      ? 'The API server first deletes all objects of this CRD. Check their finalizers.'
      : 'Check the controller that is responsible for the finalizer.'
  const lines = operator === null ? [errors[0], advice] : [operator.detail, errors[0]]
  const description = `the removal of finalizer ${finalizers}`
  return (
    explainBlockedRequest({ ...request, description, message: trace?.denial ?? '' }, context) ?? {
      ...createExplanation('finalizer', resource, {
        title: waitsForFinalizer
          ? `Deletion of ${label} waits for finalizer ${finalizers}`
          : `${label} is stuck terminating`,
        detail: message || (waitsForFinalizer ? lines.filter(Boolean).join('\n') : ''),
        state: waitedMs < stuckDeletionMs ? 'progressing' : 'degraded',
        since,
      }),
      effect: 'stuck',
      ...(operator && { chain: [request.object, ...operator.workloads] }),
      errorKeys: trace?.matches.map(({ webhook }) => `webhook|${webhook}`) ?? [],
    }
  )
}

function explainRemainingInstances(crd: GraphResource, { model, explain }: RuleContext): Explanation | null {
  const info = model.sources.servedApis.resources.find(
    ({ resource, group }) => `${resource}.${group}` === crd.name,
  )
  const instances = info === undefined ? [] : model.list(internKind(info), '').resources
  const [first] = instances.filter(({ symptom }) => symptom?.type === 'deleting').sort(byId)
  return first === undefined ? null : explain(first)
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
