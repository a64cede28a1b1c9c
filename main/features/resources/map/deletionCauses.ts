/** Explains why an object is still terminating. */
import { explainBlockedRequest } from './blockedRequests.ts'
import { type Explanation, explanation, minuteMs, type RuleContext } from './causes.ts'
import { byId, type Fact, kindFor, linkedObject, podKind, refOf } from './facts.ts'
import { nodeCause } from './podCauses.ts'
import type { Symptom } from './symptoms.ts'

/** A deletion is reported after `slowDeletionMs`, and counts as stuck after `stuckDeletionMs`. */
const slowDeletionMs = 15_000
const stuckDeletionMs = 5 * minuteMs

export function deletionCause(fact: Fact, symptom: Symptom, context: RuleContext): Explanation | null {
  const { subject: finalizers, message, since } = symptom
  const name = `${fact.kind.kind} ${fact.name}`
  const waitedMs = context.now - since
  const isNamespace = fact.kind.key === '/Namespace'
  const request = { object: linkedObject(fact), action: `the deletion of ${name}`, message, since }
  const reported = explainBlockedRequest(request, context)
  if (reported !== null || waitedMs < slowDeletionMs) return reported
  const inherited =
    fact.kind === podKind
      ? nodeCause(fact, context)
      : isNamespace
        ? contentCause(fact, symptom, context)
        : null
  if (inherited !== null) return inherited
  // A namespace always has a finalizer, and deleting its content takes a while.
  if ((isNamespace ? message : finalizers) === '' && waitedMs < stuckDeletionMs) return null
  const isWaiting = finalizers !== '' && !isNamespace
  // Key the cache by owner, so that replicas share one admission trace.
  const key = JSON.stringify([fact.kind.key, fact.owners[0]?.uid || fact.id, fact.labels, finalizers])
  const trace = isWaiting
    ? context.reader.evidence.trace(key, { type: 'finalizer', ref: refOf(fact) })
    : undefined
  const action = `the removal of finalizer ${finalizers}`
  return (
    explainBlockedRequest({ ...request, action, message: trace?.denial ?? '' }, context) ?? {
      ...explanation('finalizer', fact, {
        title: isWaiting
          ? `Deletion of ${name} waits for finalizer ${finalizers}`
          : `${name} is stuck terminating`,
        detail: message || (isWaiting ? 'Check the controller that is responsible for the finalizer.' : ''),
        state: waitedMs < stuckDeletionMs ? 'progressing' : 'degraded',
        since,
      }),
      effect: 'stuck',
      errorKeys: trace?.matches.map(({ webhook }) => `webhook|${webhook}`) ?? [],
    }
  )
}

/** Explains why the first remaining object in the namespace is still terminating. */
function contentCause(
  namespace: Fact,
  { remaining }: Symptom,
  { reader, explain }: RuleContext,
): Explanation | null {
  const { resources } = reader.api.discovery.get()
  const kinds = resources
    .filter(({ resource, group }) => remaining?.includes(` ${resource}.${group} has `))
    .map(kindFor)
  for (const kind of kinds) reader.loader.require(kind, namespace.name)
  const [first] = [...reader.graph.suspects]
    .filter(
      fact =>
        fact.namespace === namespace.name && fact.symptom?.type === 'deleting' && kinds.includes(fact.kind),
    )
    .sort(byId)
  return first === undefined ? null : explain(first)
}
