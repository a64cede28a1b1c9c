import { useEffect, useMemo, useState } from 'react'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useStable } from '#renderer/platform/live/index.ts'
import type { ObjectState } from '#shared/ipc/index.ts'
import { type ContextId, type ObjectRef, refKey } from '#shared/kube/index.ts'

/** Watches several objects of one context. A state is undefined until its first response. */
export function useObjects(
  context: ContextId,
  refs: readonly ObjectRef[],
): readonly (ObjectState | undefined)[] {
  const stableRefs = useStable(JSON.stringify(refs), refs)
  const [states, setStates] = useState<ReadonlyMap<string, ObjectState>>(new Map())
  useEffect(() => {
    const streams = stableRefs.map(ref => {
      const value = (state: ObjectState): void =>
        setStates(previous => new Map(previous).set(`${context} ${refKey(ref)}`, state))
      return engine.openStream(
        'objects.watch',
        { context, ref },
        {
          value,
          end: error => error && value({ status: { phase: 'failed', error }, object: null, revisions: [] }),
        },
      )
    })
    return () => {
      for (const stream of streams) stream.close()
    }
  }, [context, stableRefs])
  return useMemo(
    () => stableRefs.map(ref => states.get(`${context} ${refKey(ref)}`)),
    [context, stableRefs, states],
  )
}
