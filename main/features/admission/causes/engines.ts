/** Resolves denials from Kyverno and Gatekeeper policies. */

import type { Sources } from '#main/cluster/live/index.ts'
import { readEngines } from '#shared/admission/engines/engine.ts'
import type { EngineState } from '#shared/admission/engines/model.ts'
import { generatedOrigin, mayBeGenerated, originOf } from '#shared/admission/engines/origins.ts'
import { failedExpression } from '#shared/admission/engines/ruleMatch.ts'
import { originSelection, originTitle, originType } from '#shared/admission/trace/children.ts'
import type { Denial } from '#shared/admission/trace/denials.ts'
import { findMentions } from '#shared/admission/trace/mentions.ts'
import type { PolicyOrigin } from '#shared/apiserver/request/types.ts'
import type { CauseTarget, DenialCause } from '#shared/ipc/index.ts'
import type { Known } from '#shared/kube/index.ts'
import { joinDetails, lookupResult, shortMessage } from './lookup.ts'

/** The policies, and the lists that they came from. */
function readState(sources: Sources): { readonly state: EngineState; readonly lists: readonly Known[] } {
  const lists: Known[] = []
  const state = readEngines({
    served: sources.served,
    objects: ({ group, kind }) => {
      // A lookup does not need the engines' settings.
      if (!/(kyverno\.io|gatekeeper\.sh)$/.test(group) || kind === 'PolicyException')
        return { state: 'notServed' }
      const known = sources.readKind(group, kind)
      lists.push(known)
      return known
    },
  })
  return { state, lists }
}

function targetOf(origin: PolicyOrigin, denial: Denial, note = ''): CauseTarget {
  const template = origin.constraint === undefined ? '' : `Template ${origin.name}`
  const { kind, name } = origin.constraint ?? origin
  const kyvernoGroup = /^(Cluster)?Policy$/.test(kind) ? 'kyverno.io' : 'policies.kyverno.io'
  const group =
    origin.engine === 'kyverno' ? kyvernoGroup : `${template ? 'constraints' : 'templates'}.gatekeeper.sh`
  return {
    type: 'policy',
    object: { kind, group, namespace: origin.namespace, name, ref: null },
    title: `${originType(origin)} ${originTitle(origin)}`,
    detail: joinDetails(denial.isWarning ? 'Warning' : '', template, note, shortMessage(denial)),
    selection: originSelection(origin),
  }
}

function mentionedRules(denial: Denial, text: string, sources: Sources): DenialCause {
  const { state, lists } = readState(sources)
  const rules = state.policies.flatMap(policy =>
    policy.checks.map(check => ({ policy, check, origin: originOf(policy, check) })),
  )
  // Policies in different namespaces can have the same name.
  const mentions = findMentions(text, rules).filter(
    ({ rule: { origin } }) =>
      origin.namespace === '' || denial.namespace === '' || origin.namespace === denial.namespace,
  )
  const targets = [...Map.groupBy(mentions, ({ rule }) => rule)].map(([{ policy, check }, own]) => {
    const message = own[0]?.message ?? ''
    return targetOf(originOf(policy, check, failedExpression(policy, check.rule, message)), {
      ...denial,
      message,
    })
  })
  const result = lookupResult(`Policy or constraint ${denial.who.name}`, lists, targets)
  const isAmbiguous = new Set(mentions.map(({ start }) => start)).size < mentions.length
  return result.state === 'found' && !isAmbiguous ? { ...result, note: '' } : result
}

/** Null for another product's webhook, and if the denial names no known rule. */
export function engineDenialCause(denial: Denial, sources: Sources): DenialCause | null {
  const { webhook = '' } = denial.who
  if (!/kyverno|\.gatekeeper\.sh$/.test(webhook) || !denial.phrase.endsWith('deniedtherequest')) return null
  const namespace = /^resource \w+\/([a-z\d-]+)\//.exec(denial.message)?.[1] ?? denial.namespace
  const who = { ...denial.who, name: `behind ${webhook}` }
  const cause = mentionedRules({ ...denial, who, namespace }, denial.message, sources)
  return cause.state === 'found' || cause.state === 'loading' ? cause : null
}

export function engineWarningCause(denial: Denial, sources: Sources): DenialCause {
  return mentionedRules(denial, `${denial.phrase} ${denial.message}`, sources)
}

/** Null unless an engine generated the native policy. */
export function generatedPolicyCause(denial: Denial, sources: Sources): DenialCause | null {
  const { kind, name } = denial.who
  if (!mayBeGenerated(name)) return null
  const { state, lists } = readState(sources)
  if (lists.some(list => list.state === 'loading')) return lookupResult(name, lists, [])
  const origin = generatedOrigin(state, denial.who)
  const policy = state.policies.find(({ generated }) => generated?.name === name)
  const [rule] = policy?.rules ?? []
  if (origin === null || policy === undefined || rule === undefined) return null
  const field = failedExpression(policy, rule, denial.message)
  return lookupResult(name, lists, [targetOf({ ...origin, field }, denial, `Generated ${kind} ${name}`)])
}
