import { randomUUID } from 'node:crypto'
import type { ApiClient } from '#main/cluster/api/index.ts'
import { raceWithAbort } from '#main/cluster/session/index.ts'
import { mapConcurrent } from '#shared/async/index.ts'
import { appError } from '#shared/errors/index.ts'
import type { Consequence, Plan, Run } from '#shared/ipc/index.ts'
import { type ContextId, matchesContextName, refKey } from '#shared/kube/index.ts'
import type { FollowUps, PlannedRequest, PlanRequest, WritesDependencies } from '../types.ts'
import type { ManifestWorker } from '../work/manifestWorker.ts'
import { withPredictions } from './predictions.ts'
import { getReadOnlyWarnings } from './readOnlyWarnings.ts'
import { createReplicasPathLookup } from './scale.ts'
import { createSchemaLookup } from './schemas.ts'
import { type PlannedStep, planStep } from './step.ts'
import { getToolWarnings } from './toolWarnings.ts'

/** A plan with the data needed to run it. */
export interface StoredPlan {
  readonly plan: Plan
  readonly steps: readonly PlannedStep[]
  readonly input: PlanInput
  /** The run that this plan retries, as it was at planning time. */
  readonly previousRun?: Run
  /** ID of the draft that the plan was created from. */
  readonly draftId: string | null
  /** The draft's text when the plan was sent, used to detect later edits. */
  readonly draftText?: string | undefined
}

export interface PlanInput extends PlanRequest, Pick<Plan, 'dueRestarts'> {
  /** Derives more consequences from the dry-run results. */
  readonly getConsequences?: (steps: readonly PlannedStep[]) => readonly Consequence[]
}

const dryRunConcurrency = 8
const maxTraces = 20
const planTtlMs = 60 * 60_000
const maxPlans = 20
/** Limits the total JSON length of the objects in a plan with more than 50 steps. */
const maxPreviewLength = 8_000_000

/** Creates plans and caches each until it is used or expires. */
export class Plans {
  readonly #deps: WritesDependencies
  readonly #worker: ManifestWorker
  readonly #cache = new Map<string, { readonly plan: StoredPlan; readonly createdAt: number }>()

  constructor(deps: WritesDependencies, worker: ManifestWorker) {
    this.#deps = deps
    this.#worker = worker
  }

  async create(
    context: ContextId,
    input: PlanInput,
    signal: AbortSignal,
    source: Pick<StoredPlan, 'draftId' | 'draftText' | 'previousRun'> = { draftId: null },
  ): Promise<Plan> {
    const { title, action, dueRestarts, requests, consequences = [], getConsequences, confirmation } = input
    const api = this.#deps.contexts.get(context)
    const steps = await this.#planSteps(api, requests, signal)
    const { isReadOnly } = api.session
    const readOnlyWarnings = getReadOnlyWarnings(
      context,
      this.#deps.listContexts(),
      this.#deps.settings.value.get(),
    )
    const plan: Plan = {
      id: randomUUID(),
      ...{ title, context, isReadOnly },
      ...(action && { action }),
      ...(dueRestarts && { dueRestarts }),
      steps: limitPreviewSize(steps),
      consequences: [
        // An undo includes the review of a deletion, which has the same warnings.
        ...consequences.filter(({ text }) => !readOnlyWarnings.includes(text)),
        ...(getConsequences?.(steps) ?? []),
        ...(await getToolWarnings(api, steps, signal)),
        ...readOnlyWarnings.map((text): Consequence => ({ severity: 'warning', text, refs: [], total: 0 })),
        ...(isReadOnly ? [createReadOnlyNotice(this.#deps.settings.readOnlyReason)] : []),
      ],
      confirmation: this.#applyConfirmationSettings(
        context,
        confirmIfNotPreviewed(steps, confirmation ?? null),
      ),
      canSend: !isReadOnly && steps.some(isSendable),
    }
    this.#store({ plan, steps, input, ...source })
    return plan
  }

  /** Keeps the dry runs of the plan's own steps, so that both plans make the same change. */
  async extend(
    context: ContextId,
    id: string,
    { requests, consequences = [], needs }: FollowUps,
    signal: AbortSignal,
  ): Promise<Plan> {
    const stored = this.find(id)
    if (stored.plan.context !== context) throw appError('invalid', 'The plan belongs to another context.')
    const dueKeys = new Set(stored.plan.dueRestarts?.map(refKey))
    const followUps = requests.map((request): PlannedRequest => {
      const needed = stored.steps.filter(own => !own.step.isOwnershipOnly && needs(request, own.request))
      const isDue = request.ref !== null && dueKeys.has(refKey(request.ref))
      if (needed.length === 0 && !isDue)
        throw appError('invalid', `The change does not need “${request.title}”.`)
      return { ...request, isFollowUp: true, dependsOn: needed.map(({ step }) => step.index) }
    })
    const api = this.#deps.contexts.get(context)
    const added = await this.#planSteps(api, followUps, signal, stored.steps)
    const steps = [...stored.steps, ...added]
    const plan: Plan = {
      ...stored.plan,
      id: randomUUID(),
      steps: limitPreviewSize(steps),
      consequences: [
        ...stored.plan.consequences,
        ...consequences,
        ...(await getToolWarnings(api, added, signal)),
      ],
      confirmation: confirmIfNotPreviewed(added, stored.plan.confirmation),
      canSend: !stored.plan.isReadOnly && steps.some(isSendable),
    }
    this.#store({ ...stored, plan, steps })
    return plan
  }

  /** Takes each plan as it arrives, so that there can be more of them than the cache holds. */
  async combine(context: ContextId, plans: AsyncIterable<Plan>, signal: AbortSignal): Promise<Plan> {
    const parts: StoredPlan[] = []
    for await (const { id } of plans) parts.push(this.take(id))
    const api = this.#deps.contexts.get(context)
    const joined = parts
      .flatMap(part => part.steps)
      .map((planned, index) => ({ ...planned, step: { ...planned.step, index, dependsOn: [] } }))
    const predictionContext = { api, deps: this.#deps, getSchema: createSchemaLookup(api), signal }
    const steps = parts.length > 1 ? await withPredictions(joined, predictionContext) : joined
    const title = parts.map(part => part.plan.title).join(', ')
    const plan: Plan = {
      id: randomUUID(),
      title,
      context,
      steps: limitPreviewSize(steps),
      consequences: parts.flatMap(part => part.plan.consequences),
      confirmation: null,
      isReadOnly: true,
      canSend: false,
    }
    this.#store({ plan, steps, input: { title, requests: [] }, draftId: null })
    return plan
  }

  /**
   * Removes and returns a plan, so that it can run only once.
   * @throws AppError `gone`
   */
  take(id: string): StoredPlan {
    const stored = this.find(id)
    this.#cache.delete(id)
    return stored
  }

  /** @throws AppError `gone` */
  find(id: string): StoredPlan {
    this.#evictExpired()
    const entry = this.#cache.get(id)
    if (entry !== undefined) return entry.plan
    const message = 'This review has expired or was already applied. Review the change again.'
    throw appError('gone', message, 'NoPlan')
  }

  clear(): void {
    this.#cache.clear()
  }

  async #planSteps(
    api: ApiClient,
    requests: PlanRequest['requests'],
    signal: AbortSignal,
    earlier: readonly PlannedStep[] = [],
  ): Promise<readonly PlannedStep[]> {
    const stepContext = {
      api,
      deps: this.#deps,
      getSchema: createSchemaLookup(api),
      getReplicasPath: createReplicasPathLookup(api, signal),
      worker: this.#worker,
      signal,
      traceBudget: { remaining: maxTraces },
    }
    const pending = mapConcurrent([...requests.entries()], dryRunConcurrency, ([index, request]) =>
      planStep(request, earlier.length + index, stepContext),
    )
    const steps = await raceWithAbort(pending, signal)
    const joined = [...earlier, ...steps.map(step => deferDependentError(step, steps))]
    return (await withPredictions(joined, stepContext)).slice(earlier.length)
  }

  #applyConfirmationSettings(context: ContextId, confirmation: Plan['confirmation']): Plan['confirmation'] {
    const name = this.#deps.contextName(context)
    const { confirmTyping: confirmationPatterns } = this.#deps.settings.value.get()
    if (!confirmationPatterns.some(pattern => matchesContextName(pattern, name))) return confirmation
    if (confirmation === null)
      return { text: name, reason: 'Your settings require typed confirmation for changes to this context.' }
    // An undo can reuse a deletion's confirmation, which already has the prefix.
    if (`${confirmation.text}/`.startsWith(`${name}/`)) return confirmation
    return {
      text: `${name}/${confirmation.text}`,
      reason: `${confirmation.reason} Your settings also require you to type the context name as a prefix.`,
    }
  }

  #store(stored: StoredPlan): void {
    this.#evictExpired()
    this.#cache.set(stored.plan.id, { plan: stored, createdAt: this.#deps.clock.elapsed() })
    for (const staleId of [...this.#cache.keys()].slice(0, -maxPlans)) this.#cache.delete(staleId)
  }

  #evictExpired(): void {
    const now = this.#deps.clock.elapsed()
    for (const [id, { createdAt }] of this.#cache) if (now - createdAt > planTtlMs) this.#cache.delete(id)
  }
}

function isSendable({ step }: PlannedStep): boolean {
  return step.problem === undefined && !step.isUnchanged && !step.isOwnershipOnly
}

/** A write that could not be previewed needs a typed confirmation. */
function confirmIfNotPreviewed(
  steps: readonly PlannedStep[],
  confirmation: Plan['confirmation'],
): Plan['confirmation'] {
  if (!steps.some(({ step }) => step.isDryRunRejected)) return confirmation
  const reason = 'A webhook rejected the dry run, so the result of this change is unknown.'
  return confirmation === null
    ? { text: 'no preview', reason }
    : { ...confirmation, reason: `${confirmation.reason} ${reason}` }
}

/** Downgrades a dry-run failure to a warning if an earlier step creates what it depends on. */
function deferDependentError(planned: PlannedStep, steps: readonly PlannedStep[]): PlannedStep {
  const { problem, ...step } = planned.step
  const { request } = planned
  const prerequisite = request.enabledBy
    ?.flatMap(index => steps[index]?.step ?? [])
    .find(({ kind, live, changes }) => {
      const hasEffect = live === null || changes.some(({ path }) => path[0] !== 'metadata')
      // A missing CRD change can cause any error. A missing ServiceAccount, class or role causes only a 403.
      return hasEffect && (kind === 'CustomResourceDefinition' || problem?.status === 403)
    })
  if (problem === undefined || prerequisite === undefined) return planned
  if (request.knownError !== undefined || step.conflicts.length + step.immutableChanges.length > 0)
    return planned
  const warning = `This request depends on “${prerequisite.title}”, which will be applied first. The dry run fails until that change is applied: ${problem.message}`
  return { ...planned, step: { ...step, hasDryRun: false, warnings: [...step.warnings, warning] } }
}

function createReadOnlyNotice(readOnlyReason: string | null): Consequence {
  const text =
    readOnlyReason === null
      ? 'This context is read-only. Allow writes in Settings to apply changes.'
      : 'This context is read-only until the settings file is repaired.'
  return { severity: 'info', text, refs: [], total: 0 }
}

/** Omits the full objects once the plan would be too large for one IPC message. */
function limitPreviewSize(steps: readonly PlannedStep[]): Plan['steps'] {
  let remaining = maxPreviewLength
  return steps.map(({ step }) => {
    if (remaining > 0 && steps.length > 50)
      remaining -= step.body.length + JSON.stringify([step.live, step.result]).length
    return remaining > 0 ? step : { ...step, body: '', live: null, result: null }
  })
}
