/** Maps error text to the policy, webhook, quota or other object that caused it. */

import type { Sources } from '#main/cluster/live/index.ts'
import { engineRuleKind } from '#shared/admission/trace/attribution.ts'
import { type Denial, findDenials } from '#shared/admission/trace/denials.ts'
import type { DenialCause } from '#shared/ipc/index.ts'
import {
  findLimitRangeCause,
  findPluginCause,
  findPodSecurityCause,
  findQuotaCause,
  findRbacCause,
} from './builtIn.ts'
import { findEngineDenialCause, findEngineWarningCause, findGeneratedPolicyCause } from './engines.ts'
import { findFailureCause, type HelmRevisionReader } from './failures.ts'
import { findPolicyCause, findWebhookCause } from './policiesAndWebhooks.ts'

export type { HelmRevisionReader }

/** Parses the text once, and returns the function that looks up its causes in a context. */
export function createCauseReader(
  text: string,
  namespace: string,
): (sources: Sources, helmReleases: HelmRevisionReader) => readonly DenialCause[] {
  const denials = findDenials(text).map(denial => ({
    ...denial,
    namespace: denial.namespace || namespace,
  }))
  return (sources, helmReleases) =>
    denials.map(denial => findFailureCause(denial, sources, helmReleases) ?? findCause(denial, sources))
}

function findCause(denial: Denial, sources: Sources): DenialCause {
  const { phase, kind, webhook } = denial.attribution
  if (webhook !== undefined)
    return findEngineDenialCause(denial, sources) ?? findWebhookCause(denial, sources)
  if (kind === engineRuleKind) return findEngineWarningCause(denial, sources)
  if (phase === 'validatingPolicy' || phase === 'mutatingPolicy')
    return findGeneratedPolicyCause(denial, sources) ?? findPolicyCause(denial, sources)
  if (phase === 'authorization') return findRbacCause(denial)
  if (kind === 'ResourceQuota') return findQuotaCause(denial, sources)
  if (kind === 'LimitRanger') return findLimitRangeCause(denial, sources)
  return kind === 'PodSecurity' ? findPodSecurityCause(denial, sources) : findPluginCause(denial)
}
