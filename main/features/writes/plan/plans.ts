import { randomUUID } from 'node:crypto'
import type { ApiClient } from '#main/cluster/api/index.ts'
import { orAborted } from '#main/cluster/session/index.ts'
import { mapAtOnce } from '#shared/async/index.ts'
import { AppError } from '#shared/errors/index.ts'
import type { Consequence, Plan, Run } from '#shared/ipc/index.ts'
import { type ContextId, matchesContextName } from '#shared/kube/index.ts'
import type { PlanRequest, WritesSources } from '../types.ts'
import type { Work } from '../work/work.ts'
import { groupEffects } from './consequences.ts'
import { withPodPreviews } from './pods.ts'
import { schemasOf } from './schemas.ts'
import { type PlannedStep, planStep } from './step.ts'
import { toolWarnings } from './toolWarnings.ts'

/** A plan with the data needed to run it. */
export interface KeptPlan {
  readonly plan: Plan
  readonly steps: readonly PlannedStep[]
  readonly wanted: Wanted
  /** The run that this plan retries, as it was at planning time. */
  readonly retries?: Run
  /** ID of the draft that the plan was created from. */
  readonly draft: string | null
  /** The draft's text when the plan was sent, used to detect later edits. */
  readonly draftText?: string | undefined
}

export interface Wanted extends PlanRequest {
  /** Derives more consequences from the dry-run results. */
  readonly consequencesOf?: (steps: readonly PlannedStep[]) => readonly Consequence[]
}

const askedAtOnce = 8
const mostTraces = 20
const keptMillis = 60 * 60_000
const mostPlans = 20
/** Total JSON length of the objects included in a plan. Later steps omit theirs. */
const mostShown = 8_000_000

/** Creates plans and caches each until it is used or expires. */
export class Plans {
  readonly #sources: WritesSources
  readonly #work: Work
  readonly #kept = new Map<string, { readonly plan: KeptPlan; readonly at: number }>()

  constructor(sources: WritesSources, work: Work) {
    this.#sources = sources
    this.#work = work
  }

  async make(
    context: ContextId,
    wanted: Wanted,
    signal: AbortSignal,
    source: Pick<KeptPlan, 'draft' | 'draftText' | 'retries'> = { draft: null },
  ): Promise<Plan> {
    const { title, requests, consequences = [], consequencesOf, typed } = wanted
    const api = this.#sources.contexts.get(context)
    const asked = await this.#ask(api, requests, signal)
    const steps = wanted.previewsPods ? await withPodPreviews(asked, api, this.#sources, signal) : asked
    const { isProtected } = api.session
    const plan: Plan = {
      id: randomUUID(),
      ...{ title, context, isProtected },
      steps: bounded(steps),
      consequences: [
        ...consequences,
        ...(consequencesOf?.(steps) ?? []),
        ...groupEffects(steps, step => toolWarnings(step).map(text => ({ severity: 'warning', text }))),
        ...(isProtected ? [protection(this.#sources.settings.writeBlock)] : []),
      ],
      typed: this.#typedFor(context, confirmationOf(steps, typed ?? null)),
      canSend:
        !isProtected &&
        steps.some(({ step }) => step.problem === undefined && !step.isUnchanged && !step.isOwnershipOnly),
    }
    this.#keep({ plan, steps, wanted, ...source })
    return plan
  }

  /**
   * Removes and returns a plan, so that it can run only once.
   * @throws AppError `gone`
   */
  take(id: string): KeptPlan {
    const plan = this.find(id)
    this.#kept.delete(id)
    return plan
  }

  /** @throws AppError `gone` */
  find(id: string): KeptPlan {
    this.#forgetOld()
    const found = this.#kept.get(id)
    if (found !== undefined) return found.plan
    const message = 'This review has expired or was already applied. Review the change again.'
    throw new AppError({ kind: 'gone', reason: 'NoPlan', message })
  }

  clear(): void {
    this.#kept.clear()
  }

  async #ask(
    api: ApiClient,
    requests: PlanRequest['requests'],
    signal: AbortSignal,
  ): Promise<readonly PlannedStep[]> {
    const asking = {
      api,
      sources: this.#sources,
      schemaOf: schemasOf(api),
      work: this.#work,
      signal,
      traces: { left: mostTraces },
    }
    const asked = mapAtOnce([...requests.entries()], askedAtOnce, ([at, request]) =>
      planStep(request, at, asking),
    )
    const steps = await orAborted(asked, signal)
    return steps.map(step => deferred(step, steps))
  }

  #typedFor(context: ContextId, own: Plan['typed']): Plan['typed'] {
    const name = this.#sources.contextName(context)
    const { confirmTyping } = this.#sources.settings.value.get()
    if (!confirmTyping.some(pattern => matchesContextName(pattern, name))) return own
    // An undo can reuse a deletion's confirmation, which already has the prefix.
    if (own !== null && `${own.text}/`.startsWith(`${name}/`)) return own
    if (own !== null)
      return {
        text: `${name}/${own.text}`,
        why: `${own.why} Your settings also require you to type the context name as a prefix.`,
      }
    return {
      text: name,
      why: 'Your settings require typed confirmation for changes to this context.',
    }
  }

  #keep(plan: KeptPlan): void {
    this.#forgetOld()
    this.#kept.set(plan.plan.id, { plan, at: this.#sources.clock.elapsed() })
    for (const oldest of [...this.#kept.keys()].slice(0, -mostPlans)) this.#kept.delete(oldest)
  }

  #forgetOld(): void {
    const now = this.#sources.clock.elapsed()
    for (const [id, { at }] of this.#kept) if (now - at > keptMillis) this.#kept.delete(id)
  }
}

/** A write that could not be previewed needs a typed confirmation. */
function confirmationOf(steps: readonly PlannedStep[], typed: Plan['typed']): Plan['typed'] {
  if (!steps.some(({ step }) => step.isDryRunRejected)) return typed
  const why = 'A webhook rejected the dry run, so the result of this change is unknown.'
  return typed === null ? { text: 'no preview', why } : { ...typed, why: `${typed.why} ${why}` }
}

/** Downgrades a dry-run failure to a warning if an earlier step creates what it depends on. */
function deferred(planned: PlannedStep, steps: readonly PlannedStep[]): PlannedStep {
  const { problem, ...step } = planned.step
  const { request } = planned
  const awaited = request.enabledBy
    ?.flatMap(index => steps[index]?.step ?? [])
    .find(({ kind, live, changes }) => {
      const isNews = live === null || changes.some(({ path }) => path[0] !== 'metadata')
      // A missing CRD change can cause any error. A missing ServiceAccount, class or role causes only a 403.
      return isNews && (kind === 'CustomResourceDefinition' || problem?.status === 403)
    })
  if (problem === undefined || awaited === undefined) return planned
  if (request.problem !== undefined || step.conflicts.length + step.immutable.length > 0) return planned
  const warning = `This request depends on “${awaited.title}”, which will be applied first. The dry run fails until that change is applied: ${problem.message}`
  return { ...planned, step: { ...step, isPreviewed: false, warnings: [...step.warnings, warning] } }
}

function protection(writeBlock: string | null): Consequence {
  const text =
    writeBlock === null
      ? 'This context is read-only. Allow writes in Settings to apply changes.'
      : 'This context is read-only until the settings file is repaired.'
  return { severity: 'info', text, refs: [], total: 0 }
}

/** Omits the full objects once the plan would be too large for one IPC message. */
function bounded(steps: readonly PlannedStep[]): Plan['steps'] {
  let left = mostShown
  return steps.map(({ step }) => {
    if (left > 0 && steps.length > 50)
      left -= step.body.length + JSON.stringify([step.live, step.result]).length
    return left > 0 ? step : { ...step, body: '', live: null, result: null }
  })
}
