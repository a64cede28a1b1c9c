import type { Sources, Wanted } from '#main/cluster/live/index.ts'
import { bareNamespace, defaultServiceAccount } from '#shared/admission/trace/reconciled.ts'
import { type AppErrorBody, notInDump } from '#shared/errors/index.ts'
import { itemsOf, type Known, type KubeObject, type ResourceInfo, textAt } from '#shared/kube/index.ts'

/**
 * Marks snapshot lists that may be incomplete. An object's absence is conclusive only in a list exported from
 * an API server, not in manifests or in namespaces that were not exported.
 */
export function sourcesOfDump(sources: Sources, isComplete = false): Sources {
  if (isComplete) return sourcesOfCompleteDump(sources)
  const namespaces = wholeNamespaces(sources.readKind('', 'Namespace', { form: 'metadata' }))
  const names =
    namespaces.state === 'known' ? new Set(namespaces.items.map(({ metadata }) => metadata.name)) : null
  const told = (known: Known, kind: string, namespace: string, others: () => Known): Known => {
    if (known.state !== 'known' || known.partial !== undefined || isList(known.items)) return known
    if (names !== null && namespace !== '' && !names.has(namespace)) return known
    const around = others()
    if (around.state === 'known' && isList(around.items)) return known
    return { ...known, partial: gap(kind, namespace) }
  }
  return {
    ...sources,
    served: { ...sources.served, isPartial: true },
    readKind: (group, kind, options = {}) =>
      kind === 'Namespace'
        ? namespaces
        : told(sources.readKind(group, kind, options), kind, options.namespace ?? '', () => nothing),
    read: wanted =>
      told(sources.read(wanted), wanted.info.kind, wanted.namespace ?? '', () =>
        sources.read(withoutSelectors(wanted)),
      ),
  }
}

/** A snapshot that is assumed to be the whole cluster, in which every namespace exists. */
function sourcesOfCompleteDump(sources: Sources): Sources {
  const completed = (known: Known, group: string, kind: string, query: Omit<Wanted, 'info'>): Known => {
    if (known.state !== 'known') return known
    const isEmpty = kind === 'Namespace' ? known.items.every(isInferred) : known.items.length === 0
    if (!isEmpty) return known
    const { namespace = '', fieldSelector = '' } = query
    const name = /^metadata\.name=(.+)$/.exec(fieldSelector)?.[1]
    switch (`${group}/${kind}`) {
      case '/Namespace':
        return name === undefined ? known : { ...known, items: [bareNamespace(name)] }
      case '/ServiceAccount':
        return name === 'default' ? { ...known, items: [defaultServiceAccount(namespace)] } : known
      case 'discovery.k8s.io/EndpointSlice': {
        // Manifests never include EndpointSlices, so their absence does not mean that a Service is down.
        const services = sources.readKind('', 'Service', { namespace })
        if (services.state === 'loading') return services
        return itemsOf(services).every(isFromServer) ? known : { state: 'notServed' }
      }
      default:
        return known
    }
  }
  return {
    ...sources,
    served: {
      ...sources.served,
      resources: withAutoscalingV1(sources.served.resources),
      isPartial: true,
      isComplete: true,
    },
    readKind: (group, kind, options = {}) =>
      completed(sources.readKind(group, kind, options), group, kind, options),
    read: wanted => completed(sources.read(wanted), wanted.info.group, wanted.info.kind, wanted),
  }
}

function isInferred(namespace: KubeObject): boolean {
  return textAt(namespace, 'status', 'phase') === notInDump
}

/** A real API server also serves autoscaling/v1, so rules for that version match every HPA. */
function withAutoscalingV1(resources: readonly ResourceInfo[]): readonly ResourceInfo[] {
  const [first, ...others] = resources.filter(({ group }) => group === 'autoscaling')
  if (first?.version !== 'v2' || others.length > 0) return resources
  return [...resources, { ...first, version: 'v1', preferred: false }]
}

const nothing: Known = { state: 'loading' }

function withoutSelectors({ info, namespace = '' }: Wanted): Wanted {
  return { info, namespace, form: 'metadata' }
}

/**
 * Drops inferred namespaces, whose labels are unknown. A list without kube-system is treated as incomplete.
 */
function wholeNamespaces(known: Known): Known {
  if (known.state !== 'known') return known
  if (known.partial !== undefined) return { state: 'unreadable', error: known.partial }
  const items = known.items.filter(isFromServer)
  if (!items.some(({ metadata }) => metadata.name === 'kube-system'))
    return { state: 'unreadable', error: gap('Namespace', '') }
  return { ...known, items }
}

/** Whether the items were all exported from an API server, with no manifests mixed in. */
function isList(items: readonly KubeObject[]): boolean {
  return items.length > 0 && items.every(isFromServer)
}

/** Only the API server sets creationTimestamp. */
function isFromServer({ metadata }: KubeObject): boolean {
  return typeof metadata.creationTimestamp === 'string' && metadata.creationTimestamp !== ''
}

function gap(kind: string, namespace: string): AppErrorBody {
  const where = namespace === '' ? '' : ` in namespace ${namespace}`
  return {
    kind: 'gone',
    reason: notInDump,
    message: `The snapshot does not include every ${kind}${where}. Missing objects may still exist in the cluster.`,
  }
}
