import { useMemo } from 'react'
import type { ContextId } from '#shared/kube/index.ts'
import { useSessions } from './stores.ts'
import { useStableValue, useStreams } from './stream.ts'

export interface KnownNamespaces {
  /** The sorted union of all contexts' namespaces. */
  readonly names: readonly string[]
  /** The contexts whose namespaces could not be listed, so `names` may be incomplete. */
  readonly incompleteContexts: readonly ContextId[]
}

/** Watches the namespaces of the given contexts. Closed contexts are skipped. */
export function useNamespaces(contexts: readonly ContextId[]): KnownNamespaces {
  const sessions = useSessions()
  const openContexts = contexts.filter(context =>
    sessions?.some(session => session.context === context && session.phase !== 'closed'),
  )
  const watched = useStableValue(JSON.stringify(openContexts), openContexts)
  const params = watched.map(context => ({ context }))
  const lists = useStreams('resources.namespaces', params)
  return useMemo(() => {
    const names = [...new Set(lists.flatMap(({ value }) => value?.names ?? []))].sort()
    return {
      names,
      incompleteContexts: watched.filter((_, index) => lists[index]?.value?.complete === false),
    }
  }, [watched, lists])
}
