import { type Explanation, explainMissing, explainMissingKey } from '#main/cluster/diagnosis/index.ts'
import { byId, createLink, type Link, pvcKind, secretKind } from '#main/cluster/model/index.ts'
import { referencesOf } from '#shared/kinds/index.ts'
import { fieldsOf, type KubeObject } from '#shared/kube/index.ts'
import type { ClusterSide } from './clusterSide.ts'
import { areKeysExpected, isExpected } from './expected.ts'
import type { Outcome } from './outcomes.ts'
import { isBuiltInObject } from './removals.ts'
import type { Settlement } from './settle.ts'
import { findController, isActivePod } from './workloads.ts'

/** The values of a ConfigMap or Secret, by key. */
export function dataOf(object: KubeObject | null): Readonly<Record<string, unknown>> {
  return { ...fieldsOf(object?.data), ...fieldsOf(object?.binaryData), ...fieldsOf(object?.stringData) }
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

/** Running Pods can need what no current template names: an operator made them, or they are of an older revision. */
export function findBrokenRestarts({ before, after, blockers }: Settlement): readonly Outcome[] {
  const links = before.context.changes.flatMap(change => {
    const losesKey = Object.keys(dataOf(change.before)).some(key => !Object.hasOwn(dataOf(change.after), key))
    return change.before !== null && (change.after === null || losesKey) ? before.linkTo(change.before) : []
  })
  const pods = links
    .flatMap(link => [...after.model.graph.referrersOf(link)])
    .filter(
      pod => isActivePod(pod) && !after.model.graph.isPlanned(pod.id) && pod.owners[0]?.kind.kind !== 'Job',
    )
  const samples = new Map(
    pods
      .sort(byId)
      .reverse()
      .map(pod => [pod.owners[0]?.id ?? pod.id, pod]),
  )
  return [...samples.values()].flatMap((pod): Outcome | [] => {
    const resource = findController(after, pod) ?? pod
    const object = blockers.has(resource.id) ? undefined : after.readNamed(pod)
    const missing = object && findMissingReference(after, object, false)
    if (!object || !missing || findMissingReference(before, object, false) !== null) return []
    return { type: 'restart', resource, status: 'Cannot restart', explain: () => missing }
  })
}
