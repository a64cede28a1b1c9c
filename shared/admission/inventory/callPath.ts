import {
  getWebhookUrl,
  type ServiceTarget,
  serviceOf,
  type Webhook,
} from '#shared/admission/model/webhooks.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import { findServiceSlices, getServicePorts, getSliceEndpoints, matchesName } from '#shared/kinds/index.ts'
import {
  fieldsOf,
  getListError,
  identityOf,
  itemsOf,
  type KubeObject,
  listAt,
  type ObjectListState,
  type ObjectRef,
  readLabels,
  stringOf,
  textAt,
  toRef,
} from '#shared/kube/index.ts'

/** The state of one hop between the API server and a webhook. */
type HopState = 'exists' | 'missing' | 'unreadable' | 'loading'

interface SliceSummary {
  readonly ref: ObjectRef
  readonly ready: number
  readonly total: number
}

interface PodSummary {
  readonly ref: ObjectRef
  readonly isReady: boolean
  readonly isTerminating: boolean
}

/** The route from a Service to its Pods. */
export interface ServicePath {
  readonly ref: ObjectRef
  readonly state: HopState
  readonly error: AppErrorBody | null
  readonly port: number
  /** False if the port was omitted and defaults to 443. */
  readonly isPortExplicit: boolean
  /** Null if the Service has no such port or could not be read. */
  readonly servicePort: { readonly name: string; readonly target: string } | null
  /** Set for an ExternalName Service, which has no endpoints. */
  readonly externalName: string
  readonly slicesState: HopState
  readonly slicesError: AppErrorBody | null
  readonly slices: readonly SliceSummary[]
  readonly pods: readonly PodSummary[]
  readonly ready: number
  readonly total: number
  /** The Service's Pod selector. */
  readonly podLabels: Readonly<Record<string, string>>
}

export interface CallPath {
  /** The URL that is called. Empty if the webhook has no target. */
  readonly address: string
  /** The host name that the serving certificate must match. */
  readonly serverName: string
  readonly service: ServicePath | null
}

/** Looks up a namespace's Services and EndpointSlices. */
export interface ServiceSources {
  readonly services: (namespace: string) => ObjectListState
  readonly slices: (namespace: string) => ObjectListState
}

export function resolveCallPath(webhook: Pick<Webhook, 'client'>, sources: ServiceSources): CallPath {
  const target = serviceOf(webhook)
  const address = getWebhookUrl(webhook)
  const usesService = webhook.client.type === 'service'
  return {
    address,
    serverName:
      usesService && target !== null ? `${target.name}.${target.namespace}.svc` : parseHost(address),
    service: target === null ? null : resolveServicePath(target, sources),
  }
}

function parseHost(address: string): string {
  return /^https?:\/\/(\[[^\]]*\]|[^/:?#]*)/.exec(address)?.[1] ?? ''
}

function resolveServicePath(target: ServiceTarget, sources: ServiceSources): ServicePath {
  const serviceKey = { group: '', kind: 'Service', namespace: target.namespace, name: target.name }
  const serviceList = sources.services(target.namespace)
  const service = itemsOf(serviceList).find(object => matchesName(object, serviceKey)) ?? null
  const sliceList = sources.slices(target.namespace)
  const slices = findServiceSlices(serviceKey, itemsOf(sliceList))
  const port =
    service === null ? undefined : getServicePorts(service).find(item => item.port === target.port.value)
  // If the Pods lack the named targetPort, their slice omits the port.
  const hasPort = (slice: KubeObject): boolean =>
    port === undefined ||
    !Number.isNaN(Number(port.targetPort)) ||
    listAt(slice, 'ports').some(item => textAt(item, 'name') === port.name)
  const endpoints = slices.filter(hasPort).flatMap(slice => getSliceEndpoints(slice))
  const spec = fieldsOf(service?.spec)
  return {
    ref: toRef({ group: '', version: 'v1', resource: 'services' }, target.namespace, target.name),
    state: service === null ? getMissingState(serviceList) : 'exists',
    error: getListError(serviceList),
    port: target.port.value,
    isPortExplicit: target.port.isExplicit,
    servicePort: port === undefined ? null : { name: port.name, target: port.targetPort },
    externalName: spec.type === 'ExternalName' ? stringOf(spec.externalName) : '',
    // Without the EndpointSlice API, nothing is known about the endpoints.
    slicesState:
      sliceList.state === 'notServed'
        ? 'unreadable'
        : slices.length === 0
          ? getMissingState(sliceList)
          : 'exists',
    slicesError: getListError(sliceList),
    slices: slices.map(summarizeSlice),
    pods: collectPods(slices),
    ready: endpoints.filter(item => item.isReady).length,
    total: endpoints.length,
    podLabels: readLabels(spec.selector),
  }
}

function getMissingState(list: ObjectListState): HopState {
  if (getListError(list) !== null) return 'unreadable'
  if (list.state === 'known' || list.state === 'notServed') return 'missing'
  return list.state
}

function summarizeSlice(slice: KubeObject): SliceSummary {
  const { namespace, name } = identityOf(slice)
  const endpoints = getSliceEndpoints(slice)
  return {
    ref: toRef({ group: 'discovery.k8s.io', version: 'v1', resource: 'endpointslices' }, namespace, name),
    ready: endpoints.filter(item => item.isReady).length,
    total: endpoints.length,
  }
}

// Deduplicates Pods, because a dual-stack Pod appears in two slices.
function collectPods(slices: readonly KubeObject[]): readonly PodSummary[] {
  const pods = new Map<string, PodSummary>()
  for (const endpoint of slices.flatMap(slice => getSliceEndpoints(slice))) {
    if (endpoint.pod === null) continue
    const { namespace, name } = endpoint.pod
    const existing = pods.get(`${namespace}/${name}`)
    pods.set(`${namespace}/${name}`, {
      ref: toRef({ group: '', version: 'v1', resource: 'pods' }, namespace, name),
      isReady: endpoint.isReady && existing?.isReady !== false,
      isTerminating: endpoint.isTerminating,
    })
  }
  return [...pods.values()]
}
