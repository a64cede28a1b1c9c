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
const limitRangeKind = { group: '', version: 'v1', kind: 'LimitRange' }
const limitRangerAnnotation = 'kubernetes.io/limit-ranger'

/** Applies default requests and limits. Source: kubernetes, plugin/pkg/admission/limitranger. */
export const limitRangerMutation = defineWritePlugin(pluginName, run => {
  for (const range of findLimitRanges(run))
    if (run.request.resource.resource === 'pods') applyPodDefaults(run, range)
  return run.result
})

/** Denies objects that violate a LimitRange. */
export const limitRangerValidation = defineWritePlugin(pluginName, run => {
  const { request, object, cluster } = run
  for (const range of findLimitRanges(run)) {
    const { name } = identityOf(range)
    const violations = findLimitViolations(range, request.resource.resource, object, cluster.minor)
    if (violations[0] !== undefined) {
      const messages = [...new Set(violations.map(({ message }) => message))]
      const status = admissionForbidden(request, object, joinErrors(messages))
      return run.deny(status, `LimitRange ${name}: ${messages.join('; ')}.`, {
        name,
        field: violations[0].field,
      })
    }
    run.addStep('passed', `The object is within the limits of LimitRange ${name}.`, { name })
  }
  return run.result
})

/** Returns the LimitRanges to apply. Records an unknown step if required data is unavailable. */
function findLimitRanges(run: PluginRun): readonly KubeObject[] {
  const { request } = run
  const isHandled =
    run.isCreate('pods') || run.isUpdate('pods/resize') || isRequestFor(request, 'persistentvolumeclaims')
  if (!isHandled || isSet(request.oldObject, 'metadata', 'deletionTimestamp')) return []
  const ranges = run.list(limitRangeKind, request.namespace) ?? []
  if (ranges.length === 0 || request.isObjectKnown) return ranges
  run.markNeedsObject('the object’s resource requests and limits')
  return []
}

function applyPodDefaults(run: PluginRun, range: KubeObject): void {
  const limits = objectsAt(range.spec, 'limits').filter(({ type }) => type === 'Container')
  const changes: string[] = []
  const withDefaults = (container: JsonObject, label: string): JsonObject => {
    const resources = { ...objectOf(container.resources) }
    const countBefore = changes.length
    for (const [requirement, defaultsField] of Object.entries({
      request: 'defaultRequest',
      limit: 'default',
    })) {
      const existing = objectOf(resources[`${requirement}s`])
      const defaults = limits.flatMap(limit => Object.entries(objectOf(limit[defaultsField])))
      const missing = Object.fromEntries(defaults.filter(([name]) => !Object.hasOwn(existing, name)))
      const names = Object.keys(missing).sort()
      if (names.length === 0) continue
      resources[`${requirement}s`] = { ...existing, ...missing }
      changes.push(`${names.join(', ')} ${requirement} for ${label} ${stringOf(container.name)}`)
    }
    return changes.length === countBefore ? container : { ...container, resources }
  }
  for (const [listField, label] of Object.entries({
    containers: 'container',
    initContainers: 'init container',
  })) {
    const countBefore = changes.length
    const containers = objectsAt(run.spec, listField).map(container => withDefaults(container, label))
    if (changes.length > countBefore) run.patch('spec', { [listField]: containers })
  }
  if (changes.length === 0) return
  const summary = changes.join('; ')
  const existing = objectAt(run.object.metadata, 'annotations')
  run.patch('metadata', {
    annotations: { ...existing, [limitRangerAnnotation]: `LimitRanger plugin set: ${summary}` },
  })
  run.addStep('mutated', `Sets ${summary}.`, { name: identityOf(range).name, field: 'spec.limits' })
}
