import { create } from 'zustand'
import { announceError } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { findContextEntry } from '#renderer/platform/live/index.ts'
import { errorBody, isCanceled } from '#shared/errors/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

interface OpenQueue {
  readonly waiting: readonly ContextId[]
  /** The user is asked about the first one. */
  readonly needConsent: readonly ContextId[]
  /** Why a context could not be opened. A failed connection is reported by its session instead. */
  readonly errors: ReadonlyMap<ContextId, string>
}

/** Opening a context can start a sign-in, so only a few connect at once. */
const maxConnecting = 3
const connecting = new Set<ContextId>()

export const useOpenQueue = create<OpenQueue>()(() => ({ waiting: [], needConsent: [], errors: new Map() }))

/** Opens contexts in order without leaving the view. Skips those that are invalid or no longer exist. */
export function openContexts(contexts: readonly ContextId[]): void {
  const entries = contexts.flatMap(id => findContextEntry(id) ?? []).filter(({ problem }) => !problem)
  const getIds = (needsConsent: boolean): ContextId[] =>
    entries.filter(entry => entry.needsConsent === needsConsent).map(({ id }) => id)
  useOpenQueue.setState(({ needConsent }) => ({
    needConsent: [...new Set([...needConsent, ...getIds(true)])],
    errors: new Map(),
  }))
  enqueue(getIds(false))
}

export function cancelOpening(): void {
  useOpenQueue.setState({ waiting: [], needConsent: [] })
}

export function resolveConsent(context: ContextId, isAllowed: boolean): void {
  useOpenQueue.setState(({ needConsent }) => ({ needConsent: needConsent.filter(id => id !== context) }))
  if (isAllowed) engine.call('contexts.consent', { context }).then(() => enqueue([context]), announceError)
}

function enqueue(contexts: readonly ContextId[]): void {
  const queue = [...new Set([...useOpenQueue.getState().waiting, ...contexts])].filter(
    id => !connecting.has(id),
  )
  const starting = queue.splice(0, maxConnecting - connecting.size)
  useOpenQueue.setState({ waiting: queue })
  for (const context of starting) void connect(context)
}

async function connect(context: ContextId): Promise<void> {
  connecting.add(context)
  try {
    await engine.call('contexts.open', { context })
    await waitWhileConnecting(context)
  } catch (error) {
    if (!isCanceled(error))
      useOpenQueue.setState(({ errors }) => ({
        errors: new Map(errors).set(context, errorBody(error).message),
      }))
  }
  connecting.delete(context)
  enqueue([])
}

async function waitWhileConnecting(context: ContextId): Promise<void> {
  const { promise, resolve } = Promise.withResolvers<void>()
  const stream = engine.openStream(
    'contexts.sessions',
    {},
    {
      value: sessions => {
        if (sessions.find(session => session.context === context)?.phase !== 'connecting') resolve()
      },
      end: () => resolve(),
    },
  )
  await promise
  stream.close()
}
