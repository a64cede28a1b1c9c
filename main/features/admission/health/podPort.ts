import type { ApiClient } from '#main/cluster/api/index.ts'
import type { CallPath } from '#shared/admission/inventory/callPath.ts'
import { appError } from '#shared/errors/index.ts'
import { findServicePort, resolveTargetPort } from '#shared/kinds/index.ts'
import type { ObjectRef } from '#shared/kube/index.ts'

/** Finds a ready Pod behind a webhook's Service, and resolves the target port. @throws AppError */
export async function findPodPort(
  api: ApiClient,
  { service }: CallPath,
  signal: AbortSignal,
): Promise<{ readonly pod: ObjectRef; readonly port: number }> {
  const readyPod = service?.pods.find(({ isReady, isTerminating }) => isReady && !isTerminating)
  if (service === null || readyPod === undefined) throw appError('gone', 'The Service has no ready Pod.')
  const [serviceObject, pod] = await Promise.all([
    api.get(service.ref, signal),
    api.get(readyPod.ref, signal),
  ])
  const servicePort = findServicePort(serviceObject, String(service.port))
  const port = servicePort === null ? null : resolveTargetPort(serviceObject, servicePort, pod.spec)
  if (port === null)
    throw appError('gone', `Service port ${service.port} does not map to a port of Pod ${readyPod.ref.name}.`)
  return { pod: readyPod.ref, port }
}
