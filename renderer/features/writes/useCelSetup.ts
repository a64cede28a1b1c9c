import { useMemo } from 'react'
import type { CelSetup } from '#renderer/components/cel/targets.ts'
import { useCall, useDiscovery, useSession } from '#renderer/platform/live/index.ts'
import { type ContextId, minorOf } from '#shared/kube/index.ts'

/** Null until API discovery has finished. */
export function useCelSetup(context: ContextId): CelSetup | null {
  const minor = minorOf(useSession(context)?.serverVersion)
  const discovery = useDiscovery(context)
  const resources = discovery !== null && discovery.readAt > 0 ? discovery.resources : null
  const { value: functions } = useCall('admission.functions', { minor })
  return useMemo(
    () => resources && { minor, resources, functions: functions ?? [] },
    [minor, resources, functions],
  )
}
