import { type CallPath, resolveCallPath } from '#shared/admission/inventory/callPath.ts'
import { getWebhookUrl, serviceOf, type Webhook } from '#shared/admission/model/webhooks.ts'
import type { ClusterState } from '#shared/apiserver/request/types.ts'
import type { ObjectListState } from '#shared/kube/index.ts'

/** A problem with a webhook's Service that makes every call fail. */
export interface ServiceError {
  /** The API server's error message. */
  readonly message: string
  /** The assumption to show in the trace. */
  readonly assumption: string
}

/**
 * Detects a missing Service, a missing port or no ready endpoints. Returns null if the Service is healthy or
 * its state is unknown. Source: apiserver, pkg/util/proxy.
 */
export function findServiceError(
  webhook: Pick<Webhook, 'name' | 'client' | 'timeoutSeconds'>,
  cluster: ClusterState,
): ServiceError | null {
  const target = webhook.client.type === 'service' ? serviceOf(webhook) : null
  if (target === null) return null
  const { service } = readCallPath(webhook, cluster)
  if (service === null) return null
  const { namespace, name, port, path } = target
  const url = `${getWebhookUrl(webhook)}${path === '' ? '/' : ''}?timeout=${webhook.timeoutSeconds.value}s`
  const createError = (detail: string, condition: string): ServiceError => ({
    message: `Post "${url}": ${detail}`,
    assumption: `Calls to webhook ${webhook.name} fail while Service ${namespace}/${name} ${condition}.`,
  })
  if (service.state === 'missing') return createError(`service "${name}" not found`, 'does not exist')
  if (service.state !== 'exists' || service.externalName !== '') return null
  if (service.servicePort === null)
    return createError(
      `no service port ${port.value} found for service "${name}"`,
      `has no port ${port.value}`,
    )
  const areSlicesUnknown =
    service.slicesError !== null || service.slicesState === 'loading' || service.slicesState === 'unreadable'
  if (areSlicesUnknown || service.ready > 0) return null
  return createError(`no endpoints available for service "${name}"`, 'has no ready endpoints')
}

export function readCallPath(webhook: Pick<Webhook, 'client'>, cluster: ClusterState): CallPath {
  // Treat an unserved kind as unknown, not as empty.
  const listObjects = (group: string, kind: string, namespace: string): ObjectListState => {
    const list = cluster.objects({ group, version: '', kind, namespace, name: '' })
    return list.state === 'notServed' ? { state: 'loading' } : list
  }
  return resolveCallPath(webhook, {
    services: namespace => listObjects('', 'Service', namespace),
    slices: namespace => listObjects('discovery.k8s.io', 'EndpointSlice', namespace),
  })
}
