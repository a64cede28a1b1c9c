import { callAddress, type ServiceTarget, serviceOf, type Webhook } from '#shared/admission/model/webhooks.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import { endpointsOfSlice, isNamed, portsOfService, slicesOfService } from '#shared/kinds/index.ts'
import type { KubeObject, ObjectRef } from '#shared/kube/index.ts'
import {
  fieldsOf,
  gapOf,
  identityOf,
  itemsOf,
  type Known,
  listAt,
  stringOf,
  textAt,
} from '#shared/kube/index.ts'

/** The state of one hop between the API server and a webhook. */
type StationState = 'exists' | 'missing' | 'unreadable' | 'loading'

interface SliceStation {
  readonly ref: ObjectRef
  readonly ready: number
  readonly total: number
}

interface PodStation {
  readonly ref: ObjectRef
  readonly isReady: boolean
  readonly isTerminating: boolean
}

/** The route from a Service to its Pods. */
export interface ServicePath {
  readonly ref: ObjectRef
  readonly state: StationState
  readonly error: AppErrorBody | null
  readonly port: number
  /** False if the port was omitted and defaults to 443. */
  readonly portGiven: boolean
  /** Null if the Service has no such port or could not be read. */
  readonly servicePort: { readonly name: string; readonly target: string } | null
  /** Set for an ExternalName Service, which has no endpoints. */
  readonly externalName: string
  readonly slicesState: StationState
  readonly slicesError: AppErrorBody | null
  readonly slices: readonly SliceStation[]
  readonly pods: readonly PodStation[]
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
  readonly services: (namespace: string) => Known
  readonly slices: (namespace: string) => Known
}

export function callPathOf(webhook: Pick<Webhook, 'client'>, sources: ServiceSources): CallPath {
  const target = serviceOf(webhook)
  const address = callAddress(webhook)
  const usesService = webhook.client.type === 'service'
  return {
    address,
    serverName: usesService && target !== null ? `${target.name}.${target.namespace}.svc` : hostOf(address),
    service: target === null ? null : servicePathOf(target, sources),
  }
}

function hostOf(address: string): string {
  return /^https?:\/\/(\[[^\]]*\]|[^/:?#]*)/.exec(address)?.[1] ?? ''
}

function servicePathOf(target: ServiceTarget, sources: ServiceSources): ServicePath {
  const named = { group: '', kind: 'Service', namespace: target.namespace, name: target.name }
  const known = sources.services(target.namespace)
  const service = itemsOf(known).find(object => isNamed(object, named)) ?? null
  const knownSlices = sources.slices(target.namespace)
  const slices = slicesOfService(named, itemsOf(knownSlices))
  const port =
    service === null ? undefined : portsOfService(service).find(each => each.port === target.port.value)
  // If the Pods lack the named targetPort, their slice omits the port.
  const hasPort = (slice: KubeObject): boolean =>
    port === undefined ||
    !Number.isNaN(Number(port.targetPort)) ||
    listAt(slice, 'ports').some(each => textAt(each, 'name') === port.name)
  const endpoints = slices.filter(hasPort).flatMap(slice => endpointsOfSlice(slice))
  const spec = fieldsOf(service?.spec)
  return {
    ref: refOf('', 'v1', 'services', target.namespace, target.name),
    state: service === null ? absence(known) : 'exists',
    error: gapOf(known),
    port: target.port.value,
    portGiven: target.port.given,
    servicePort: port === undefined ? null : { name: port.name, target: port.targetPort },
    externalName: spec.type === 'ExternalName' ? stringOf(spec.externalName) : '',
    // Without the EndpointSlice API, nothing is known about the endpoints.
    slicesState:
      knownSlices.state === 'notServed'
        ? 'unreadable'
        : slices.length === 0
          ? absence(knownSlices)
          : 'exists',
    slicesError: gapOf(knownSlices),
    slices: slices.map(sliceStation),
    pods: podsOf(slices),
    ready: endpoints.filter(each => each.isReady).length,
    total: endpoints.length,
    podLabels: labelsOf(spec.selector),
  }
}

function absence(known: Known): StationState {
  if (gapOf(known) !== null) return 'unreadable'
  if (known.state === 'known' || known.state === 'notServed') return 'missing'
  return known.state
}

function sliceStation(slice: KubeObject): SliceStation {
  const { namespace, name } = identityOf(slice)
  const endpoints = endpointsOfSlice(slice)
  return {
    ref: refOf('discovery.k8s.io', 'v1', 'endpointslices', namespace, name),
    ready: endpoints.filter(each => each.isReady).length,
    total: endpoints.length,
  }
}

// Deduplicates Pods, because a dual-stack Pod appears in two slices.
function podsOf(slices: readonly KubeObject[]): readonly PodStation[] {
  const pods = new Map<string, PodStation>()
  for (const endpoint of slices.flatMap(slice => endpointsOfSlice(slice))) {
    if (endpoint.pod === null) continue
    const { namespace, name } = endpoint.pod
    const earlier = pods.get(`${namespace}/${name}`)
    pods.set(`${namespace}/${name}`, {
      ref: refOf('', 'v1', 'pods', namespace, name),
      isReady: endpoint.isReady && earlier?.isReady !== false,
      isTerminating: endpoint.isTerminating,
    })
  }
  return [...pods.values()]
}

function labelsOf(value: unknown): Readonly<Record<string, string>> {
  const labels: Record<string, string> = Object.create(null)
  for (const [key, label] of Object.entries(fieldsOf(value)))
    if (typeof label === 'string') labels[key] = label
  return labels
}

function refOf(group: string, version: string, resource: string, namespace: string, name: string): ObjectRef {
  return { resource: { group, version, resource }, namespace, name }
}
