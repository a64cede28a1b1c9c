import { type EvaluateOptions, evaluateEngines, readEngines } from '#shared/admission/engines/engine.ts'
import type { EngineResult } from '#shared/admission/engines/model.ts'
import type { ClusterState, TraceRequest } from '#shared/apiserver/request/types.ts'
import {
  guessResourceName,
  type KubeObject,
  type ObjectListState,
  objectOf,
  parseApiVersion,
} from '#shared/kube/index.ts'
import {
  createRequest as createBaseRequest,
  createClusterState,
  namespaceNamed,
  resourceInfo,
  servedResources,
} from './traceCluster.ts'

export const createObject = (
  apiVersion: string,
  kind: string,
  name: string,
  rest: object = {},
  metadata: object = {},
): KubeObject => ({
  apiVersion,
  kind,
  metadata: { name, ...metadata },
  ...rest,
})

export const pod = (metadata: object = {}, spec: object = {}): KubeObject =>
  createObject(
    'v1',
    'Pod',
    'web',
    { spec: { containers: [{ name: 'app', image: 'nginx' }], ...spec } },
    { namespace: 'shop', ...metadata },
  )

export const deployment = (labels: object = {}): KubeObject =>
  createObject(
    'apps/v1',
    'Deployment',
    'web',
    { spec: { template: { metadata: { labels }, spec: pod().spec } } },
    { namespace: 'shop' },
  )

export function createRequest(object: KubeObject, overrides: Partial<TraceRequest> = {}): TraceRequest {
  const groupVersion = parseApiVersion(object.apiVersion)
  return createBaseRequest({
    kind: { ...groupVersion, kind: object.kind },
    resource: { ...groupVersion, resource: guessResourceName(object.kind) },
    namespace: object.metadata.namespace ?? '',
    name: object.metadata.name,
    object: objectOf(object),
    ...overrides,
  })
}

export function createEngineTestCluster(
  objects: readonly KubeObject[],
  lists: Readonly<Record<string, ObjectListState>> = {},
): ClusterState {
  return createClusterState({
    objects: [namespaceNamed('shop', { env: 'prod' }), namespaceNamed('lab'), ...objects],
    served: [
      ...servedResources,
      ...objects.map(({ apiVersion, kind }) => resourceInfo(apiVersion, guessResourceName(kind), kind)),
    ],
    lists,
  })
}

export function evaluate(
  objects: readonly KubeObject[],
  request = createRequest(pod()),
  options: EvaluateOptions = {},
): readonly EngineResult[] {
  const cluster = createEngineTestCluster(objects)
  return evaluateEngines(readEngines(cluster), request, cluster, options)
}

export const forbidden: ObjectListState = {
  state: 'unreadable',
  error: { kind: 'denied', message: 'Forbidden.' },
}
