import {
  checkIncomplete,
  findObject,
  identityOf,
  isSet,
  type KubeObject,
  listObjects,
  numberOf,
  objectAt,
  stringOf,
} from '#shared/kube/index.ts'
import { defineWritePlugin, isRequestFor, type PluginResult, type PluginRun } from '../admissionPlugin.ts'
import { integerAt } from '../json.ts'

const pluginName = 'Priority'
const classKind = { group: 'scheduling.k8s.io', version: 'v1', kind: 'PriorityClass' }

interface ResolvedPriority {
  /** The PriorityClass name, or empty if no class applies. */
  readonly name: string
  readonly value: number
  readonly preemptionPolicy: string
}

const noPriority: ResolvedPriority = { name: '', value: 0, preemptionPolicy: 'PreemptLowerPriority' }

/** Sets a Pod's priority from its class. Source: kubernetes, plugin/pkg/admission/priority. */
export const priority = defineWritePlugin(pluginName, run => {
  if (!isRequestFor(run.request, 'pods')) return run.result
  if (!run.request.isObjectKnown) return run.markNeedsObject('the Pod’s PriorityClass')
  if (run.request.operation === 'UPDATE') return preservePriority(run)
  const name = stringOf(run.spec.priorityClassName)
  if (name === '') {
    const classes = run.list(classKind, '')
    return classes === null ? run.result : applyPriority(run, findLowestDefault(classes) ?? noPriority)
  }
  const lookup = findObject(run.cluster, classKind, '', name)
  if (lookup.state === 'unknown') return run.markUnknown(lookup, { name })
  if (lookup.state === 'found') return applyPriority(run, readPriority(lookup.object))
  return run.forbid(`no PriorityClass with name ${name} was found`, { name, field: 'spec.priorityClassName' })
})

/** Allows at most one default PriorityClass. */
export const priorityClassDefault = defineWritePlugin(pluginName, run => {
  if (!isRequestFor(run.request, 'priorityclasses', classKind.group) || run.object.globalDefault !== true)
    return run.result
  const lookup = listObjects(run.cluster, classKind, '')
  const name = lookup.state === 'known' ? findLowestDefault(lookup.items)?.name : undefined
  if (name !== undefined && (run.request.operation === 'CREATE' || name !== run.objectName)) {
    const message = `PriorityClass ${name} is already marked as default. Only one default can exist`
    return run.forbid(message, { name, field: 'globalDefault' })
  }
  const incomplete = checkIncomplete(lookup)
  return incomplete
    ? run.markUnknown(incomplete)
    : run.addStep('passed', 'No other PriorityClass is the default.')
})

function preservePriority(run: PluginRun): PluginResult {
  const oldSpec = objectAt(run.request.oldObject, 'spec')
  const fields = ['priority', 'preemptionPolicy'].filter(
    field => !isSet(run.spec, field) && isSet(oldSpec, field),
  )
  if (fields.length === 0) return run.result
  for (const field of fields) run.patch('spec', { [field]: oldSpec[field] ?? null })
  return run.addStep('mutated', `Keeps ${fields.join(' and ')} from the existing Pod.`)
}

function applyPriority(run: PluginRun, { name, value, preemptionPolicy }: ResolvedPriority): PluginResult {
  const { spec, object: original } = run
  const specPriority = integerAt(spec, 'priority')
  if (specPriority !== null && specPriority !== value) {
    const message = `the integer value of priority (${specPriority}) must not be provided in pod spec; priority admission controller computed ${value} from the given PriorityClass name`
    return run.forbid(message, name === '' ? {} : { name, field: 'value' })
  }
  const specPolicy = stringOf(spec.preemptionPolicy)
  if (preemptionPolicy !== '' && specPolicy !== '' && specPolicy !== preemptionPolicy) {
    const message = `the string value of PreemptionPolicy (${specPolicy}) must not be provided in pod spec; priority admission controller computed ${preemptionPolicy} from the given PriorityClass name`
    return run.forbid(message, { name, field: 'preemptionPolicy' })
  }
  if (name !== '' && spec.priorityClassName !== name) run.patch('spec', { priorityClassName: name })
  if (specPriority === null) run.patch('spec', { priority: value })
  if (preemptionPolicy !== '' && specPolicy === '') run.patch('spec', { preemptionPolicy })
  const source = name === '' ? 'no default PriorityClass' : `PriorityClass ${name}`
  return run.object === original
    ? run.addStep('passed', `The Pod has priority ${value} (${source}).`, { name })
    : run.addStep('mutated', `Sets the Pod’s priority to ${value} (${source}).`, { name })
}

function readPriority(object: KubeObject): ResolvedPriority {
  const value = numberOf(object.value) ?? 0
  return { name: identityOf(object).name, value, preemptionPolicy: stringOf(object.preemptionPolicy) }
}

function findLowestDefault(classes: readonly KubeObject[]): ResolvedPriority | undefined {
  const defaults = classes.filter(item => item.globalDefault === true).map(readPriority)
  return defaults.sort((a, b) => a.value - b.value)[0]
}
