import { type ApiClient, isAllowed, type ResourceAttributes } from '#main/cluster/api/index.ts'
import type { OperationType } from '#shared/ipc/index.ts'
import type { ObjectRef } from '#shared/kube/index.ts'

/** Permissions for operations that need something other than `patch` on the object. */
const requiredPermissions: Partial<Record<OperationType, Partial<ResourceAttributes>>> = {
  scale: { subresource: 'scale' },
  resize: { subresource: 'resize' },
  evict: { verb: 'create', subresource: 'eviction' },
  bind: { verb: 'create', subresource: 'binding' },
  token: { verb: 'create', subresource: 'token' },
  approve: { verb: 'update', subresource: 'approval' },
  deny: { verb: 'update', subresource: 'approval' },
  trigger: { verb: 'create', resource: 'jobs', name: '' },
  delete: { verb: 'delete' },
  deleteCollection: { verb: 'deletecollection', name: '' },
}

/**
 * Describes the missing permission, or returns null if at least one target is allowed. The plan reports
 * errors for the other targets.
 * @throws AppError
 */
export async function checkOperationAccess(
  { session }: ApiClient,
  type: OperationType,
  targets: readonly ObjectRef[],
  signal: AbortSignal,
): Promise<string | null> {
  const permissions = targets.map(
    ({ resource: { group, resource }, namespace, name }): ResourceAttributes => ({
      verb: 'patch',
      group,
      resource,
      name,
      // Requests for a Namespace object are authorized in that namespace.
      namespace: group === '' && resource === 'namespaces' ? name : namespace,
      ...requiredPermissions[type],
    }),
  )
  for (const permission of permissions) if (await isAllowed(session, permission, signal)) return null
  const [first] = permissions
  if (first === undefined) return null
  const { verb, resource, subresource } = first
  const namespaces = [...new Set(permissions.map(({ namespace }) => namespace))].join(', ')
  return `No permission to ${verb} ${resource}${subresource ? `/${subresource}` : ''} ${namespaces ? `in namespace ${namespaces}` : 'in this cluster'}. Ask a cluster administrator for access.`
}
