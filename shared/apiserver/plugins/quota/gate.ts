import type { TraceRequest, TraceStep } from '#shared/apiserver/request/types.ts'
import {
  compareNames,
  identityOf,
  type JsonObject,
  type KubeObject,
  listObjects,
  missingOf,
  objectOf,
  ownValue,
  textAt,
} from '#shared/kube/index.ts'
import { compareScaled as compareAmounts, printAmount } from '#shared/quantity/quantity.ts'
import { type Amounts, addLists, amountsAt, masked, moreThan } from '#shared/quantity/resourceList.ts'
import type { Gate, GateResult } from '../gate.ts'
import { deniedBy, dependsOnContent, notKnown, stepOf, unconcerned } from '../plugin.ts'
import { groupResource } from '../statuses.ts'
import { scopesOf } from './scopes.ts'
import { type Evaluator, evaluatorOf } from './usage.ts'

const plugin = 'ResourceQuota'
const quotaKind = { group: '', version: 'v1', kind: 'ResourceQuota' }

/** Quotas ignore events and resources that are not persisted. */
const ignored: ReadonlySet<string> = new Set([
  ...['bindings', 'componentstatuses', 'events', 'events.events.k8s.io'],
  ...['tokenreviews', 'selfsubjectreviews'].map(name => `${name}.authentication.k8s.io`),
  ...['subject', 'selfsubject', 'localsubject']
    .map(name => `${name}accessreviews`)
    .concat('selfsubjectrulesreviews')
    .map(name => `${name}.authorization.k8s.io`),
])

/**
 * Denies a request that would exceed any matching quota. Runs after all other plugins. Source: apiserver,
 * pkg/admission/plugin/resourcequota/controller.go.
 */
export const resourceQuota: Gate = {
  plugin,
  run: (request, object, world) => {
    const isWrite = request.operation === 'CREATE' || request.operation === 'UPDATE'
    const isNewNamespace = request.operation === 'CREATE' && request.kind.kind === 'Namespace'
    if (!isWrite || request.namespace === '' || isNewNamespace || object === null) return unconcerned(object)
    const evaluator = evaluatorOf(request, object, world)
    if (ignored.has(groupResource(request.resource)) || !evaluator.handles) return unconcerned(object)
    const found = listObjects(world, quotaKind, request.namespace)
    const missing = missingOf(found)
    if (found.state === 'unknown' || missing !== null)
      return notKnown(plugin, object, missing ?? { state: 'unknown', why: '' })
    const quotas = found.items.filter(quota => namesOf(quota, 'hard').some(evaluator.tracks))
    if (quotas.length === 0) return unconcerned(object)
    if (!request.isObjectKnown && isMeasured(request))
      return dependsOnContent(plugin, object, 'The result depends on the resources that the object requests')
    return checkQuotas(request, object, quotas, evaluator)
  },
}

// Other resources are tracked by object count only.
const isMeasured = ({ resource }: TraceRequest): boolean =>
  resource.group === '' && ['pods', 'services', 'persistentvolumeclaims'].includes(resource.resource)

function checkQuotas(
  request: TraceRequest,
  object: JsonObject,
  quotas: readonly KubeObject[],
  evaluator: Evaluator,
): GateResult {
  const steps: TraceStep[] = []
  const applying: KubeObject[] = []
  for (const quota of quotas) {
    const { name } = identityOf(quota)
    const outside = scopesOf(quota).find(scope => !evaluator.inScope(scope, object))
    if (outside !== undefined) {
      const reason = `The object is outside the ${outside.name} scope of ResourceQuota ${name}.`
      steps.push(stepOf(plugin, 'notMatched', reason, { name, field: outside.field }))
      continue
    }
    const refusal = unusable(quota, object, evaluator)
    if (refusal !== null) return withSteps(steps, deniedBy(plugin, request, object, refusal, { name }))
    applying.push(quota)
  }
  const usage = evaluator.usage(object)
  const negative = [...usage].filter(([, amount]) => amount.unscaled < 0n).map(([name]) => name)
  if (negative.length > 0) {
    const why = `quota usage is negative for resource(s): ${inOrder(negative).join(',')}`
    return withSteps(steps, deniedBy(plugin, request, object, why))
  }
  for (const quota of applying) {
    const checked = checkOne(request, object, quota, addedTo(request, quota, evaluator, usage))
    steps.push(...checked.steps)
    if (checked.denied !== undefined) return { ...checked, steps }
  }
  return { steps, object }
}

const withSteps = (steps: readonly TraceStep[], result: GateResult): GateResult => ({
  ...result,
  steps: [...steps, ...result.steps],
})

/** Returns an error if the object omits required resources or the quota's usage is unknown. */
function unusable(quota: KubeObject, object: JsonObject, evaluator: Evaluator): string | null {
  const { name } = identityOf(quota)
  const tracked = namesOf(quota, 'hard').filter(evaluator.tracks)
  const missing = evaluator.missing(tracked, object)
  if (missing !== null) return `failed quota: ${name}: ${missing}`
  const used = new Set(namesOf(quota, 'used'))
  if (tracked.every(resource => used.has(resource))) return null
  return `status unknown for quota: ${name}, resources: ${inOrder(tracked).join(',')}`
}

/** An update is charged only the increase if the old object counted against the same quota. */
function addedTo(request: TraceRequest, quota: KubeObject, evaluator: Evaluator, usage: Amounts): Amounts {
  const old = objectOf(request.oldObject)
  const isStored = textAt(objectOf(ownValue(old, 'metadata')), 'resourceVersion') !== ''
  const wasCharged =
    request.operation === 'UPDATE' &&
    isStored &&
    scopesOf(quota).every(scope => evaluator.inScope(scope, old))
  const added = wasCharged ? moreThan(usage, evaluator.usage(old)) : usage
  return new Map([...added].filter(([, amount]) => amount.unscaled !== 0n))
}

function checkOne(request: TraceRequest, object: JsonObject, quota: KubeObject, added: Amounts): GateResult {
  const { name } = identityOf(quota)
  const status = objectOf(ownValue(objectOf(quota), 'status'))
  const [hard, used] = [amountsAt(status, 'hard'), amountsAt(status, 'used')]
  const requested = masked(added, hard.keys())
  const after = addLists(used, requested)
  const exceeded = [...requested.keys()].filter(resource => {
    const [total, limit] = [after.get(resource), hard.get(resource)]
    return total !== undefined && limit !== undefined && compareAmounts(total, limit) > 0
  })
  const field = `status.hard${exceeded[0] === undefined ? '' : `["${exceeded[0]}"]`}`
  if (exceeded.length > 0) {
    const of = (amounts: Amounts): string => amountsInWords(masked(amounts, exceeded))
    const why = `exceeded quota: ${name}, requested: ${of(requested)}, used: ${of(used)}, limited: ${of(hard)}`
    return deniedBy(plugin, request, object, why, { name, field })
  }
  const reason =
    requested.size === 0
      ? `The request does not count against ResourceQuota ${name}.`
      : `The request counts ${amountsInWords(requested)} against ResourceQuota ${name}. Used: ${amountsInWords(masked(used, requested.keys()))} of ${amountsInWords(masked(hard, requested.keys()))}.`
  const step = stepOf(plugin, 'passed', reason, { name, field })
  if (requested.size === 0) return { steps: [step], object }
  const total = Object.fromEntries([...after].map(([resource, amount]) => [resource, printAmount(amount)]))
  const { metadata, spec } = quota
  const chargedQuota = objectOf({
    apiVersion: 'v1',
    kind: quotaKind.kind,
    metadata: { name, namespace: metadata.namespace, uid: metadata.uid ?? '' },
    spec,
    status: { used: total },
  })
  return { steps: [{ ...step, chargedQuota }], object }
}

const namesOf = (quota: KubeObject, part: 'hard' | 'used'): readonly string[] =>
  Object.keys(objectOf(ownValue(objectOf(ownValue(objectOf(quota), 'status')), part)))

const inOrder = (names: readonly string[]): readonly string[] => names.toSorted(compareNames)

const amountsInWords = (amounts: Amounts): string =>
  [...amounts]
    .toSorted(([one], [other]) => compareNames(one, other))
    .map(([name, amount]) => `${name}=${printAmount(amount)}`)
    .join(',')
