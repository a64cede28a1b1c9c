import { setMaxListeners } from 'node:events'
import { nameOf } from '#main/features/writes/plan/place.ts'
import type { Executor, RunHandle } from '#main/features/writes/types.ts'
import { backoffDelays } from '#shared/async/index.ts'
import { AppError, type AppErrorBody, isAppError, isCancelled } from '#shared/errors/index.ts'
import { numberAt } from '#shared/kube/index.ts'
import { counted } from '#shared/text/index.ts'
import { explainStuck } from '../deletion/stuck.ts'
import { isCordoned } from '../nodes.ts'
import { readTarget, refusal, type Setup, type Target } from '../targets.ts'
import { Places } from './places.ts'
import { PodsOfNodes } from './podsOfNodes.ts'
import { nodeOf } from './sorting.ts'
import { Verdicts } from './verdicts.ts'

interface DrainSteps {
  readonly nodes: readonly Target[]
  /**
   * Lists the Pods that draining the node would currently have to evict.
   * @throws AppError
   */
  readonly leavingNow: (node: Target, signal: AbortSignal) => Promise<readonly Target[]>
  /** The number of leading cordon steps. The remaining steps evict `pods`, in order. */
  readonly cordons: number
  readonly pods: readonly Target[]
  /** In seconds, or -1 for each Pod's default. */
  readonly grace: number
  /** In seconds, or 0 for no limit. */
  readonly timeout: number
}

/** Evictions that are waiting for a PDB do not count toward this limit. */
const sentAtOnce = 5
/** Backoff for rechecking PDBs, in milliseconds. kubectl retries every 5 s. */
const heldDelays = { initial: 1000, factor: 1.5, maximum: 10_000, jitter: 0.3 }

/** How long to wait after the grace period before diagnosing a Pod as stuck. */
const slackMillis = 3000

type Answer =
  | { readonly type: 'evicted' }
  | { readonly type: 'waits' | 'never'; readonly text: string }
  | { readonly type: 'refused'; readonly error: AppErrorBody }

/**
 * Cordons the nodes, then evicts their Pods. Completed steps are never rolled back, and a resumed run
 * continues with the rest.
 */
export function drainExecutor(setup: Setup, drain: DrainSteps): Executor {
  return async (run, steps, signal, indices) => {
    const ended = AbortSignal.any([signal, setup.closing])
    // Every Pod adds a listener to this signal.
    setMaxListeners(0, ended)
    const hindrances = new Map<string, AppErrorBody | null>()
    for (const node of drain.nodes) {
      const cordon = indices.find(index => index < drain.cordons && steps[index]?.ref?.name === node.ref.name)
      hindrances.set(node.ref.name, await closeNode({ ...setup, signal: ended }, drain, run, node, cordon))
    }
    const left: number[] = []
    for (const index of indices) {
      const pod = drain.pods[index - drain.cordons]
      if (pod === undefined) continue
      const error = steps[index]?.problem ?? hindrances.get(nodeOf(pod))
      if (error) run.set(index, { phase: 'failed', error })
      else left.push(index)
    }
    const pods = left.flatMap(index => drain.pods[index - drain.cordons] ?? [])
    const watch = new PodsOfNodes({ ...setup, signal: ended }, pods)
    try {
      await new Draining({ ...setup, signal: ended }, drain, run, watch).evictAll(left)
    } finally {
      watch.close()
    }
  }
}

/**
 * Sends the node's cordon step, if pending, and reports Pods scheduled since planning.
 * @returns an error that blocks all evictions from the node, or null
 */
async function closeNode(
  setup: Setup,
  drain: DrainSteps,
  run: RunHandle,
  node: Target,
  cordon: number | undefined,
): Promise<AppErrorBody | null> {
  try {
    if (cordon !== undefined) await run.send(cordon)
    else if (!isCordoned(await readTarget(setup, node.ref))) {
      const text = `The Pod was not evicted because node ${node.ref.name} is not cordoned.`
      return refusal('NotCordoned', text).body
    }
    const planned = new Set(drain.pods.map(({ object }) => object.metadata.uid))
    const late = (await drain.leavingNow(node, setup.signal)).filter(
      ({ object }) => !planned.has(object.metadata.uid),
    )
    if (late.length === 0) return null
    const text = `The node is cordoned, but ${counted(late.length, 'Pod')} scheduled after your review will not be evicted: ${late.map(({ ref }) => `${ref.namespace}/${ref.name}`).join(', ')}. Drain the node again.`
    const error = refusal('CameLater', text).body
    if (cordon === undefined) return error
    run.set(cordon, { phase: 'failed', error })
    return null
  } catch (error) {
    if (!isAppError(error) || setup.signal.aborted) throw error
    return error.body
  }
}

class Draining {
  readonly #setup: Setup
  readonly #drain: DrainSteps
  readonly #run: RunHandle
  readonly #watch: PodsOfNodes
  readonly #places = new Places(sentAtOnce)
  readonly #verdicts: Verdicts
  readonly #deadline: number

  constructor(setup: Setup, drain: DrainSteps, run: RunHandle, watch: PodsOfNodes) {
    this.#setup = setup
    this.#verdicts = new Verdicts(setup)
    this.#drain = drain
    this.#run = run
    this.#watch = watch
    this.#deadline =
      drain.timeout === 0 ? Number.POSITIVE_INFINITY : setup.clock.elapsed() + drain.timeout * 1000
  }

  async evictAll(indices: readonly number[]): Promise<void> {
    await Promise.all(indices.map(index => this.#evict(index)))
  }

  async #evict(index: number): Promise<void> {
    const pod = this.#drain.pods[index - this.#drain.cordons]
    if (pod === undefined) return
    try {
      if (await this.#ask(index, pod)) await this.#awaitEnd(index, pod)
    } catch (error) {
      // The step already records the error. Let the other evictions continue.
      if (!isAppError(error) && !isCancelled(error)) throw error
    }
  }

  /** Retries until the eviction is accepted. Returns false if there is no termination to wait for. */
  async #ask(index: number, pod: Target): Promise<boolean> {
    const delays = backoffDelays(heldDelays, Math.random)
    for (;;) {
      if (this.#setup.signal.aborted) return false
      if (this.#watch.isGone(pod)) {
        this.#run.set(index, { phase: 'done', note: 'The Pod was already deleted.' })
        return false
      }
      const answer = await this.#answer(index, this.#watch.latest(pod))
      if (answer.type === 'evicted') return true
      if (answer.type === 'never') {
        const error = { kind: 'throttled', reason: 'NeverMet', message: answer.text } as const
        this.#run.set(index, { phase: 'failed', error })
        return false
      }
      if (answer.type === 'refused') return this.#settle(index, pod, answer.error)
      this.#run.set(index, { phase: 'held', note: answer.text })
      if (await this.#pause(delays.next().value, pod)) continue
      this.#late(index, answer.text)
      return false
    }
  }

  /** Checks the PDBs and makes one eviction attempt. */
  async #answer(index: number, pod: Target): Promise<Answer> {
    try {
      const judgement = await this.#verdicts.ask(pod, () => this.#send(index))
      return judgement.type === 'free' ? { type: 'evicted' } : { type: judgement.type, text: judgement.text }
    } catch (error) {
      if (!isAppError(error) || this.#setup.signal.aborted) throw error
      const { body } = error
      if (body.kind !== 'throttled') return { type: 'refused', error: body }
      return { type: 'waits', text: [body.message, ...(body.causes ?? [])].join(' ') }
    }
  }

  async #send(index: number): Promise<void> {
    const leave = await this.#places.take(this.#setup.signal)
    try {
      await this.#run.send(index)
    } finally {
      leave()
    }
  }

  /** A deleted or replaced Pod counts as done. Other errors are already recorded on the step. */
  #settle(index: number, pod: Target, { kind }: AppErrorBody): false {
    const isGone = kind === 'gone' || (kind === 'conflict' && this.#watch.isGone(pod))
    if (isGone) this.#run.set(index, { phase: 'done', note: 'The Pod was already deleted.' })
    return false
  }

  /** Waits for the Pod with this UID to be deleted. */
  async #awaitEnd(index: number, pod: Target): Promise<void> {
    const grace = this.#drain.grace < 0 ? graceOf(this.#watch.latest(pod)) : this.#drain.grace
    this.#run.set(index, {
      phase: 'sending',
      note: `Evicted. Waiting up to ${counted(grace, 'second')} for the Pod to terminate.`,
    })
    const overdue = this.#setup.clock.elapsed() + grace * 1000 + slackMillis
    const isInTime = await this.#watch.gone(pod, Math.min(overdue, this.#deadline))
    const note = `The Pod was evicted but is still terminating.${isInTime ? '' : await this.#whyThere(pod)}`
    if (!isInTime) this.#run.set(index, { phase: 'held', note })
    const isGone = await this.#watch.gone(pod, this.#deadline)
    if (isGone) this.#run.set(index, { phase: 'done', note: 'Evicted and terminated.' })
    else if (!this.#setup.signal.aborted) this.#late(index, note)
  }

  async #whyThere(pod: Target): Promise<string> {
    const info = this.#setup.api.find(pod.ref.resource)
    if (info === null || this.#setup.signal.aborted) return ''
    const stuck = await explainStuck({ ...this.#setup, info }, this.#watch.latest(pod))
    return [
      ...(stuck?.finalizers ?? []).map(
        ({ name, owner }) => ` Waiting for finalizer ${name} to be removed by ${owner}.`,
      ),
      ...(stuck?.causes ?? []).map(({ text }) => ` ${text}`),
    ].join('')
  }

  /** Returns false if the drain's deadline has passed. */
  async #pause(milliseconds: number, pod: Target): Promise<boolean> {
    const until = this.#setup.clock.elapsed() + milliseconds
    if (this.#deadline <= this.#setup.clock.elapsed()) return false
    await this.#watch.gone(pod, Math.min(until, this.#deadline))
    return until <= this.#deadline || this.#watch.isGone(pod)
  }

  #late(index: number, text: string): void {
    const message = `Timed out after ${counted(this.#drain.timeout, 'second')}. ${text}`
    const pod = this.#drain.pods[index - this.#drain.cordons]
    const resource = pod === undefined ? 'drain' : `evict ${nameOf('Pod', pod.ref)}`
    this.#run.set(index, {
      phase: 'failed',
      error: new AppError({ kind: 'throttled', reason: 'Timeout', resource, message }).body,
    })
  }
}

/** Prefers the grace period set by the eviction, once it is visible on the Pod. */
function graceOf({ object }: Target): number {
  const asked = numberAt(object, 'metadata', 'deletionGracePeriodSeconds')
  return asked ?? numberAt(object, 'spec', 'terminationGracePeriodSeconds') ?? 30
}
