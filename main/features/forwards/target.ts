import { type ApiClient, getJson, resourcePath } from '#main/cluster/api/index.ts'
import type { WatchTarget } from '#main/cluster/watch/index.ts'
import { AppError, ignoreErrors } from '#shared/errors/index.ts'
import { labelMapSelectorAt, podSelectorQuery } from '#shared/kinds/index.ts'
import {
  type KubeObject,
  type ObjectRef,
  printLabelSelector,
  type Target,
  textAt,
} from '#shared/kube/index.ts'

/** How to find a target's Pods. */
export type PodSource =
  | { readonly type: 'pod'; readonly name: string }
  /** `selector` is a label selector string. */
  | { readonly type: 'selector'; readonly selector: string }
  /** The EndpointSlices of a Service without a selector. */
  | { readonly type: 'slices'; readonly service: string }

/** The object to forward to, as read when the forward started. */
export interface ForwardTarget extends Target {
  readonly podSource: PodSource
  /** Set if the target is a Service, whose ports must be mapped to Pod ports. */
  readonly service: KubeObject | null
}

/** @throws AppError if the object cannot be read or does not select Pods */
export async function readTarget(
  api: ApiClient,
  ref: ObjectRef,
  signal?: AbortSignal,
): Promise<ForwardTarget> {
  const object = await api.get(ref, signal)
  const kind = object.kind ?? ref.resource.resource
  const { group, resource } = ref.resource
  if (group === '' && resource === 'pods')
    return { ref, kind, object, service: null, podSource: { type: 'pod', name: ref.name } }
  if (group === '' && resource === 'services')
    return { ref, kind, object, service: object, podSource: getServicePodSource(api, ref, object) }
  const selector = podSelectorQuery(object) ?? (await fetchScaleSelector(api, ref, signal))
  if (selector === '' || ref.namespace === '') throw noPodsError(api, ref, noPodsMessage(kind, ref.name))
  return { ref, kind, object, service: null, podSource: { type: 'selector', selector } }
}

/** For example, `Service shop/web`. */
export function formatTarget({ kind, ref: { namespace, name } }: ForwardTarget): string {
  return `${kind} ${namespace === '' ? name : `${namespace}/${name}`}`
}

function getServicePodSource(api: ApiClient, ref: ObjectRef, service: KubeObject): PodSource {
  if (textAt(service, 'spec', 'type') === 'ExternalName') {
    const externalName = textAt(service, 'spec', 'externalName')
    const message = `Service ${ref.name} is an ExternalName for ${externalName}, so it has no Pods to forward to.`
    throw noPodsError(api, ref, message)
  }
  const selector = labelMapSelectorAt(service, 'spec', 'selector')
  return selector === null
    ? { type: 'slices', service: ref.name }
    : { type: 'selector', selector: printLabelSelector(selector) }
}

/** Returns the selector from the scale subresource, or an empty string if there is none. */
async function fetchScaleSelector(api: ApiClient, ref: ObjectRef, signal?: AbortSignal): Promise<string> {
  const info = api.find(ref.resource)
  if (info !== null && !info.subresources.some(({ name }) => name === 'scale')) return ''
  const path = resourcePath(ref.resource, { ...ref, subresource: 'scale' })
  const purpose = `get scale of ${ref.resource.resource} ${ref.name}`
  return textAt(await getJson(api, path, purpose, signal).catch(ignoreErrors('gone')), 'status', 'selector')
}

function noPodsMessage(kind: string, name: string): string {
  return kind === 'CronJob'
    ? `CronJob ${name} does not run Pods directly. Forward to one of its Jobs or Pods.`
    : `Cannot forward a port: ${kind} ${name} has no Pod selector.`
}

function noPodsError(api: ApiClient, ref: ObjectRef, message: string): AppError {
  const resource = `forward to ${ref.resource.resource} ${ref.name}`
  return new AppError({ kind: 'invalid', reason: 'NoPods', context: api.context, resource, message })
}

/** Returns what to watch: the target's Pods, or their EndpointSlices. */
export function getPodWatchTarget({ podSource, ref }: ForwardTarget): WatchTarget {
  const resource = { group: '', version: 'v1', resource: 'pods' }
  const allPods = { resource, namespace: ref.namespace, labelSelector: '', fieldSelector: '' }
  if (podSource.type === 'pod') return { ...allPods, fieldSelector: `metadata.name=${podSource.name}` }
  if (podSource.type === 'selector') return { ...allPods, labelSelector: podSource.selector }
  const slices = { group: 'discovery.k8s.io', version: 'v1', resource: 'endpointslices' }
  return { ...allPods, resource: slices, labelSelector: `kubernetes.io/service-name=${podSource.service}` }
}
