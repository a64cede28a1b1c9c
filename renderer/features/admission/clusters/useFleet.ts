import { useEffect, useMemo, useState } from 'react'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useIsViewActive, useSessions } from '#renderer/platform/live/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { PolicyInventory, WebhookInventory } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import type { PolicyCatalog } from '#shared/policy/catalog/types.ts'
import type { FleetMember } from './matrix.ts'

interface Known {
  readonly policies: PolicyInventory | null
  readonly webhooks: WebhookInventory | null
  readonly catalog: PolicyCatalog | null
  readonly error: AppErrorBody | null
}

const nothingYet: Known = { policies: null, webhooks: null, catalog: null, error: null }

export interface Fleet {
  /** The connected contexts, with the reference context first. */
  readonly members: readonly FleetMember[]
  /** The errors of contexts whose streams have ended. */
  readonly failures: ReadonlyMap<ContextId, AppErrorBody>
}

/** Watches the policies and webhooks of all open contexts. Closed contexts are not contacted. */
export function useFleet(base: ContextId): Fleet {
  const sessions = useSessions()
  const isActive = useIsViewActive()
  const open = (sessions ?? []).filter(({ phase }) => phase === 'ready').map(({ context }) => context)
  const key = JSON.stringify([
    ...open.filter(context => context === base),
    ...open.filter(context => context !== base),
  ])
  const contexts = useMemo(() => JSON.parse(key) as readonly ContextId[], [key])
  const [known, setKnown] = useState<ReadonlyMap<ContextId, Known>>(new Map())
  useEffect(() => {
    if (!isActive) return
    const tell = (context: ContextId, part: Partial<Known>) =>
      setKnown(last => new Map(last).set(context, { ...(last.get(context) ?? nothingYet), ...part }))
    const streams = contexts.flatMap(context => {
      const end = (error?: AppErrorBody) => {
        if (error !== undefined) tell(context, { error })
      }
      return [
        engine.openStream(
          'admission.policies',
          { context },
          { value: policies => tell(context, { policies, error: null }), end },
        ),
        engine.openStream(
          'admission.webhooks',
          { context },
          { value: webhooks => tell(context, { webhooks, error: null }), end },
        ),
        engine.openStream(
          'admission.catalog',
          { context },
          { value: catalog => tell(context, { catalog, error: null }), end },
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
      const { policies, webhooks, catalog, error } = known.get(context) ?? nothingYet
      if (error !== null) failures.set(context, error)
      return { context, policies, webhooks, catalog }
    })
    return { members, failures }
  }, [contexts, known])
}
