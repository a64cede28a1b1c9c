import type { ClusterState, TraceRequest } from '#shared/apiserver/request/types.ts'
import {
  findObject,
  isSet,
  type Json,
  type JsonObject,
  type ObjectLookup,
  objectOf,
  objectsAt,
  ownValue,
  textAt,
} from '#shared/kube/index.ts'
import { resourceListAt, resourceListsEqual } from '#shared/quantity/resourceList.ts'
import type { AdmissionPlugin, PluginResult } from '../admissionPlugin.ts'
import { integerAt, updateField, withField } from '../json.ts'
import {
  denyForbidden,
  dependsOnContent,
  isRequestFor,
  mutated,
  notApplicable,
  passed,
  unknownResult,
} from '../pluginResults.ts'

const plugin = 'RuntimeClass'
const classKind = { group: 'node.k8s.io', version: 'v1', kind: 'RuntimeClass' }
const overheadMismatchMessage = "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead"

/**
 * Applies a RuntimeClass's overhead, node selector and tolerations to a Pod. Source: kubernetes,
 * plugin/pkg/admission/runtimeclass.
 */
export const runtimeClass: AdmissionPlugin = {
  name: plugin,
  run: (request, object, cluster) =>
    withClass(request, object, cluster, (pod, lookup, name) => {
      if (lookup.state !== 'found') return notApplicable(pod)
      const overhead = getPodFixedOverhead(lookup)
      const spec = objectOf(ownValue(pod, 'spec'))
      const podOverhead = resourceListAt(spec, 'overhead')
      if (
        overhead !== null &&
        podOverhead.size > 0 &&
        !resourceListsEqual(podOverhead, resourceListAt({ overhead }, 'overhead'))
      )
        return denyForbidden(plugin, request, pod, overheadMismatchMessage, { name, field: 'overhead' })
      const schedulingResult = applyScheduling(request, pod, objectOf(lookup.object.scheduling), name)
      if (schedulingResult.denied !== undefined) return schedulingResult
      const needsOverhead = overhead !== null && podOverhead.size === 0
      if (!needsOverhead && schedulingResult.object === pod)
        return passed(plugin, pod, `RuntimeClass ${name} makes no changes.`, { name })
      const updated = needsOverhead
        ? updateField(objectOf(schedulingResult.object), 'spec', before =>
            withField(before, 'overhead', overhead),
          )
        : objectOf(schedulingResult.object)
      return mutated(
        plugin,
        updated,
        `Applies the scheduling and overhead settings of RuntimeClass ${name}.`,
        { name },
      )
    }),
}

/** Validates that the Pod's overhead matches its RuntimeClass. */
export const runtimeClassOverhead: AdmissionPlugin = {
  name: plugin,
  run: (request, object, cluster) =>
    withClass(request, object, cluster, (pod, lookup, name) => {
      const overhead = lookup.state === 'found' ? getPodFixedOverhead(lookup) : null
      const spec = objectOf(ownValue(pod, 'spec'))
      if (overhead !== null)
        return resourceListsEqual(resourceListAt(spec, 'overhead'), resourceListAt({ overhead }, 'overhead'))
          ? passed(plugin, pod, `The Pod’s overhead matches RuntimeClass ${name}.`, { name })
          : denyForbidden(plugin, request, pod, overheadMismatchMessage, { name, field: 'overhead' })
      if (!isSet(spec, 'overhead')) return notApplicable(pod)
      const message = 'pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead'
      return denyForbidden(plugin, request, pod, message, { name, field: 'spec.overhead' })
    }),
}

type ClassLookup = Exclude<ObjectLookup, { state: 'unknown' }>

function withClass(
  request: TraceRequest,
  object: JsonObject | null,
  cluster: ClusterState,
  evaluate: (pod: JsonObject, lookup: ClassLookup, name: string) => PluginResult,
): PluginResult {
  if (request.operation !== 'CREATE' || !isRequestFor(request, '', 'pods') || object === null)
    return notApplicable(object)
  if (!request.isObjectKnown)
    return dependsOnContent(plugin, object, 'The result depends on the Pod’s RuntimeClass')
  const spec = objectOf(ownValue(object, 'spec'))
  if (!isSet(spec, 'runtimeClassName')) return evaluate(object, { state: 'absent' }, '')
  const name = textAt(spec, 'runtimeClassName')
  const lookup = findObject(cluster, classKind, '', name)
  if (lookup.state === 'unknown') return unknownResult(plugin, object, lookup, { name })
  if (lookup.state === 'absent')
    return denyForbidden(
      plugin,
      request,
      object,
      `pod rejected: RuntimeClass ${JSON.stringify(name)} not found`,
      {
        name,
        field: 'spec.runtimeClassName',
      },
    )
  return evaluate(object, lookup, name)
}

function getPodFixedOverhead(lookup: Extract<ObjectLookup, { state: 'found' }>): JsonObject | null {
  const overhead = objectOf(lookup.object.overhead)
  return isSet(objectOf(lookup.object), 'overhead') ? objectOf(ownValue(overhead, 'podFixed')) : null
}

function applyScheduling(
  request: TraceRequest,
  pod: JsonObject,
  scheduling: JsonObject,
  name: string,
): PluginResult {
  const spec = objectOf(ownValue(pod, 'spec'))
  const classSelector = Object.entries(objectOf(ownValue(scheduling, 'nodeSelector')))
  const podSelector = objectOf(ownValue(spec, 'nodeSelector'))
  for (const [key, value] of classSelector) {
    const existing = ownValue(podSelector, key)
    if (existing === undefined || existing === value) continue
    const message = `conflict: runtimeClass.scheduling.nodeSelector[${key}] = ${value}; pod.spec.nodeSelector[${key}] = ${existing}`
    return denyForbidden(plugin, request, pod, message, { name, field: 'scheduling.nodeSelector' })
  }
  const added = classSelector.filter(([key]) => ownValue(podSelector, key) === undefined)
  const classTolerations = objectsAt(scheduling, 'tolerations')
  const before = objectsAt(spec, 'tolerations')
  const tolerations =
    classTolerations.length === 0 ? before : mergeTolerations([...before, ...classTolerations])
  const isUnchanged =
    tolerations.length === before.length &&
    tolerations.every((toleration, index) => toleration === before[index])
  if (added.length === 0 && isUnchanged) return notApplicable(pod)
  const updated = updateField(pod, 'spec', fields => {
    const selector = added.reduce((labels, [key, value]) => withField(labels, key, value), podSelector)
    const withSelector = added.length === 0 ? fields : withField(fields, 'nodeSelector', selector)
    return isUnchanged ? withSelector : withField(withSelector, 'tolerations', tolerations)
  })
  return { steps: [], object: updated }
}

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

function covers(wide: JsonObject, narrow: JsonObject): boolean {
  if (isSameToleration(wide, narrow)) return true
  const operator = textAt(wide, 'operator')
  const isAnyKey = textAt(wide, 'key') === '' && operator === 'Exists'
  if (textAt(narrow, 'key') !== textAt(wide, 'key') && !isAnyKey) return false
  const effect: Json = textAt(wide, 'effect')
  if (textAt(narrow, 'effect') !== effect && effect !== '') return false
  const limit = secondsOf(wide)
  if (effect === 'NoExecute' && limit !== null) {
    const seconds = secondsOf(narrow)
    if (seconds === null || seconds > limit) return false
  }
  if (operator === 'Exists') return true
  const isEqual = operator === '' || operator === 'Equal'
  return (
    isEqual && textAt(narrow, 'operator') === 'Equal' && textAt(narrow, 'value') === textAt(wide, 'value')
  )
}
