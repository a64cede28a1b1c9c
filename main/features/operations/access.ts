import { type ApiClient, isAllowed, type Right } from '#main/cluster/api/index.ts'
import type { OperationType } from '#shared/ipc/index.ts'
import type { ObjectRef } from '#shared/kube/index.ts'

/** Permissions for operations that need something other than `patch` on the object. */
const needs: Partial<Record<OperationType, Partial<Right>>> = {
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
export async function denialOf(
  { session }: ApiClient,
  type: OperationType,
  targets: readonly ObjectRef[],
  signal: AbortSignal,
): Promise<string | null> {
  const rights = targets.map(
    ({ resource: { group, resource }, namespace, name }): Right => ({
      verb: 'patch',
      group,
      resource,
      name,
      // Requests for a Namespace object are authorized in that namespace.
      namespace: group === '' && resource === 'namespaces' ? name : namespace,
      ...needs[type],
    }),
  )
  for (const right of rights) if (await isAllowed(session, right, signal)) return null
  const [first] = rights
  if (first === undefined) return null
  const { verb, resource, subresource } = first
  const places = [...new Set(rights.map(({ namespace }) => namespace))].join(', ')
  return `No permission to ${verb} ${resource}${subresource ? `/${subresource}` : ''} ${places ? `in namespace ${places}` : 'in this cluster'}. Ask a cluster administrator for access.`
}
