import {
  findObject,
  isEqual,
  isSet,
  type Json,
  type JsonObject,
  type KubeObject,
  objectAt,
  objectOf,
  objectsAt,
  ownValue,
  stringOf,
  textAt,
} from '#shared/kube/index.ts'
import { resourceListAt, resourceListsEqual } from '#shared/quantity/resourceList.ts'
import { defineWritePlugin, type PluginResult, type PluginRun } from '../admissionPlugin.ts'
import { integerAt } from '../json.ts'

const runtimeClassKind = { group: 'node.k8s.io', version: 'v1', kind: 'RuntimeClass' }
const overheadMismatchMessage = "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead"

/** Creates a plugin that looks up the Pod's RuntimeClass and passes it (or null) to `admit`. */
const definePlugin = (
  admit: (run: PluginRun, podRuntimeClass: KubeObject | null, name: string) => PluginResult,
) =>
  defineWritePlugin('RuntimeClass', run => {
    if (!run.isCreate('pods')) return run.result
    if (!run.request.isObjectKnown) return run.markNeedsObject('the Pod’s RuntimeClass')
    if (!isSet(run.spec, 'runtimeClassName')) return admit(run, null, '')
    const name = stringOf(run.spec.runtimeClassName)
    const lookup = findObject(run.cluster, runtimeClassKind, '', name)
    if (lookup.state === 'unknown') return run.markUnknown(lookup, { name })
    if (lookup.state === 'found') return admit(run, lookup.object, name)
    const message = `pod rejected: RuntimeClass ${JSON.stringify(name)} not found`
    return run.forbid(message, { name, field: 'spec.runtimeClassName' })
  })

const hasSameOverhead = (spec: JsonObject, { overhead }: KubeObject): boolean =>
  resourceListsEqual(resourceListAt(spec, 'overhead'), resourceListAt(objectOf(overhead), 'podFixed'))

/**
 * Applies a RuntimeClass's overhead, node selector and tolerations to a Pod. Source: kubernetes,
 * plugin/pkg/admission/runtimeclass.
 */
export const runtimeClass = definePlugin((run, podRuntimeClass, name) => {
  if (podRuntimeClass === null) return run.result
  const { spec, object } = run
  const hasOwnOverhead = resourceListAt(spec, 'overhead').size > 0
  if (podRuntimeClass.overhead && hasOwnOverhead && !hasSameOverhead(spec, podRuntimeClass))
    return run.forbid(overheadMismatchMessage, { name, field: 'overhead' })
  const podSelector = objectOf(spec.nodeSelector)
  const classSelector = objectAt(podRuntimeClass.scheduling, 'nodeSelector')
  for (const [key, value] of Object.entries(classSelector)) {
    const existing = ownValue(podSelector, key)
    if (existing === undefined || existing === value) continue
    const message = `conflict: runtimeClass.scheduling.nodeSelector[${key}] = ${value}; pod.spec.nodeSelector[${key}] = ${existing}`
    return run.forbid(message, { name, field: 'scheduling.nodeSelector' })
  }
  const nodeSelector = { ...podSelector, ...classSelector }
  if (!isEqual(nodeSelector, podSelector)) run.patch('spec', { nodeSelector })
  const [current, added] = [
    objectsAt(spec, 'tolerations'),
    objectsAt(podRuntimeClass.scheduling, 'tolerations'),
  ]
  const tolerations = added.length === 0 ? current : mergeTolerations([...current, ...added])
  if (!isEqual(tolerations, current)) run.patch('spec', { tolerations })
  if (podRuntimeClass.overhead && !hasOwnOverhead)
    run.patch('spec', { overhead: objectAt(podRuntimeClass.overhead, 'podFixed') })
  return run.object === object
    ? run.addStep('passed', `RuntimeClass ${name} makes no changes.`, { name })
    : run.addStep('mutated', `Applies the scheduling and overhead settings of RuntimeClass ${name}.`, {
        name,
      })
})

/** Validates that the Pod's overhead matches its RuntimeClass. */
export const runtimeClassOverhead = definePlugin((run, podRuntimeClass, name) => {
  if (podRuntimeClass?.overhead)
    return hasSameOverhead(run.spec, podRuntimeClass)
      ? run.addStep('passed', `The Pod’s overhead matches RuntimeClass ${name}.`, { name })
      : run.forbid(overheadMismatchMessage, { name, field: 'overhead' })
  if (!isSet(run.spec, 'overhead')) return run.result
  const message = 'pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead'
  return run.forbid(message, { name, field: 'spec.overhead' })
})

/** Removes tolerations that are covered by a broader one. */
export function mergeTolerations(tolerations: readonly JsonObject[]): readonly JsonObject[] {
  const merged: JsonObject[] = []
  for (const [index, toleration] of tolerations.entries()) {
    const isCovered =
      merged.some(other => covers(other, toleration)) ||
      tolerations
        .slice(index + 1)
        .some(other => !isSameToleration(toleration, other) && covers(other, toleration))
    if (!isCovered) merged.push(toleration)
  }
  return merged
}

const tolerationFields = ['key', 'operator', 'value', 'effect'] as const

const isSameToleration = (a: JsonObject, b: JsonObject): boolean =>
  tolerationFields.every(name => textAt(a, name) === textAt(b, name)) && secondsOf(a) === secondsOf(b)

const secondsOf = (toleration: JsonObject): number | null => integerAt(toleration, 'tolerationSeconds')

function covers(superset: JsonObject, subset: JsonObject): boolean {
  if (isSameToleration(superset, subset)) return true
  const operator = textAt(superset, 'operator')
  const isAnyKey = textAt(superset, 'key') === '' && operator === 'Exists'
  if (textAt(subset, 'key') !== textAt(superset, 'key') && !isAnyKey) return false
  const effect: Json = textAt(superset, 'effect')
  if (textAt(subset, 'effect') !== effect && effect !== '') return false
  const maxSeconds = secondsOf(superset)
  if (effect === 'NoExecute' && maxSeconds !== null) {
    const seconds = secondsOf(subset)
    if (seconds === null || seconds > maxSeconds) return false
  }
  if (operator === 'Exists') return true
  const hasSameValue = subset.operator === 'Equal' && textAt(subset, 'value') === textAt(superset, 'value')
  return (operator === '' || operator === 'Equal') && hasSameValue
}
