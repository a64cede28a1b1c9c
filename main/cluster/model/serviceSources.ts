import type { Sources } from '#main/cluster/live/index.ts'
import type { ServiceSources } from '#shared/admission/inventory/callPath.ts'
import { type GroupKind, kinds } from '#shared/kinds/index.ts'
import type { ObjectListState } from '#shared/kube/index.ts'

/** Reads Services and EndpointSlices one namespace at a time, to follow the calls of the API server. */
export function toServiceSources(sources: Sources): ServiceSources {
  // An empty namespace would mean all namespaces.
  const read = ({ group, kind }: GroupKind, namespace: string): ObjectListState =>
    namespace === ''
      ? { state: 'known', items: [], staleSince: null }
      : sources.readKind(group, kind, { namespace })
  return {
    services: namespace => read(kinds.service, namespace),
    slices: namespace => read(kinds.endpointSlice, namespace),
  }
}
