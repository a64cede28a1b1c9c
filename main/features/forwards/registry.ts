import { randomUUID } from 'node:crypto'
import type { ApiClient, OpenContexts } from '#main/cluster/api/index.ts'
import { raceWithAbort } from '#main/cluster/session/index.ts'
import type { Watches } from '#main/cluster/watch/index.ts'
import type { SettingsStore } from '#main/platform/settings/store.ts'
import { type Clock, Observable, type Timer, type Unsubscribe } from '#shared/async/index.ts'
import { type AppError, type AppErrorBody, appError, ignoreErrors, isAppError } from '#shared/errors/index.ts'
import type { ContextEntry, Forward, ForwardList } from '#shared/ipc/index.ts'
import type { ContextId, ObjectRef } from '#shared/kube/index.ts'
import { assertCanForward } from './assertCanForward.ts'
import { readPods } from './choices.ts'
import { RunningForward } from './forward.ts'
import { resolveRequestedPort } from './ports.ts'
import { type SavedForward, toSavedForward, toStoppedForward, upsertForward } from './savedForwards.ts'
import { formatTarget, readTarget } from './target.ts'

export interface ForwardsOptions {
  readonly contexts: OpenContexts & {
    /** Opens the context if needed. */
    open(context: ContextId): Promise<ApiClient>
  }
  readonly watches: Pick<Watches, 'objects'>
  readonly settings: SettingsStore
  readonly getContextEntry: (context: ContextId) => ContextEntry | null
  readonly clock: Clock
  readonly onInternalError: (error: unknown) => void
}

export interface ForwardRequest {
  readonly ref: ObjectRef
  readonly address: SavedForward['address']
  readonly ports: readonly { readonly requested: string; readonly local: number }[]
}

type RunningEntry = { readonly forward: RunningForward; readonly unsubscribe: Unsubscribe }

/** Throttles updates of the traffic counters. */
const publishIntervalMs = 100

/** Manages running and saved port forwards. */
export class ForwardRegistry {
  readonly list = new Observable<ForwardList>({ forwards: [] })
  readonly #options: ForwardsOptions
  readonly #running = new Map<string, RunningEntry>()
  /** Lets `stop` abort a forward that is still starting. */
  readonly #starting = new Map<string, AbortController>()
  /** Last known state of forwards that are not running. */
  readonly #lastStates = new Map<string, Forward>()
  readonly #unsubscribe: Unsubscribe
  #publishTimer: Timer | null = null
  #isClosed = false

  constructor(options: ForwardsOptions) {
    this.#options = options
    this.#unsubscribe = options.settings.value.subscribe(() => {
      this.#stopReadOnlyForwards()
      this.#schedulePublish()
    })
    this.#publish()
  }

  /** @throws AppError */
  async start(context: ContextId, request: ForwardRequest, signal?: AbortSignal): Promise<Forward> {
    const api = this.#options.contexts.get(context)
    const id = randomUUID()
    return this.#withStartSignal(id, startSignal =>
      this.#run(id, api, request, AbortSignal.any([signal ?? startSignal, startSignal])),
    )
  }

  /**
   * Starts a saved forward, opening its context if needed.
   * @throws AppError
   */
  async restart(id: string): Promise<void> {
    if (this.#running.has(id) || this.#starting.has(id)) return
    const saved = this.#getSaved(id)
    const { context, ref, address } = saved
    const stopped = toStoppedForward(saved)
    this.#lastStates.set(id, { ...stopped, phase: 'starting' })
    this.#publish()
    let isStopped = (): boolean => false
    try {
      await this.#withStartSignal(id, async signal => {
        isStopped = () => signal.aborted
        assertCanForward(this.#options.getContextEntry(context), context)
        const api = await raceWithAbort(this.#options.contexts.open(context), signal)
        await this.#run(id, api, { ref, address, ports: stopped.ports }, signal)
      })
    } catch (error) {
      if (isStopped()) throw notStartedError()
      const reason = isAppError(error) && error.body
      this.#lastStates.set(id, { ...stopped, phase: 'failed', ...(reason && { reason }) })
      this.#publish()
      throw error
    }
  }

  stop(id: string, reason?: AppErrorBody): void {
    this.#abortStart(id)
    const running = this.#running.get(id)
    if (running !== undefined) {
      const { reason: _, ...state } = running.forward.state()
      this.#dispose(id, running)
      this.#recordLastState({
        ...state,
        phase: 'stopped',
        pod: '',
        connections: { ...state.connections, open: 0 },
        ...(reason === undefined ? {} : { reason }),
      })
    } else this.#lastStates.delete(id)
    this.#publish()
  }

  remove(id: string): void {
    this.#abortStart(id)
    const running = this.#running.get(id)
    if (running !== undefined) this.#dispose(id, running)
    this.#lastStates.delete(id)
    const { settings } = this.#options
    settings.change({ forwards: settings.value.get().forwards.filter(item => item.id !== id) })
    this.#publish()
  }

  /** Whether a running forward listens on the local port. */
  isForwarded(port: number): boolean {
    return [...this.#running.values()].some(({ forward }) => forward.listensOn(port))
  }

  close(): void {
    this.#isClosed = true
    this.#unsubscribe()
    this.#publishTimer?.cancel()
    for (const id of [...this.#starting.keys()]) this.#abortStart(id)
    for (const [id, running] of [...this.#running]) this.#dispose(id, running)
  }

  /** Runs `work` with a signal that aborts if the forward is stopped or removed. */
  async #withStartSignal<T>(id: string, work: (signal: AbortSignal) => Promise<T>): Promise<T> {
    const controller = new AbortController()
    this.#starting.set(id, controller)
    try {
      return await work(controller.signal)
    } finally {
      // After a stop and restart, the entry belongs to the newer attempt.
      if (this.#starting.get(id) === controller) this.#starting.delete(id)
    }
  }

  #abortStart(id: string): void {
    this.#starting.get(id)?.abort(notStartedError())
    this.#starting.delete(id)
  }

  async #run(id: string, api: ApiClient, request: ForwardRequest, signal: AbortSignal): Promise<Forward> {
    const { ref, address } = request
    assertCanForward(this.#options.getContextEntry(api.context), api.context)
    const target = await readTarget(api, ref, signal)
    // A user who cannot list Pods may still be allowed to forward to one.
    const pods = await readPods(api, target, signal).catch(ignoreErrors('denied'))
    const ports = request.ports.map(({ requested, local }) => {
      const { scheme, remote } = resolveRequestedPort(target, requested, pods?.podSpec ?? null)
      return { requested, local, scheme, remote }
    })
    const forward = new RunningForward({
      ...this.#options,
      id,
      api,
      target,
      address,
      ports,
      onChange: () => this.#schedulePublish(),
      describeForwardOnPort: port => this.#describeForwardOnPort(port),
    })
    try {
      await forward.listen()
      signal.throwIfAborted()
      this.#assertCanStart(id, api)
    } catch (error) {
      forward.close()
      throw error
    }
    const unsubscribe = api.session.state.subscribe(({ phase }) => {
      if (phase === 'closed') this.stop(id, contextClosedError)
    })
    this.#running.set(id, { forward, unsubscribe })
    this.#lastStates.delete(id)
    this.#save(forward.state())
    this.#publish()
    return forward.state()
  }

  /** During startup, the context may have closed or become read-only, or another start may have won. */
  #assertCanStart(id: string, api: ApiClient): void {
    const isObsolete = this.#isClosed || api.session.state.get().phase === 'closed' || this.#running.has(id)
    if (isObsolete) throw notStartedError()
    assertCanForward(this.#options.getContextEntry(api.context), api.context)
  }

  #dispose(id: string, { forward, unsubscribe }: RunningEntry): void {
    this.#running.delete(id)
    unsubscribe()
    forward.close()
  }

  #stopReadOnlyForwards(): void {
    for (const [id, { forward }] of [...this.#running]) {
      const entry = this.#options.getContextEntry(forward.context)
      if (forward.isReadOnly) this.stop(id, readOnlyError(entry?.name ?? forward.context))
    }
  }

  #getSaved(id: string): SavedForward {
    const saved = this.#options.settings.value.get().forwards.find(item => item.id === id)
    if (saved !== undefined) return saved
    throw appError('gone', 'This port forward was removed.')
  }

  #save(forward: Forward): void {
    const { settings } = this.#options
    const isRunning = (id: string): boolean => this.#running.has(id)
    const { forwards } = settings.value.get()
    settings.change({ forwards: upsertForward(forwards, toSavedForward(forward), isRunning) })
  }

  /** Skips a forward that was removed while running, e.g. by resetting the settings. */
  #recordLastState(forward: Forward): void {
    if (!this.#isSaved(forward.id)) return
    this.#save(forward)
    this.#lastStates.set(forward.id, forward)
  }

  #isSaved(id: string): boolean {
    return this.#options.settings.value.get().forwards.some(item => item.id === id)
  }

  #describeForwardOnPort(port: number): string | null {
    for (const { forward } of this.#running.values()) {
      if (!forward.listensOn(port)) continue
      const { context } = forward
      return `the port forward to ${formatTarget(forward.target)} in ${this.#options.getContextEntry(context)?.name ?? context}`
    }
    return null
  }

  #schedulePublish(): void {
    if (this.#isClosed) return
    this.#publishTimer ??= this.#options.clock.after(publishIntervalMs, () => this.#publish())
  }

  #publish(): void {
    this.#publishTimer?.cancel()
    this.#publishTimer = null
    if (this.#isClosed) return
    const saved = this.#options.settings.value.get().forwards.map(item => {
      const running = this.#running.get(item.id)
      return running?.forward.state() ?? this.#lastStates.get(item.id) ?? toStoppedForward(item)
    })
    // List running forwards even if they are missing from the settings.
    const unsaved = [...this.#running].filter(([id]) => !this.#isSaved(id))
    this.list.set({ forwards: [...saved, ...unsaved.map(([, { forward }]) => forward.state())] })
  }
}

const contextClosedError: AppErrorBody = {
  kind: 'notOpen',
  message: 'The context was closed. Start the port forward again to reopen the context.',
}

function notStartedError(): AppError {
  return appError('cancelled', 'The port forward was not started.')
}

function readOnlyError(name: string): AppErrorBody {
  return {
    kind: 'invalid',
    reason: 'ProtectedContext', // The error code for a read-only context.
    message: `The port forward stopped because ${name} is now read-only.`,
  }
}
