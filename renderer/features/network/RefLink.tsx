import type { ReactNode } from 'react'
import { ObjectLink } from '#renderer/components/view/ObjectLink.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { useDiscovery } from '#renderer/platform/live/index.ts'
import { escapeHidden, namespacedName, parseApiVersion } from '#shared/kube/index.ts'
import type { PeerRef } from '#shared/network/connections.ts'

interface RefLinkProps extends ContextProps {
  readonly target: PeerRef
}

/** A link to a workload or policy. CIDRs, and kinds that the cluster does not serve, are plain text. */
export function RefLink({ context, target }: RefLinkProps): ReactNode {
  const resources = useDiscovery(context)?.resources
  if ('cidr' in target) return escapeHidden(target.cidr)
  const { group } = parseApiVersion(target.apiVersion)
  const resource = resources?.find(info => info.group === group && info.kind === target.kind)
  if (resource === undefined) return escapeHidden(namespacedName(target))
  return (
    <ObjectLink context={context} target={{ resource, namespace: target.namespace, name: target.name }} />
  )
}
