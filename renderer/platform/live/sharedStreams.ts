/**
 * Streams whose large values are read by many components. Each is opened once per context and closed when
 * unused.
 */
import { useCallback, useSyncExternalStore } from 'react'
import { engine, type OpenedStream } from '#renderer/platform/bridge/index.ts'
import type { Contract, Discovery, FindingsView, UpdateOf, ValueOf } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { useSession } from './stores.ts'
import type { StreamState } from './stream.ts'

type SharedStreamName = 'resources.discovery' | 'admission.findings'

interface SharedStream {
  state: StreamState<unknown>
  /** Null after the stream ends. The next subscriber opens it again. */
  stream: OpenedStream<UpdateOf<Contract[SharedStreamName]>> | null
  readonly listeners: Set<() => void>
}

const sharedStreams = new Map<string, SharedStream>()
const initialState = { value: null, error: null }
/** Delays closing an unused stream so that the next view can reuse it. */
const closeDelayMs = 2000

/** The API resources of an open context. Null until they are known. */
export function useDiscovery(context: ContextId | null): Discovery | null {
  return useSharedStream('resources.discovery', context).value
}

export function useFindings(context: ContextId | null): StreamState<FindingsView> {
  return useSharedStream('admission.findings', context)
}

/** Checks webhook serving certificates by reading their Secrets until the context is closed. */
export function readSecretsForFindings(context: ContextId): void {
  sharedStreams.get(`admission.findings ${context}`)?.stream?.update({ readSecrets: true })
}

/** Checks serving certificates with TLS handshakes until the context is closed. */
export function probeServersForFindings(context: ContextId): void {
  sharedStreams.get(`admission.findings ${context}`)?.stream?.update({ probeServers: true })
}

function useSharedStream<Name extends SharedStreamName>(
  name: Name,
  context: ContextId | null,
): StreamState<ValueOf<Contract[Name]>> {
  const session = useSession(context ?? '')
  const openContext = session === null || session.phase === 'closed' ? null : context
  const subscribeToStore = useCallback(
    (listener: () => void) =>
      openContext === null ? () => undefined : subscribe(name, openContext, listener),
    [name, openContext],
  )
  const state = useSyncExternalStore(
    subscribeToStore,
    () => sharedStreams.get(`${name} ${openContext}`)?.state ?? initialState,
  )
  return state as StreamState<ValueOf<Contract[Name]>>
}

function subscribe(name: SharedStreamName, context: ContextId, listener: () => void): () => void {
  const key = `${name} ${context}`
  const shared: SharedStream = sharedStreams.get(key) ?? {
    state: initialState,
    stream: null,
    listeners: new Set(),
  }
  const publish = (state: StreamState<unknown>): void => {
    shared.state = state
    for (const notify of [...shared.listeners]) notify()
  }
  const end = (error: StreamState<unknown>['error'] = null): void => {
    shared.stream = null
    publish({ value: null, error })
  }
  sharedStreams.set(key, shared)
  shared.listeners.add(listener)
  shared.stream ??= engine.openStream(
    name,
    { context },
    { value: value => publish({ value, error: null }), end },
  )
  return () => {
    shared.listeners.delete(listener)
    setTimeout(() => {
      if (shared.listeners.size === 0 && sharedStreams.get(key) === shared && sharedStreams.delete(key))
        shared.stream?.close()
    }, closeDelayMs)
  }
}
