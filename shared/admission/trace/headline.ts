import type { PodDryRun, Trace, Verdict } from '#shared/apiserver/request/types.ts'
import { explainForbidden } from '#shared/rbac/forbidden.ts'
import { findPossibleDenial } from './possibleDenial.ts'

/**
 * Returns the object's kind if Gatehouse does not implement its validation rules and no dry run checked them.
 * Otherwise returns null.
 */
export function findUnmodeledKind({ steps }: Pick<Trace, 'steps'>): string | null {
  return steps.find(step => step.isUnmodeled === true && step.certainty !== 'observed')?.kind ?? null
}

type PodOutcome = 'allowed' | 'denied' | 'mayBeDenied' | 'allowedForUser' | 'deniedForUser' | 'unknown'

/** `mayBeDenied`: a step denies the Pod unless an earlier webhook changes it. */
function getPodOutcome(podTrace: Trace): PodOutcome {
  if (podTrace.verdict === 'denied' && podTrace.podDryRun?.status) return 'deniedForUser'
  if (podTrace.verdict === 'allowed' || podTrace.verdict === 'denied') return podTrace.verdict
  if (podTrace.podDryRun?.status === null) return 'allowedForUser'
  return findPossibleDenial(podTrace) === null && podTrace.status === null ? 'unknown' : 'mayBeDenied'
}

/** The result for a workload and its Pods in one sentence. */
export function formatPodHeadline(kind: string, workloadVerdict: Verdict, podTrace: Trace): string {
  const isAllowed = workloadVerdict === 'allowed'
  switch (getPodOutcome(podTrace)) {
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
    case 'allowedForUser':
      return isAllowed
        ? `The ${kind} is allowed, and its Pod is allowed for ${podTrace.podDryRun?.sender}`
        : `The result for the ${kind} is unknown, and its Pod is allowed for ${podTrace.podDryRun?.sender}`
    case 'deniedForUser':
      return isAllowed
        ? `The ${kind} is allowed, but its Pod is denied for ${podTrace.podDryRun?.sender}`
        : `The result for the ${kind} is unknown, and its Pod is denied for ${podTrace.podDryRun?.sender}`
    case 'unknown':
      return isAllowed
        ? `The ${kind} is allowed, but the result for its Pods is unknown`
        : `The result for the ${kind} and its Pods is unknown`
  }
}

/** The API server's message for a denied Pod, or what its result depends on. Empty if the Pod is allowed. */
export function explainPodOutcome(podTrace: Trace): string {
  if (podTrace.verdict === 'allowed') return ''
  if (podTrace.status !== null) return podTrace.status.message
  if (podTrace.podDryRun !== undefined) return describePodDryRun(podTrace.podDryRun)
  const reachedSteps = podTrace.steps.filter(step => step.isNotReached !== true)
  const denials = reachedSteps.filter(step => step.outcome === 'denied')
  const denial = denials.find(step => step.certainty !== 'unknown') ?? denials[0]
  const message = denial?.status?.message ?? denial?.reason
  const possibleDenial = findPossibleDenial(podTrace)
  if (possibleDenial !== null)
    return `Unless ${possibleDenial.mutators.join(' or ')} changes the Pod: ${message}`
  if (message !== undefined) return message
  const unresolvedSteps = reachedSteps.filter(({ outcome }) => outcome === 'called' || outcome === 'unknown')
  const names = [
    ...new Set(
      unresolvedSteps.flatMap(
        step => step.webhook ?? (step.phase === 'schema' && step.name !== '' ? step.name : []),
      ),
    ),
  ]
  if (names.length > 0) return `Depends on ${names.join(', ')}.`
  return explainForbidden(podTrace.gaps[0]?.message ?? unresolvedSteps[0]?.reason ?? '')
}

/** The response to the dry run of a Pod, and who sent it. */
export function describePodDryRun({ sender, controller, status }: PodDryRun): string {
  const result = status === null ? 'allowed' : `denied (${status.code})`
  const name = controller.slice(controller.lastIndexOf(':') + 1)
  return `Dry run of the Pod, sent as ${sender}: ${result}. The ${name} creates the real Pods, and admission can treat it differently.`
}
