import { useDiscovery } from '#renderer/platform/live/index.ts'
import type { LogTarget } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

/** Describes a log target, such as `Deployment web` or `Pods matching app=web in shop`. */
export function useTargetLabel(context: ContextId, target: LogTarget): string {
  const discovery = useDiscovery(context)
  if (target.type === 'selector') {
    const scope = target.namespace === '' ? 'all namespaces' : target.namespace
    return target.labelSelector === ''
      ? `all Pods in ${scope}`
      : `Pods matching ${target.labelSelector} in ${scope}`
  }
  const { resource, name } = target.ref
  const kind = discovery?.resources.find(
    info => info.group === resource.group && info.resource === resource.resource,
  )?.kind
  return `${kind ?? resource.resource} ${name}`
}
