import { at, type KubeObject, listAt, textAt } from '#shared/kube/index.ts'
import {
  kinds,
  kindsIn,
  labelMapSelectorAt,
  namespaceOf,
  type Reference,
  referenceByName,
  referenceToPods,
} from './lookup.ts'

const gatewayGroup = 'gateway.networking.k8s.io'
const ingressClass = { group: 'networking.k8s.io', kind: 'IngressClass' }
export const gatewayRouteKinds = kindsIn(gatewayGroup, 'HTTPRoute', 'GRPCRoute', 'TLSRoute', 'TCPRoute')
export const routeKinds = [{ group: 'networking.k8s.io', kind: 'Ingress' }, ...gatewayRouteKinds]

/** Pods are optional for headless and operator-owned Services, which often select none on purpose. */
export function serviceReferences(service: KubeObject): readonly Reference[] {
  if (textAt(service, 'spec', 'type') === 'ExternalName') return []
  const isOptional =
    textAt(service, 'spec', 'clusterIP') === 'None' ||
    listAt(service, 'metadata', 'ownerReferences').length > 0
  return referenceToPods(service, labelMapSelectorAt(service, 'spec', 'selector'), isOptional)
}

/** The `backendRefs` of a Gateway API route, or the `service` of each backend of an Ingress. */
export function getRouteBackends({ kind, spec }: KubeObject): readonly unknown[] {
  const rules = listAt(spec, 'rules')
  if (kind !== 'Ingress') return rules.flatMap(rule => listAt(rule, 'backendRefs'))
  const paths = rules.flatMap(rule => listAt(rule, 'http', 'paths'))
  return [at(spec, 'defaultBackend', 'service'), ...paths.map(path => at(path, 'backend', 'service'))]
}

export function ingressReferences(ingress: KubeObject): readonly Reference[] {
  const namespace = namespaceOf(ingress)
  return [
    ...getRouteBackends(ingress)
      // The AWS Load Balancer Controller uses this port name for actions that have no Service.
      .filter(backend => textAt(backend, 'port', 'name') !== 'use-annotation')
      .flatMap(backend => referenceByName('routes to', kinds.service, namespace, textAt(backend, 'name'))),
    ...listAt(ingress, 'spec', 'tls').flatMap(tls =>
      referenceByName('uses TLS Secret', kinds.secret, namespace, textAt(tls, 'secretName')),
    ),
    // Some controllers accept a class name without an IngressClass.
    ...referenceByName('uses class', ingressClass, '', textAt(ingress, 'spec', 'ingressClassName'), true),
  ]
}

/** A Gateway API reference, whose group, kind and namespace have defaults. */
function resolveGatewayRef(
  relation: Reference['relation'],
  from: KubeObject,
  target: unknown,
  defaults: Reference['kind'],
): readonly Reference[] {
  const kind = textAt(target, 'kind') || defaults.kind
  const group = textAt(target, 'group') || (kind === 'Service' ? '' : defaults.group)
  const namespace = textAt(target, 'namespace') || namespaceOf(from)
  return referenceByName(
    relation,
    { group: group === 'core' ? '' : group, kind },
    namespace,
    textAt(target, 'name'),
  )
}

export function routeReferences(route: KubeObject): readonly Reference[] {
  return [
    ...listAt(route, 'spec', 'parentRefs').flatMap(parent =>
      resolveGatewayRef('attached to', route, parent, { group: gatewayGroup, kind: 'Gateway' }),
    ),
    ...getRouteBackends(route).flatMap(backend =>
      resolveGatewayRef('routes to', route, backend, kinds.service),
    ),
  ]
}

export function gatewayReferences(gateway: KubeObject): readonly Reference[] {
  const gatewayClass = { group: gatewayGroup, kind: 'GatewayClass' }
  return [
    ...referenceByName('uses class', gatewayClass, '', textAt(gateway, 'spec', 'gatewayClassName')),
    ...listAt(gateway, 'spec', 'listeners')
      .flatMap(listener => listAt(listener, 'tls', 'certificateRefs'))
      .flatMap(certificate => resolveGatewayRef('uses TLS Secret', gateway, certificate, kinds.secret)),
  ]
}
