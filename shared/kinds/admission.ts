import { at, type KubeObject, listAt, numberAt, textAt } from '#shared/kube/index.ts'

/** A reference to an object by kind rather than by resource. */
export interface NamedObject {
  /** Empty for the core group. */
  readonly group: string
  readonly kind: string
  /** Empty for cluster-scoped kinds. */
  readonly namespace: string
  readonly name: string
}

export interface ServicePort {
  readonly name: string
  readonly port: number
  readonly targetPort: string
}

export interface Endpoint {
  readonly addresses: readonly string[]
  /** The API treats a missing `ready` condition as ready. */
  readonly isReady: boolean
  readonly isTerminating: boolean
  /** The Pod from `targetRef`, if any. */
  readonly pod: NamedObject | null
}

/** Compares only the namespace and name. */
export function matchesName(object: KubeObject, target: NamedObject): boolean {
  return (
    textAt(object, 'metadata', 'name') === target.name &&
    textAt(object, 'metadata', 'namespace') === target.namespace
  )
}

/** Returns the EndpointSlices in the Service's namespace that are labeled with its name. */
export function findServiceSlices(
  service: NamedObject,
  slices: readonly KubeObject[],
): readonly KubeObject[] {
  return slices.filter(
    slice =>
      textAt(slice, 'metadata', 'namespace') === service.namespace &&
      textAt(slice, 'metadata', 'labels', 'kubernetes.io/service-name') === service.name,
  )
}

export function getSliceEndpoints(slice: KubeObject): readonly Endpoint[] {
  const namespace = textAt(slice, 'metadata', 'namespace')
  return listAt(slice, 'endpoints').map(endpoint => ({
    addresses: listAt(endpoint, 'addresses').filter(address => typeof address === 'string'),
    isReady: at(endpoint, 'conditions', 'ready') !== false,
    isTerminating: at(endpoint, 'conditions', 'terminating') === true,
    pod: getTargetPod(endpoint, namespace),
  }))
}

function getTargetPod(endpoint: unknown, namespace: string): NamedObject | null {
  const name = textAt(endpoint, 'targetRef', 'name')
  if (textAt(endpoint, 'targetRef', 'kind') !== 'Pod' || name === '') return null
  return { group: '', kind: 'Pod', namespace: textAt(endpoint, 'targetRef', 'namespace') || namespace, name }
}

export function getServicePorts(service: KubeObject): readonly ServicePort[] {
  return listAt(service, 'spec', 'ports').map(entry => {
    const port = numberAt(entry, 'port') ?? 0
    const target = at(entry, 'targetPort')
    const hasTargetPort = typeof target === 'string' || typeof target === 'number'
    return { name: textAt(entry, 'name'), port, targetPort: String(hasTargetPort ? target : port) }
  })
}
