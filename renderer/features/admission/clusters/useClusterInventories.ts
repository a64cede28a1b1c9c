import { useMemo } from 'react'
import {
  useIsViewActive,
  useReadyContexts,
  useStableValue,
  useStreams,
} from '#renderer/platform/live/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import type { ComparedCluster } from './matrix.ts'

export interface ClusterInventories {
  /** The connected contexts, with the reference context first. */
  readonly clusters: readonly ComparedCluster[]
  /** The errors of contexts whose streams have ended. */
  readonly failures: ReadonlyMap<ContextId, AppErrorBody>
}

/** Watches the policies and webhooks of all connected contexts, without connecting to any others. */
export function useClusterInventories(referenceContext: ContextId): ClusterInventories {
  const isActive = useIsViewActive()
  const connectedContexts = useReadyContexts()
  const ordered = connectedContexts.toSorted(
    (a, b) => Number(b === referenceContext) - Number(a === referenceContext),
  )
  const contexts = useStableValue(JSON.stringify(ordered), ordered)
  const params = contexts.map(context => ({ context }))
  const policies = useStreams('admission.policies', params, isActive)
  const webhooks = useStreams('admission.webhooks', params, isActive)
  const catalog = useStreams('admission.catalog', params, isActive)

  return useMemo(() => {
    const failures = new Map<ContextId, AppErrorBody>()
    const clusters = contexts.map((context, index) => {
      const error = policies[index]?.error ?? webhooks[index]?.error ?? catalog[index]?.error
      if (error) failures.set(context, error)
      return {
        context,
        policies: policies[index]?.value ?? null,
        webhooks: webhooks[index]?.value ?? null,
        catalog: catalog[index]?.value ?? null,
      }
    })
    return { clusters, failures }
  }, [contexts, policies, webhooks, catalog])
}
