import { checkTexts } from '#shared/admission/findings/texts/index.ts'
import { type Finding, severities } from '#shared/admission/findings/types.ts'
import { mapSteps, runSteps, type Steps } from '#shared/async/index.ts'
import { backends } from './checks/backends.ts'
import { blast } from './checks/blast.ts'
import { declarations } from './checks/declarations.ts'
import { engineGaps, engines } from './checks/engines.ts'
import { policyProblems, unknowns, webhookProblems } from './checks/entries.ts'
import { expressions, notLookedAt } from './checks/expressions.ts'
import { gaps } from './checks/gaps.ts'
import { measured } from './checks/measured.ts'
import { mutations } from './checks/mutations.ts'
import { parameters } from './checks/parameters.ts'
import { rules } from './checks/rules.ts'
import { tried } from './checks/trials.ts'
import { versions } from './checks/versions.ts'
import { way } from './checks/way.ts'
import {
  type Check,
  type Draft,
  type FindingSources,
  finished,
  keyOfDraft,
  type Scene,
  sceneSteps,
} from './scene.ts'

const checks: readonly Check[] = [
  webhookProblems,
  policyProblems,
  backends,
  way,
  blast,
  measured,
  rules,
  versions,
  gaps,
  parameters,
  expressions,
  tried,
  mutations,
  declarations,
]

/** Beyond this limit, the least severe findings are omitted. */
const mostFindings = 1000

export interface Found {
  /** Most severe first. */
  readonly findings: readonly Finding[]
  /** The number of findings beyond `maxFindings`. */
  readonly omitted: number
  /** Describes what could not be checked. */
  readonly notes: readonly string[]
  /** The notes about Kyverno and Gatekeeper objects that could not be read. */
  readonly engineGaps: readonly string[]
  readonly checkInput: Scene
}

/** Runs all checks on a configuration. Does not throw on malformed objects. */
export function findings(sources: FindingSources): Found {
  return runSteps(checkSteps(sources))
}

export function* checkSteps(sources: FindingSources): Steps<Found> {
  const whole = yield* sceneSteps(sources)
  const { scene, notes } = bounded(whole)
  const drafts = once((yield* mapSteps(checks, check => check(scene))).flat())
  const byRank = (list: readonly Draft[]): readonly Draft[] => list.toSorted((a, b) => rankOf(a) - rankOf(b))
  // Engine findings are omitted first, so that they cannot hide a finding that sets the exit code.
  const sorted = [...byRank(drafts), ...byRank(once(engines(scene)))]
  // Two API groups can have a kind of the same name. Views use each note as its own key.
  const unread = [...new Set(engineGaps(scene))]
  return {
    findings: yield* mapSteps(byRank(sorted.slice(0, mostFindings)), finished),
    omitted: Math.max(0, sorted.length - mostFindings),
    notes: [...new Set([...notes, ...unknowns(scene), ...notLookedAt(scene), ...unread])],
    engineGaps: unread,
    checkInput: whole,
  }
}

/** Applies separately to webhooks, policies and bindings. Real clusters have a few hundred. */
const mostLookedAt = 2000

function bounded(scene: Scene): { readonly scene: Scene; readonly notes: readonly string[] } {
  const { webhooks, policies } = scene
  const counts = [webhooks.webhooks.length, policies.policies.length, policies.bindings.length]
  if (counts.every(count => count <= mostLookedAt)) return { scene, notes: [] }
  const first = {
    ...scene,
    webhooks: { ...webhooks, webhooks: webhooks.webhooks.slice(0, mostLookedAt) },
    policies: {
      ...policies,
      policies: policies.policies.slice(0, mostLookedAt),
      bindings: policies.bindings.slice(0, mostLookedAt),
    },
  }
  const note = `Only the first ${mostLookedAt.toLocaleString('en')} webhooks, ${mostLookedAt.toLocaleString('en')} policies and ${mostLookedAt.toLocaleString('en')} bindings were checked.`
  return { scene: first, notes: [note] }
}

function rankOf(draft: Draft): number {
  return severities.indexOf(draft.severity ?? checkTexts[draft.id].severity)
}

/** Merges duplicates. For example, the static and measured cost checks can report the same finding. */
function once(drafts: readonly Draft[]): readonly Draft[] {
  const byKey = new Map<string, Draft>()
  for (const draft of drafts) {
    const key = keyOfDraft(draft)
    const earlier = byKey.get(key)
    byKey.set(
      key,
      earlier === undefined
        ? draft
        : { ...earlier, evidence: [...new Set([...earlier.evidence, ...draft.evidence])] },
    )
  }
  return [...byKey.values()]
}
