import { joinErrors } from '#shared/apiserver/go/index.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { compareNames, identityOf, isEqual, type KubeObject, objectAt, objectOf } from '#shared/kube/index.ts'
import type { PluginResult, PluginRun } from '../admissionPlugin.ts'
import { findViolations } from './evaluate.ts'
import { compareLevels, formatLevel, type LevelVersion, labelPrefix, readPolicy } from './levels.ts'
import { toCheckedPod } from './pod.ts'

const podKind = { group: '', version: 'v1', kind: 'Pod' }
const field = `metadata.labels["${labelPrefix}enforce"]`

/** Validates Pod Security labels and warns about existing Pods that violate a stricter level. */
export function validateNamespaceLabels(run: PluginRun): PluginResult {
  const { request, objectName: name } = run
  if (!request.isObjectKnown) return run.markNeedsObject('the namespace’s labels')
  const { enforce, errors } = readPolicy(objectAt(run.object.metadata, 'labels'))
  const oldPolicy =
    request.operation === 'CREATE' ? null : readPolicy(objectAt(request.oldObject, 'metadata', 'labels'))
  if (errors.length > 0 && !isEqual(errors, oldPolicy?.errors)) {
    const reason = `The Pod Security labels are invalid: ${errors.join('; ')}.`
    const message = `Namespace ${JSON.stringify(name)} is invalid: ${joinErrors(errors)}`
    return run.deny({ code: 422, reason: 'Invalid', message }, reason, { name, field: 'metadata.labels' })
  }
  if (oldPolicy === null || enforce.level === 'privileged') return run.result
  const mayBeStricter =
    enforce.version !== oldPolicy.enforce.version || compareLevels(enforce.level, oldPolicy.enforce.level) > 0
  return mayBeStricter ? checkExistingPods(run, name, enforce) : run.result
}

function checkExistingPods(run: PluginRun, name: string, enforce: LevelVersion): PluginResult {
  const pods = run.list(podKind, name, { name, field })
  if (pods === null) return run.result
  const warnings = getPodWarnings(pods, enforce, run.cluster.minor)
  const level = formatLevel(enforce)
  if (warnings.length === 0)
    return run.addStep('passed', `All Pods in the namespace comply with ${level}.`, { name, field })
  const summary = `existing pods in namespace ${JSON.stringify(name)} violate the new PodSecurity enforce level ${JSON.stringify(level)}`
  const reason = `Existing Pods in the namespace violate ${level}. These Pods are not evicted.`
  run.updateResult({ warnings: [summary, ...warnings] })
  return run.addStep('warned', reason, { name, field })
}

function getPodWarnings(
  pods: readonly KubeObject[],
  enforce: LevelVersion,
  minorVersion: number,
): readonly string[] {
  const podsByReason = new Map<string, string[]>()
  for (const pod of pods) {
    const checkedPod = toCheckedPod(objectOf(pod.metadata), objectOf(pod.spec))
    const reasons = findViolations(enforce, checkedPod, minorVersion)
      .map(({ reason }) => reason)
      .join(', ')
    if (reasons !== '') getOrCreate(podsByReason, reasons, () => []).push(identityOf(pod).name)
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
