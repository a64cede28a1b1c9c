/** Maps error text to the policy, webhook, quota or other object that caused it. */

import type { Sources } from '#main/cluster/live/index.ts'
import { toUnescapedLine } from '#shared/admission/model/errorText.ts'
import { engineRuleKind, terminatingCrdKind } from '#shared/admission/trace/attribution.ts'
import type { Denial } from '#shared/admission/trace/denials.ts'
import { findPastedErrors } from '#shared/admission/trace/pastedErrors.ts'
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
import { findOtherCause } from './otherErrors.ts'
import { findPolicyCause, findWebhookCause } from './policiesAndWebhooks.ts'
import { findTerminatingCrd, findTerminatingNamespace } from './terminating.ts'

export type { HelmRevisionReader }

/** Parses the text once, and returns the function that looks up its causes in a context. */
export function createCauseReader(
  text: string,
  namespace: string,
): (sources: Sources, helmReleases: HelmRevisionReader) => readonly DenialCause[] {
  const denials = findPastedErrors(text).map(denial => ({
    ...denial,
    namespace: denial.namespace || namespace,
  }))
  const line = denials.length === 0 ? '' : toUnescapedLine(text)
  return (sources, helmReleases) =>
    denials.map(denial => {
      const { kind, failure } = denial.attribution
      const input = { text: line, namespace: denial.namespace, sources }
      if (failure?.type === 'other') return findOtherCause(input)
      if (kind === terminatingCrdKind) return findTerminatingCrd(input)
      if (kind === 'NamespaceLifecycle') return findTerminatingNamespace(input) ?? findPluginCause(denial)
      const cause = findFailureCause(denial, sources, helmReleases) ?? findCause(denial, sources)
      if (failure?.type !== 'helmFailed' || cause.state === 'found' || cause.state === 'loading') return cause
      // Helm records no release for an error that precedes the installation.
      const other = findOtherCause(input)
      return other.state === 'missing' ? cause : other
    })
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
