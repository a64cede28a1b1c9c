import { callPathOf } from '#shared/admission/inventory/callPath.ts'
import { callAddress, serviceOf, type Webhook } from '#shared/admission/model/webhooks.ts'
import type { World } from '#shared/apiserver/request/types.ts'
import type { Known } from '#shared/kube/index.ts'

/** A problem with a webhook's Service that makes every call fail. */
export interface ServiceFault {
  /** The API server's error message. */
  readonly message: string
  /** The assumption to show in the trace. */
  readonly assumption: string
}

/**
 * Detects a missing Service, a missing port or no ready endpoints. Returns null if the Service is healthy or
 * its state is unknown. Source: apiserver, pkg/util/proxy.
 */
export function serviceFault(
  webhook: Pick<Webhook, 'name' | 'client' | 'timeoutSeconds'>,
  world: World,
): ServiceFault | null {
  const target = webhook.client.type === 'service' ? serviceOf(webhook) : null
  if (target === null) return null
  // Treat an unserved kind as unknown, not as empty.
  const read = (group: string, kind: string, namespace: string): Known => {
    const known = world.objects({ group, version: '', kind, namespace, name: '' })
    return known.state === 'notServed' ? { state: 'loading' } : known
  }
  const { service } = callPathOf(webhook, {
    services: namespace => read('', 'Service', namespace),
    slices: namespace => read('discovery.k8s.io', 'EndpointSlice', namespace),
  })
  if (service === null) return null
  const { namespace, name, port, path } = target
  const url = `${callAddress(webhook)}${path === '' ? '/' : ''}?timeout=${webhook.timeoutSeconds.value}s`
  const faultOf = (why: string, what: string): ServiceFault => ({
    message: `Post "${url}": ${why}`,
    assumption: `Calls to webhook ${webhook.name} fail while Service ${namespace}/${name} ${what}.`,
  })
  if (service.state === 'missing') return faultOf(`service "${name}" not found`, 'does not exist')
  if (service.state !== 'exists' || service.externalName !== '') return null
  if (service.servicePort === null)
    return faultOf(`no service port ${port.value} found for service "${name}"`, `has no port ${port.value}`)
  const isUnread =
    service.slicesError !== null || service.slicesState === 'loading' || service.slicesState === 'unreadable'
  if (isUnread || service.ready > 0) return null
  return faultOf(`no endpoints available for service "${name}"`, 'has no ready endpoints')
}
