import type { ReactNode } from 'react'
import { ObjectLink } from '#renderer/components/view/ObjectLink.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import type { ManifestRef, ObjectRef } from '#shared/kube/index.ts'
import type { Grant } from '#shared/rbac/model.ts'
import type { RoleRule } from '#shared/rbac/roleRule.ts'

export function toRbacObjectRef({ kind, namespace, name }: ManifestRef): ObjectRef {
  const resource = { group: 'rbac.authorization.k8s.io', version: 'v1', resource: `${kind.toLowerCase()}s` }
  return { resource, namespace, name }
}

interface RbacLinkProps extends ContextProps {
  readonly target: ManifestRef
}

export function RbacLink({ context, target }: RbacLinkProps): ReactNode {
  return (
    <>
      {target.kind} <ObjectLink context={context} target={toRbacObjectRef(target)} />
    </>
  )
}

interface GrantLinksProps extends ContextProps {
  readonly grant: Grant
}

export function GrantLinks({ context, grant }: GrantLinksProps): ReactNode {
  return (
    <>
      <RbacLink context={context} target={grant.binding} /> →{' '}
      <RbacLink context={context} target={grant.role} />
      {grant.aggregatedFrom !== '' && ` (aggregated from ${grant.aggregatedFrom})`}
    </>
  )
}

/** Formats a rule's resources or non-resource URLs. */
export function formatRuleTargets({
  apiGroups,
  resources,
  resourceNames,
  nonResourceURLs,
}: RoleRule): string {
  const omitGroups =
    apiGroups.includes('*') || (!resources.includes('*') && apiGroups.every(group => group === ''))
  const groups = omitGroups ? '' : ` (${apiGroups.map(group => group || 'core').join(', ')})`
  const names = resourceNames.length === 0 ? '' : ` named ${resourceNames.join(', ')}`
  const targets = [...(resources.includes('*') ? ['all resources'] : resources), ...nonResourceURLs]
  return targets.join(', ') + groups + names
}

export const formatRuleVerbs = ({ verbs }: RoleRule): string =>
  verbs.includes('*') ? 'all verbs' : verbs.join(', ')
