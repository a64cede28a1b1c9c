import { useCall, useContextEntry } from '#renderer/platform/live/index.ts'
import type { ContextId, ObjectRef } from '#shared/kube/index.ts'

/** Whether the context is writable and any of the verbs is allowed. A failed check counts as allowed. */
export function useCanWrite(context: ContextId, ref: ObjectRef | null, verbs: readonly string[]): boolean {
  const entry = useContextEntry(context)
  const target = ref !== null && entry?.origin !== 'snapshot' && !entry?.isReadOnly ? ref : null
  const checks =
    target &&
    verbs.map(verb => ({
      ...target,
      verb,
      group: target.resource.group,
      resource: target.resource.resource,
      subresource: '',
    }))
  const { value, isLoading } = useCall('tables.access', checks && { context, checks })
  return target !== null && !isLoading && !value?.every(isAllowed => isAllowed === false)
}
