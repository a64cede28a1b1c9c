/** Finds the deletion behind a missing object, or behind a Service without Pods. */

import {
  type ClusterModel,
  eventKind,
  linkByName,
  namespaceKind,
  toLinkedObject,
} from '#main/cluster/model/index.ts'
import type { Cause, LinkedObject } from '#shared/kinds/index.ts'
import { longRunningWorkloads } from '#shared/kinds/index.ts'
import { at, itemsOf } from '#shared/kube/index.ts'
import { toUnlinkedObject } from './causes.ts'

interface Deletion {
  readonly object: LinkedObject
  readonly text: string
}

export function findDeletion(model: ClusterModel, { code, responsibleObject }: Cause): Deletion | null {
  if (code === 'selector') return findDeletedWorkload(model, responsibleObject)
  const { ref, namespace } = responsibleObject
  if (ref !== null || namespace === '' || !model.isLoaded(namespaceKind, '')) return null
  const link = linkByName(model, namespaceKind, '', namespace)
  const resource = model.graph.get(link.id)
  if (resource?.symptom?.type === 'deleting')
    return { object: toLinkedObject(resource), text: `Namespace ${namespace} is being deleted.` }
  // A snapshot often has the objects of a namespace without the Namespace itself.
  if (model.sources.servedApis.mayLackCrds || !model.isMissing(link)) return null
  return { object: toUnlinkedObject(link), text: `Namespace ${namespace} does not exist.` }
}

/** The events of a workload outlive it, usually by an hour. */
export function findDeletedWorkload(
  model: ClusterModel,
  { namespace, name }: Pick<LinkedObject, 'namespace' | 'name'>,
): Deletion | null {
  if (!model.isLoaded(eventKind, namespace)) return null
  const events = itemsOf(
    model.sources.readKind('', 'Event', { namespace, fieldSelector: `involvedObject.name=${name}` }),
  )
  const link = longRunningWorkloads
    .filter(({ kind }) => events.some(event => at(event, 'involvedObject', 'kind') === kind))
    .map(kind => linkByName(model, kind, namespace, name))
    .find(item => model.isMissing(item))
  if (link === undefined) return null
  return {
    object: toUnlinkedObject(link),
    text: `${link.kind.kind} ${name} has recent events, but no longer exists.`,
  }
}
