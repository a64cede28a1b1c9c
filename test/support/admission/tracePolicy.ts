import { traceRequest } from '#shared/admission/trace/traceRequest.ts'
import type { TraceRequest } from '#shared/apiserver/request/types.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import {
  binding,
  type ClusterOptions,
  createClusterState,
  createRequest,
  namespaceNamed,
  policy,
} from './traceCluster.ts'

const shopNamespace = namespaceNamed('shop')

export function trace(
  objects: readonly KubeObject[],
  request: Partial<TraceRequest> = {},
  clusterOptions: ClusterOptions = {},
) {
  return traceRequest(
    createRequest(request),
    createClusterState({ objects: [shopNamespace, ...objects], ...clusterOptions }),
  )
}

export const validationSpec = (validation: object | string, spec: object = {}): object => ({
  validations: [typeof validation === 'string' ? { expression: validation } : validation],
  ...spec,
})

export const denialMessage = (message: string): string =>
  `configmaps "a" is forbidden: ValidatingAdmissionPolicy 'p' with binding 'p-b' denied request: ${message}`

/** Traces one policy and binding. Returns the verdict, status code, and message or warnings. */
export function tracePolicy(
  spec: object,
  bindingSpec: object = {},
  request: Partial<TraceRequest> = {},
  extraObjects: readonly KubeObject[] = [],
) {
  const result = trace([policy('p', spec), binding('p', bindingSpec), ...extraObjects], request)
  return [result.verdict, result.status?.code ?? 0, result.status?.message ?? result.warnings.join('|')]
}
