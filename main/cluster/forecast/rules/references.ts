import { type Explanation, explainMissing, explainMissingKey } from '#main/cluster/diagnosis/index.ts'
import { createLink, type Link, pvcKind, secretKind } from '#main/cluster/model/index.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { referencesOf } from '#shared/kinds/index.ts'
import { type Fields, fieldsOf, type KubeObject } from '#shared/kube/index.ts'
import { ClusterSide } from './clusterSide.ts'
import { areKeysExpected, isExpected } from './expected.ts'
import { isBuiltInObject } from './removals.ts'
import { labelOf, type Workload } from './workloads.ts'

/** The token controller adds these to a new Secret. Source: kubernetes, pkg/controller/serviceaccount. */
const tokenKeys: readonly string[] = ['token', 'ca.crt', 'namespace']
const mergedData = new WeakMap<KubeObject, Fields>()

/** The values of a ConfigMap or Secret, by key. Cached, because rules call it for each of thousands of keys. */
export function dataOf(object: KubeObject | null): Fields {
  if (object === null) return {}
  return getOrCreate(mergedData, object, () => ({
    ...fieldsOf(object.data),
    ...fieldsOf(object.binaryData),
    ...fieldsOf(object.stringData),
  }))
}

/**
 * Finds an object or key that the kubelet needs for a Pod, and that does not exist.
 * @param readsSecrets if false, only the keys of planned Secrets are checked
 */
export function findMissingReference(
  cluster: ClusterSide,
  pod: KubeObject,
  readsSecrets: boolean,
): Explanation | null {
  const { model } = cluster
  for (const reference of referencesOf(pod).filter(({ isOptional }) => !isOptional)) {
    const link = createLink(model, reference)
    if (link.kind === pvcKind || isBuiltInObject(link)) continue
    if (cluster.isMissing(link) && !isExpected(cluster, link)) return explainMissing(null, link)
    const object = reference.keys && readData(cluster, link, readsSecrets)
    const key = object && reference.keys?.find(item => !hasKey(object, item))
    if (key !== undefined && !areKeysExpected(cluster, link))
      return explainMissingKey(model, link, key, {
        message: 'Add the key, or correct the reference to it.',
        since: 0,
      })
  }
  return null
}

/**
 * Finds a `subPath` that the plan leaves without a key. Some containers tolerate the empty directory, so one that
 * already runs with it is not reported.
 */
export function findMissingSubPath(
  cluster: ClusterSide,
  { resource, object: workload }: Workload,
  readsSecrets: boolean,
): Explanation | null {
  const { model, context, side } = cluster
  if (side === 'before') return null
  const change = context.findChange(resource.id)
  const stored = change === undefined ? workload : change.before
  // The old reference can have another name, as when kustomize appends a hash.
  const wasMissing = (key: string): boolean =>
    (stored === null ? [] : referencesOf(stored)).some(old => {
      const link = createLink(model, old)
      const object =
        old.subPathKeys?.includes(key) &&
        (context.findChange(link.id)?.before ?? readData(new ClusterSide(context), link, readsSecrets))
      return object && !hasKey(object, key)
    })
  for (const reference of referencesOf(workload)) {
    if (reference.isOptional || reference.subPathKeys === undefined) continue
    const link = createLink(model, reference)
    const object = (change ?? context.findChange(link.id)) && readData(cluster, link, readsSecrets)
    if (object === undefined) continue
    const key = reference.subPathKeys.find(item => !hasKey(object, item) && !wasMissing(item))
    if (key === undefined || areKeysExpected(cluster, link)) continue
    const message = 'The subPath mount would be an empty directory instead of a file.'
    if (stored !== null) return explainMissingKey(model, link, key, { message, since: 0 })
    context.gaps.add(
      `${labelOf(resource)} may not start, because ${labelOf(link)} has no key ${key}. ${message}`,
    )
  }
  return null
}

function hasKey(object: KubeObject, key: string): boolean {
  return (
    Object.hasOwn(dataOf(object), key) ||
    (object.type === 'kubernetes.io/service-account-token' && tokenKeys.includes(key))
  )
}

function readData(cluster: ClusterSide, link: Link, readsSecrets: boolean): KubeObject | undefined {
  if (cluster.model.graph.isPlanned(link.id)) return cluster.model.readObject(link)
  if (link.kind === secretKind) {
    const stored = cluster.context.findChange(link.id)
    return (
      stored?.before ??
      (readsSecrets && !cluster.context.input.skipsSecrets ? cluster.model.readObject(link) : undefined)
    )
  }
  return cluster.readNamed(link)
}
