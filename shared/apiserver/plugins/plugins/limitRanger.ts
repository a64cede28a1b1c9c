import { joinErrors } from '#shared/apiserver/go/index.ts'
import {
  identityOf,
  isSet,
  type JsonObject,
  type KubeObject,
  objectAt,
  objectOf,
  objectsAt,
  stringOf,
} from '#shared/kube/index.ts'
import { defineWritePlugin, isRequestFor, type PluginRun } from '../admissionPlugin.ts'
import { admissionForbidden } from '../statuses.ts'
import { findLimitViolations } from './limits.ts'

const pluginName = 'LimitRanger'
const rangeKind = { group: '', version: 'v1', kind: 'LimitRange' }
const annotation = 'kubernetes.io/limit-ranger'

/** Applies default requests and limits. Source: kubernetes, plugin/pkg/admission/limitranger. */
export const limitDefaults = defineWritePlugin(pluginName, run => {
  for (const range of findRanges(run))
    if (run.request.resource.resource === 'pods') applyPodDefaults(run, range)
  return run.result
})

/** Denies objects that violate a LimitRange. */
export const limitBounds = defineWritePlugin(pluginName, run => {
  const { request, object, cluster } = run
  for (const range of findRanges(run)) {
    const { name } = identityOf(range)
    const problems = findLimitViolations(range, request.resource.resource, object, cluster.minor)
    if (problems[0] !== undefined) {
      const messages = [...new Set(problems.map(({ message }) => message))]
      const status = admissionForbidden(request, object, joinErrors(messages))
      return run.deny(status, `LimitRange ${name}: ${messages.join('; ')}.`, {
        name,
        field: problems[0].field,
      })
    }
    run.step('passed', `The object is within the limits of LimitRange ${name}.`, { name })
  }
  return run.result
})

/** Returns the LimitRanges to apply. Records an unknown step if required data is unavailable. */
function findRanges(run: PluginRun): readonly KubeObject[] {
  const { request } = run
  const isHandled =
    run.isCreate('pods') || run.isUpdate('pods/resize') || isRequestFor(request, 'persistentvolumeclaims')
  if (!isHandled || isSet(request.oldObject, 'metadata', 'deletionTimestamp')) return []
  const ranges = run.list(rangeKind, request.namespace) ?? []
  if (ranges.length === 0 || request.isObjectKnown) return ranges
  run.requireObject('the object’s resource requests and limits')
  return []
}

function applyPodDefaults(run: PluginRun, range: KubeObject): void {
  const limits = objectsAt(range.spec, 'limits').filter(({ type }) => type === 'Container')
  const changes: string[] = []
  const withDefaults = (container: JsonObject, label: string): JsonObject => {
    const resources = { ...objectOf(container.resources) }
    const countBefore = changes.length
    for (const [noun, source] of Object.entries({ request: 'defaultRequest', limit: 'default' })) {
      const existing = objectOf(resources[`${noun}s`])
      const defaults = limits.flatMap(limit => Object.entries(objectOf(limit[source])))
      const missing = Object.fromEntries(defaults.filter(([name]) => !Object.hasOwn(existing, name)))
      const names = Object.keys(missing).sort()
      if (names.length === 0) continue
      resources[`${noun}s`] = { ...existing, ...missing }
      changes.push(`${names.join(', ')} ${noun} for ${label} ${stringOf(container.name)}`)
    }
    return changes.length === countBefore ? container : { ...container, resources }
  }
  for (const [list, label] of Object.entries({ containers: 'container', initContainers: 'init container' })) {
    const countBefore = changes.length
    const containers = objectsAt(run.spec, list).map(container => withDefaults(container, label))
    if (changes.length > countBefore) run.patch('spec', { [list]: containers })
  }
  if (changes.length === 0) return
  const summary = changes.join('; ')
  const existing = objectAt(run.object.metadata, 'annotations')
  run.patch('metadata', { annotations: { ...existing, [annotation]: `LimitRanger plugin set: ${summary}` } })
  run.step('mutated', `Sets ${summary}.`, { name: identityOf(range).name, field: 'spec.limits' })
}
