/** Reads from a running Pod what mutating webhooks added, and adds the same to the next Pod. */

import {
  at,
  fieldsOf,
  isEqual,
  isMapping,
  type JsonObject,
  type KubeObject,
  listAt,
  listOf,
  objectOf,
  objectsAt,
  textAt,
} from '#shared/kube/index.ts'

export interface Sample {
  readonly pod: KubeObject
  /** The predicted Pod of the stored workload, if webhooks changed nothing. */
  readonly baseline: JsonObject
  /** Whether the Pod is known to come from the stored template. */
  readonly isCurrent: boolean
}

export interface Injection {
  readonly pod: JsonObject
  /** False if a webhook may rewrite a value that the sample does not have, such as a new image. */
  readonly isComplete: boolean
}

/** One field in the next Pod, the baseline and the sample. */
interface Versions {
  readonly next: unknown
  readonly baseline: unknown
  readonly sample: unknown
  /** Its entries in `managedFields`. Managers are recorded before admission, so an injected field has none. */
  readonly managed: readonly unknown[]
}

/** Set by the scheduler, controllers and built-in plugins. */
const ignoredSpecFields: readonly string[] = [
  'nodeName',
  'ephemeralContainers',
  'hostname',
  'subdomain',
  'priority',
  'priorityClassName',
  'preemptionPolicy',
  'overhead',
  'serviceAccount',
  'serviceAccountName',
]
/** Other values differ from Pod to Pod, or rarely decide whether a Pod is admitted. */
const rewritableFields: readonly string[] = ['image', 'imagePullPolicy', 'securityContext', 'resources']
const listKeys: ReadonlyMap<string, string> = new Map(
  Object.entries({
    containers: 'name',
    initContainers: 'name',
    volumes: 'name',
    env: 'name',
    imagePullSecrets: 'name',
    volumeMounts: 'mountPath',
    tolerations: 'key',
  }),
)
const limitRangerAnnotation = 'kubernetes.io/limit-ranger'

export function applyInjection(next: JsonObject, { pod, baseline, isCurrent }: Sample): Injection {
  const hasDefaultedResources = textAt(pod, 'metadata', 'annotations', limitRangerAnnotation) !== ''
  let isComplete = true
  const merge = (versions: Versions, path: readonly string[]): unknown => {
    const { next, baseline, sample, managed } = versions
    if (sample === undefined || isEqual(baseline, sample)) return next
    if (isMapping(sample)) {
      // Part of a removed field would be invalid alone.
      const isRemoved = next === undefined && (baseline !== undefined || managed.length > 0)
      return isRemoved && path[0] !== 'metadata' ? next : mergeFields(versions, path, merge)
    }
    const listKey = listKeys.get(path.at(-1) ?? '')
    if (listKey !== undefined && Array.isArray(sample))
      return mergeItems(versions, listKey, item => merge(item, [...path, '']))
    if (baseline === undefined) return next ?? (managed.length > 0 ? undefined : sample)
    if (!path.some(field => rewritableFields.includes(field))) return next
    if (hasDefaultedResources && path.includes('resources')) return next
    if (isCurrent && isEqual(next, baseline)) return sample
    isComplete = false
    return next
  }
  const managed = listAt(pod, 'metadata', 'managedFields').map(entry => at(entry, 'fieldsV1'))
  const merged = merge({ next, baseline, sample: withoutBuiltInChanges(pod), managed }, [])
  return { pod: objectOf(merged), isComplete }
}

function mergeFields(
  { next, baseline, sample, managed }: Versions,
  path: readonly string[],
  merge: (versions: Versions, path: readonly string[]) => unknown,
): unknown {
  const entries = Object.entries(fieldsOf(sample)).flatMap(([key, value]) => {
    const owners = managed.flatMap(entry => at(entry, `f:${key}`) ?? [])
    const field = { next: at(next, key), baseline: at(baseline, key), sample: value, managed: owners }
    const merged = merge(field, [...path, key])
    return merged === undefined ? [] : [[key, merged]]
  })
  return entries.length === 0 ? next : { ...fieldsOf(next), ...Object.fromEntries(entries) }
}

function mergeItems(
  { next, baseline, sample, managed }: Versions,
  key: string,
  merge: (versions: Versions) => unknown,
): unknown {
  const findVersions = (item: unknown): Versions => {
    const id = at(item, key)
    const find = (list: unknown): unknown => listOf(list).find(other => at(other, key) === id)
    const owners = managed.flatMap(entry => at(entry, `k:${JSON.stringify({ [key]: id })}`) ?? [])
    return { next: find(next), baseline: find(baseline), sample: find(sample), managed: owners }
  }
  const added = listOf(sample).filter(item => {
    const versions = findVersions(item)
    return (versions.next ?? versions.baseline) === undefined && versions.managed.length === 0
  })
  // An item such as a volume has alternative fields, so only containers are merged field by field.
  const kept = listOf(next).map(item => (textAt(item, 'image') === '' ? item : merge(findVersions(item))))
  return kept.length + added.length === 0 ? next : [...kept, ...added]
}

/** The built-in plugins run again after a webhook, with the ServiceAccount and LimitRanges of their own side. */
function withoutBuiltInChanges({ metadata, spec }: KubeObject): unknown {
  const { [limitRangerAnnotation]: defaults = '', ...annotations } = metadata.annotations ?? {}
  const withoutToken = (items: unknown): readonly unknown[] =>
    listOf(items).filter(item => !textAt(item, 'name').startsWith('kube-api-access-'))
  const cleanContainers = (field: string): readonly unknown[] =>
    objectsAt(spec, field).map(container => ({
      ...container,
      volumeMounts: withoutToken(container.volumeMounts),
      resources: withoutDefaults(container, defaults),
    }))
  return {
    metadata: { labels: metadata.labels, annotations },
    spec: {
      ...omitFields(spec, ignoredSpecFields),
      volumes: withoutToken(at(spec, 'volumes')),
      containers: cleanContainers('containers'),
      initContainers: cleanContainers('initContainers'),
    },
  }
}

/** @param defaults for example `LimitRanger plugin set: cpu, memory request for container app` */
function withoutDefaults({ name, resources }: JsonObject, defaults: string): unknown {
  const result = { ...fieldsOf(resources) }
  for (const [, names = '', type, container] of defaults.matchAll(
    /[:;] ([^:;]+) (request|limit) for (?:init )?container ([^;]+)/g,
  ))
    if (container === name) result[`${type}s`] = omitFields(result[`${type}s`], names.split(', '))
  return result
}

function omitFields(value: unknown, names: readonly string[]): object {
  return Object.fromEntries(Object.entries(fieldsOf(value)).filter(([name]) => !names.includes(name)))
}
