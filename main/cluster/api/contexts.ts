import { setImmediate as nextTurn } from 'node:timers/promises'
import type { Kubeconfig } from '#main/cluster/kubeconfig/index.ts'
import type { OwnedSession, SessionTarget } from '#main/cluster/session/index.ts'
import { type Clock, Observable, observeState, type Timer } from '#shared/async/index.ts'
import { AppError, isAppError } from '#shared/errors/index.ts'
import type {
  ConnectionStats,
  ContextEntry,
  EntryChange,
  HandlersOf,
  SessionState,
} from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { createApi } from './client.ts'
import { changedParts, isCredentialRotation, isEqualExceptName, withRefreshedTokens } from './entryChange.ts'
import type { ApiClient, OpenContexts } from './types.ts'

export interface ContextsDependencies {
  readonly kubeconfig: Kubeconfig
  readonly clock: Clock
  /**
   * Resolves a context's connection settings without contacting the server.
   * @throws AppError if its kubeconfig entry is unusable
   */
  readonly resolveTarget: (context: ContextId) => Promise<SessionTarget>
  readonly openSession: (entry: ContextEntry, target: SessionTarget) => OwnedSession
  /** Keeps the client's discovery up to date. Returns a function that stops watching. */
  readonly watchDiscovery: (api: ApiClient) => () => void
  readonly onOpen: (context: ContextId) => void
  readonly onConsent: (context: ContextId) => void
  readonly onInternalError: (error: unknown) => void
}

interface PendingContext {
  readonly api: Promise<ApiClient>
  /** Aborted if the context is closed while it is opening. */
  readonly controller: AbortController
}

interface ActiveContext {
  readonly session: OwnedSession
  readonly api: ApiClient
  readonly entry: ContextEntry
  /** The connection settings in use, compared with the kubeconfig after each reload. */
  target: SessionTarget
  /** How the kubeconfig entry changed after the context was opened. Null if it is unchanged. */
  change: EntryChange | null
  /** Whether the session has ever connected. Until then, any entry change is applied automatically. */
  wasReady: boolean
  readonly stop: () => void
}

/** After system sleep, reconnects are staggered over this period. */
const reconnectWindowMs = 800

/** Manages the open contexts and their connection state. */
export class Contexts implements OpenContexts {
  readonly sessions = new Observable<readonly SessionState[]>([])
  readonly #deps: ContextsDependencies
  readonly #active = new Map<ContextId, ActiveContext>()
  readonly #pending = new Map<ContextId, PendingContext>()
  readonly #unsubscribe: () => void
  #wakeTimers: readonly Timer[] = []
  #isClosed = false

  constructor(deps: ContextsDependencies) {
    this.#deps = deps
    this.#unsubscribe = deps.kubeconfig.revision.subscribe(() => void this.#reconcileAll())
  }

  get(context: ContextId): ApiClient {
    return this.#requireActive(context).api
  }

  /**
   * Returns the existing client if the context is already open.
   * @throws AppError if its kubeconfig entry is unusable
   */
  open(context: ContextId): Promise<ApiClient> {
    const existing = this.#active.get(context)
    if (existing !== undefined) return Promise.resolve(existing.api)
    const pending = this.#pending.get(context)
    if (pending !== undefined) return pending.api
    const controller = new AbortController()
    const api = this.#start(context, controller.signal).finally(() => {
      if (this.#pending.get(context)?.controller === controller) this.#pending.delete(context)
    })
    this.#pending.set(context, { api, controller })
    return api
  }

  close(context: ContextId): void {
    // Abandon a pending open, so that a later `open` starts over.
    this.#pending.get(context)?.controller.abort()
    this.#pending.delete(context)
    const active = this.#active.get(context)
    if (active === undefined) return
    this.#active.delete(context)
    active.stop()
    active.api.close()
    active.session.close()
    this.#publishSessions()
  }

  /** Rechecks all connections, for use after sleep or a network change. */
  wake(): void {
    for (const timer of this.#wakeTimers) timer.cancel()
    // Stagger the contexts so that their streams do not all reconnect at once.
    const intervalMs = reconnectWindowMs / Math.max(this.#active.size, 1)
    this.#wakeTimers = [...this.#active.values()].map(({ session }, index) =>
      this.#deps.clock.after(index * intervalMs, () => session.wake()),
    )
  }

  /**
   * Clears the current error and reconnects immediately.
   * @throws AppError `notOpen`
   */
  retry(context: ContextId): void {
    this.#requireActive(context).session.retry()
  }

  stats(): readonly ConnectionStats[] {
    return [...this.#active.values()].map(({ session }) => session.getStats())
  }

  closeAll(): void {
    this.#isClosed = true
    for (const timer of this.#wakeTimers) timer.cancel()
    this.#unsubscribe()
    for (const context of [...this.#active.keys()]) this.close(context)
  }

  async #start(context: ContextId, signal: AbortSignal): Promise<ApiClient> {
    const { kubeconfig, resolveTarget, openSession, watchDiscovery, clock } = this.#deps
    const target = await resolveTarget(context)
    const entry = kubeconfig.find(context)
    if (signal.aborted) throw canceledError(context)
    // If shutdown began while resolving the target, a new session would keep the process alive.
    if (entry === null || this.#isClosed) throw notOpenError(context)
    const session = openSession(entry, target)
    const api = createApi(session, { clock })
    const unsubscribe = session.state.subscribe(() => this.#publishSessions())
    const stopWatching = watchDiscovery(api)
    const stop = (): void => {
      unsubscribe()
      stopWatching()
    }
    this.#active.set(context, { session, api, entry, target, change: null, wasReady: false, stop })
    this.#publishSessions()
    // Yield, because creating a session and saving the settings are both slow the first time.
    await nextTurn()
    this.#deps.onOpen(context)
    return api
  }

  #requireActive(context: ContextId): ActiveContext {
    const active = this.#active.get(context)
    if (active === undefined) throw notOpenError(context)
    return active
  }

  #publishSessions(): void {
    this.sessions.set([...this.#active.values()].map(syncSessionState))
  }

  /** Checks the open contexts for changes after a kubeconfig reload. */
  async #reconcileAll(): Promise<void> {
    for (const [context, active] of [...this.#active]) {
      const previous = active.change
      try {
        const latest = await this.#tryResolveTarget(context)
        if (this.#active.get(context) !== active) continue
        active.change = this.#reconcileEntry(active, latest)
      } catch (error) {
        this.#deps.onInternalError(error)
      }
      if (active.change !== previous) this.#publishSessions()
    }
  }

  async #tryResolveTarget(context: ContextId): Promise<SessionTarget | AppError> {
    try {
      return await this.#deps.resolveTarget(context)
    } catch (error) {
      if (isAppError(error)) return error
      throw error
    }
  }

  /** Classifies an entry change. Applies it if the server and user are the same, or `wasReady` is false. */
  #reconcileEntry(active: ActiveContext, latest: SessionTarget | AppError): EntryChange | null {
    const since = this.#deps.clock.now()
    const { change } = active
    if (latest instanceof AppError) {
      if (latest.body.kind !== 'gone')
        return keepIfUnchanged(change, { type: 'broken', reason: latest.body, since })
      if (change?.type === 'gone') return change
      const renamedTo = this.#findRenamed(active)
      // Mark the label as removed, because another context may now have the same short name.
      const entry = { ...active.entry, label: `${active.entry.label} · removed`, subtitle: 'removed' }
      return { type: 'gone', entry, since, ...(renamedTo === null ? {} : { renamedTo }) }
    }
    active.target = withRefreshedTokens(active.target, latest)
    if (active.session.state.get().phase === 'loginNeeded') active.session.wake()
    const parts = changedParts(active.target, latest)
    // The entry matches the settings in use: it is unchanged, or the change was reverted.
    if (parts.length === 0) return change?.type === 'applied' ? change : null
    if (active.wasReady && !isCredentialRotation(parts))
      return keepIfUnchanged(change, { type: 'changed', parts, since })
    active.target = latest
    active.session.retarget(latest)
    return { type: 'applied', parts, since }
  }

  #findRenamed({ entry, target }: ActiveContext): ContextId | null {
    if (target.type !== 'kubeconfig') return null
    const { kubeconfig } = this.#deps
    const candidates = kubeconfig.list.get().contexts.filter(({ id, source, problem, needsConsent }) => {
      return source === entry.source && problem === undefined && !needsConsent && !this.#active.has(id)
    })
    const match = candidates.find(({ id }) => isEqualExceptName(kubeconfig.resolve(id), target.resolved))
    return match?.id ?? null
  }
}

/** Returns `previous` if only the timestamp differs, to preserve the original time. */
function keepIfUnchanged(previous: EntryChange | null, next: EntryChange): EntryChange {
  const serialize = (change: EntryChange): string => JSON.stringify({ ...change, since: 0 })
  return previous !== null && serialize(previous) === serialize(next) ? previous : next
}

function syncSessionState(active: ActiveContext): SessionState {
  const state = active.session.state.get()
  if (state.phase === 'ready') active.wasReady = true
  return active.change === null ? state : { ...state, entryChange: active.change }
}

function notOpenError(context: ContextId): AppError {
  return new AppError({ kind: 'notOpen', context, message: 'This context is not open. Open it first.' })
}

function canceledError(context: ContextId): AppError {
  return new AppError({ kind: 'cancelled', context, message: 'The context was closed while it was opening.' })
}

export function contextHandlers(contexts: Contexts, deps: ContextsDependencies): HandlersOf<'contexts'> {
  const { kubeconfig } = deps
  return {
    'contexts.list': (_params, notify) => observeState(kubeconfig.list, notify),
    'contexts.sessions': (_params, notify) => observeState(contexts.sessions, notify),
    'contexts.open': async ({ context }) => {
      await contexts.open(context)
    },
    'contexts.close': async ({ context }) => contexts.close(context),
    'contexts.retry': async ({ context }) => contexts.retry(context),
    'contexts.consent': async ({ context }) => deps.onConsent(context),
    'contexts.addPath': async ({ path }) => kubeconfig.addPath(path),
    'contexts.removePath': async ({ path }) => kubeconfig.removePath(path),
    'contexts.paste': async ({ text }) => kubeconfig.paste(text),
  }
}
