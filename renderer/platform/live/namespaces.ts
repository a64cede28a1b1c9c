import { useEffect, useMemo, useState } from 'react'
import { engine } from '#renderer/platform/bridge/index.ts'
import type { NamespaceList } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { useSessions } from './stores.ts'

export interface KnownNamespaces {
  /** The sorted union of all contexts' namespaces. */
  readonly names: readonly string[]
  /** The contexts whose namespaces could not be listed, so `names` may be incomplete. */
  readonly incomplete: readonly ContextId[]
}

/** Watches the namespaces of the given contexts. Closed contexts are skipped. */
export function useNamespaces(contexts: readonly ContextId[]): KnownNamespaces {
  const sessions = useSessions()
  const openContexts = contexts.filter(context =>
    sessions?.some(session => session.context === context && session.phase !== 'closed'),
  )
  const key = JSON.stringify(openContexts)
  const [lists, setLists] = useState<ReadonlyMap<ContextId, NamespaceList>>(new Map())
  useEffect(() => {
    const watched = JSON.parse(key) as readonly ContextId[]
    const streams = watched.map(context =>
      engine.openStream(
        'resources.namespaces',
        { context },
        // Keep the last names if the stream ends. The session state already reports the error.
        { value: value => setLists(previous => new Map(previous).set(context, value)) },
      ),
    )
    return () => {
      for (const stream of streams) stream.close()
    }
  }, [key])
  return useMemo(() => mergeLists(JSON.parse(key) as readonly ContextId[], lists), [key, lists])
}

function mergeLists(
  contexts: readonly ContextId[],
  lists: ReadonlyMap<ContextId, NamespaceList>,
): KnownNamespaces {
  const names = new Set<string>()
  const incomplete: ContextId[] = []
  for (const context of contexts) {
    const list = lists.get(context)
    for (const name of list?.names ?? []) names.add(name)
    if (list?.complete === false) incomplete.push(context)
  }
  return { names: [...names].sort(), incomplete }
}
