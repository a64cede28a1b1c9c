import { type LiveQuery, mapSources, type Sources } from '#main/cluster/live/index.ts'
import {
  createDefaultNamespace,
  createDefaultServiceAccount,
} from '#shared/admission/trace/controlPlaneDefaults.ts'
import { type AppErrorBody, notInSnapshotReason } from '#shared/errors/index.ts'
import {
  itemsOf,
  type KubeObject,
  type ObjectListState,
  type ResourceInfo,
  textAt,
} from '#shared/kube/index.ts'

/**
 * Marks snapshot lists that may be partial. An object's absence is conclusive only in a list exported from
 * an API server, not in manifests or in namespaces that were not exported.
 */
export function toSnapshotSources(sources: Sources, assumeComplete = false): Sources {
  if (assumeComplete) return toWholeClusterSources(sources)
  const namespaces = toExportedNamespaces(sources.readKind('', 'Namespace', { format: 'metadata' }))
  const namespaceNames =
    namespaces.state === 'known' ? new Set(namespaces.items.map(({ metadata }) => metadata.name)) : null
  const markIfPartial = (
    list: ObjectListState,
    kind: string,
    namespace: string,
    readUnfiltered: () => ObjectListState,
  ): ObjectListState => {
    if (list.state !== 'known' || list.partialError !== undefined || isExportedList(list.items)) return list
    if (namespaceNames !== null && namespace !== '' && !namespaceNames.has(namespace)) return list
    const unfiltered = readUnfiltered()
    if (unfiltered.state === 'known' && isExportedList(unfiltered.items)) return list
    return { ...list, partialError: partialListError(kind, namespace) }
  }
  return {
    ...sources,
    servedApis: { ...sources.servedApis, mayLackCrds: true },
    readKind: (group, kind, options = {}) => {
      if (kind === 'Namespace') return namespaces
      const list = sources.readKind(group, kind, options)
      return markIfPartial(list, kind, options.namespace ?? '', () => ({ state: 'loading' }))
    },
    read: query =>
      markIfPartial(sources.read(query), query.info.kind, query.namespace ?? '', () =>
        sources.read(withoutSelectors(query)),
      ),
  }
}

/** Implements `assumeComplete`: treats the snapshot as the whole cluster, in which every namespace exists. */
function toWholeClusterSources(sources: Sources): Sources {
  const withImplicitObjects = mapSources(sources, (list, { group, kind }, query) => {
    if (list.state !== 'known') return list
    const isEmpty = kind === 'Namespace' ? list.items.every(isInferred) : list.items.length === 0
    if (!isEmpty) return list
    const { namespace = '', fieldSelector = '' } = query
    const name = /^metadata\.name=(.+)$/.exec(fieldSelector)?.[1]
    switch (`${group}/${kind}`) {
      case '/Namespace':
        return name === undefined ? list : { ...list, items: [createDefaultNamespace(name)] }
      case '/ServiceAccount':
        return name === 'default' ? { ...list, items: [createDefaultServiceAccount(namespace)] } : list
      case 'discovery.k8s.io/EndpointSlice': {
        // Manifests never include EndpointSlices, so their absence does not mean that a Service is down.
        const services = sources.readKind('', 'Service', { namespace })
        if (services.state === 'loading') return services
        return itemsOf(services).every(isExported) ? list : { state: 'notServed' }
      }
      default:
        return list
    }
  })
  return {
    ...withImplicitObjects,
    servedApis: {
      ...sources.servedApis,
      resources: withAutoscalingV1(sources.servedApis.resources),
      mayLackCrds: true,
      assumeComplete: true,
    },
  }
}

/** Whether the Namespace is a placeholder, created because other objects in the snapshot refer to it. */
function isInferred(namespace: KubeObject): boolean {
  return textAt(namespace, 'status', 'phase') === notInSnapshotReason
}

/** A real API server also serves autoscaling/v1, so rules for that version match every HPA. */
function withAutoscalingV1(resources: readonly ResourceInfo[]): readonly ResourceInfo[] {
  const [first, ...rest] = resources.filter(({ group }) => group === 'autoscaling')
  if (first?.version !== 'v2' || rest.length > 0) return resources
  return [...resources, { ...first, version: 'v1', preferred: false }]
}

function withoutSelectors({ info, namespace = '' }: LiveQuery): LiveQuery {
  return { info, namespace, format: 'metadata' }
}

/** Keeps only exported namespaces. Without kube-system the list is partial, so it counts as unreadable. */
function toExportedNamespaces(list: ObjectListState): ObjectListState {
  if (list.state !== 'known') return list
  if (list.partialError !== undefined) return { state: 'unreadable', error: list.partialError }
  const items = list.items.filter(isExported)
  if (!items.some(({ metadata }) => metadata.name === 'kube-system'))
    return { state: 'unreadable', error: partialListError('Namespace', '') }
  return { ...list, items }
}

/** Whether the items were all exported from an API server, with no manifests mixed in. */
function isExportedList(items: readonly KubeObject[]): boolean {
  return items.length > 0 && items.every(isExported)
}

/** Only the API server sets creationTimestamp. */
function isExported({ metadata }: KubeObject): boolean {
  return typeof metadata.creationTimestamp === 'string' && metadata.creationTimestamp !== ''
}

function partialListError(kind: string, namespace: string): AppErrorBody {
  const scope = namespace === '' ? '' : ` in namespace ${namespace}`
  const message = `The snapshot does not include every ${kind}${scope}. Missing objects may still exist in the cluster.`
  return { kind: 'gone', reason: notInSnapshotReason, message }
}
