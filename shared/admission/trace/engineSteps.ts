/** Predicts the response of a Kyverno or Gatekeeper webhook from the policies that it serves. */

import {
  evaluateEngines,
  findWebhookEngine,
  getWebhookPath,
  isServedBy,
  policyEngines,
  predictEngineResponse,
  readEngines,
} from '#shared/admission/engines/engine.ts'
import type {
  EngineCheck,
  EngineId,
  EnginePolicy,
  EngineResult,
  EngineState,
} from '#shared/admission/engines/model.ts'
import { findGeneratedOrigin, hasGeneratedPrefix, toPolicyOrigin } from '#shared/admission/engines/origins.ts'
import { createStubWebhooks, isStub } from '#shared/admission/engines/stubWebhooks.ts'
import type { Webhook } from '#shared/admission/model/webhooks.ts'
import type { StepOutcome, Trace, TraceStep, WebhookResponse } from '#shared/apiserver/request/types.ts'
import { at, formatPointer, isEqual, itemsOf, type JsonObject, type KubeObject } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { findDecidingStep, formatOriginTitle } from './children.ts'
import type { TraceRun } from './traceRun.ts'

export interface Prediction {
  /** Null if the policies do not determine the response. */
  readonly response:
    | (Extract<WebhookResponse, { type: 'responded' }> & { readonly patch?: readonly unknown[] })
    | null
  /** Summarizes the response, or explains why it is unknown. */
  readonly reason: string
  readonly children: readonly TraceStep[] // One step per policy rule.
}

const engineStateCache = new WeakMap<TraceRun, EngineState>()

/** Loads engine policies lazily, so that traces that involve no engine make no extra requests. */
function getEngineState(run: TraceRun): EngineState {
  const state =
    engineStateCache.get(run) ?? run.engines.offlineState ?? readEngines(run.clusterWithoutErrorLog)
  engineStateCache.set(run, state)
  return state
}

/** A snapshot of manifests can have an engine's policies without its installation. They are assumed to be enforced. */
export function getAssumedWebhooks(run: TraceRun): readonly KubeObject[] {
  const { assumeComplete, mayLackCrds } = run.cluster.servedApis
  if (!(assumeComplete || mayLackCrds) || run.engines.offlineState) return []
  const installed = ['MutatingWebhookConfiguration', 'ValidatingWebhookConfiguration'].flatMap(kind =>
    itemsOf(
      run.clusterWithoutErrorLog.objects({
        group: 'admissionregistration.k8s.io',
        version: '',
        kind,
        namespace: '',
        name: '',
      }),
    ),
  )
  const missing = getEngineState(run).installations.filter(
    ({ engine, policies }) =>
      policies.length > 0 && !installed.some(({ metadata }) => metadata.name.includes(engine)),
  )
  for (const { engine } of missing)
    run.addAssumption(
      `The snapshot has no webhooks of ${policyEngines[engine].name}. Its policies are assumed to apply to all requests that they match.`,
    )
  return createStubWebhooks(missing)
}

/** Returns null if real responses are used, or the webhook is not from an installed Kyverno or Gatekeeper. */
export function predictWebhook(webhook: Webhook, run: TraceRun): Prediction | null {
  if (run.engines.hasRealResponses) return null
  if (webhook.name === 'check-ignore-label.gatekeeper.sh') return predictLabelCheck(run)
  const engine = findWebhookEngine(webhook)
  if (engine === null) return null
  const state = getEngineState(run)
  if (!state.installations.some(item => item.engine === engine)) return null
  const { request, clusterWithoutErrorLog, isCanceled } = run
  const { offlineState, rego } = run.engines
  const select = (policy: EnginePolicy, check: EngineCheck): boolean =>
    policy.engine === engine &&
    (isStub(webhook) ? check.webhook?.phase === webhook.phase : isServedBy(policy, check, webhook))
  const results = evaluateEngines(state, request, clusterWithoutErrorLog, {
    select,
    ...(rego && { rego }),
    ...(isCanceled && { isCanceled }),
  })
  const children = results.map(result => createChildStep(result, webhook, run))
  const { verdict, denial, warnings } = predictEngineResponse(state, engine, results, request)
  const incompleteReason = offlineState ? null : explainIncomplete(webhook, engine, results, run)
  // Without a path, the rules are guessed from the webhook's name, so the response is unknown.
  if (!isStub(webhook) && getWebhookPath(webhook) === '')
    return {
      response: null,
      children,
      reason: explainUnknown(state, engine, children, 'The webhook has no path.'),
    }
  if (verdict === 'unknown' || (incompleteReason !== null && denial === null))
    return { response: null, children, reason: explainUnknown(state, engine, children, incompleteReason) }
  const { name } = policyEngines[engine]
  run.addAssumption(
    `${name}’s responses are predicted from its policies. Its webhooks are assumed to respond in time.`,
  )
  const object = results.findLast(item => item.object !== undefined)?.object
  const response = {
    type: 'responded',
    allowed: denial === null,
    warnings,
    ...(denial !== null && { status: denial }),
    ...(object !== undefined && { patch: createPatch(request.object ?? {}, object) }),
  } as const
  return { response, children, reason: summarize(name, children) }
}

const ignoreLabel = 'admission.gatekeeper.sh/ignore'

/**
 * Predicts Gatekeeper's webhook that rejects the ignore label on non-exempt namespaces. Returns null if the
 * label is set, because the exemptions are unknown. Source: gatekeeper, pkg/webhook/namespacelabel.go.
 */
function predictLabelCheck(run: TraceRun): Prediction | null {
  const { isObjectKnown, object } = run.request
  if (!isObjectKnown || at(object, 'metadata', 'labels', ignoreLabel) !== undefined) return null
  if (!getEngineState(run).installations.some(({ engine }) => engine === 'gatekeeper')) return null
  const reason = `Gatekeeper allows the request, because the object has no ${ignoreLabel} label.`
  return { response: { type: 'responded', allowed: true }, children: [], reason }
}

/** Returns why the loaded policies may not fully determine the webhook's response, or null. */
function explainIncomplete(
  webhook: Webhook,
  engine: EngineId,
  results: readonly EngineResult[],
  { request, cluster: { servedApis } }: TraceRun,
): string | null {
  const { name } = policyEngines[engine]
  const engineGroupPattern = engine === 'kyverno' ? /(^|\.)kyverno\.io(\/|$)/ : /\.gatekeeper\.sh(\/|$)/
  if (
    (servedApis.mayLackCrds && !servedApis.assumeComplete) ||
    [...servedApis.failedGroups].some(item => engineGroupPattern.test(item))
  )
    return `Some of ${name}’s policy kinds may be missing.`
  if (engine === 'gatekeeper')
    return engineGroupPattern.test(request.kind.group) ? 'Gatekeeper also validates its own resources.' : null
  // Kyverno's CEL policy webhooks list their policies in the path, as in `/vpol/a/b`.
  const expectedNames =
    /^\/n?(?:[vmg]pol|ivpol\/\w+)\/(.+)/.exec(getWebhookPath(webhook))?.[1]?.split('/') ?? []
  const loadedNames = new Set(results.map(({ policy }) => policy.ref.name))
  return results.length === 0 || expectedNames.some(item => !loadedNames.has(item))
    ? 'Gatehouse did not find all policies behind this webhook.'
    : null
}

function explainUnknown(
  { gaps }: EngineState,
  engine: EngineId,
  children: readonly TraceStep[],
  incompleteReason: string | null,
): string {
  const unknownSteps = children.filter(({ outcome }) => outcome === 'unknown')
  const [first] =
    unknownSteps.length > 0 ? unknownSteps : children.filter(({ certainty }) => certainty === 'unknown')
  const gap = gaps.find(item => item.engine === engine)
  const cause =
    gap === undefined
      ? (incompleteReason ??
        (first?.origin && `The result of ${formatOriginTitle(first.origin)} is unknown.`))
      : `Could not load all ${gap.kind} objects.`
  return `${cause ?? 'A mutation failed.'} Run a dry run to see the webhook’s response.`
}

function summarize(engineName: string, children: readonly TraceStep[]): string {
  const denials = children.filter(({ outcome }) => outcome === 'denied')
  const names = denials.slice(0, 3).flatMap(({ origin }) => (origin ? formatOriginTitle(origin) : []))
  const rest = denials.length > 3 ? ` and ${denials.length - 3} more` : ''
  if (names.length > 0) return `${engineName} denies the request: ${names.join(', ')}${rest}.`
  const matchCount = children.filter(
    ({ outcome }) => outcome !== 'notMatched' && outcome !== 'skipped',
  ).length
  const unknownCount = children.filter(({ outcome }) => outcome === 'unknown').length
  if (unknownCount > 0)
    return `${engineName} allows the request. Gatehouse did not evaluate ${pluralize(unknownCount, 'rule')} that cannot deny it.`
  return matchCount === 0
    ? `${engineName} allows the request, because no rule applies.`
    : `${engineName} allows the request after checking ${pluralize(matchCount, 'rule')}.`
}

/** Replaces whole top-level fields. The engine's own patch is more granular, but has the same result. */
export function createPatch(before: JsonObject, after: JsonObject): readonly unknown[] {
  return Object.keys({ ...before, ...after })
    .filter(key => !isEqual(before[key], after[key]))
    .map(key =>
      Object.hasOwn(after, key)
        ? { op: 'add', path: formatPointer([key]), value: after[key] }
        : { op: 'remove', path: formatPointer([key]) },
    )
}

function toStepOutcome(
  { outcome, actions, object, policy, check }: EngineResult,
  { object: submitted }: TraceRun,
): StepOutcome {
  if (outcome === 'notMatched') return outcome
  if (outcome === 'skip') return 'skipped'
  if (outcome === 'notEvaluated') return 'unknown'
  if (outcome === 'pass') return object === undefined || isEqual(object, submitted) ? 'passed' : 'mutated'
  if (actions.includes('Mutate')) return 'unknown'
  // A Gatekeeper CEL rule has the outcome `error` only under `failurePolicy: Ignore`, so it does not deny.
  if (outcome === 'error' && policy.engine === 'gatekeeper' && check.rule.language === 'cel') return 'error'
  if (actions.includes('Deny')) return 'denied'
  return actions.includes('Warn') ? 'warned' : 'audited'
}

function createChildStep(result: EngineResult, { phase }: Webhook, run: TraceRun): TraceStep {
  const { policy, check, field, actions, uncertainty, messages = [], expressions = [], evidence } = result
  const outcome = toStepOutcome(result, run)
  const isCertain =
    outcome !== 'unknown' &&
    uncertainty === undefined &&
    (run.unknownMutationReason === null || outcome === 'notMatched')
  const reason = result.outcome === 'fail' && messages.length > 1 ? messages.join('\n') : result.reason
  return {
    phase: `${phase}Policy`,
    kind: policy.kind,
    name: policy.ref.name,
    ...(check.binding !== null && { binding: check.binding.ref.name }),
    round: 0,
    outcome,
    certainty: isCertain ? 'predicted' : 'unknown',
    reason: uncertainty === undefined ? reason : `${reason} ${uncertainty}`,
    ...(field !== '' && { field }),
    actions,
    ...(expressions.length > 0 && { expressions }),
    ...(evidence && { evidence }),
    origin: toPolicyOrigin(policy, check, field),
  }
}

/** Returns the outcome of a webhook that allows the request: `warned`, `audited` or `passed`. */
export function getAllowedOutcome(children: readonly TraceStep[]): StepOutcome {
  const outcome = findDecidingStep(children)?.outcome
  return outcome === 'warned' || outcome === 'audited' ? outcome : 'passed'
}

/** Builds the trace, and links each native policy that Kyverno or Gatekeeper generated to its source. */
export function finishTrace(run: TraceRun): Trace {
  const mayBeGenerated = ({ kind, name }: TraceStep): boolean =>
    kind.endsWith('AdmissionPolicy') && hasGeneratedPrefix(name)
  // The policies are read first, so that the trace lists them as dependencies.
  const state = !run.engines.hasRealResponses && run.hasStep(mayBeGenerated) ? getEngineState(run) : null
  const trace = run.finish()
  if (state === null) return trace
  const steps = trace.steps.map(step => {
    const origin = mayBeGenerated(step) ? findGeneratedOrigin(state, step) : null
    return origin === null ? step : { ...step, origin }
  })
  return { ...trace, steps }
}
