import type { GroupVersionResource } from '#shared/cel/kubernetes/index.ts'
import type { GroupVersionKind } from '#shared/kube/index.ts'
import type { Subject } from '#shared/rbac/request.ts'

/** A synthetic request, used to test whether a webhook would be called. */
export interface ProbeRequest {
  readonly operation: 'CREATE' | 'UPDATE'
  readonly resource: GroupVersionResource
  readonly kind: GroupVersionKind
  /** Empty for cluster-scoped resources. */
  readonly namespace: string
  readonly name: string
  readonly user: Subject
}
