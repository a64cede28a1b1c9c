import type { KubeObject } from '#shared/kube/index.ts'

export interface SeedObject {
  readonly resource: { readonly group: string; readonly resource: string }
  readonly object: KubeObject
}

/** The Deployment at the root of `ownedObjects`. */
export const rootDeploymentRef = {
  resource: { group: 'apps', version: 'v1', resource: 'deployments' },
  namespace: 'large',
  name: 'everything',
} as const
const podsPerReplicaSet = 49

/** One of that Deployment's pods. */
export const ownedPodRef = {
  resource: { group: '', version: 'v1', resource: 'pods' },
  namespace: 'large',
  name: 'everything-2',
} as const

const metricsGroup = 'metrics.k8s.io'

/** Generates PodMetrics, plus a CRD that serves them in place of metrics-server. */
export function podMetrics(pods: readonly KubeObject[]): readonly SeedObject[] {
  if (pods.length === 0) return []
  const crd = {
    ...createObject('apiextensions.k8s.io/v1', 'CustomResourceDefinition', '', `pods.${metricsGroup}`, null),
    spec: {
      group: metricsGroup,
      names: { plural: 'pods', kind: 'PodMetrics', singular: 'podmetrics', listKind: 'PodMetricsList' },
      scope: 'Namespaced',
      versions: [{ name: 'v1beta1', served: true, storage: true }],
    },
  }
  return [
    {
      resource: { group: 'apiextensions.k8s.io', resource: 'customresourcedefinitions' },
      object: crd,
    },
    ...pods.map(({ metadata: { namespace = '', name } }, index) => ({
      resource: { group: metricsGroup, resource: 'pods' },
      object: {
        ...createObject(`${metricsGroup}/v1beta1`, 'PodMetrics', namespace, name, null),
        containers: [{ name: 'web', usage: { cpu: `${5 + (index % 200)}m`, memory: `${20_000 + index}Ki` } }],
      },
    })),
  ]
}

/** Generates a Deployment, ReplicaSets and pods, `count` objects in total. */
export function ownedObjects(count: number): readonly SeedObject[] {
  if (count === 0) return []
  const objects: SeedObject[] = [
    {
      resource: { group: '', resource: 'namespaces' },
      object: createObject('v1', 'Namespace', '', 'large', null),
    },
  ]
  const deployment = createObject('apps/v1', 'Deployment', 'large', rootDeploymentRef.name, null)
  objects.push({ resource: { group: 'apps', resource: 'deployments' }, object: deployment })
  let replicaSet = deployment
  for (let index = 1; index < count; index++) {
    const isReplicaSet = (index - 1) % (podsPerReplicaSet + 1) === 0
    const owner = isReplicaSet ? deployment : replicaSet
    const object = isReplicaSet
      ? createObject('apps/v1', 'ReplicaSet', 'large', `everything-${index}`, owner)
      : createObject('v1', 'Pod', 'large', `everything-${index}`, owner)
    if (isReplicaSet) replicaSet = object
    objects.push({
      resource: isReplicaSet ? { group: 'apps', resource: 'replicasets' } : { group: '', resource: 'pods' },
      object,
    })
  }
  return objects
}

export function createObject(
  apiVersion: string,
  kind: string,
  namespace: string,
  name: string,
  owner: KubeObject | null,
): KubeObject {
  const reference = owner && {
    apiVersion: owner.apiVersion,
    kind: owner.kind,
    name: owner.metadata.name,
    uid: owner.metadata.uid,
    controller: true,
  }
  return {
    apiVersion,
    kind,
    metadata: {
      name,
      ...(namespace === '' ? {} : { namespace }),
      uid: `${kind}-${name}`.toLowerCase(),
      creationTimestamp: '2026-01-01T00:00:00Z',
      labels: { app: 'everything' },
      ...(reference === null ? {} : { ownerReferences: [reference] }),
    },
    spec: {},
    status:
      kind === 'Pod'
        ? { phase: 'Running' }
        : { replicas: podsPerReplicaSet, readyReplicas: podsPerReplicaSet },
  } as KubeObject
}

/** Generates `apidiscovery.k8s.io/v2` groups with `count` kinds in total. */
export function createDiscoveryGroups(count: number): readonly unknown[] {
  const perGroup = 20
  return Array.from({ length: Math.ceil(count / perGroup) }, (_, group) => ({
    metadata: { name: `group${group}.example.com` },
    versions: [
      {
        version: 'v1',
        freshness: 'Current',
        resources: Array.from({ length: Math.min(perGroup, count - group * perGroup) }, (_item, index) => ({
          resource: `things${index}`,
          responseKind: { group: `group${group}.example.com`, version: 'v1', kind: `Thing${index}` },
          scope: 'Namespaced',
          singularResource: `thing${index}`,
          verbs: ['delete', 'deletecollection', 'get', 'list', 'patch', 'create', 'update', 'watch'],
          shortNames: [`t${group}x${index}`],
          subresources: [
            {
              subresource: 'status',
              responseKind: { group: `group${group}.example.com`, version: 'v1', kind: `Thing${index}` },
              verbs: ['get', 'patch', 'update'],
            },
          ],
        })),
      },
    ],
  }))
}
