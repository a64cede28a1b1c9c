import { type ApiClient, resourcePath } from '#main/cluster/api/index.ts'
import { AppError } from '#shared/errors/index.ts'
import { mapSelector, selectorAt } from '#shared/kinds/index.ts'
import {
  at,
  isMapping,
  type KubeObject,
  type ObjectRef,
  printLabelSelector,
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
export interface Target {
  readonly ref: ObjectRef
  readonly kind: string
  readonly object: KubeObject
  readonly pods: PodSource
  /** Set if the target is a Service, whose ports must be mapped to Pod ports. */
  readonly service: KubeObject | null
}

/** @throws AppError if the object cannot be read or does not select Pods */
export async function readTarget(api: ApiClient, ref: ObjectRef, signal?: AbortSignal): Promise<Target> {
  const object = await api.get(ref, signal)
  const kind = object.kind ?? ref.resource.resource
  const { group, resource } = ref.resource
  if (group === '' && resource === 'pods')
    return { ref, kind, object, service: null, pods: { type: 'pod', name: ref.name } }
  if (group === '' && resource === 'services')
    return { ref, kind, object, service: object, pods: getServicePodSource(api, ref, object) }
  const selector = getSpecSelector(object) ?? (await fetchScaleSelector(api, ref, signal))
  if (selector === '' || ref.namespace === '') throw noPodsError(api, ref, noPodsMessage(kind, ref.name))
  return { ref, kind, object, service: null, pods: { type: 'selector', selector } }
}

/** For example, `Service shop/web`. */
export function targetName({
  kind,
  ref: { namespace, name },
}: {
  readonly kind: string
  readonly ref: Pick<ObjectRef, 'namespace' | 'name'>
}): string {
  return `${kind} ${namespace === '' ? name : `${namespace}/${name}`}`
}

function getServicePodSource(api: ApiClient, ref: ObjectRef, service: KubeObject): PodSource {
  if (textAt(service, 'spec', 'type') === 'ExternalName') {
    const external = textAt(service, 'spec', 'externalName')
    throw noPodsError(
      api,
      ref,
      `Service ${ref.name} is an ExternalName for ${external}, so it has no Pods to forward to.`,
    )
  }
  const selector = mapSelector(service, 'spec', 'selector')
  return selector === null
    ? { type: 'slices', service: ref.name }
    : { type: 'selector', selector: printLabelSelector(selector) }
}

/** `spec.selector` is a LabelSelector, or a plain map in ReplicationControllers. */
function getSpecSelector(object: KubeObject): string | null {
  const rawSelector = at(object, 'spec', 'selector')
  if (!isMapping(rawSelector)) return null
  const isPlain =
    !Object.hasOwn(rawSelector, 'matchLabels') && !Object.hasOwn(rawSelector, 'matchExpressions')
  const selector = (isPlain ? mapSelector : selectorAt)(object, 'spec', 'selector')
  return selector === null || selector.length === 0 ? null : printLabelSelector(selector)
}

/** Returns the selector from the scale subresource, or an empty string if there is none. */
async function fetchScaleSelector(api: ApiClient, ref: ObjectRef, signal?: AbortSignal): Promise<string> {
  const info = api.find(ref.resource)
  if (info !== null && !info.subresources.some(({ name }) => name === 'scale')) return ''
  const { namespace, name } = ref
  try {
    const response = await api.session.request({
      method: 'GET',
      path: resourcePath(ref.resource, { namespace, name, subresource: 'scale' }),
      purpose: `get scale of ${ref.resource.resource} ${name}`,
      ...(signal === undefined ? {} : { signal }),
    })
    return textAt(await response.json(), 'status', 'selector')
  } catch (error) {
    if (error instanceof AppError && error.body.kind === 'gone') return ''
    throw error
  }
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
