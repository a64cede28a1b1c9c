import { at, fieldsOf, type KubeObject, listAt } from '#shared/kube/index.ts'
import { crdFinalizer } from '../lifecycle/deletion.ts'
import { toText } from '../tables/index.ts'
import { type ControllerClient, isTerminating, resourceTypes } from './controllerClient.ts'
import { withoutFinalizer } from './garbageCollector.ts'

/** Marks a CRD as established, or deletes its custom resources if it is terminating. */
export function reconcileCrd(cluster: ControllerClient, crd: KubeObject): void {
  if (isTerminating(crd)) deleteCustomResources(cluster, crd)
  else cluster.setStatus(resourceTypes.crds, crd, buildEstablishedStatus(crd, cluster.timestamp))
}

function buildEstablishedStatus(crd: KubeObject, now: string): object {
  const { spec, status } = crd
  const existingConditions = listAt(status, 'conditions')
  const condition = (type: string, reason: string, message: string): unknown =>
    existingConditions.find(item => at(item, 'type') === type && at(item, 'status') === 'True') ?? {
      type,
      status: 'True',
      lastTransitionTime: now,
      reason,
      message,
    }
  const storageVersion = listAt(spec, 'versions').find(item => at(item, 'storage') === true)
  const storedVersions = listAt(status, 'storedVersions').map(item => toText(item))
  return {
    conditions: [
      condition('NamesAccepted', 'NoConflicts', 'no conflicts found'),
      condition('Established', 'InitialNamesAccepted', 'the initial names have been accepted'),
    ],
    acceptedNames: fieldsOf(at(spec, 'names')),
    storedVersions: [...new Set([...storedVersions, toText(at(storageVersion, 'name'))])].filter(
      item => item !== '',
    ),
  }
}

function deleteCustomResources(cluster: ControllerClient, crd: KubeObject): void {
  const finalizers = crd.metadata.finalizers ?? []
  if (!finalizers.includes(crdFinalizer)) return
  const resource = {
    group: toText(at(crd, 'spec', 'group')),
    resource: toText(at(crd, 'spec', 'names', 'plural')),
  }
  const listObjects = () => cluster.store.list(resource)
  for (const object of listObjects()) if (!isTerminating(object)) cluster.delete(resource, object)
  const current = cluster.getLatest(resourceTypes.crds, crd)
  if (current === null) return
  if (listObjects().length === 0) cluster.update(resourceTypes.crds, withoutFinalizer(current, crdFinalizer))
}
