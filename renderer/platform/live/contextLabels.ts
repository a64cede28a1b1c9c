import { useMemo } from 'react'
import type { ContextId } from '#shared/kube/index.ts'
import { useContextList, useSessions } from './stores.ts'

/** Looks up the name to show for any context, including an open one that was removed from its kubeconfig. */
export function useContextLabels(): (context: ContextId) => string {
  const list = useContextList()
  const sessions = useSessions()
  return useMemo(() => {
    const removed = (sessions ?? []).flatMap(({ entryChange: change }) =>
      change?.type === 'gone' ? change.entry : [],
    )
    const labels = new Map([...removed, ...(list?.contexts ?? [])].map(({ id, label }) => [id, label]))
    return context => labels.get(context) ?? context
  }, [list, sessions])
}
