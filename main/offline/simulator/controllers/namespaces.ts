import { at, fieldsOf, type KubeObject, listAt } from '#shared/kube/index.ts'
import type { StoredResource } from '../store/index.ts'
import {
  type ControllerClient,
  isTerminating,
  type ResourceObject,
  resourceTypes,
} from './controllerClient.ts'

/** Creates the default ServiceAccount and root CA ConfigMap in a new namespace. */
export function initializeNamespace(
  cluster: ControllerClient,
  { metadata: { name: namespace } }: KubeObject,
): void {
  if (cluster.store.get(resourceTypes.serviceAccounts, namespace, 'default') === null)
    cluster.create(resourceTypes.serviceAccounts, {
      apiVersion: 'v1',
      kind: 'ServiceAccount',
      metadata: { name: 'default', namespace },
    })
  if (cluster.store.get(resourceTypes.configMaps, namespace, 'kube-root-ca.crt') === null)
    cluster.create(resourceTypes.configMaps, {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'kube-root-ca.crt', namespace },
      data: { 'ca.crt': 'The sample cluster is simulated and has no certificate.' },
    })
}

/**
 * Deletes a terminating namespace's contents and reports what remains in its conditions. Removes the
 * finalizer once it is empty. Source: kubernetes/pkg/controller/namespace/deletion.
 */
export function finalizeNamespace(cluster: ControllerClient, namespace: KubeObject): void {
  for (const { resource, object } of listContents(cluster, namespace))
    if (!isTerminating(object)) cluster.delete(resource, object, { propagationPolicy: 'Background' })
  const contents = listContents(cluster, namespace)
  const current = cluster.getLatest(resourceTypes.namespaces, namespace)
  if (current === null) return
  if (contents.length > 0) {
    const conditions = buildConditions(current, contents, cluster.timestamp)
    cluster.setStatus(resourceTypes.namespaces, current, { conditions })
    return
  }
  const finalizers = listAt(current, 'spec', 'finalizers').filter(item => item !== 'kubernetes')
  const { finalizers: _finalizers, ...spec } = fieldsOf(current.spec)
  cluster.update(resourceTypes.namespaces, {
    ...current,
    spec: { ...spec, ...(finalizers.length === 0 ? {} : { finalizers }) },
  })
}

/** These groups are derived from other objects and disappear with them. */
const derivedGroups = new Set(['metrics.k8s.io'])

function listContents({ store }: ControllerClient, { metadata }: KubeObject): readonly ResourceObject[] {
  return store
    .resources()
    .filter(({ group }) => !derivedGroups.has(group))
    .flatMap(resource => store.list(resource, metadata.name).map(object => ({ resource, object })))
}

function buildConditions(
  namespace: KubeObject,
  contents: readonly ResourceObject[],
  now: string,
): readonly object[] {
  const oldConditions = listAt(namespace, 'status', 'conditions')
  const condition = (type: string, isTrue: boolean, reason: string, message: string): object => {
    const status = isTrue ? 'True' : 'False'
    const existing = oldConditions.find(item => at(item, 'type') === type && at(item, 'status') === status)
    return { type, status, lastTransitionTime: at(existing, 'lastTransitionTime') ?? now, reason, message }
  }
  const finalizers = contents.flatMap(({ object }) => object.metadata.finalizers ?? [])
  const resourceNames = contents.map(({ resource }) => qualifiedName(resource))
  return [
    condition(
      'NamespaceDeletionDiscoveryFailure',
      false,
      'ResourcesDiscovered',
      'All resources successfully discovered',
    ),
    condition(
      'NamespaceDeletionGroupVersionParsingFailure',
      false,
      'ParsedGroupVersions',
      'All legacy kube types successfully parsed',
    ),
    condition(
      'NamespaceDeletionContentFailure',
      false,
      'ContentDeleted',
      'All content successfully deleted, may be waiting on finalization',
    ),
    condition(
      'NamespaceContentRemaining',
      true,
      'SomeResourcesRemain',
      `Some resources are remaining: ${formatCounts(resourceNames, 'has')}`,
    ),
    finalizers.length > 0
      ? condition(
          'NamespaceFinalizersRemaining',
          true,
          'SomeFinalizersRemain',
          `Some content in the namespace has finalizers remaining: ${formatCounts(finalizers, 'in')}`,
        )
      : condition(
          'NamespaceFinalizersRemaining',
          false,
          'ContentHasNoFinalizers',
          'All content-preserving finalizers finished',
        ),
  ]
}

const qualifiedName = ({ group, resource }: StoredResource): string => `${resource}.${group}`

function formatCounts(names: readonly string[], relation: 'has' | 'in'): string {
  return [...Map.groupBy(names.toSorted(), name => name)]
    .map(([name, { length }]) => `${name} ${relation} ${length} resource instances`)
    .join(', ')
}
