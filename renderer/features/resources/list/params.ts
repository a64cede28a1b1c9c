import type { ViewParams } from '#renderer/components/table/index.ts'
import type { ListQuery } from '#renderer/routing/index.ts'
import type { Row, SourceStatus } from '#shared/ipc/index.ts'
import type { ContextId, ObjectRef, Resource } from '#shared/kube/index.ts'

/** Converts a list's URL query to the parameters of its table stream. */
export function toViewParams(context: ContextId, resource: Resource, query: ListQuery): ViewParams {
  const contexts = [...new Set([context, ...query.merged])]
  return {
    sources: contexts.map(id => ({ context: id, resource, namespaces: [...query.namespaces] })),
    labelSelector: query.labelSelector,
    fieldSelector: query.fieldSelector,
    filter: query.filter,
    sort: query.sort ?? getDefaultSort(resource),
  }
}

/** Sorts by name, except for events, which sort by ascending age so that the newest is first. */
function getDefaultSort({ group, resource }: Resource): ViewParams['sort'] {
  const isEvents = resource === 'events' && (group === '' || group === 'events.k8s.io')
  return { column: isEvents ? 'Last Seen' : 'Name', descending: false }
}

export function objectRefOf(row: Row, resource: Resource): ObjectRef {
  return { resource, namespace: row.namespace, name: row.name }
}

/** Returns the resource in the API version that a context serves, which may differ from the list's. */
export function getServedResource(
  sources: readonly SourceStatus[],
  context: ContextId,
  resource: Resource,
): Resource {
  return sources.find(source => source.context === context)?.resource ?? resource
}
