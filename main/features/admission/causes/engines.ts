/** Resolves denials from Kyverno and Gatekeeper policies. */

import type { Sources } from '#main/cluster/live/index.ts'
import { readEngines } from '#shared/admission/engines/engine.ts'
import type { EngineState } from '#shared/admission/engines/model.ts'
import { findGeneratedOrigin, hasGeneratedPrefix, toPolicyOrigin } from '#shared/admission/engines/origins.ts'
import { findFailedExpression } from '#shared/admission/engines/ruleMatch.ts'
import { formatOriginTitle, formatOriginType, toPolicySelection } from '#shared/admission/trace/children.ts'
import type { Denial } from '#shared/admission/trace/denials.ts'
import { findMentions } from '#shared/admission/trace/mentions.ts'
import type { PolicyOrigin } from '#shared/apiserver/request/types.ts'
import type { CauseTarget, DenialCause } from '#shared/ipc/index.ts'
import type { ObjectListState } from '#shared/kube/index.ts'
import { getShortMessage, joinDetails, toLookupResult } from './lookup.ts'

/** Returns the Kyverno and Gatekeeper policies, and the object lists that they were read from. */
function readEngineState(sources: Sources): {
  readonly state: EngineState
  readonly lists: readonly ObjectListState[]
} {
  const lists: ObjectListState[] = []
  const state = readEngines({
    servedApis: sources.servedApis,
    objects: ({ group, kind }) => {
      // Skip engine settings and exceptions, which are not needed to find a rule.
      if (!/(kyverno\.io|gatekeeper\.sh)$/.test(group) || kind === 'PolicyException')
        return { state: 'notServed' }
      const list = sources.readKind(group, kind)
      lists.push(list)
      return list
    },
  })
  return { state, lists }
}

function toTarget(origin: PolicyOrigin, denial: Denial, note = ''): CauseTarget {
  const template = origin.constraint === undefined ? '' : `Template ${origin.name}`
  const { kind, name } = origin.constraint ?? origin
  const kyvernoGroup = /^(Cluster)?Policy$/.test(kind) ? 'kyverno.io' : 'policies.kyverno.io'
  const group =
    origin.engine === 'kyverno' ? kyvernoGroup : `${template ? 'constraints' : 'templates'}.gatekeeper.sh`
  return {
    type: 'policy',
    object: { kind, group, namespace: origin.namespace, name, ref: null },
    title: `${formatOriginType(origin)} ${formatOriginTitle(origin)}`,
    detail: joinDetails(denial.isWarning ? 'Warning' : '', template, note, getShortMessage(denial)),
    selection: toPolicySelection(origin),
  }
}

function findMentionedRules(denial: Denial, text: string, sources: Sources): DenialCause {
  const { state, lists } = readEngineState(sources)
  const rules = state.policies.flatMap(policy =>
    policy.checks.map(check => ({ policy, check, origin: toPolicyOrigin(policy, check) })),
  )
  // Policies in different namespaces can have the same name.
  const mentions = findMentions(text, rules).filter(
    ({ rule: { origin } }) =>
      origin.namespace === '' || denial.namespace === '' || origin.namespace === denial.namespace,
  )
  const targets = [...Map.groupBy(mentions, ({ rule }) => rule)].map(([{ policy, check }, ruleMentions]) => {
    const message = ruleMentions[0]?.message ?? ''
    const field = findFailedExpression(policy, check.rule, message)
    return toTarget(toPolicyOrigin(policy, check, field), { ...denial, message })
  })
  const result = toLookupResult(`Policy or constraint ${denial.attribution.name}`, lists, targets)
  const isAmbiguous = new Set(mentions.map(({ start }) => start)).size < mentions.length
  return result.state === 'found' && !isAmbiguous ? { ...result, note: '' } : result
}

/** Returns null unless a Kyverno or Gatekeeper webhook denied the request with a known rule. */
export function findEngineDenialCause(denial: Denial, sources: Sources): DenialCause | null {
  const { webhook = '' } = denial.attribution
  if (!/kyverno|\.gatekeeper\.sh$/.test(webhook) || !denial.compactPhrase.endsWith('deniedtherequest'))
    return null
  const namespace = /^resource \w+\/([a-z\d-]+)\//.exec(denial.message)?.[1] ?? denial.namespace
  const attribution = { ...denial.attribution, name: `behind ${webhook}` }
  const cause = findMentionedRules({ ...denial, attribution, namespace }, denial.message, sources)
  return cause.state === 'found' || cause.state === 'loading' ? cause : null
}

export function findEngineWarningCause(denial: Denial, sources: Sources): DenialCause {
  return findMentionedRules(denial, `${denial.compactPhrase} ${denial.message}`, sources)
}

/**
 * Traces a denial by a generated native policy back to its Kyverno or Gatekeeper source. Returns null for
 * other policies.
 */
export function findGeneratedPolicyCause(denial: Denial, sources: Sources): DenialCause | null {
  const { kind, name } = denial.attribution
  if (!hasGeneratedPrefix(name)) return null
  const { state, lists } = readEngineState(sources)
  if (lists.some(list => list.state === 'loading')) return toLookupResult(name, lists, [])
  const origin = findGeneratedOrigin(state, denial.attribution)
  const policy = state.policies.find(({ generated }) => generated?.name === name)
  const [rule] = policy?.rules ?? []
  if (origin === null || policy === undefined || rule === undefined) return null
  const field = findFailedExpression(policy, rule, denial.message)
  return toLookupResult(name, lists, [toTarget({ ...origin, field }, denial, `Generated ${kind} ${name}`)])
}
