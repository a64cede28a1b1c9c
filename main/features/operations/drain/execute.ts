import { setMaxListeners } from 'node:events'
import { Semaphore } from '#main/cluster/api/index.ts'
import { formatObjectName } from '#main/features/writes/plan/request.ts'
import type { Executor, RunHandle } from '#main/features/writes/types.ts'
import { nodeOf } from '#shared/apiserver/eviction/filters.ts'
import { backoffDelays } from '#shared/async/index.ts'
import { type AppErrorBody, isAppError, isCanceled } from '#shared/errors/index.ts'
import { numberAt } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { explainStuckDeletion } from '../deletion/stuck.ts'
import { isCordoned } from '../nodes.ts'
import { type OperationContext, operationError, readTarget, type Target } from '../targets.ts'
import { PdbGuard } from './pdbGuard.ts'
import { PodTracker } from './podTracker.ts'

interface DrainPlan {
  readonly nodes: readonly Target[]
  /** Lists the node's current Pods that need eviction. Throws an AppError if the list fails. */
  readonly listPodsToEvict: (node: Target, signal: AbortSignal) => Promise<readonly Target[]>
  /** The number of leading cordon steps. The remaining steps evict `pods`, in order. */
  readonly cordonCount: number
  readonly pods: readonly Target[]
  /** -1 uses each Pod's default. */
  readonly graceSeconds: number
  /** 0 means no limit. */
  readonly timeoutSeconds: number
}

/** Evictions that are waiting for a PDB do not count toward this limit. */
const maxConcurrentEvictions = 5
/** Backoff for rechecking PDBs, in milliseconds. kubectl retries every 5 s. */
const pdbBackoff = { initialMs: 1000, factor: 1.5, maxMs: 10_000, jitter: 0.3 }

/** How long to wait after the grace period before diagnosing a Pod as stuck. */
const terminationSlackMs = 3000

type EvictionResult =
  | { readonly type: 'evicted' }
  | { readonly type: 'delayed' | 'unsatisfiable'; readonly text: string }
  | { readonly type: 'rejected'; readonly error: AppErrorBody }

/**
 * Cordons the nodes, then evicts their Pods. Completed steps are never rolled back, and a resumed run
 * continues with the rest.
 */
export function createDrainExecutor(ctx: OperationContext, plan: DrainPlan): Executor {
  return async (run, steps, signal, indices) => {
    const runCtx = { ...ctx, signal }
    // Every Pod adds a listener to this signal.
    setMaxListeners(0, signal)
    const nodeErrors = new Map<string, AppErrorBody | null>()
    for (const node of plan.nodes) {
      const cordonIndex = indices.find(
        index => index < plan.cordonCount && steps[index]?.ref?.name === node.ref.name,
      )
      nodeErrors.set(node.ref.name, await cordonNode(runCtx, plan, run, node, cordonIndex))
    }
    const pendingIndices: number[] = []
    for (const index of indices) {
      const pod = plan.pods[index - plan.cordonCount]
      if (pod === undefined) continue
      const error = steps[index]?.knownError ?? nodeErrors.get(nodeOf(pod))
      if (error) run.setState(index, { phase: 'failed', error })
      else pendingIndices.push(index)
    }
    const pods = pendingIndices.flatMap(index => plan.pods[index - plan.cordonCount] ?? [])
    const tracker = new PodTracker(runCtx, pods)
    try {
      const evictor = new PodEvictor(runCtx, plan, run, tracker)
      await Promise.all(pendingIndices.map(index => evictor.evict(index)))
    } finally {
      tracker.close()
    }
  }
}

/**
 * Sends the node's cordon step, if pending, and reports Pods scheduled since planning.
 * @returns an error that blocks all evictions from the node, or null
 */
async function cordonNode(
  ctx: OperationContext,
  plan: DrainPlan,
  run: RunHandle,
  node: Target,
  cordonIndex: number | undefined,
): Promise<AppErrorBody | null> {
  try {
    if (cordonIndex !== undefined) await run.send(cordonIndex)
    else if (!isCordoned(await readTarget(ctx, node.ref))) {
      const text = `The Pod was not evicted because node ${node.ref.name} is not cordoned.`
      return operationError('NotCordoned', text).body
    }
    const plannedUids = new Set(plan.pods.map(({ object }) => object.metadata.uid))
    const newPods = (await plan.listPodsToEvict(node, ctx.signal)).filter(
      ({ object }) => !plannedUids.has(object.metadata.uid),
    )
    if (newPods.length === 0) return null
    const text = `The node is cordoned, but ${pluralize(newPods.length, 'Pod')} scheduled after your review will not be evicted: ${newPods.map(({ ref }) => `${ref.namespace}/${ref.name}`).join(', ')}. Drain the node again.`
    const error = operationError('NewPodsScheduled', text).body
    if (cordonIndex === undefined) return error
    run.setState(cordonIndex, { phase: 'failed', error })
    return null
  } catch (error) {
    if (!isAppError(error) || ctx.signal.aborted) throw error
    return error.body
  }
}

class PodEvictor {
  readonly #ctx: OperationContext
  readonly #plan: DrainPlan
  readonly #run: RunHandle
  readonly #tracker: PodTracker
  readonly #semaphore = new Semaphore(maxConcurrentEvictions)
  readonly #pdbGuard: PdbGuard
  readonly #deadline: number

  constructor(ctx: OperationContext, plan: DrainPlan, run: RunHandle, tracker: PodTracker) {
    this.#ctx = ctx
    this.#pdbGuard = new PdbGuard(ctx)
    this.#plan = plan
    this.#run = run
    this.#tracker = tracker
    this.#deadline =
      plan.timeoutSeconds === 0 ? Number.POSITIVE_INFINITY : ctx.clock.elapsed() + plan.timeoutSeconds * 1000
  }

  async evict(index: number): Promise<void> {
    const pod = this.#plan.pods[index - this.#plan.cordonCount]
    if (pod === undefined) return
    try {
      if (await this.#evictWithRetry(index, pod)) await this.#waitForTermination(index, pod)
    } catch (error) {
      // The step already records the error. Let the other evictions continue.
      if (!isAppError(error) && !isCanceled(error)) throw error
    }
  }

  /** Retries until the eviction is accepted. Returns false if there is no termination to wait for. */
  async #evictWithRetry(index: number, pod: Target): Promise<boolean> {
    const delays = backoffDelays(pdbBackoff, Math.random)
    for (;;) {
      if (this.#ctx.signal.aborted) return false
      if (this.#tracker.isDeleted(pod)) {
        this.#run.setState(index, { phase: 'done', note: 'The Pod was already deleted.' })
        return false
      }
      const result = await this.#tryEvict(index, this.#tracker.getLatest(pod))
      if (result.type === 'evicted') return true
      if (result.type === 'unsatisfiable') {
        // The PDB can never allow this eviction, so do not retry.
        const error = { kind: 'throttled', reason: 'PdbUnsatisfiable', message: result.text } as const
        this.#run.setState(index, { phase: 'failed', error })
        return false
      }
      if (result.type === 'rejected') return this.#handleRejection(index, pod, result.error)
      this.#run.setState(index, { phase: 'blocked', note: result.text })
      if (await this.#waitToRetry(delays.next().value, pod)) continue
      this.#failWithTimeout(index, pod, result.text)
      return false
    }
  }

  /** Checks the PDBs and makes one eviction attempt. */
  async #tryEvict(index: number, pod: Target): Promise<EvictionResult> {
    try {
      const verdict = await this.#pdbGuard.evictIfAllowed(pod, () => this.#sendEviction(index))
      return verdict.type === 'allowed' ? { type: 'evicted' } : { type: verdict.type, text: verdict.text }
    } catch (error) {
      if (!isAppError(error) || this.#ctx.signal.aborted) throw error
      const { body } = error
      if (body.kind !== 'throttled') return { type: 'rejected', error: body }
      return { type: 'delayed', text: [body.message, ...(body.causes ?? [])].join(' ') }
    }
  }

  async #sendEviction(index: number): Promise<void> {
    const release = await this.#semaphore.acquire(this.#ctx.signal)
    try {
      await this.#run.send(index)
    } finally {
      release()
    }
  }

  /** A deleted or replaced Pod counts as done. Other errors are already recorded on the step. */
  #handleRejection(index: number, pod: Target, { kind }: AppErrorBody): false {
    const isGone = kind === 'gone' || (kind === 'conflict' && this.#tracker.isDeleted(pod))
    if (isGone) this.#run.setState(index, { phase: 'done', note: 'The Pod was already deleted.' })
    return false
  }

  /** Waits for the Pod with this UID to be deleted. */
  async #waitForTermination(index: number, pod: Target): Promise<void> {
    const graceSeconds =
      this.#plan.graceSeconds < 0 ? getGraceSeconds(this.#tracker.getLatest(pod)) : this.#plan.graceSeconds
    this.#run.setState(index, {
      phase: 'sending',
      note: `Evicted. Waiting up to ${pluralize(graceSeconds, 'second')} for the Pod to terminate.`,
    })
    const overdueAt = this.#ctx.clock.elapsed() + graceSeconds * 1000 + terminationSlackMs
    const wasDeleted = await this.#tracker.waitForDeletion(pod, Math.min(overdueAt, this.#deadline))
    const note = `The Pod was evicted but is still terminating.${wasDeleted ? '' : await this.#explainDelay(pod)}`
    if (!wasDeleted) this.#run.setState(index, { phase: 'blocked', note })
    const isGone = await this.#tracker.waitForDeletion(pod, this.#deadline)
    if (isGone) this.#run.setState(index, { phase: 'done', note: 'Evicted and terminated.' })
    else if (!this.#ctx.signal.aborted) this.#failWithTimeout(index, pod, note)
  }

  async #explainDelay(pod: Target): Promise<string> {
    const info = this.#ctx.api.find(pod.ref.resource)
    if (info === null || this.#ctx.signal.aborted) return ''
    const stuck = await explainStuckDeletion({ ...this.#ctx, info }, this.#tracker.getLatest(pod))
    return [
      ...(stuck?.finalizers ?? []).map(
        ({ name, controller }) => ` Waiting for finalizer ${name} to be removed by ${controller}.`,
      ),
      ...(stuck?.causes ?? []).map(({ text }) => ` ${text}`),
    ].join('')
  }

  /** Returns false if the drain's deadline has passed. */
  async #waitToRetry(delayMs: number, pod: Target): Promise<boolean> {
    const retryAt = this.#ctx.clock.elapsed() + delayMs
    if (this.#deadline <= this.#ctx.clock.elapsed()) return false
    await this.#tracker.waitForDeletion(pod, Math.min(retryAt, this.#deadline))
    return retryAt <= this.#deadline || this.#tracker.isDeleted(pod)
  }

  #failWithTimeout(index: number, pod: Target, text: string): void {
    const message = `Timed out after ${pluralize(this.#plan.timeoutSeconds, 'second')}. ${text}`
    const resource = `evict ${formatObjectName('Pod', pod.ref)}`
    this.#run.setState(index, {
      phase: 'failed',
      error: { kind: 'throttled', reason: 'Timeout', resource, message },
    })
  }
}

/** Prefers the grace period set by the eviction, once it is visible on the Pod. */
function getGraceSeconds({ object }: Target): number {
  const deletionGrace = numberAt(object, 'metadata', 'deletionGracePeriodSeconds')
  return deletionGrace ?? numberAt(object, 'spec', 'terminationGracePeriodSeconds') ?? 30
}
