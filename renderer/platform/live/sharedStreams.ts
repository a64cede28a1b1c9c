/** Large values that many components read. Each context has one stream of each, open while it is in use. */
import { useCallback, useSyncExternalStore } from 'react'
import { engine, type OpenedStream } from '#renderer/platform/bridge/index.ts'
import type { Contract, Discovery, FindingsView, UpdateOf, ValueOf } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { useSession } from './stores.ts'
import type { StreamState } from './stream.ts'

type SharedName = 'resources.discovery' | 'admission.findings'

interface Share {
  state: StreamState<unknown>
  /** Null after the stream ends. The next subscriber opens it again. */
  stream: OpenedStream<UpdateOf<Contract[SharedName]>> | null
  readonly listeners: Set<() => void>
}

const shares = new Map<string, Share>()
const nothingYet = { value: null, error: null }
/** A view that replaces another one reuses its stream. */
const lingerMs = 2000

/** The API resources of an open context. Null until they are known. */
export function useDiscovery(context: ContextId | null): Discovery | null {
  return useShared('resources.discovery', context).value
}

export function useFindings(context: ContextId | null): StreamState<FindingsView> {
  return useShared('admission.findings', context)
}

/** Reads serving certificates from Secrets until the context is closed. */
export function readSecretsForFindings(context: ContextId): void {
  shares.get(`admission.findings ${context}`)?.stream?.update({ readsSecrets: true })
}

/** Checks serving certificates with TLS handshakes until the context is closed. */
export function askServersForFindings(context: ContextId): void {
  shares.get(`admission.findings ${context}`)?.stream?.update({ asksServers: true })
}

function useShared<Name extends SharedName>(
  name: Name,
  context: ContextId | null,
): StreamState<ValueOf<Contract[Name]>> {
  const session = useSession(context ?? '')
  const wanted = session === null || session.phase === 'closed' ? null : context
  const follow = useCallback(
    (listener: () => void) => (wanted === null ? () => undefined : subscribe(name, wanted, listener)),
    [name, wanted],
  )
  const state = useSyncExternalStore(follow, () => shares.get(`${name} ${wanted}`)?.state ?? nothingYet)
  return state as StreamState<ValueOf<Contract[Name]>>
}

function subscribe(name: SharedName, context: ContextId, listener: () => void): () => void {
  const key = `${name} ${context}`
  const share: Share = shares.get(key) ?? { state: nothingYet, stream: null, listeners: new Set() }
  const publish = (state: StreamState<unknown>): void => {
    share.state = state
    for (const each of [...share.listeners]) each()
  }
  const end = (error: StreamState<unknown>['error'] = null): void => {
    share.stream = null
    publish({ value: null, error })
  }
  shares.set(key, share)
  share.listeners.add(listener)
  share.stream ??= engine.openStream(
    name,
    { context },
    { value: value => publish({ value, error: null }), end },
  )
  return () => {
    share.listeners.delete(listener)
    setTimeout(() => {
      if (share.listeners.size === 0 && shares.get(key) === share && shares.delete(key)) share.stream?.close()
    }, lingerMs)
  }
}
