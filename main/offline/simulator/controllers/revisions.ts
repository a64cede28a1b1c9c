import { at, fieldsOf, isEqual, type JsonObject, type KubeObject } from '#shared/kube/index.ts'
import { toInteger, toText } from '../tables/index.ts'
import { type ControllerClient, getSpecNumber, newControllerRef, resourceTypes } from './controllerClient.ts'
import { normalizePodTemplate } from './templates.ts'

/** Returns the ControllerRevision for the owner's current template, creating it if needed. */
export function ensureCurrentRevision(cluster: ControllerClient, owner: KubeObject): KubeObject {
  const template = normalizePodTemplate(at(owner, 'spec', 'template'))
  const revisions = cluster.listControlled(resourceTypes.revisions, owner)
  const maxRevision = Math.max(0, ...revisions.map(item => toInteger(item.revision)))
  const existing = revisions.find(item =>
    isEqual(normalizePodTemplate(at(item, 'data', 'spec', 'template')), template),
  )
  if (existing === undefined) return addRevision(cluster, owner, template, maxRevision + 1)
  // A rollback makes the old revision the newest.
  if (toInteger(existing.revision) < maxRevision)
    cluster.update(resourceTypes.revisions, { ...existing, revision: maxRevision + 1 })
  return existing
}

/** The hash that labels a revision's Pods. */
export const revisionHashOf = (revision: KubeObject): string =>
  revision.metadata.labels?.['controller.kubernetes.io/hash'] ?? revision.metadata.name

function addRevision(
  cluster: ControllerClient,
  owner: KubeObject,
  template: JsonObject,
  revision: number,
): KubeObject {
  const { name, namespace = '' } = owner.metadata
  const hash = cluster.hashSuffix(10, owner.kind, name, JSON.stringify(template))
  pruneRevisions(cluster, owner)
  return cluster.create(resourceTypes.revisions, {
    apiVersion: 'apps/v1',
    kind: 'ControllerRevision',
    metadata: {
      name: `${name}-${hash}`,
      namespace,
      ownerReferences: [newControllerRef(owner)],
      labels: {
        ...(fieldsOf(at(owner, 'spec', 'selector', 'matchLabels')) as Readonly<Record<string, string>>),
        'controller.kubernetes.io/hash': hash,
      },
    },
    data: { spec: { template: { $patch: 'replace', ...fieldsOf(at(owner, 'spec', 'template')) } } },
    revision,
  })
}

/** Deletes unused revisions beyond revisionHistoryLimit. */
function pruneRevisions(cluster: ControllerClient, owner: KubeObject): void {
  const pods = cluster.listControlled(resourceTypes.pods, owner)
  const usedHashes = new Set(pods.map(pod => toText(pod.metadata.labels?.['controller-revision-hash'])))
  const unused = cluster
    .listControlled(resourceTypes.revisions, owner)
    .filter(item => !usedHashes.has(revisionHashOf(item)) && !usedHashes.has(item.metadata.name))
    .sort((a, b) => toInteger(a.revision) - toInteger(b.revision))
  const limit = getSpecNumber(owner, 'revisionHistoryLimit', 10)
  for (const item of unused.slice(0, Math.max(0, unused.length - limit)))
    cluster.delete(resourceTypes.revisions, item)
}
