import type { Trace, Verdict } from '#shared/apiserver/request/types.ts'
import { findPossibleDenial } from './possibleDenial.ts'

/**
 * Returns the object's kind if Gatehouse does not implement its validation rules and no dry run checked them.
 * Otherwise returns null.
 */
export function findUnmodeledKind({ steps }: Pick<Trace, 'steps'>): string | null {
  return steps.find(step => step.isUnmodeled === true && step.certainty !== 'observed')?.kind ?? null
}

export type PodOutcome = 'allowed' | 'denied' | 'mayBeDenied' | 'unknown'

/** `mayBeDenied`: a step denies the Pod unless an earlier webhook changes it. */
export function getPodOutcome(pods: Trace): PodOutcome {
  if (pods.verdict === 'allowed' || pods.verdict === 'denied') return pods.verdict
  return findPossibleDenial(pods) === null && pods.status === null ? 'unknown' : 'mayBeDenied'
}

/** The result for a workload and its Pods in one sentence. */
export function formatPodHeadline(kind: string, workload: Verdict, pods: Trace): string {
  const isAllowed = workload === 'allowed'
  switch (getPodOutcome(pods)) {
    case 'allowed':
      return isAllowed
        ? `The ${kind} and its Pods are allowed`
        : `The result for the ${kind} is unknown, but its Pods are allowed`
    case 'denied':
      return isAllowed
        ? `The ${kind} is allowed, but its Pods are denied`
        : `The result for the ${kind} is unknown, and its Pods are denied`
    case 'mayBeDenied':
      return isAllowed
        ? `The ${kind} is allowed, but its Pods may be denied`
        : `The result for the ${kind} is unknown, and its Pods may be denied`
    case 'unknown':
      return isAllowed
        ? `The ${kind} is allowed, but the result for its Pods is unknown`
        : `The result for the ${kind} and its Pods is unknown`
  }
}

/** The API server's message for a denied Pod, or what its result depends on. Empty if the Pod is allowed. */
export function describePodCause(pods: Trace): string {
  if (pods.verdict === 'allowed') return ''
  if (pods.status !== null) return pods.status.message
  const reached = pods.steps.filter(step => step.isNotReached !== true)
  const denials = reached.filter(step => step.outcome === 'denied')
  const denial = denials.find(step => step.certainty !== 'unknown') ?? denials[0]
  const message = denial?.status?.message ?? denial?.reason
  const possibleDenial = findPossibleDenial(pods)
  if (possibleDenial !== null)
    return `Unless ${possibleDenial.mutators.join(' or ')} changes the Pod: ${message}`
  if (message !== undefined) return message
  const unresolved = reached.filter(({ outcome }) => outcome === 'called' || outcome === 'unknown')
  const names = [
    ...new Set(
      unresolved.flatMap(
        step => step.webhook ?? (step.phase === 'schema' && step.name !== '' ? step.name : []),
      ),
    ),
  ]
  if (names.length > 0) return `Depends on ${names.join(', ')}.`
  return pods.gaps[0]?.message ?? unresolved[0]?.reason ?? ''
}

export const podResults: Readonly<Record<PodOutcome, { readonly label: string; readonly sentence: string }>> =
  {
    allowed: { label: 'Pods allowed', sentence: 'New Pods will be allowed.' },
    denied: { label: 'Pods denied', sentence: 'New Pods will be denied.' },
    mayBeDenied: { label: 'Pods may be denied', sentence: 'New Pods may be denied.' },
    unknown: { label: 'Pods unknown', sentence: 'The admission result for new Pods is unknown.' },
  }
