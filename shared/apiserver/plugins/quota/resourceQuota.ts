import type { TraceRequest } from '#shared/apiserver/request/types.ts'
import {
  compareNames,
  formatGroupResource,
  identityOf,
  type JsonObject,
  type KubeObject,
  objectOf,
  ownValue,
  textAt,
} from '#shared/kube/index.ts'
import { compareQuantities, formatQuantity } from '#shared/quantity/quantity.ts'
import {
  addResources,
  pickResources,
  type ResourceList,
  resourceListAt,
  subtractResources,
} from '#shared/quantity/resourceList.ts'
import { defineWritePlugin, type PluginResult, type PluginRun } from '../admissionPlugin.ts'
import { readScopes } from './scopes.ts'
import { createEvaluator, type Evaluator } from './usage.ts'

const quotaKind = { group: '', version: 'v1', kind: 'ResourceQuota' }

/** Quotas ignore events and resources that are not persisted. */
const ignoredResources: ReadonlySet<string> = new Set([
  ...['bindings', 'componentstatuses', 'events', 'events.events.k8s.io'],
  ...['tokenreviews', 'selfsubjectreviews'].map(name => `${name}.authentication.k8s.io`),
  'subjectaccessreviews.authorization.k8s.io',
  'selfsubjectaccessreviews.authorization.k8s.io',
  'localsubjectaccessreviews.authorization.k8s.io',
  'selfsubjectrulesreviews.authorization.k8s.io',
])

/**
 * Denies a request that would exceed any matching quota. Runs after all other plugins. Source: apiserver,
 * pkg/admission/plugin/resourcequota/controller.go.
 */
export const resourceQuota = defineWritePlugin('ResourceQuota', run => {
  const { request } = run
  const isNewNamespace = request.operation === 'CREATE' && request.kind.kind === 'Namespace'
  if (request.namespace === '' || isNewNamespace) return run.result
  const evaluator = createEvaluator(request, run.object, run.cluster)
  if (ignoredResources.has(formatGroupResource(request.resource)) || !evaluator.affectsUsage)
    return run.result
  const quotas = run
    .list(quotaKind, request.namespace)
    ?.filter(quota => getResourceNames(quota, 'hard').some(evaluator.tracks))
  if (!quotas?.length) return run.result
  if (!request.isObjectKnown && usageDependsOnSpec(request))
    return run.markNeedsObject('the resources that the object requests')
  return checkQuotas(run, quotas, evaluator)
})

// Other resources are tracked by object count only.
const usageDependsOnSpec = ({ resource }: TraceRequest): boolean =>
  resource.group === '' && ['pods', 'services', 'persistentvolumeclaims'].includes(resource.resource)

function checkQuotas(run: PluginRun, quotas: readonly KubeObject[], evaluator: Evaluator): PluginResult {
  const { request, object } = run
  const matchingQuotas: KubeObject[] = []
  for (const quota of quotas) {
    const { name } = identityOf(quota)
    const unmatchedScope = readScopes(quota).find(scope => !evaluator.inScope(scope, object))
    if (unmatchedScope !== undefined) {
      const reason = `The object is outside the ${unmatchedScope.name} scope of ResourceQuota ${name}.`
      run.addStep('notMatched', reason, { name, field: unmatchedScope.field })
      continue
    }
    const error = checkConstraints(quota, object, evaluator)
    if (error !== null) return run.forbid(error, { name })
    matchingQuotas.push(quota)
  }
  const usage = evaluator.getUsage(object)
  const negativeNames = [...usage].filter(([, quantity]) => quantity.unscaled < 0n).map(([name]) => name)
  if (negativeNames.length > 0)
    return run.forbid(`quota usage is negative for resource(s): ${sortNames(negativeNames).join(',')}`)
  for (const quota of matchingQuotas)
    if (chargeQuota(run, quota, getUsageDelta(request, quota, evaluator, usage)).denied) break
  return run.result
}

/** Returns an error if the object omits required resources or the quota's usage is unknown. */
function checkConstraints(quota: KubeObject, object: JsonObject, evaluator: Evaluator): string | null {
  const { name } = identityOf(quota)
  const trackedNames = getResourceNames(quota, 'hard').filter(evaluator.tracks)
  const error = evaluator.checkConstraints(trackedNames, object)
  if (error !== null) return `failed quota: ${name}: ${error}`
  const used = new Set(getResourceNames(quota, 'used'))
  if (trackedNames.every(resource => used.has(resource))) return null
  return `status unknown for quota: ${name}, resources: ${sortNames(trackedNames).join(',')}`
}

/** An update is charged only the increase if the old object counted against the same quota. */
function getUsageDelta(
  request: TraceRequest,
  quota: KubeObject,
  evaluator: Evaluator,
  usage: ResourceList,
): ResourceList {
  const oldObject = objectOf(request.oldObject)
  const isStored = textAt(ownValue(oldObject, 'metadata'), 'resourceVersion') !== ''
  const wasCharged =
    request.operation === 'UPDATE' &&
    isStored &&
    readScopes(quota).every(scope => evaluator.inScope(scope, oldObject))
  const delta = wasCharged ? subtractResources(usage, evaluator.getUsage(oldObject)) : usage
  return new Map([...delta].filter(([, quantity]) => quantity.unscaled !== 0n))
}

function chargeQuota(run: PluginRun, quota: KubeObject, delta: ResourceList): PluginResult {
  const { name } = identityOf(quota)
  const status = objectOf(quota.status)
  const [hard, used] = [resourceListAt(status, 'hard'), resourceListAt(status, 'used')]
  const requested = pickResources(delta, hard.keys())
  const newUsage = addResources(used, requested)
  const excess = findExcess(name, requested, used, hard)
  if (excess !== null) return run.forbid(excess.message, { name, field: `status.hard["${excess.resource}"]` })
  const field = 'status.hard'
  const reason =
    requested.size === 0
      ? `The request does not count against ResourceQuota ${name}.`
      : `The request counts ${formatQuantities(requested)} against ResourceQuota ${name}. Used: ${formatQuantities(pickResources(used, requested.keys()))} of ${formatQuantities(pickResources(hard, requested.keys()))}.`
  if (requested.size === 0) return run.addStep('passed', reason, { name, field })
  const newUsed = Object.fromEntries(
    [...newUsage].map(([resource, quantity]) => [resource, formatQuantity(quantity)]),
  )
  const { metadata, spec } = quota
  const chargedQuota = objectOf({
    apiVersion: 'v1',
    kind: quotaKind.kind,
    metadata: { name, namespace: metadata.namespace, uid: metadata.uid ?? '' },
    spec,
    status: { used: newUsed },
  })
  return run.addStep('passed', reason, { name, field, chargedQuota })
}

/** The first resource that a request would take past the quota, with the API server's error. */
export function findExcess(
  name: string,
  requested: ResourceList,
  used: ResourceList,
  hard: ResourceList,
): { readonly resource: string; readonly message: string } | null {
  const newUsage = addResources(used, requested)
  const exceeded = [...requested.keys()].filter(resource => {
    const total = newUsage.get(resource)
    const limit = hard.get(resource)
    return total !== undefined && limit !== undefined && compareQuantities(total, limit) > 0
  })
  if (exceeded[0] === undefined) return null
  const format = (quantities: ResourceList): string => formatQuantities(pickResources(quantities, exceeded))
  return {
    resource: exceeded[0],
    message: `exceeded quota: ${name}, requested: ${format(requested)}, used: ${format(used)}, limited: ${format(hard)}`,
  }
}

const getResourceNames = (quota: KubeObject, part: 'hard' | 'used'): readonly string[] =>
  Object.keys(objectOf(objectOf(quota.status)[part]))

const sortNames = (names: readonly string[]): readonly string[] => names.toSorted(compareNames)

const formatQuantities = (quantities: ResourceList): string =>
  [...quantities]
    .toSorted(([a], [b]) => compareNames(a, b))
    .map(([name, quantity]) => `${name}=${formatQuantity(quantity)}`)
    .join(',')
