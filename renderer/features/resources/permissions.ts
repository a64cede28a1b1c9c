import { useCall } from '#renderer/platform/live/index.ts'
import type { Contract, OperationType, ParamsOf } from '#shared/ipc/index.ts'
import type { StreamActionId } from '#shared/kinds/index.ts'
import type { ContextId, ObjectRef, Resource } from '#shared/kube/index.ts'

export type GuardedAction = OperationType | StreamActionId | 'edit'

type AccessCheck = ParamsOf<Contract['tables.access']>['checks'][number]

/** Returns the access checks for an action. The action is allowed if at least one of them passes. */
export function getAccessChecks(
  id: GuardedAction,
  { resource, namespace, name }: ObjectRef,
): readonly AccessCheck[] {
  const base = { group: resource.group, resource: resource.resource, subresource: '', namespace, name }
  const podTarget = { group: '', resource: 'pods', name: resource.resource === 'pods' ? name : '' }
  const anyOf = (verbs: readonly string[], target: Partial<AccessCheck> = {}) =>
    verbs.map(verb => ({ ...base, verb, ...target }))
  const modifyVerbs = ['patch', 'update']
  const connectVerbs = ['create', 'get']
  switch (id) {
    case 'logs':
      return anyOf(['get'], { ...podTarget, subresource: 'log' })
    case 'shell':
    case 'files':
      return anyOf(connectVerbs, { ...podTarget, subresource: 'exec' })
    case 'attach':
      return anyOf(connectVerbs, { ...podTarget, subresource: 'attach' })
    case 'forward':
      return anyOf(connectVerbs, { ...podTarget, subresource: 'portforward' })
    case 'debug':
      // The namespace of a node's debug Pod is chosen later, in the dialog.
      return namespace === ''
        ? []
        : [...anyOf(['patch'], { subresource: 'ephemeralcontainers' }), ...anyOf(['create'], { name: '' })]
    case 'scale':
    case 'resize':
      return anyOf(modifyVerbs, { subresource: id })
    case 'approve':
    case 'deny':
      return anyOf(modifyVerbs, { subresource: 'approval' })
    case 'evict':
      return anyOf(['create'], { subresource: 'eviction' })
    case 'bind':
      return anyOf(['create'], { subresource: 'binding' })
    case 'token':
      return anyOf(['create'], { subresource: 'token' })
    case 'trigger':
      return anyOf(['create'], { resource: 'jobs', name: '' })
    case 'delete':
      return anyOf(['delete'])
    case 'deleteCollection':
      return anyOf(['deletecollection'], { name: '' })
    default:
      return anyOf(modifyVerbs)
  }
}

export interface Permissions {
  readonly isLoading: boolean
  /** Returns false only if the API server denied all of the action's access checks. */
  readonly allows: (action: { readonly id: GuardedAction }) => boolean
}

/** Runs access reviews for actions on an object. A null `ref` sends no requests and allows everything. */
export function usePermissions(
  context: ContextId,
  ref: ObjectRef | null,
  actions: readonly { readonly id: GuardedAction }[],
): Permissions {
  const getChecks = (id: GuardedAction) => (ref === null ? [] : getAccessChecks(id, ref))
  const checksByKey = new Map(
    actions.flatMap(({ id }) => getChecks(id)).map(check => [JSON.stringify(check), check]),
  )
  const checks = [...checksByKey.values()]
  const { value, isLoading } = useCall('tables.access', checks.length === 0 ? null : { context, checks })
  const deniedKeys = new Set([...checksByKey.keys()].filter((_key, index) => value?.[index] === false))
  return {
    isLoading,
    allows: ({ id }) => {
      const actionChecks = getChecks(id)
      return actionChecks.length === 0 || actionChecks.some(check => !deniedKeys.has(JSON.stringify(check)))
    },
  }
}

/** True only if the API server denied `create` in all the namespaces. False for more than 40 namespaces. */
export function useIsCreateDenied(context: ContextId, target: Resource, namespaces: readonly string[]) {
  const baseCheck = {
    verb: 'create',
    group: target.group,
    resource: target.resource,
    subresource: '',
    name: '',
  }
  const checks = namespaces.map(namespace => ({ ...baseCheck, namespace }))
  const params = checks.length === 0 || checks.length > 40 ? null : { context, checks }
  return useCall('tables.access', params).value?.every(isAllowed => isAllowed === false) ?? false
}
