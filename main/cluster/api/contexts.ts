import { setImmediate as nextTurn } from 'node:timers/promises'
import type { Kubeconfig } from '#main/cluster/kubeconfig/index.ts'
import type { OpenedSession, SessionTarget } from '#main/cluster/session/index.ts'
import {
  type Clock,
  Observable,
  observeState,
  type ReadonlyObservable,
  type Timer,
} from '#shared/async/index.ts'
import { AppError, isAppError } from '#shared/errors/index.ts'
import type {
  ConnectionFigures,
  ContextEntry,
  EntryChange,
  HandlersOf,
  SessionState,
} from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { createApi } from './client.ts'
import { changedParts, isRenewal, isSameButName, withRefreshedTokens } from './entryChange.ts'
import type { ApiClient, OpenContexts } from './types.ts'

export interface ContextsSources {
  readonly kubeconfig: Kubeconfig
  readonly clock: Clock
  /**
   * Resolves a context's connection settings without contacting the server.
   * @throws AppError if its kubeconfig entry is unusable
   */
  readonly targetOf: (context: ContextId) => Promise<SessionTarget>
  readonly openSession: (entry: ContextEntry, target: SessionTarget) => OpenedSession
  /** Keeps the client's discovery up to date. Returns a function that stops watching. */
  readonly follow: (api: ApiClient) => () => void
  readonly opened: (context: ContextId) => void
  readonly agreed: (context: ContextId) => void
  /** Called with unexpected errors. */
  readonly onBug: (error: unknown) => void
}

/** Manages the open contexts and their connection state. */
export interface Contexts extends OpenContexts {
  readonly sessions: ReadonlyObservable<readonly SessionState[]>
  /**
   * Returns the existing client if the context is already open.
   * @throws AppError if its kubeconfig entry is unusable
   */
  open(context: ContextId): Promise<ApiClient>
  close(context: ContextId): void
  /** Rechecks all connections, for use after sleep or a network change. */
  wake(): void
  /**
   * Clears the current error and reconnects immediately.
   * @throws AppError `notOpen`
   */
  retry(context: ContextId): void
  figures(): readonly ConnectionFigures[]
  closeAll(): void
}

export function createContexts(sources: ContextsSources): Contexts {
  return new OpenedContexts(sources)
}

interface Opening {
  readonly api: Promise<ApiClient>
  /** Aborted if the context is closed while it is opening. */
  readonly closing: AbortController
}

interface Opened {
  readonly session: OpenedSession
  readonly api: ApiClient
  readonly entry: ContextEntry
  /** The connection settings in use, compared with the kubeconfig after each reload. */
  target: SessionTarget
  /** How the kubeconfig entry changed after the context was opened. Null if it is unchanged. */
  change: EntryChange | null
  /** If the session has never connected, any entry change can be applied automatically. */
  wasReady: boolean
  readonly stop: () => void
}

/** The period over which wake-ups are spread. */
const wakeSpreadMillis = 800

class OpenedContexts implements Contexts {
  readonly sessions = new Observable<readonly SessionState[]>([])
  readonly #sources: ContextsSources
  readonly #open = new Map<ContextId, Opened>()
  readonly #opening = new Map<ContextId, Opening>()
  readonly #unsubscribe: () => void
  #waking: readonly Timer[] = []
  #isClosed = false

  constructor(sources: ContextsSources) {
    this.#sources = sources
    this.#unsubscribe = sources.kubeconfig.revision.subscribe(() => void this.#retargetChanged())
  }

  get(context: ContextId): ApiClient {
    return this.#find(context).api
  }

  open(context: ContextId): Promise<ApiClient> {
    const known = this.#open.get(context)
    if (known !== undefined) return Promise.resolve(known.api)
    const opening = this.#opening.get(context)
    if (opening !== undefined) return opening.api
    const closing = new AbortController()
    const api = this.#start(context, closing.signal).finally(() => {
      if (this.#opening.get(context)?.closing === closing) this.#opening.delete(context)
    })
    this.#opening.set(context, { api, closing })
    return api
  }

  close(context: ContextId): void {
    // Abandon a pending open, so that a later `open` starts over.
    this.#opening.get(context)?.closing.abort()
    this.#opening.delete(context)
    const opened = this.#open.get(context)
    if (opened === undefined) return
    this.#open.delete(context)
    opened.stop()
    opened.api.close()
    opened.session.close()
    this.#refresh()
  }

  wake(): void {
    for (const timer of this.#waking) timer.cancel()
    // Stagger the contexts so that their streams do not all reconnect at once.
    const pause = wakeSpreadMillis / Math.max(this.#open.size, 1)
    this.#waking = [...this.#open.values()].map(({ session }, index) =>
      this.#sources.clock.after(index * pause, () => session.wake()),
    )
  }

  retry(context: ContextId): void {
    this.#find(context).session.retry()
  }

  figures(): readonly ConnectionFigures[] {
    return [...this.#open.values()].map(({ session }) => session.figures())
  }

  closeAll(): void {
    this.#isClosed = true
    for (const timer of this.#waking) timer.cancel()
    this.#unsubscribe()
    for (const context of [...this.#open.keys()]) this.close(context)
  }

  async #start(context: ContextId, closing: AbortSignal): Promise<ApiClient> {
    const { kubeconfig, targetOf, openSession, follow, clock } = this.#sources
    const target = await targetOf(context)
    const entry = kubeconfig.find(context)
    if (closing.aborted) throw cancelled(context)
    // If shutdown began while resolving the target, a new session would keep the process alive.
    if (entry === null || this.#isClosed) throw notOpen(context)
    const session = openSession(entry, target)
    const api = createApi(session, { clock })
    const unsubscribe = session.state.subscribe(() => this.#refresh())
    const unfollow = follow(api)
    const stop = (): void => {
      unsubscribe()
      unfollow()
    }
    this.#open.set(context, { session, api, entry, target, change: null, wasReady: false, stop })
    this.#refresh()
    // Yield, because creating a session and saving the settings are both slow the first time.
    await nextTurn()
    this.#sources.opened(context)
    return api
  }

  #find(context: ContextId): Opened {
    const opened = this.#open.get(context)
    if (opened === undefined) throw notOpen(context)
    return opened
  }

  #refresh(): void {
    this.sessions.set([...this.#open.values()].map(stateOf))
  }

  /** Checks the open contexts for changes after a kubeconfig reload. */
  async #retargetChanged(): Promise<void> {
    for (const [context, opened] of [...this.#open]) {
      const before = opened.change
      try {
        const present = await this.#presentTarget(context)
        if (this.#open.get(context) !== opened) continue
        opened.change = this.#changeOf(opened, present)
      } catch (error) {
        this.#sources.onBug(error)
      }
      if (opened.change !== before) this.#refresh()
    }
  }

  async #presentTarget(context: ContextId): Promise<SessionTarget | AppError> {
    try {
      return await this.#sources.targetOf(context)
    } catch (error) {
      if (isAppError(error)) return error
      throw error
    }
  }

  /** Classifies an entry change. Applies it automatically if the server and user are unchanged. */
  #changeOf(opened: Opened, present: SessionTarget | AppError): EntryChange | null {
    const since = this.#sources.clock.now()
    const { change } = opened
    if (present instanceof AppError) {
      if (present.body.kind !== 'gone') return steady(change, { type: 'broken', reason: present.body, since })
      if (change?.type === 'gone') return change
      const renamedTo = this.#renamedTo(opened)
      // A listed context may now have the same short name.
      const entry = { ...opened.entry, label: `${opened.entry.label} · removed`, subtitle: 'removed' }
      return { type: 'gone', entry, since, ...(renamedTo === null ? {} : { renamedTo }) }
    }
    opened.target = withRefreshedTokens(opened.target, present)
    if (opened.session.state.get().phase === 'loginNeeded') opened.session.wake()
    const parts = changedParts(opened.target, present)
    // The entry matches the settings in use: it is unchanged, or the change was reverted.
    if (parts.length === 0) return change?.type === 'taken' ? change : null
    if (opened.wasReady && !isRenewal(parts)) return steady(change, { type: 'changed', parts, since })
    opened.target = present
    opened.session.retarget(present)
    return { type: 'taken', parts, since }
  }

  #renamedTo({ entry, target }: Opened): ContextId | null {
    if (target.type !== 'kubeconfig') return null
    const { kubeconfig } = this.#sources
    const candidates = kubeconfig.list.get().contexts.filter(({ id, source, problem, needsConsent }) => {
      return source === entry.source && problem === undefined && !needsConsent && !this.#open.has(id)
    })
    const found = candidates.find(({ id }) => isSameButName(kubeconfig.resolve(id), target.resolved))
    return found?.id ?? null
  }
}

/** Returns `before` if only the timestamp differs, to preserve the original time. */
function steady(before: EntryChange | null, after: EntryChange): EntryChange {
  const said = (change: EntryChange): string => JSON.stringify({ ...change, since: 0 })
  return before !== null && said(before) === said(after) ? before : after
}

function stateOf(opened: Opened): SessionState {
  const state = opened.session.state.get()
  if (state.phase === 'ready') opened.wasReady = true
  return opened.change === null ? state : { ...state, entryChange: opened.change }
}

function notOpen(context: ContextId): AppError {
  return new AppError({ kind: 'notOpen', context, message: 'This context is not open. Open it first.' })
}

function cancelled(context: ContextId): AppError {
  return new AppError({ kind: 'cancelled', context, message: 'The context was closed while it was opening.' })
}

export function contextHandlers(contexts: Contexts, sources: ContextsSources): HandlersOf<'contexts'> {
  const { kubeconfig } = sources
  return {
    'contexts.list': (_params, notify) => observeState(kubeconfig.list, notify),
    'contexts.sessions': (_params, notify) => observeState(contexts.sessions, notify),
    'contexts.open': async ({ context }) => {
      await contexts.open(context)
      return null
    },
    'contexts.close': async ({ context }) => {
      contexts.close(context)
      return null
    },
    'contexts.retry': async ({ context }) => {
      contexts.retry(context)
      return null
    },
    'contexts.consent': async ({ context }) => {
      sources.agreed(context)
      return null
    },
    'contexts.addPath': async ({ path }) => {
      await kubeconfig.addPath(path)
      return null
    },
    'contexts.removePath': async ({ path }) => {
      await kubeconfig.removePath(path)
      return null
    },
    'contexts.paste': async ({ text }) => {
      await kubeconfig.paste(text)
      return null
    },
  }
}
