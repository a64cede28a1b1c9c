import type { ClusterState, TraceRequest } from '#shared/apiserver/request/types.ts'
import {
  compareNames,
  formatGroupResource,
  isSet,
  type JsonObject,
  objectOf,
  objectsAt,
  ownValue,
  textAt,
} from '#shared/kube/index.ts'
import { isPodLevelResource, resourcesOf, sumPodResources } from '#shared/quantity/podResources.ts'
import { compareQuantities, type Quantity } from '#shared/quantity/quantity.ts'
import {
  quantityFromCount,
  type ResourceList,
  resourceListAt,
  roundUpToInteger,
} from '#shared/quantity/resourceList.ts'
import { integerAt } from '../json.ts'
import { getStorageClassName } from '../plugins/volumes.ts'
import { hasActiveDeadline, isPodInScope, isPvcInScope, type Scope } from './scopes.ts'

/** How objects of a kind count against quotas. Source: kubernetes, pkg/quota/v1/evaluator/core. */
export interface Evaluator {
  /** Whether the request can change quota usage. */
  readonly affectsUsage: boolean
  /** Whether this evaluator is responsible for a quota resource name. */
  readonly tracks: (resource: string) => boolean
  readonly inScope: (scope: Scope, object: JsonObject) => boolean
  readonly getUsage: (object: JsonObject) => ResourceList
  /** Returns an error if containers omit required requests or limits, or null. */
  readonly checkConstraints: (tracked: readonly string[], object: JsonObject) => string | null
}

type QuotaRequest = Pick<TraceRequest, 'operation' | 'resource' | 'subresource' | 'oldObject'>
type QuotaCluster = Pick<ClusterState, 'minor' | 'now'>

const legacyCountResources = new Set(['configmaps', 'resourcequotas', 'replicationcontrollers', 'secrets'])

export function createEvaluator(request: QuotaRequest, object: JsonObject, cluster: QuotaCluster): Evaluator {
  const { group, resource } = request.resource
  if (group === '' && resource === 'pods') return createPodEvaluator(request, object, cluster)
  if (group === '' && resource === 'services') return createServiceEvaluator(request)
  if (group === '' && resource === 'persistentvolumeclaims') return createPvcEvaluator(request)
  const countName = `count/${formatGroupResource(request.resource)}`
  const names = group === '' && legacyCountResources.has(resource) ? [countName, resource] : [countName]
  return {
    affectsUsage: request.operation === 'CREATE' && request.subresource === '',
    tracks: name => names.includes(name),
    inScope: () => false,
    getUsage: () => new Map(names.map(name => [name, quantityFromCount(1)])),
    checkConstraints: () => null,
  }
}

const podResources: ReadonlySet<string> = new Set([
  ...['count/pods', 'pods', 'cpu', 'memory', 'ephemeral-storage'],
  ...['cpu', 'memory', 'ephemeral-storage'].flatMap(name => [`requests.${name}`, `limits.${name}`]),
])
/** If a quota tracks one of these resources, every container must specify it. */
const requiredResources = ['cpu', 'memory', 'requests.cpu', 'requests.memory', 'limits.cpu', 'limits.memory']

function createPodEvaluator(request: QuotaRequest, object: JsonObject, cluster: QuotaCluster): Evaluator {
  const isCreate = request.operation === 'CREATE' && request.subresource === ''
  const isResize = request.operation === 'UPDATE' && request.subresource === 'resize'
  const changesScope =
    request.operation === 'UPDATE' &&
    request.subresource === '' &&
    hasActiveDeadline(object) !== hasActiveDeadline(objectOf(request.oldObject))
  return {
    affectsUsage: isCreate || isResize || changesScope,
    tracks: name =>
      podResources.has(name) || /^(requests\.)?hugepages-/.test(name) || isExtendedResource(name),
    inScope: (scope, pod) => isPodInScope(scope, pod, cluster.minor),
    getUsage: pod => getPodUsage(pod, cluster),
    checkConstraints: (tracked, pod) =>
      hasPodLevelResources(pod, cluster.minor) ? null : checkPodConstraints(tracked, pod),
  }
}

// Quotas can track only requests, not limits, for devices and other extended resources.
const isExtendedResource = (name: string): boolean =>
  name.startsWith('requests.deviceclass.resource.kubernetes.io/') ||
  (name.startsWith('requests.') && name.includes('/') && !name.includes('kubernetes.io/'))

const hasPodLevelResources = (pod: JsonObject, minor: number): boolean => {
  const resources = objectOf(ownValue(objectOf(ownValue(pod, 'spec')), 'resources'))
  return (
    minor >= 34 &&
    ['requests', 'limits'].some(part => [...resourceListAt(resources, part).keys()].some(isPodLevelResource))
  )
}

function getPodUsage(pod: JsonObject, { now, minor }: QuotaCluster): ResourceList {
  const objectCount: ResourceList = new Map([['count/pods', quantityFromCount(1)]])
  if (isFinished(pod, now)) return objectCount
  const options = {
    withStatus: minor >= 33,
    withOverhead: true,
    ...(hasPodLevelResources(pod, minor) ? { isPodLevel: isPodLevelResource } : {}),
  }
  const used = computeUsage(
    sumPodResources(pod, 'requests', options),
    sumPodResources(pod, 'limits', options),
  )
  return new Map([...objectCount, ...used])
}

/** Pods that have finished or are past their deletion grace period count only toward `count/pods`. */
function isFinished(pod: JsonObject, now: number): boolean {
  const phase = textAt(objectOf(ownValue(pod, 'status')), 'phase')
  if (phase === 'Failed' || phase === 'Succeeded') return true
  const metadata = objectOf(ownValue(pod, 'metadata'))
  const graceSeconds = integerAt(metadata, 'deletionGracePeriodSeconds')
  const deletedAt = Date.parse(textAt(metadata, 'deletionTimestamp'))
  return graceSeconds !== null && now > deletedAt + graceSeconds * 1000
}

function computeUsage(requests: ResourceList, limits: ResourceList): ResourceList {
  const used = new Map<string, Quantity>([['pods', quantityFromCount(1)]])
  for (const [name, quantity] of requests) {
    const isStandard = ['cpu', 'memory', 'ephemeral-storage'].includes(name) || name.startsWith('hugepages-')
    if (isStandard) used.set(name, quantity)
    const isTracked = isStandard || isExtendedResource(`requests.${name}`)
    if (isTracked) used.set(`requests.${name}`, quantity)
  }
  for (const name of ['cpu', 'memory', 'ephemeral-storage']) {
    const limit = limits.get(name)
    if (limit !== undefined) used.set(`limits.${name}`, limit)
  }
  return used
}

function checkPodConstraints(tracked: readonly string[], pod: JsonObject): string | null {
  const spec = objectOf(ownValue(pod, 'spec'))
  const missing = new Map<string, Set<string>>()
  for (const container of [...objectsAt(spec, 'containers'), ...objectsAt(spec, 'initContainers')]) {
    const specified = computeUsage(resourcesOf(container, 'requests'), resourcesOf(container, 'limits'))
    for (const name of requiredResources) {
      if (!tracked.includes(name) || specified.has(name)) continue
      missing.set(name, (missing.get(name) ?? new Set()).add(textAt(container, 'name')))
    }
  }
  if (missing.size === 0) return null
  const parts = [...missing]
    .toSorted(([a], [b]) => compareNames(a, b))
    .map(([name, containers]) => `${name} for: ${[...containers].toSorted(compareNames).join(',')}`)
  return `must specify ${parts.join('; ')}`
}

const serviceResources = ['count/services', 'services', 'services.nodeports', 'services.loadbalancers']

function createServiceEvaluator(request: QuotaRequest): Evaluator {
  return {
    affectsUsage: request.subresource === '',
    tracks: name => serviceResources.includes(name),
    inScope: () => false,
    checkConstraints: () => null,
    getUsage: service => {
      const spec = objectOf(ownValue(service, 'spec'))
      const type = textAt(spec, 'type')
      const ports = objectsAt(spec, 'ports')
      const isLoadBalancer = type === 'LoadBalancer'
      const explicitOnly = isLoadBalancer && ownValue(spec, 'allocateLoadBalancerNodePorts') === false
      const explicitPorts = ports.filter(port => (integerAt(port, 'nodePort') ?? 0) !== 0)
      const nodePortCount = explicitOnly
        ? explicitPorts.length
        : isLoadBalancer || type === 'NodePort'
          ? ports.length
          : 0
      return new Map([
        ['count/services', quantityFromCount(1)],
        ['services', quantityFromCount(1)],
        ['services.nodeports', quantityFromCount(nodePortCount)],
        ['services.loadbalancers', quantityFromCount(isLoadBalancer ? 1 : 0)],
      ])
    },
  }
}

const pvcResources = ['persistentvolumeclaims', 'requests.storage']
const storageClassSuffix = '.storageclass.storage.k8s.io/'

function createPvcEvaluator(request: QuotaRequest): Evaluator {
  return {
    // Status updates can change usage but are never denied.
    affectsUsage: request.subresource === '',
    tracks: name =>
      name === 'count/persistentvolumeclaims' ||
      pvcResources.includes(name) ||
      pvcResources.some(resource => name.endsWith(`${storageClassSuffix}${resource}`)),
    inScope: isPvcInScope,
    checkConstraints: () => null,
    getUsage: getPvcUsage,
  }
}

function getPvcUsage(pvc: JsonObject): ResourceList {
  const used = new Map<string, Quantity>([['count/persistentvolumeclaims', quantityFromCount(1)]])
  const storageClass = getStorageClassName(pvc)
  const charge = (resource: string, quantity: Quantity): void => {
    used.set(resource, quantity)
    if (storageClass !== '') used.set(`${storageClass}${storageClassSuffix}${resource}`, quantity)
  }
  charge('persistentvolumeclaims', quantityFromCount(1))
  const requested = resourcesOf(objectOf(ownValue(pvc, 'spec')), 'requests').get('storage')
  if (requested === undefined) return used
  const status = objectOf(ownValue(pvc, 'status'))
  const allocated = isSet(status, 'allocatedResources')
    ? resourceListAt(status, 'allocatedResources').get('storage')
    : undefined
  const storage =
    allocated !== undefined && compareQuantities(allocated, requested) > 0 ? allocated : requested
  charge('requests.storage', roundUpToInteger(storage))
  return used
}
