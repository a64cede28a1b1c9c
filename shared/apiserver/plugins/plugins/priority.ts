import type { ClusterState, TraceRequest } from '#shared/apiserver/request/types.ts'
import {
  checkIncomplete,
  findObject,
  identityOf,
  isSet,
  type Json,
  type JsonObject,
  type KubeObject,
  listObjects,
  numberOf,
  objectOf,
  ownValue,
  stringOf,
  textAt,
} from '#shared/kube/index.ts'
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

const plugin = 'Priority'
const classKind = { group: 'scheduling.k8s.io', version: 'v1', kind: 'PriorityClass' }

interface ResolvedPriority {
  /** The PriorityClass name, or empty if no class applies. */
  readonly name: string
  readonly value: number
  readonly preemptionPolicy: string
}

/** Sets a Pod's priority from its class. Source: kubernetes, plugin/pkg/admission/priority. */
export const priority: AdmissionPlugin = {
  name: plugin,
  run: (request, object, cluster) => {
    const isWrite = request.operation === 'CREATE' || request.operation === 'UPDATE'
    if (!isWrite || !isRequestFor(request, '', 'pods') || object === null) return notApplicable(object)
    if (!request.isObjectKnown)
      return dependsOnContent(plugin, object, 'The result depends on the Pod’s PriorityClass')
    return request.operation === 'UPDATE'
      ? preservePriority(request, object)
      : resolvePriority(request, object, cluster)
  },
}

/** Allows at most one default PriorityClass. */
export const priorityClassDefault: AdmissionPlugin = {
  name: plugin,
  run: (request, object, cluster) => {
    const isWrite = request.operation === 'CREATE' || request.operation === 'UPDATE'
    if (!isWrite || !isRequestFor(request, 'scheduling.k8s.io', 'priorityclasses'))
      return notApplicable(object)
    if (object === null || ownValue(object, 'globalDefault') !== true) return notApplicable(object)
    const found = listObjects(cluster, classKind, '')
    const missing = checkIncomplete(found)
    const existingDefault = found.state === 'known' ? findLowestDefault(found.items) : undefined
    const name = existingDefault === undefined ? '' : identityOf(existingDefault).name
    const requestName = request.name || textAt(objectOf(ownValue(object, 'metadata')), 'name')
    if (existingDefault !== undefined && (request.operation === 'CREATE' || name !== requestName)) {
      const message = `PriorityClass ${name} is already marked as default. Only one default can exist`
      return denyForbidden(plugin, request, object, message, { name, field: 'globalDefault' })
    }
    if (missing !== null) return unknownResult(plugin, object, missing)
    return passed(plugin, object, 'No other PriorityClass is the default.')
  },
}

function preservePriority(request: TraceRequest, object: JsonObject): PluginResult {
  const oldSpec = objectOf(ownValue(objectOf(request.oldObject), 'spec'))
  const spec = objectOf(ownValue(object, 'spec'))
  const preservedFields = ['priority', 'preemptionPolicy'].filter(
    name => !isSet(spec, name) && isSet(oldSpec, name),
  )
  if (preservedFields.length === 0) return notApplicable(object)
  const updated = updateField(object, 'spec', before =>
    preservedFields.reduce(
      (fields, name) => withField(fields, name, ownValue(oldSpec, name) ?? null),
      before,
    ),
  )
  return mutated(plugin, updated, `Keeps ${preservedFields.join(' and ')} from the existing Pod.`)
}

function resolvePriority(request: TraceRequest, object: JsonObject, cluster: ClusterState): PluginResult {
  const spec = objectOf(ownValue(object, 'spec'))
  const className = textAt(spec, 'priorityClassName')
  const found = className === '' ? findDefaultPriority(cluster) : findPriorityByName(cluster, className)
  if (found.state === 'unknown') return unknownResult(plugin, object, found, { name: className })
  if (found.state === 'absent')
    return denyForbidden(plugin, request, object, `no PriorityClass with name ${className} was found`, {
      name: className,
      field: 'spec.priorityClassName',
    })
  const { name, value, preemptionPolicy } = found.resolved
  const details = { name, ...(name === '' ? {} : { field: 'value' }) }
  const specPriority = integerAt(spec, 'priority')
  if (specPriority !== null && specPriority !== value) {
    const message = `the integer value of priority (${specPriority}) must not be provided in pod spec; priority admission controller computed ${value} from the given PriorityClass name`
    return denyForbidden(plugin, request, object, message, details)
  }
  const policy = textAt(spec, 'preemptionPolicy')
  if (preemptionPolicy !== '' && policy !== '' && policy !== preemptionPolicy) {
    const message = `the string value of PreemptionPolicy (${policy}) must not be provided in pod spec; priority admission controller computed ${preemptionPolicy} from the given PriorityClass name`
    return denyForbidden(plugin, request, object, message, { ...details, field: 'preemptionPolicy' })
  }
  return applyPriority(object, spec, found.resolved)
}

function applyPriority(object: JsonObject, spec: JsonObject, resolved: ResolvedPriority): PluginResult {
  const { name, value, preemptionPolicy } = resolved
  const updates: (readonly [string, Json])[] = []
  if (name !== '' && textAt(spec, 'priorityClassName') !== name) updates.push(['priorityClassName', name])
  if (integerAt(spec, 'priority') !== value) updates.push(['priority', value])
  if (preemptionPolicy !== '' && textAt(spec, 'preemptionPolicy') !== preemptionPolicy)
    updates.push(['preemptionPolicy', preemptionPolicy])
  const source = name === '' ? 'no default PriorityClass' : `PriorityClass ${name}`
  if (updates.length === 0)
    return passed(plugin, object, `The Pod has priority ${value} (${source}).`, { name })
  const updated = updateField(object, 'spec', before =>
    updates.reduce((fields, [key, fieldValue]) => withField(fields, key, fieldValue), before),
  )
  return mutated(plugin, updated, `Sets the Pod’s priority to ${value} (${source}).`, { name })
}

type PriorityLookup =
  | { readonly state: 'found'; readonly resolved: ResolvedPriority }
  | { readonly state: 'absent' }
  | Extract<ReturnType<typeof findObject>, { state: 'unknown' }>

function findPriorityByName(cluster: ClusterState, name: string): PriorityLookup {
  const found = findObject(cluster, classKind, '', name)
  return found.state === 'found' ? { state: 'found', resolved: readPriority(found.object) } : found
}

function findDefaultPriority(cluster: ClusterState): PriorityLookup {
  const found = listObjects(cluster, classKind, '')
  const missing = checkIncomplete(found)
  if (found.state === 'unknown' || missing !== null) return missing ?? { state: 'absent' }
  const defaultClass = findLowestDefault(found.items)
  const fallback = { name: '', value: 0, preemptionPolicy: 'PreemptLowerPriority' }
  return { state: 'found', resolved: defaultClass === undefined ? fallback : readPriority(defaultClass) }
}

function readPriority(object: KubeObject): ResolvedPriority {
  const value = numberOf(object.value) ?? 0
  return { name: identityOf(object).name, value, preemptionPolicy: stringOf(object.preemptionPolicy) }
}

function findLowestDefault(classes: readonly KubeObject[]): KubeObject | undefined {
  return classes
    .filter(item => item.globalDefault === true)
    .toSorted((a, b) => readPriority(a).value - readPriority(b).value)[0]
}
