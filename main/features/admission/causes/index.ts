/** Maps error text to the policy, webhook, quota or other object that caused it. */

import type { Sources } from '#main/cluster/live/index.ts'
import { engineRuleKind } from '#shared/admission/trace/attribution.ts'
import { type Denial, findDenials } from '#shared/admission/trace/denials.ts'
import type { DenialCause } from '#shared/ipc/index.ts'
import { limitRangeCause, pluginCause, podSecurityCause, quotaCause, rbacCause } from './builtIn.ts'
import { policyCause, webhookCause } from './dynamic.ts'
import { engineDenialCause, engineWarningCause, generatedPolicyCause } from './engines.ts'
import { failureCause, type RevisionReader } from './failures.ts'

export type { RevisionReader }

/** Parses the text once, and returns the function that looks up its causes in a context. */
export function createCauseReader(
  text: string,
  namespace: string,
): (sources: Sources, releases: RevisionReader) => readonly DenialCause[] {
  const denials = findDenials(text).map(denial => ({ ...denial, namespace: denial.namespace || namespace }))
  return (sources, releases) =>
    denials.map(denial => failureCause(denial, sources, releases) ?? findCause(denial, sources))
}

function findCause(denial: Denial, sources: Sources): DenialCause {
  const { phase, kind, webhook } = denial.attribution
  if (webhook !== undefined) return engineDenialCause(denial, sources) ?? webhookCause(denial, sources)
  if (kind === engineRuleKind) return engineWarningCause(denial, sources)
  if (phase === 'validatingPolicy' || phase === 'mutatingPolicy')
    return generatedPolicyCause(denial, sources) ?? policyCause(denial, sources)
  if (phase === 'authorization') return rbacCause(denial)
  if (kind === 'ResourceQuota') return quotaCause(denial, sources)
  if (kind === 'LimitRanger') return limitRangeCause(denial, sources)
  return kind === 'PodSecurity' ? podSecurityCause(denial, sources) : pluginCause(denial)
}
