import { useEffect, useMemo, useState } from 'react'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useIsViewActive, useReadyContexts } from '#renderer/platform/live/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { PolicyInventory, WebhookInventory } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import type { PolicyCatalog } from '#shared/policy/catalog/types.ts'
import type { ComparedCluster } from './matrix.ts'

interface InventoryState {
  readonly policies: PolicyInventory | null
  readonly webhooks: WebhookInventory | null
  readonly catalog: PolicyCatalog | null
  readonly error: AppErrorBody | null
}

const initialState: InventoryState = { policies: null, webhooks: null, catalog: null, error: null }

export interface ClusterInventories {
  /** The connected contexts, with the reference context first. */
  readonly members: readonly ComparedCluster[]
  /** The errors of contexts whose streams have ended. */
  readonly failures: ReadonlyMap<ContextId, AppErrorBody>
}

/** Watches the policies and webhooks of all open contexts. Closed contexts are not contacted. */
export function useClusterInventories(base: ContextId): ClusterInventories {
  const isActive = useIsViewActive()
  const openContexts = useReadyContexts()
  const key = JSON.stringify([
    ...openContexts.filter(context => context === base),
    ...openContexts.filter(context => context !== base),
  ])
  const contexts = useMemo(() => JSON.parse(key) as readonly ContextId[], [key])
  const [states, setStates] = useState<ReadonlyMap<ContextId, InventoryState>>(new Map())
  useEffect(() => {
    if (!isActive) return
    const update = (context: ContextId, patch: Partial<InventoryState>) =>
      setStates(previous =>
        new Map(previous).set(context, { ...(previous.get(context) ?? initialState), ...patch }),
      )
    const streams = contexts.flatMap(context => {
      const end = (error?: AppErrorBody) => {
        if (error !== undefined) update(context, { error })
      }
      return [
        engine.openStream(
          'admission.policies',
          { context },
          { value: policies => update(context, { policies, error: null }), end },
        ),
        engine.openStream(
          'admission.webhooks',
          { context },
          { value: webhooks => update(context, { webhooks, error: null }), end },
        ),
        engine.openStream(
          'admission.catalog',
          { context },
          { value: catalog => update(context, { catalog, error: null }), end },
        ),
      ]
    })
    return () => {
      for (const stream of streams) stream.close()
    }
  }, [contexts, isActive])
  return useMemo(() => {
    const failures = new Map<ContextId, AppErrorBody>()
    const members = contexts.map(context => {
      const { policies, webhooks, catalog, error } = states.get(context) ?? initialState
      if (error !== null) failures.set(context, error)
      return { context, policies, webhooks, catalog }
    })
    return { members, failures }
  }, [contexts, states])
}
