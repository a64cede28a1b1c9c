import { create } from 'zustand'
import { type EngineConnection, engine } from '#renderer/platform/bridge/index.ts'
import type {
  ConnectionStats,
  ContextEntry,
  Contract,
  ForwardList,
  LeftoverPod,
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
  const store = create<ValueOf<Contract[S]> | null>()(() => null)
  streamOpeners.push(() =>
    engine.openStream(name, {} as never, { value: value => store.setState(value, true) }),
  )
  return store
}

/** The contexts of all kubeconfig files. Null until loaded. */
export const useContextList = createStreamStore('contexts.list')
/** The sessions that are not closed, in the order they were opened. Null until loaded. */
export const useSessions = createStreamStore('contexts.sessions')
export const useSignIns = createStreamStore('signIns.running')
/** Null until loaded. */
export const useSettings = createStreamStore('settings.get')
/** The error from reading or writing the settings file, or null. */
export const useSettingsProblem = createStreamStore('settings.problem')
export const useStorageWarnings = createStreamStore('settings.storageWarnings')
const statsStore = createStreamStore('diagnostics.connectionStats')
/** All registered snapshots. Null until loaded. */
export const useSnapshots = createStreamStore('snapshots.list')
const terminalStore = createStreamStore('terminals.list')
const forwardStore = createStreamStore('forwards.list')
const transferStore = createStreamStore('transfers.list')
/** Executions of write plans, including finished ones. Null until loaded. */
export const useWriteRuns = createStreamStore('writes.runs')
export const useEngineConnection = create<EngineConnection>()(() => ({ status: 'connecting' }))

/** Opens the streams that stay open for the lifetime of the page. Call once at startup. */
export function startStores(): void {
  engine.connection.subscribe(value => useEngineConnection.setState(value, true))
  engine.start()
  useEngineConnection.setState(engine.connection.get(), true)
  for (const open of streamOpeners) open()
}

/** Returns a context's entry. An open context that was removed from its kubeconfig keeps its last entry. */
export function useContextEntry(context: ContextId): ContextEntry | null {
  const currentEntry = useContextList(value => value?.contexts.find(({ id }) => id === context) ?? null)
  const change = useSession(context)?.entryChange
  return currentEntry ?? (change?.type === 'gone' ? change.entry : null)
}

/** Resolves with the entry once it appears in the list, or with null after a timeout. */
export function waitForContext(context: ContextId): Promise<ContextEntry | null> {
  const { promise, resolve } = Promise.withResolvers<ContextEntry | null>()
  const check = (): void => {
    const found = useContextList.getState()?.contexts.find(({ id }) => id === context)
    if (found !== undefined) resolve(found)
  }
  const unsubscribe = useContextList.subscribe(check)
  const timer = setTimeout(() => resolve(null), contextWaitTimeoutMs)
  check()
  return promise.finally(() => {
    clearTimeout(timer)
    unsubscribe()
  })
}

const contextWaitTimeoutMs = 3000

/** The terminals of all contexts, in the order they were opened. Null until loaded. */
export function useTerminals(): TerminalList['terminals'] | null {
  return terminalStore(value => value?.terminals ?? null)
}

/** Node debug Pods that still exist after their terminals were closed. */
export function useLeftoverPods(): readonly LeftoverPod[] {
  return terminalStore(value => value?.leftoverPods) ?? noPods
}
const noPods: readonly LeftoverPod[] = []

/** The port forwards of all contexts, including stopped ones. Null until loaded. */
export function useForwards(): ForwardList['forwards'] | null {
  return forwardStore(value => value?.forwards ?? null)
}

/** File transfers, including finished ones. Null until loaded. */
export function useTransfers(): readonly Transfer[] | null {
  return transferStore(value => value?.transfers ?? null)
}

export function useSnapshot(context: ContextId): Snapshot | null {
  return useSnapshots(value => value?.find(entry => entry.context === context) ?? null)
}

export function useSession(context: ContextId): SessionState | null {
  return useSessions(value => value?.find(session => session.context === context) ?? null)
}

/** Returns true while an open context is disconnected, which the connection banner reports. */
export function useIsDisconnected(context: ContextId): boolean {
  const session = useSession(context)
  return session !== null && session.phase !== 'ready' && session.phase !== 'closed'
}

/** The height of a table row in pixels. */
export function useRowHeight(): number {
  return useSettings()?.density === 'comfortable' ? 32 : 26
}

/** Returns the current contexts for use outside React. Empty until loaded. */
export function currentContexts(): readonly ContextEntry[] {
  return useContextList.getState()?.contexts ?? []
}

/** Returns the current settings for use outside React. */
export function currentSettings(): Settings | null {
  return useSettings.getState()
}

/**
 * Updates settings optimistically, so that consecutive changes build on each other. Rolls back and rejects if
 * the main process reports an error.
 */
export async function changeSettings(change: Partial<Settings>): Promise<null> {
  const before = useSettings.getState()
  if (before !== null) useSettings.setState({ ...before, ...change }, true)
  try {
    return await engine.call('settings.change', change)
  } catch (error) {
    useSettings.setState(before, true)
    throw error
  }
}

export function useConnectionStats(context: ContextId): ConnectionStats | null {
  return statsStore(value => value?.find(entry => entry.context === context) ?? null)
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
