import type { ApiClient } from '#main/cluster/api/index.ts'
import type { LinkedObject } from '#shared/kinds/index.ts'
import { apiVersionOf } from '#shared/kube/index.ts'
import type { ResultObject } from '#shared/printing/results.ts'

/** An object reference for JSON output. `apiVersion` is empty for non-API objects, such as Helm releases. */
export function objectReference(
  api: ApiClient,
  { kind, namespace, name, ref, group = '' }: LinkedObject,
): ResultObject {
  const resource = ref?.resource ?? api.findKind(group, kind)
  return { apiVersion: resource ? apiVersionOf(resource) : '', kind, namespace, name }
}
