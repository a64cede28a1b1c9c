import { type Explanation, explainMissing, explainMissingKey } from '#main/cluster/diagnosis/index.ts'
import { createLink, type Link, pvcKind, secretKind } from '#main/cluster/model/index.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { referencesOf } from '#shared/kinds/index.ts'
import { type Fields, fieldsOf, type KubeObject } from '#shared/kube/index.ts'
import type { ClusterSide } from './clusterSide.ts'
import { areKeysExpected, isExpected } from './expected.ts'
import { isBuiltInObject } from './removals.ts'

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
    const key = object && reference.keys?.find(item => !Object.hasOwn(dataOf(object), item))
    if (key !== undefined && !areKeysExpected(cluster, link))
      return explainMissingKey(model, link, key, {
        message: 'Add the key, or correct the reference to it.',
        since: 0,
      })
  }
  return null
}

function readData(cluster: ClusterSide, link: Link, readsSecrets: boolean): KubeObject | undefined {
  if (cluster.model.graph.isPlanned(link.id)) return cluster.model.readObject(link)
  if (link.kind === secretKind) {
    const stored = cluster.context.findChange(link.id)
    return stored?.before ?? (readsSecrets ? cluster.model.readObject(link) : undefined)
  }
  return cluster.readNamed(link)
}
