import type { TraceRequest } from '#shared/apiserver/request/types.ts'

/** A synthetic request, used to test whether a webhook would be called. */
export interface ProbeRequest
  extends Pick<TraceRequest, 'resource' | 'kind' | 'namespace' | 'name' | 'user'> {
  readonly operation: 'CREATE' | 'UPDATE'
}
