import type { EngineOptions, EngineState } from '#shared/admission/engines/model.ts'
import type { PolicyCache } from '#shared/admission/evaluation/compiled.ts'
import type { Match } from '#shared/admission/matching/result.ts'
import { mayMatchResource, type Rule } from '#shared/admission/model/rules.ts'
import type { Webhook } from '#shared/admission/model/webhooks.ts'
import type {
  Branch,
  ClusterState,
  Trace,
  TraceRequest,
  TraceStatus,
  TraceStep,
  Verdict,
  WebhookResponse,
} from '#shared/apiserver/request/types.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { JsonObject } from '#shared/kube/index.ts'
import { type ClusterRecorder, createClusterRecorder } from './clusterRecorder.ts'
import type { DirectCallLookup } from './directCall.ts'
import { formatStaleWarning } from './stale.ts'
import { Warnings } from './warnings.ts'

interface Denial {
  readonly status: TraceStatus
  /** The step that denied the request, such as `ValidatingAdmissionPolicy limits`. */
  readonly source: string
  /** False if unreadable or loading data could have changed the result. */
  readonly isComplete: boolean
}

export interface EngineTraceOptions {
  /** The cluster state supplies the real responses of engine webhooks, so none are predicted. */
  readonly hasRealResponses?: boolean
  /** The caller runs the Rego queries that have no result yet, then traces again. */
  readonly rego?: EngineOptions['rego']
  /** Policies loaded from test files. If set, rules are selected by phase instead of webhook path. */
  readonly offlineState?: EngineState
}

export type StepDetails = Pick<TraceStep, 'outcome' | 'reason'> & Partial<TraceStep>

export interface TraceRunOptions {
  /** A compilation cache to share between traces. */
  readonly policyCache: PolicyCache
  /** Polled during evaluation. Returning true aborts the expression with an error. */
  readonly isCanceled?: () => boolean
  readonly engines?: EngineTraceOptions
  /** Real responses of mutating webhooks, which take priority over predicted and assumed ones. */
  readonly lookUpDirectCall?: DirectCallLookup
  /**
   * Replaces the assumed response of a webhook whose response is not predicted.
   * @param reason why the policies of Kyverno or Gatekeeper do not decide. Null for any other webhook.
   */
  readonly assumeResponse?: (
    webhook: Webhook,
    object: JsonObject | null,
    reason: string | null,
  ) => WebhookResponse
  /** Leaves out validating policies that pass, and rules for other resources. This is several times faster. */
  readonly omitsPasses?: boolean
  /** Replaces the schemas that built-in kinds are validated with. Mutations still use the cluster's. */
  readonly validationSchema?: ClusterState['schema']
}

/** The mutable state of one request as it passes through the admission chain. */
export class TraceRun {
  readonly policyCache: PolicyCache
  readonly isCanceled: (() => boolean) | undefined
  readonly lookUpDirectCall: DirectCallLookup | undefined
  readonly assumeResponse: TraceRunOptions['assumeResponse']
  readonly omitsPasses: boolean
  readonly validationSchema: ClusterState['schema']
  readonly engines: EngineTraceOptions
  readonly cluster: ClusterState
  /**
   * Like `cluster`, but its read errors are not added to the trace's `gaps` (the list of data that could not
   * be read). For callers that report such errors themselves.
   */
  readonly clusterWithoutErrorLog: ClusterState
  readonly #request: TraceRequest
  readonly #recorder: ClusterRecorder
  readonly #recorderWithoutErrorLog: ClusterRecorder
  readonly #steps: TraceStep[] = []
  readonly #warnings = new Warnings()
  readonly #auditAnnotations: Record<string, string> = Object.create(null)
  readonly #assumptions = new Set<string>()
  readonly #gaps: AppErrorBody[] = []
  readonly #objectVersions: (JsonObject | null)[]
  #object: JsonObject | null
  #name: string
  /** Cached value of `request`. Reset when the object or name changes. */
  #cachedRequest: TraceRequest | null = null
  #denial: Denial | null = null
  #isUncertain = false
  /** Set if an uncertain step may have denied the request. */
  #hasPossibleDenial = false
  #unknownMutationReason: string | null = null
  /** The webhooks that may have changed the object. */
  readonly unknownMutators = new Set<Webhook>()
  #maxWaitSeconds = 0

  constructor(request: TraceRequest, cluster: ClusterState, options: TraceRunOptions) {
    this.policyCache = options.policyCache
    this.isCanceled = options.isCanceled
    this.lookUpDirectCall = options.lookUpDirectCall
    this.assumeResponse = options.assumeResponse
    this.omitsPasses = options.omitsPasses ?? false
    this.engines = options.engines ?? {}
    this.#request = request
    this.#recorder = createClusterRecorder(cluster)
    this.#recorderWithoutErrorLog = createClusterRecorder(cluster)
    this.cluster = this.#recorder.cluster
    this.validationSchema = options.validationSchema ?? this.cluster.schema
    this.clusterWithoutErrorLog = this.#recorderWithoutErrorLog.cluster
    this.#object = request.object
    this.#objectVersions = [request.object]
    this.#name = request.name
  }

  /** The request, including mutations so far. */
  get request(): TraceRequest {
    this.#cachedRequest ??= { ...this.#request, name: this.#name, object: this.#object }
    return this.#cachedRequest
  }

  get object(): JsonObject | null {
    return this.#object
  }

  get denial(): Denial | null {
    return this.#denial
  }

  /** Why the real object may differ from the traced one, or null. */
  get unknownMutationReason(): string | null {
    return this.#unknownMutationReason
  }

  markUnknownMutation(reason: string): void {
    this.#unknownMutationReason ??= reason
  }

  /** The sum of the timeouts of webhooks whose response is unknown. */
  get maxWaitSeconds(): number {
    return this.#maxWaitSeconds
  }

  addMaxWaitSeconds(seconds: number): void {
    this.#maxWaitSeconds += seconds
  }

  addStep(step: TraceStep): void {
    this.#steps.push(this.#denial === null ? step : { ...step, isNotReached: true })
    if (this.#denial !== null) return
    if (step.outcome === 'unknown' || (step.outcome === 'called' && step.certainty === 'unknown'))
      this.#isUncertain = true
  }

  /** Whether the trace leaves out the webhook or policy with these rules. */
  omitsRules(rules: readonly Rule[]): boolean {
    const { resource, subresource } = this.#request
    return this.omitsPasses && rules.length > 0 && !mayMatchResource(rules, resource.resource, subresource)
  }

  hasStep(predicate: (step: TraceStep) => boolean): boolean {
    return this.#steps.some(predicate)
  }

  /** Records a changed object. Returns the indexes of the old and new versions in the trace's `objects`. */
  recordChange(object: JsonObject): { readonly before: number; readonly after: number } {
    this.#object = object
    this.#cachedRequest = null
    this.#objectVersions.push(object)
    return { before: this.#objectVersions.length - 2, after: this.#objectVersions.length - 1 }
  }

  /**
   * Denies the request. If `isCertain` is false, the denial depends on unknown data, so tracing continues.
   * The first certain denial ends the request.
   */
  deny(status: TraceStatus, source: string, isCertain = true): void {
    if (this.#denial !== null) return
    if (isCertain) this.#denial = { status, source, isComplete: this.#isComplete() }
    else this.#hasPossibleDenial = true
  }

  /** Denies the request with the first certain rejection, or else the first one. */
  denyWithFirst(rejections: readonly Rejection[]): void {
    const first = rejections.find(({ isCertain }) => isCertain) ?? rejections[0]
    if (first !== undefined) this.deny(first.status, first.source, first.isCertain)
  }

  /** Adds a schema step. If it has a status, the request is denied and attributed to `source`. */
  addSchemaStep(details: StepDetails, source = ''): void {
    const certainty = details.outcome === 'unknown' ? 'unknown' : 'predicted'
    this.addStep({
      phase: 'schema',
      kind: this.#request.kind.kind,
      name: '',
      round: 0,
      certainty,
      ...details,
    })
    if (details.status) this.deny(details.status, source, details.certainty !== 'unknown')
  }

  warn(text: string): void {
    this.#warnings.add(text)
  }

  /** The first value for a key wins. */
  annotate(key: string, value: string): void {
    if (!Object.hasOwn(this.#auditAnnotations, key)) this.#auditAnnotations[key] = value
  }

  addAssumption(text: string): void {
    this.#assumptions.add(text)
  }

  addGap(gap: AppErrorBody): void {
    this.#gaps.push(gap)
  }

  /** Sets the name that was generated from `generateName`. */
  setGeneratedName(name: string): void {
    this.#name = name
    this.#cachedRequest = null
  }

  /** The reason shown for steps after a denial. */
  notReachedReason(): string {
    return `Not reached: the request was stopped by ${this.#denial?.source ?? 'an earlier step'}.`
  }

  finish(): Trace {
    const stale = new Map([...this.#recorderWithoutErrorLog.staleKinds(), ...this.#recorder.staleKinds()])
    if (stale.size > 0) this.addAssumption(formatStaleWarning(stale))
    return {
      verdict: this.#verdict(),
      // An earlier, uncertain denial could have returned a different status.
      status: this.#hasPossibleDenial ? null : (this.#denial?.status ?? null),
      steps: this.#steps,
      warnings: this.#warnings.sent,
      auditAnnotations: { ...this.#auditAnnotations },
      objects: this.#objectVersions,
      assumptions: [...this.#assumptions],
      gaps: this.#allGaps(),
      ...(stale.size === 0 ? {} : { staleSince: Math.min(...stale.values()) }),
      dependencies: deduplicate([
        ...this.#recorder.pendingDependencies(),
        ...this.#recorderWithoutErrorLog.pendingDependencies(),
      ]),
    }
  }

  #verdict(): Verdict {
    const denial = this.#denial
    if (denial !== null) return denial.isComplete ? 'denied' : 'incomplete'
    if (this.#isUncertain || this.#hasPossibleDenial) return 'unknown'
    return this.#isComplete() ? 'allowed' : 'incomplete'
  }

  #isComplete(): boolean {
    return this.#allGaps().length === 0 && this.#recorder.pendingDependencies().length === 0
  }

  #allGaps(): readonly AppErrorBody[] {
    return deduplicate([...this.#recorder.gaps(), ...this.#gaps])
  }
}

function deduplicate<T>(values: readonly T[]): readonly T[] {
  const mapReplacer = (_key: string, value: unknown): unknown => (value instanceof Map ? [...value] : value)
  return [...new Map(values.map(value => [JSON.stringify(value, mapReplacer), value])).values()]
}

/** Marks a mismatch as uncertain if it depends on content that an earlier step may have changed. */
export function qualifyMismatch(
  reason: string,
  dependsOnContent: boolean,
  { unknownMutationReason }: Pick<TraceRun, 'unknownMutationReason'>,
): Pick<TraceStep, 'reason'> & Partial<Pick<TraceStep, 'certainty'>> {
  if (!dependsOnContent || unknownMutationReason === null) return { reason }
  const sentence = reason.endsWith('.') ? reason : `${reason}.`
  return {
    reason: `${sentence} The result could differ because ${unknownMutationReason}.`,
    certainty: 'unknown',
  }
}

/** A possible outcome of a webhook whose response is unknown. */
export const branch = (when: string, then: string): Branch => ({ when, then })

/** A denial by a policy or webhook. The API server reports the first one. */
export interface Rejection {
  readonly status: TraceStatus
  readonly source: string
  readonly isCertain: boolean
}

export function describeMismatch(match: Exclude<Match, { type: 'matched' }>, run: TraceRun): StepDetails {
  if (match.type === 'unknown') return { outcome: 'unknown', reason: match.reason }
  if (match.type === 'notMatched')
    return { outcome: 'notMatched', ...qualifyMismatch(match.reason, match.dependsOnContent === true, run) }
  const reason = `${match.reason} The request fails regardless of failurePolicy.`
  return { outcome: 'denied', reason, status: match.status }
}
