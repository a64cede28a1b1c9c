import type { ClusterState, TraceRequest, TraceStatus } from '#shared/apiserver/request/types.ts'
import {
  checkIncomplete,
  compareNames,
  identityOf,
  type JsonObject,
  type KubeObject,
  listObjects,
  objectOf,
  ownValue,
  textAt,
} from '#shared/kube/index.ts'
import type { PluginResult } from '../admissionPlugin.ts'
import {
  createPluginStep,
  denyWithStatus,
  dependsOnContent,
  notApplicable,
  passed,
  unknownResult,
} from '../pluginResults.ts'
import { findViolations } from './evaluate.ts'
import {
  compareLevels,
  formatLevel,
  isSameLevel,
  type LevelVersion,
  labelPrefix,
  readPolicy,
} from './levels.ts'
import { toCheckedPod } from './pod.ts'

export const plugin = 'PodSecurity'
const podKind = { group: '', version: 'v1', kind: 'Pod' }
const field = `metadata.labels["${labelPrefix}enforce"]`

/** Validates Pod Security labels and warns about existing Pods that violate a stricter level. */
export function validateNamespaceLabels(
  request: TraceRequest,
  object: JsonObject,
  cluster: ClusterState,
): PluginResult {
  if (!request.isObjectKnown)
    return dependsOnContent(plugin, object, 'The result depends on the namespace’s labels')
  const name = request.name || textAt(objectOf(ownValue(object, 'metadata')), 'name')
  const policy = readPolicy(labelsOf(object))
  const isNew = request.operation === 'CREATE'
  const oldPolicy = isNew ? null : readPolicy(labelsOf(objectOf(request.oldObject)))
  const hasSameErrors = oldPolicy !== null && String(oldPolicy.errors) === String(policy.errors)
  if (policy.errors.length > 0 && !hasSameErrors) {
    const reason = `The Pod Security labels are invalid: ${policy.errors.join('; ')}.`
    return denyWithStatus(plugin, object, invalidStatus(name, policy.errors), reason, {
      name,
      field: 'metadata.labels',
    })
  }
  const { enforce } = policy
  if (oldPolicy === null || enforce.level === 'privileged' || isSameLevel(enforce, oldPolicy.enforce))
    return notApplicable(object)
  const isRelaxed =
    enforce.version === oldPolicy.enforce.version && compareLevels(enforce.level, oldPolicy.enforce.level) < 1
  return isRelaxed ? notApplicable(object) : checkExistingPods(object, cluster, name, enforce)
}

const labelsOf = (namespace: JsonObject): JsonObject =>
  objectOf(ownValue(objectOf(ownValue(namespace, 'metadata')), 'labels'))

function invalidStatus(name: string, errors: readonly string[]): TraceStatus {
  const detail = errors.length === 1 ? errors[0] : `[${errors.join(', ')}]`
  return { code: 422, reason: 'Invalid', message: `Namespace ${JSON.stringify(name)} is invalid: ${detail}` }
}

function checkExistingPods(
  object: JsonObject,
  cluster: ClusterState,
  name: string,
  enforce: LevelVersion,
): PluginResult {
  const found = listObjects(cluster, podKind, name)
  const missing = checkIncomplete(found)
  if (found.state === 'unknown' || missing !== null)
    return unknownResult(plugin, object, missing ?? { state: 'unknown', reason: '' }, { name, field })
  const warnings = podWarnings(found.items, enforce, cluster.minor)
  const level = formatLevel(enforce)
  if (warnings.length === 0)
    return passed(plugin, object, `All Pods in the namespace comply with ${level}.`, { name, field })
  const summary = `existing pods in namespace ${JSON.stringify(name)} violate the new PodSecurity enforce level ${JSON.stringify(level)}`
  const reason = `Existing Pods in the namespace violate ${level}. These Pods are not evicted.`
  return {
    steps: [createPluginStep(plugin, 'warned', reason, { name, field })],
    object,
    warnings: [summary, ...warnings],
  }
}

function podWarnings(pods: readonly KubeObject[], enforce: LevelVersion, minor: number): readonly string[] {
  const podsByReason = new Map<string, string[]>()
  for (const pod of pods) {
    const checked = toCheckedPod(objectOf(pod.metadata), objectOf(pod.spec))
    const reasons = findViolations(enforce, checked, minor)
      .map(({ reason }) => reason)
      .join(', ')
    if (reasons === '') continue
    const podNames = podsByReason.get(reasons) ?? []
    podNames.push(identityOf(pod).name)
    podsByReason.set(reasons, podNames)
  }
  return [...podsByReason]
    .map(([reasons, podNames]) => {
      const [first = ''] = podNames.toSorted(compareNames)
      const otherCount = podNames.length - 1
      const suffix = otherCount === 0 ? '' : ` (and ${otherCount} other ${otherCount === 1 ? 'pod' : 'pods'})`
      return `${first}${suffix}: ${reasons}`
    })
    .toSorted(compareNames)
}
