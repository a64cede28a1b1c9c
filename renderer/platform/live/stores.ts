import { create } from 'zustand'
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

const streamOpeners: (() => void)[] = []

/** Creates a store for a stream without parameters. `startStores` opens the stream. */
function createStreamStore<S extends StreamName>(name: S) {
  const store = create<{ readonly value: ValueOf<Contract[S]> | null }>()(() => ({ value: null }))
  streamOpeners.push(() =>
    engine.openStream(name, {} as never, { value: value => store.setState({ value }) }),
  )
  return store
}

const contextStore = createStreamStore('contexts.list')
const sessionStore = createStreamStore('contexts.sessions')
const signInStore = createStreamStore('signIns.running')
const settingsStore = createStreamStore('settings.get')
const settingsProblemStore = createStreamStore('settings.problem')
const statsStore = createStreamStore('diagnostics.connectionStats')
const snapshotStore = createStreamStore('snapshots.list')
const terminalStore = createStreamStore('terminals.list')
const forwardStore = createStreamStore('forwards.list')
const transferStore = createStreamStore('transfers.list')
const runStore = createStreamStore('writes.runs')
const connectionStore = create<{ readonly value: EngineConnection }>()(() => ({
  value: { status: 'connecting' },
}))

/** Opens the streams that stay open for the lifetime of the page. Call once at startup. */
export function startStores(): void {
  engine.connection.subscribe(value => connectionStore.setState({ value }))
  engine.start()
  connectionStore.setState({ value: engine.connection.get() })
  for (const open of streamOpeners) open()
}

/** The error from reading or writing the settings file, or null. */
export function useSettingsProblem(): AppErrorBody | null {
  return settingsProblemStore(state => state.value)
}

export function useSignIns(): readonly RunningSignIn[] | null {
  return signInStore(state => state.value)
}

export function useEngineConnection(): EngineConnection {
  return connectionStore(state => state.value)
}

/** The contexts of all kubeconfig files. Null until loaded. */
export function useContextList(): ContextList | null {
  return contextStore(state => state.value)
}

/** Returns a context's entry. An open context that was removed from its kubeconfig keeps its last entry. */
export function useContextEntry(context: ContextId): ContextEntry | null {
  const currentEntry = contextStore(state => state.value?.contexts.find(({ id }) => id === context) ?? null)
  const change = useSession(context)?.entryChange
  return currentEntry ?? (change?.type === 'gone' ? change.entry : null)
}

/** Resolves with the entry once it appears in the list, or with null after a timeout. */
export function waitForContext(context: ContextId): Promise<ContextEntry | null> {
  const { promise, resolve } = Promise.withResolvers<ContextEntry | null>()
  const check = (): void => {
    const found = contextStore.getState().value?.contexts.find(({ id }) => id === context)
    if (found !== undefined) resolve(found)
  }
  const unsubscribe = contextStore.subscribe(check)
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
  return snapshotStore(state => state.value)
}

/** The terminals of all contexts, in the order they were opened. Null until loaded. */
export function useTerminals(): TerminalList['terminals'] | null {
  return terminalStore(state => state.value?.terminals ?? null)
}

/** Node debug Pods that still exist after their terminals were closed. */
export function useLeftoverPods(): readonly LeftoverPod[] {
  return terminalStore(state => state.value?.leftoverPods) ?? noPods
}
const noPods: readonly LeftoverPod[] = []

/** The port forwards of all contexts, including stopped ones. Null until loaded. */
export function useForwards(): ForwardList['forwards'] | null {
  return forwardStore(state => state.value?.forwards ?? null)
}

/** File transfers, including finished ones. Null until loaded. */
export function useTransfers(): readonly Transfer[] | null {
  return transferStore(state => state.value?.transfers ?? null)
}

/** Executions of write plans, including finished ones. Null until loaded. */
export function useWriteRuns(): readonly RunSummary[] | null {
  return runStore(state => state.value)
}

export function useSnapshot(context: ContextId): Snapshot | null {
  return snapshotStore(state => state.value?.find(entry => entry.context === context) ?? null)
}

/** The sessions that are not closed, in the order they were opened. Null until loaded. */
export function useSessions(): readonly SessionState[] | null {
  return sessionStore(state => state.value)
}

export function useSession(context: ContextId): SessionState | null {
  return sessionStore(state => state.value?.find(session => session.context === context) ?? null)
}

/** Returns true while an open context is disconnected, which the connection banner reports. */
export function useIsDisconnected(context: ContextId): boolean {
  const session = useSession(context)
  return session !== null && session.phase !== 'ready' && session.phase !== 'closed'
}

/** Null until loaded. */
export function useSettings(): Settings | null {
  return settingsStore(state => state.value)
}

/** The height of a table row in pixels. */
export function useRowHeight(): number {
  return useSettings()?.density === 'comfortable' ? 32 : 26
}

/** Returns the current contexts for use outside React. Empty until loaded. */
export function currentContexts(): readonly ContextEntry[] {
  return contextStore.getState().value?.contexts ?? []
}

/** Returns the current settings for use outside React. */
export function currentSettings(): Settings | null {
  return settingsStore.getState().value
}

/**
 * Updates settings optimistically, so that consecutive changes build on each other. Rolls back and rejects if
 * the main process reports an error.
 */
export async function changeSettings(change: Partial<Settings>): Promise<null> {
  const before = settingsStore.getState().value
  if (before !== null) settingsStore.setState({ value: { ...before, ...change } })
  try {
    return await engine.call('settings.change', change)
  } catch (error) {
    settingsStore.setState({ value: before })
    throw error
  }
}

export function useConnectionStats(context: ContextId): ConnectionStats | null {
  return statsStore(state => state.value?.find(entry => entry.context === context) ?? null)
}

export function findContextEntry(context: ContextId): ContextEntry | null {
  return currentContexts().find(({ id }) => id === context) ?? null
}

/** The contexts that are connected, in the order they were opened. */
export function useReadyContexts(): ContextId[] {
  return (useSessions() ?? []).filter(({ phase }) => phase === 'ready').map(({ context }) => context)
}

/** The entries of the contexts that are open, in the order of the context list. */
export function useOpenContexts(): ContextEntry[] {
  const open = (useSessions() ?? []).filter(({ phase }) => phase !== 'closed').map(({ context }) => context)
  return useContextList()?.contexts.filter(({ id }) => open.includes(id)) ?? []
}
