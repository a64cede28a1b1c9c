import type { ClusterState, TraceRequest } from '#shared/apiserver/request/types.ts'
import {
  checkIncomplete,
  compareNames,
  identityOf,
  isSet,
  type Json,
  type JsonObject,
  type KubeObject,
  listObjects,
  objectOf,
  objectsAt,
  ownValue,
  textAt,
} from '#shared/kube/index.ts'
import type { AdmissionPlugin, PluginResult } from '../admissionPlugin.ts'
import { updateField, withField } from '../json.ts'
import {
  createPluginStep,
  dependsOnContent,
  isRequestFor,
  notApplicable,
  unknownResult,
} from '../pluginResults.ts'
import { admissionForbidden } from '../statuses.ts'
import { findLimitViolations } from './limits.ts'

const plugin = 'LimitRanger'
const rangeKind = { group: '', version: 'v1', kind: 'LimitRange' }
const annotation = 'kubernetes.io/limit-ranger'

/** Applies default requests and limits. Source: kubernetes, plugin/pkg/admission/limitranger. */
export const limitDefaults: AdmissionPlugin = {
  name: plugin,
  run: (request, object, cluster) =>
    withRanges(request, object, cluster, (input, ranges) => {
      if (request.resource.resource !== 'pods') return notApplicable(input)
      let pod = input
      const steps = ranges.flatMap(range => {
        const defaulted = applyPodDefaults(pod, range)
        if (defaulted === null) return []
        pod = defaulted.pod
        const { name } = identityOf(range)
        return [
          createPluginStep(plugin, 'mutated', `Sets ${defaulted.changes.join('; ')}.`, {
            name,
            field: 'spec.limits',
          }),
        ]
      })
      return { steps, object: pod }
    }),
}

/** Denies objects that violate a LimitRange. */
export const limitBounds: AdmissionPlugin = {
  name: plugin,
  run: (request, object, cluster) =>
    withRanges(request, object, cluster, (input, ranges) => {
      const steps: ReturnType<typeof createPluginStep>[] = []
      for (const range of ranges) {
        const { name } = identityOf(range)
        const problems = findLimitViolations(range, request.resource.resource, input, cluster.minor)
        const [first] = problems
        if (first === undefined) {
          steps.push(
            createPluginStep(plugin, 'passed', `The object is within the limits of LimitRange ${name}.`, {
              name,
            }),
          )
          continue
        }
        const messages = [...new Set(problems.map(({ message }) => message))]
        const detail = messages.length === 1 ? first.message : `[${messages.join(', ')}]`
        const denied = admissionForbidden(request, input, detail)
        const reason = `LimitRange ${name}: ${messages.join('; ')}.`
        const step = createPluginStep(plugin, 'denied', reason, { name, field: first.field, status: denied })
        return { steps: [...steps, step], object: input, denied }
      }
      return { steps, object: input }
    }),
}

function withRanges(
  request: TraceRequest,
  object: JsonObject | null,
  cluster: ClusterState,
  evaluate: (object: JsonObject, ranges: readonly KubeObject[]) => PluginResult,
): PluginResult {
  const isCreate =
    request.operation === 'CREATE' &&
    (isRequestFor(request, '', 'pods') || isRequestFor(request, '', 'persistentvolumeclaims'))
  const isUpdate =
    request.operation === 'UPDATE' &&
    (isRequestFor(request, '', 'pods/resize') || isRequestFor(request, '', 'persistentvolumeclaims'))
  const isDeleting = isSet(objectOf(ownValue(objectOf(request.oldObject), 'metadata')), 'deletionTimestamp')
  if ((!isCreate && !isUpdate) || object === null || isDeleting) return notApplicable(object)
  const result = listObjects(cluster, rangeKind, request.namespace)
  const missing = checkIncomplete(result)
  if (result.state === 'unknown' || missing !== null)
    return unknownResult(plugin, object, missing ?? { state: 'unknown', reason: '' })
  if (result.items.length === 0) return notApplicable(object)
  if (!request.isObjectKnown)
    return dependsOnContent(plugin, object, 'The result depends on the object’s resource requests and limits')
  return evaluate(object, result.items)
}

interface DefaultingResult {
  readonly pod: JsonObject
  /** The applied defaults, such as `cpu request for container web`. */
  readonly changes: readonly string[]
}

function applyPodDefaults(pod: JsonObject, range: KubeObject): DefaultingResult | null {
  const defaults = readDefaults(range)
  const changes: string[] = []
  const defaulted = updateField(pod, 'spec', spec =>
    (
      [
        ['containers', 'container'],
        ['initContainers', 'init container'],
      ] as const
    ).reduce(
      (fields, [listField, label]) => applyContainerDefaults(fields, listField, label, defaults, changes),
      spec,
    ),
  )
  if (changes.length === 0) return null
  const text = `LimitRanger plugin set: ${changes.join('; ')}`
  const annotated = updateField(defaulted, 'metadata', metadata =>
    updateField(metadata, 'annotations', annotations => withField(annotations, annotation, text)),
  )
  return { pod: annotated, changes }
}

interface Defaults {
  readonly requests: ReadonlyMap<string, Json>
  readonly limits: ReadonlyMap<string, Json>
}

function readDefaults(range: KubeObject): Defaults {
  const requests = new Map<string, Json>()
  const limits = new Map<string, Json>()
  for (const limit of objectsAt(objectOf(ownValue(objectOf(range), 'spec')), 'limits')) {
    if (textAt(limit, 'type') !== 'Container') continue
    for (const [name, value] of Object.entries(objectOf(ownValue(limit, 'defaultRequest'))))
      requests.set(name, value)
    for (const [name, value] of Object.entries(objectOf(ownValue(limit, 'default')))) limits.set(name, value)
  }
  return { requests, limits }
}

function applyContainerDefaults(
  spec: JsonObject,
  listField: string,
  label: string,
  defaults: Defaults,
  changes: string[],
): JsonObject {
  const containers = objectsAt(spec, listField)
  const defaulted = containers.map(container =>
    updateField(container, 'resources', resources => {
      const containerLabel = `${label} ${textAt(container, 'name')}`
      const withRequests = applyResourceDefaults(
        resources,
        'requests',
        defaults.requests,
        `request for ${containerLabel}`,
        changes,
      )
      return applyResourceDefaults(
        withRequests,
        'limits',
        defaults.limits,
        `limit for ${containerLabel}`,
        changes,
      )
    }),
  )
  return defaulted.every((container, index) => container === containers[index])
    ? spec
    : withField(spec, listField, defaulted)
}

function applyResourceDefaults(
  resources: JsonObject,
  field: string,
  defaults: ReadonlyMap<string, Json>,
  label: string,
  changes: string[],
): JsonObject {
  const existing = objectOf(ownValue(resources, field))
  const missing = [...defaults].filter(([name]) => ownValue(existing, name) === undefined)
  if (missing.length === 0) return resources
  const names = missing.map(([name]) => name).toSorted(compareNames)
  changes.push(`${names.join(', ')} ${label}`)
  return withField(
    resources,
    field,
    missing.reduce((quantities, [name, value]) => withField(quantities, name, value), existing),
  )
}
