import { type EvaluateOptions, evaluateEngines, readEngines } from '#shared/admission/engines/engine.ts'
import type { EngineResult } from '#shared/admission/engines/model.ts'
import type { TraceRequest, World } from '#shared/apiserver/request/types.ts'
import { type Known, type KubeObject, objectOf, parseApiVersion, resourceOfKind } from '#shared/kube/index.ts'
import { info, namespaceNamed, requestOf, served, worldOf } from './traceCluster.ts'

export const objectNamed = (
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
  objectNamed(
    'v1',
    'Pod',
    'web',
    { spec: { containers: [{ name: 'app', image: 'nginx' }], ...spec } },
    { namespace: 'shop', ...metadata },
  )

export const deployment = (labels: object = {}): KubeObject =>
  objectNamed(
    'apps/v1',
    'Deployment',
    'web',
    { spec: { template: { metadata: { labels }, spec: pod().spec } } },
    { namespace: 'shop' },
  )

export function creating(object: KubeObject, over: Partial<TraceRequest> = {}): TraceRequest {
  const groupVersion = parseApiVersion(object.apiVersion)
  return requestOf({
    kind: { ...groupVersion, kind: object.kind },
    resource: { ...groupVersion, resource: resourceOfKind(object.kind) },
    namespace: object.metadata.namespace ?? '',
    name: object.metadata.name,
    object: objectOf(object),
    ...over,
  })
}

export function clusterOf(
  objects: readonly KubeObject[],
  known: Readonly<Record<string, Known>> = {},
): World {
  return worldOf({
    objects: [namespaceNamed('shop', { env: 'prod' }), namespaceNamed('lab'), ...objects],
    served: [
      ...served,
      ...objects.map(({ apiVersion, kind }) => info(apiVersion, resourceOfKind(kind), kind)),
    ],
    known,
  })
}

export function evaluate(
  objects: readonly KubeObject[],
  request = creating(pod()),
  options: EvaluateOptions = {},
): readonly EngineResult[] {
  const world = clusterOf(objects)
  return evaluateEngines(readEngines(world), request, world, options)
}

export const forbidden: Known = { state: 'unreadable', error: { kind: 'denied', message: 'Forbidden.' } }
