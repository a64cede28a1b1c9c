import type { ReactNode } from 'react'
import { ObjectLink } from '#renderer/components/view/ObjectLink.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { useDiscovery } from '#renderer/platform/live/index.ts'
import { escapeHidden, parseApiVersion } from '#shared/kube/index.ts'
import type { PeerRef } from '#shared/network/connections.ts'
import type { NetworkRef } from '#shared/network/refs.ts'

export const refLabel = ({ namespace, name }: NetworkRef): string =>
  namespace === '' ? name : `${namespace}/${name}`

interface RefLinkProps extends ContextProps {
  readonly target: PeerRef
}

/** A link to a workload or policy. CIDRs, and kinds that the cluster does not serve, are plain text. */
export function RefLink({ context, target }: RefLinkProps): ReactNode {
  const resources = useDiscovery(context)?.resources
  if ('cidr' in target) return escapeHidden(target.cidr)
  const { group } = parseApiVersion(target.apiVersion)
  const resource = resources?.find(info => info.group === group && info.kind === target.kind)
  if (resource === undefined) return escapeHidden(refLabel(target))
  return (
    <ObjectLink context={context} target={{ resource, namespace: target.namespace, name: target.name }} />
  )
}
