import { checkTexts } from '#shared/admission/findings/texts/index.ts'
import { severities } from '#shared/admission/findings/types.ts'
import { mapSteps, runSteps, type Steps } from '#shared/async/index.ts'
import {
  buildCheckInput,
  type Check,
  type CheckInput,
  type FindingDraft,
  type FindingSources,
  getDraftKey,
  toFinding,
} from './checkInput.ts'
import { checkBackends } from './checks/backends.ts'
import { checkBlastRadius } from './checks/blastRadius.ts'
import { checkBypasses } from './checks/bypasses.ts'
import { checkConnectivity } from './checks/connectivity.ts'
import { checkCopies } from './checks/copies.ts'
import { checkMissingVersions, checkStoredVersions } from './checks/crds.ts'
import { checkSpecs } from './checks/declarations.ts'
import { checkEngines, getEngineNotes } from './checks/engines.ts'
import { checkPolicyEntries, checkWebhookEntries, getUncheckedNotes } from './checks/entries.ts'
import { checkExpressionsStatically, getSkippedExpressionNotes } from './checks/expressions.ts'
import { checkMutations } from './checks/mutations.ts'
import { checkObservedCalls, getWebhookGaps } from './checks/observedCalls.ts'
import { checkParameters } from './checks/parameters.ts'
import { checkRules } from './checks/rules.ts'
import { checkSampleRuns } from './checks/sampleRuns.ts'
import { checkApiVersions } from './checks/versions.ts'
import type { FindingsView } from './view.ts'

const checks: readonly Check[] = [
  checkWebhookEntries,
  checkPolicyEntries,
  checkBackends,
  checkConnectivity,
  checkBlastRadius,
  checkObservedCalls,
  checkRules,
  checkApiVersions,
  checkMissingVersions,
  checkStoredVersions,
  checkBypasses,
  checkParameters,
  checkCopies,
  checkExpressionsStatically,
  checkSampleRuns,
  checkMutations,
  checkSpecs,
]

/** Beyond this limit, the least severe findings are omitted. */
const maxFindings = 1000

export interface CheckResults extends Pick<FindingsView, 'findings' | 'omitted' | 'notes' | 'webhookGaps'> {
  /** The notes about Kyverno and Gatekeeper objects that could not be read. */
  readonly engineGaps: readonly string[]
  readonly checkInput: CheckInput
}

/** Runs all checks on a configuration. Does not throw on malformed objects. */
export function runChecks(sources: FindingSources): CheckResults {
  return runSteps(runChecksInSteps(sources))
}

export function* runChecksInSteps(sources: FindingSources): Steps<CheckResults> {
  const fullInput = yield* buildCheckInput(sources)
  const { input, notes } = limitInput(fullInput)
  const drafts = deduplicate((yield* mapSteps(checks, check => check(input))).flat())
  const sortBySeverity = (list: readonly FindingDraft[]): readonly FindingDraft[] =>
    list.toSorted((a, b) => severityRankOf(a) - severityRankOf(b))
  // Sort Kyverno and Gatekeeper findings last, so that the size limit drops them before any finding that
  // affects the CLI's exit code.
  const sorted = [...sortBySeverity(drafts), ...sortBySeverity(deduplicate(checkEngines(input)))]
  // Deduplicate: kinds from two API groups can produce the same note, and views use notes as keys.
  const engineNotes = [...new Set(getEngineNotes(input))]
  const webhookGaps = getWebhookGaps(input)
  return {
    findings: yield* mapSteps(sortBySeverity(sorted.slice(0, maxFindings)), toFinding),
    omitted: Math.max(0, sorted.length - maxFindings),
    notes: [
      ...new Set([
        ...webhookGaps,
        ...notes,
        ...getUncheckedNotes(input),
        ...getSkippedExpressionNotes(input),
        ...engineNotes,
      ]),
    ],
    engineGaps: engineNotes,
    webhookGaps,
    checkInput: fullInput,
  }
}

/** Applies separately to webhooks, policies and bindings. Real clusters have a few hundred. */
const maxCheckedEntries = 2000

function limitInput(input: CheckInput): { readonly input: CheckInput; readonly notes: readonly string[] } {
  const { webhooks, policies } = input
  const counts = [webhooks.webhooks.length, policies.policies.length, policies.bindings.length]
  if (counts.every(count => count <= maxCheckedEntries)) return { input, notes: [] }
  const truncated = {
    ...input,
    webhooks: { ...webhooks, webhooks: webhooks.webhooks.slice(0, maxCheckedEntries) },
    policies: {
      ...policies,
      policies: policies.policies.slice(0, maxCheckedEntries),
      bindings: policies.bindings.slice(0, maxCheckedEntries),
    },
  }
  const note = `Only the first ${maxCheckedEntries.toLocaleString('en')} webhooks, ${maxCheckedEntries.toLocaleString('en')} policies and ${maxCheckedEntries.toLocaleString('en')} bindings were checked.`
  return { input: truncated, notes: [note] }
}

function severityRankOf(draft: FindingDraft): number {
  return severities.indexOf(draft.severity ?? checkTexts[draft.id].severity)
}

/** Merges duplicates. For example, the static and measured cost checks can report the same finding. */
function deduplicate(drafts: readonly FindingDraft[]): readonly FindingDraft[] {
  const byKey = new Map<string, FindingDraft>()
  for (const draft of drafts) {
    const key = getDraftKey(draft)
    const existing = byKey.get(key)
    byKey.set(
      key,
      existing === undefined
        ? draft
        : { ...existing, evidence: [...new Set([...existing.evidence, ...draft.evidence])] },
    )
  }
  return [...byKey.values()]
}
