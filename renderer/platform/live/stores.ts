import { create, type StoreApi, type UseBoundStore } from 'zustand'
import { type EngineConnection, engine } from '#renderer/platform/bridge/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type {
  ConnectionStats,
  ContextEntry,
  ContextList,
  Contract,
  ForwardList,
  LeftoverPod,
  RunningSignIn,
  RunSummary,
  SessionState,
  Settings,
  Snapshot,
  StreamName,
  TerminalList,
  Transfer,
  ValueOf,
} from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import type { StreamState } from './stream.ts'

type Store<Value> = UseBoundStore<StoreApi<StreamState<Value>>>

function createStreamStore<S extends StreamName>(): Store<ValueOf<Contract[S]>> {
  return create<StreamState<ValueOf<Contract[S]>>>()(() => ({ value: null, error: null }))
}

const contextList: Store<ContextList> = createStreamStore<'contexts.list'>()
const sessions: Store<readonly SessionState[]> = createStreamStore<'contexts.sessions'>()
const signIns: Store<readonly RunningSignIn[]> = createStreamStore<'signIns.running'>()
const settings: Store<Settings> = createStreamStore<'settings.get'>()
const settingsProblem: Store<AppErrorBody | null> = createStreamStore<'settings.problem'>()
const connectionStats: Store<readonly ConnectionStats[]> = createStreamStore<'diagnostics.connectionStats'>()
const snapshots: Store<readonly Snapshot[]> = createStreamStore<'snapshots.list'>()
const terminals: Store<TerminalList> = createStreamStore<'terminals.list'>()
const forwards: Store<ForwardList> = createStreamStore<'forwards.list'>()
const transfers: Store<{ readonly transfers: readonly Transfer[] }> = createStreamStore<'transfers.list'>()
const runs: Store<readonly RunSummary[]> = createStreamStore<'writes.runs'>()
const connection = create<{ readonly value: EngineConnection }>()(() => ({ value: { status: 'connecting' } }))

/** Opens the streams that stay open for the lifetime of the page. Call once at startup. */
export function startStores(): void {
  engine.connection.subscribe(value => connection.setState({ value }))
  engine.start()
  connection.setState({ value: engine.connection.get() })
  connectStore('contexts.list', contextList)
  connectStore('contexts.sessions', sessions)
  connectStore('signIns.running', signIns)
  connectStore('settings.get', settings)
  connectStore('settings.problem', settingsProblem)
  connectStore('diagnostics.connectionStats', connectionStats)
  connectStore('snapshots.list', snapshots)
  connectStore('terminals.list', terminals)
  connectStore('forwards.list', forwards)
  connectStore('transfers.list', transfers)
  connectStore('writes.runs', runs)
}

function connectStore<
  S extends
    | 'contexts.list'
    | 'contexts.sessions'
    | 'signIns.running'
    | 'settings.get'
    | 'settings.problem'
    | 'diagnostics.connectionStats'
    | 'snapshots.list'
    | 'terminals.list'
    | 'forwards.list'
    | 'transfers.list'
    | 'writes.runs',
>(name: S, store: Store<ValueOf<Contract[S]>>): void {
  engine.openStream(name, {} as never, {
    value: value => store.setState({ value, error: null }),
    end: error => store.setState({ error: error ?? null }),
  })
}

/** The error from reading or writing the settings file, or null. */
export function useSettingsProblem(): AppErrorBody | null {
  return settingsProblem(state => state.value)
}

export function useSignIns(): readonly RunningSignIn[] | null {
  return signIns(state => state.value)
}

export function useEngineConnection(): EngineConnection {
  return connection(state => state.value)
}

/** The contexts of all kubeconfig files. Null until loaded. */
export function useContextList(): ContextList | null {
  return contextList(state => state.value)
}

/** Returns a context's entry. An open context that was removed from its kubeconfig keeps its last entry. */
export function useContextEntry(context: ContextId): ContextEntry | null {
  const listed = contextList(state => state.value?.contexts.find(({ id }) => id === context) ?? null)
  const change = useSession(context)?.entryChange
  return listed ?? (change?.type === 'gone' ? change.entry : null)
}

/** Resolves with the entry once it appears in the list, or with null after a timeout. */
export function waitForContext(context: ContextId): Promise<ContextEntry | null> {
  const { promise, resolve } = Promise.withResolvers<ContextEntry | null>()
  const check = (): void => {
    const found = contextList.getState().value?.contexts.find(({ id }) => id === context)
    if (found !== undefined) resolve(found)
  }
  const unsubscribe = contextList.subscribe(check)
  const timer = setTimeout(() => resolve(null), contextWaitTimeoutMs)
  check()
  return promise.finally(() => {
    clearTimeout(timer)
    unsubscribe()
  })
}

const contextWaitTimeoutMs = 3000

/** All registered snapshots. Null until loaded. */
export function useSnapshots(): readonly Snapshot[] | null {
  return snapshots(state => state.value)
}

/** The terminals of all contexts, in the order they were opened. Null until loaded. */
export function useTerminals(): TerminalList['terminals'] | null {
  return terminals(state => state.value?.terminals ?? null)
}

/** Node debug Pods that still exist after their terminals were closed. */
export function useLeftoverPods(): readonly LeftoverPod[] {
  return terminals(state => state.value?.leftoverPods) ?? noPods
}
const noPods: readonly LeftoverPod[] = []

/** The port forwards of all contexts, including stopped ones. Null until loaded. */
export function useForwards(): ForwardList['forwards'] | null {
  return forwards(state => state.value?.forwards ?? null)
}

/** File transfers, including finished ones. Null until loaded. */
export function useTransfers(): readonly Transfer[] | null {
  return transfers(state => state.value?.transfers ?? null)
}

/** Write runs, including finished ones. Null until loaded. */
export function useRuns(): readonly RunSummary[] | null {
  return runs(state => state.value)
}

export function useSnapshot(context: ContextId): Snapshot | null {
  return snapshots(state => state.value?.find(entry => entry.context === context) ?? null)
}

/** The sessions that are not closed, in the order they were opened. Null until loaded. */
export function useSessions(): readonly SessionState[] | null {
  return sessions(state => state.value)
}

export function useSession(context: ContextId): SessionState | null {
  return sessions(state => state.value?.find(session => session.context === context) ?? null)
}

/** True while an open context has no connection. The connection banner reports that, so views need not. */
export function useIsDisconnected(context: ContextId): boolean {
  const session = useSession(context)
  return session !== null && session.phase !== 'ready' && session.phase !== 'closed'
}

/** Null until loaded. */
export function useSettings(): Settings | null {
  return settings(state => state.value)
}

/** Returns the current contexts for use outside React. Empty until loaded. */
export function currentContexts(): readonly ContextEntry[] {
  return contextList.getState().value?.contexts ?? []
}

/** Returns the current settings for use outside React. */
export function currentSettings(): Settings | null {
  return settings.getState().value
}

/**
 * Updates settings optimistically, so that consecutive changes build on each other. Rolls back and rejects if
 * the main process reports an error.
 */
export async function changeSettings(change: Partial<Settings>): Promise<null> {
  const before = settings.getState().value
  if (before !== null) settings.setState({ value: { ...before, ...change } })
  try {
    return await engine.call('settings.change', change)
  } catch (error) {
    settings.setState({ value: before })
    throw error
  }
}

export function useConnectionStats(context: ContextId): ConnectionStats | null {
  return connectionStats(state => state.value?.find(entry => entry.context === context) ?? null)
}
