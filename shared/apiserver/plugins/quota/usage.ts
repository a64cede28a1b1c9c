import type { TraceRequest, World } from '#shared/apiserver/request/types.ts'
import {
  compareNames,
  isSet,
  type JsonObject,
  objectOf,
  objectsAt,
  ownValue,
  textAt,
} from '#shared/kube/index.ts'
import { isPodLevelResource, podSum, resourcesOf } from '#shared/quantity/podResources.ts'
import { type Amount, compareScaled as compareAmounts } from '#shared/quantity/quantity.ts'
import { type Amounts, amountsAt, count, roundedUp } from '#shared/quantity/resourceList.ts'
import { integerAt } from '../json.ts'
import { classOf } from '../plugins/volumes.ts'
import { groupResource } from '../statuses.ts'
import { claimInScope, isTerminating, podInScope, type Scope } from './scopes.ts'

/** How objects of a kind count against quotas. Source: kubernetes, pkg/quota/v1/evaluator/core. */
export interface Evaluator {
  /** Whether the request can change quota usage. */
  readonly handles: boolean
  /** Whether this evaluator is responsible for a quota resource name. */
  readonly tracks: (resource: string) => boolean
  readonly inScope: (scope: Scope, object: JsonObject) => boolean
  readonly usage: (object: JsonObject) => Amounts
  /** Returns an error if containers omit required requests or limits, or null. */
  readonly missing: (tracked: readonly string[], object: JsonObject) => string | null
}

const aliases: ReadonlySet<string> = new Set([
  ...['configmaps', 'resourcequotas', 'replicationcontrollers', 'secrets'],
])

export function evaluatorOf(request: TraceRequest, object: JsonObject, world: World): Evaluator {
  const { group, resource } = request.resource
  if (group === '' && resource === 'pods') return podEvaluator(request, object, world)
  if (group === '' && resource === 'services') return serviceEvaluator(request)
  if (group === '' && resource === 'persistentvolumeclaims') return claimEvaluator(request)
  const counted = `count/${groupResource(request.resource)}`
  const names = group === '' && aliases.has(resource) ? [counted, resource] : [counted]
  return {
    handles: request.operation === 'CREATE' && request.subresource === '',
    tracks: name => names.includes(name),
    inScope: () => false,
    usage: () => new Map(names.map(name => [name, count(1)])),
    missing: () => null,
  }
}

const podResources: ReadonlySet<string> = new Set([
  ...['count/pods', 'pods', 'cpu', 'memory', 'ephemeral-storage'],
  ...['cpu', 'memory', 'ephemeral-storage'].flatMap(name => [`requests.${name}`, `limits.${name}`]),
])
/** If a quota tracks one of these resources, every container must specify it. */
const mandatory: readonly string[] = [
  ...['cpu', 'memory', 'requests.cpu', 'requests.memory', 'limits.cpu', 'limits.memory'],
]

function podEvaluator(request: TraceRequest, object: JsonObject, world: World): Evaluator {
  const isCreate = request.operation === 'CREATE' && request.subresource === ''
  const isResize = request.operation === 'UPDATE' && request.subresource === 'resize'
  const changesScope =
    request.operation === 'UPDATE' &&
    request.subresource === '' &&
    isTerminating(object) !== isTerminating(objectOf(request.oldObject))
  const isWhole = hasPodLevel(world.minor)
  return {
    handles: isCreate || isResize || changesScope,
    tracks: name => podResources.has(name) || /^(requests\.)?hugepages-/.test(name) || isExtended(name),
    inScope: (scope, pod) => podInScope(scope, pod, world.minor),
    usage: pod => podUsage(pod, world),
    missing: (tracked, pod) => (isWhole(pod) ? null : missingOfPod(tracked, pod)),
  }
}

// Quotas can track only requests, not limits, for devices and other extended resources.
const isExtended = (name: string): boolean =>
  name.startsWith('requests.deviceclass.resource.kubernetes.io/') ||
  (name.startsWith('requests.') && name.includes('/') && !name.includes('kubernetes.io/'))

const hasPodLevel =
  (minor: number) =>
  (pod: JsonObject): boolean => {
    const resources = objectOf(ownValue(objectOf(ownValue(pod, 'spec')), 'resources'))
    return (
      minor >= 34 &&
      ['requests', 'limits'].some(part => [...amountsAt(resources, part).keys()].some(isPodLevelResource))
    )
  }

function podUsage(pod: JsonObject, { now, minor }: World): Amounts {
  const counted: Amounts = new Map([['count/pods', count(1)]])
  if (isOver(pod, now)) return counted
  const options = {
    withStatus: minor >= 33,
    withOverhead: true,
    ...(hasPodLevel(minor)(pod) ? { podLevel: isPodLevelResource } : {}),
  }
  const used = usageOf(podSum(pod, 'requests', options), podSum(pod, 'limits', options))
  return new Map([...counted, ...used])
}

/** Pods that have finished or are past their deletion grace period count only toward `count/pods`. */
function isOver(pod: JsonObject, now: number): boolean {
  const phase = textAt(objectOf(ownValue(pod, 'status')), 'phase')
  if (phase === 'Failed' || phase === 'Succeeded') return true
  const metadata = objectOf(ownValue(pod, 'metadata'))
  const grace = integerAt(metadata, 'deletionGracePeriodSeconds')
  const deleted = Date.parse(textAt(metadata, 'deletionTimestamp'))
  return grace !== null && now > deleted + grace * 1000
}

function usageOf(requests: Amounts, limits: Amounts): Amounts {
  const used = new Map<string, Amount>([['pods', count(1)]])
  for (const [name, amount] of requests) {
    const isPlain = ['cpu', 'memory', 'ephemeral-storage'].includes(name) || name.startsWith('hugepages-')
    if (isPlain) used.set(name, amount)
    const isRequest = isPlain || isExtended(`requests.${name}`)
    if (isRequest) used.set(`requests.${name}`, amount)
  }
  for (const name of ['cpu', 'memory', 'ephemeral-storage']) {
    const limit = limits.get(name)
    if (limit !== undefined) used.set(`limits.${name}`, limit)
  }
  return used
}

function missingOfPod(tracked: readonly string[], pod: JsonObject): string | null {
  const spec = objectOf(ownValue(pod, 'spec'))
  const missing = new Map<string, Set<string>>()
  for (const container of [...objectsAt(spec, 'containers'), ...objectsAt(spec, 'initContainers')]) {
    const said = usageOf(resourcesOf(container, 'requests'), resourcesOf(container, 'limits'))
    for (const name of mandatory) {
      if (!tracked.includes(name) || said.has(name)) continue
      missing.set(name, (missing.get(name) ?? new Set()).add(textAt(container, 'name')))
    }
  }
  if (missing.size === 0) return null
  const parts = [...missing]
    .toSorted(([one], [other]) => compareNames(one, other))
    .map(([name, containers]) => `${name} for: ${[...containers].toSorted(compareNames).join(',')}`)
  return `must specify ${parts.join('; ')}`
}

const serviceResources = ['count/services', 'services', 'services.nodeports', 'services.loadbalancers']

function serviceEvaluator(request: TraceRequest): Evaluator {
  return {
    handles: request.subresource === '',
    tracks: name => serviceResources.includes(name),
    inScope: () => false,
    missing: () => null,
    usage: service => {
      const spec = objectOf(ownValue(service, 'spec'))
      const type = textAt(spec, 'type')
      const ports = objectsAt(spec, 'ports')
      const isBalanced = type === 'LoadBalancer'
      const onlyGiven = isBalanced && ownValue(spec, 'allocateLoadBalancerNodePorts') === false
      const given = ports.filter(port => (integerAt(port, 'nodePort') ?? 0) !== 0)
      const opened = onlyGiven ? given.length : isBalanced || type === 'NodePort' ? ports.length : 0
      return new Map([
        ['count/services', count(1)],
        ['services', count(1)],
        ['services.nodeports', count(opened)],
        ['services.loadbalancers', count(isBalanced ? 1 : 0)],
      ])
    },
  }
}

const claimResources = ['persistentvolumeclaims', 'requests.storage']
const ofClass = '.storageclass.storage.k8s.io/'

function claimEvaluator(request: TraceRequest): Evaluator {
  return {
    // Status updates can change usage but are never denied.
    handles: request.subresource === '',
    tracks: name =>
      name === 'count/persistentvolumeclaims' ||
      claimResources.includes(name) ||
      claimResources.some(resource => name.endsWith(`${ofClass}${resource}`)),
    inScope: claimInScope,
    missing: () => null,
    usage: claimUsage,
  }
}

function claimUsage(claim: JsonObject): Amounts {
  const used = new Map<string, Amount>([['count/persistentvolumeclaims', count(1)]])
  const name = classOf(claim)
  const charge = (resource: string, amount: Amount): void => {
    used.set(resource, amount)
    if (name !== '') used.set(`${name}${ofClass}${resource}`, amount)
  }
  charge('persistentvolumeclaims', count(1))
  const asked = resourcesOf(objectOf(ownValue(claim, 'spec')), 'requests').get('storage')
  if (asked === undefined) return used
  const status = objectOf(ownValue(claim, 'status'))
  const given = isSet(status, 'allocatedResources')
    ? amountsAt(status, 'allocatedResources').get('storage')
    : undefined
  const most = given !== undefined && compareAmounts(given, asked) > 0 ? given : asked
  charge('requests.storage', roundedUp(most))
  return used
}
