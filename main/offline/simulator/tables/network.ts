import { at, type KubeObject, listAt } from '#shared/kube/index.ts'
import { joinTruncated, toInteger, toText } from './cells.ts'
import { objectAge } from './duration.ts'
import { labelsCell, type Printer, selectorCell } from './print.ts'

function getLoadBalancerAddresses(object: KubeObject): string[] {
  const addresses = listAt(object, 'status', 'loadBalancer', 'ingress').map(ingress =>
    toText(at(ingress, 'ip'), toText(at(ingress, 'hostname'))),
  )
  return [...new Set(addresses.filter(address => address !== ''))].sort()
}

function formatExternalIps(service: KubeObject): string {
  const externalIps = listAt(service, 'spec', 'externalIPs').map(address => toText(address))
  switch (at(service, 'spec', 'type')) {
    case 'ExternalName':
      return toText(at(service, 'spec', 'externalName'))
    case 'LoadBalancer': {
      const addresses = [...getLoadBalancerAddresses(service), ...externalIps]
      return addresses.length > 0 ? addresses.join(',') : '<pending>'
    }
    case 'ClusterIP':
    case 'NodePort':
      return externalIps.length > 0 ? externalIps.join(',') : '<none>'
    default:
      return '<unknown>'
  }
}

function formatServicePorts(service: KubeObject): string {
  const ports = listAt(service, 'spec', 'ports').map(port => {
    const nodePort = toInteger(at(port, 'nodePort'))
    const portText = nodePort > 0 ? `${toText(at(port, 'port'))}:${nodePort}` : toText(at(port, 'port'))
    return `${portText}/${toText(at(port, 'protocol'), 'TCP')}`
  })
  return ports.length === 0 ? '<none>' : ports.join(',')
}

const printService: Printer = (object, now) => [
  toText(at(object, 'spec', 'type')),
  toText(listAt(object, 'spec', 'clusterIPs')[0], '<none>'),
  formatExternalIps(object),
  formatServicePorts(object),
  objectAge(object, now),
  labelsCell(at(object, 'spec', 'selector')),
]

const printEndpointSlice: Printer = (object, now) => {
  const ports = listAt(object, 'ports').map(port => toText(at(port, 'port'), toText(at(port, 'name'), '*')))
  const addresses = listAt(object, 'endpoints').flatMap(endpoint =>
    listAt(endpoint, 'addresses').map(address => toText(address)),
  )
  return [
    toText(at(object, 'addressType')),
    ports.length === 0 ? '<unset>' : joinTruncated(ports, 3, ','),
    addresses.length === 0 ? '<unset>' : joinTruncated(addresses, 3, ','),
    objectAge(object, now),
  ]
}

const printEndpoints: Printer = (object, now) => {
  const endpoints = listAt(object, 'subsets').flatMap(subset => {
    const addresses = listAt(subset, 'addresses').map(address => toText(at(address, 'ip')))
    const ports = listAt(subset, 'ports').map(port => toText(at(port, 'port')))
    if (ports.length === 0) return addresses
    return ports.flatMap(port => addresses.map(address => `${address}:${port}`))
  })
  return [endpoints.length === 0 ? '<none>' : joinTruncated(endpoints, 3, ','), objectAge(object, now)]
}

const printIngress: Printer = (object, now) => {
  const rules = listAt(object, 'spec', 'rules')
  const hosts = rules.map(rule => toText(at(rule, 'host'))).filter(host => host !== '')
  return [
    toText(at(object, 'spec', 'ingressClassName'), '<none>'),
    hosts.length === 0 ? '*' : joinTruncated(hosts, 3, ',', rules.length),
    getLoadBalancerAddresses(object).join(','),
    listAt(object, 'spec', 'tls').length > 0 ? '80, 443' : '80',
    objectAge(object, now),
  ]
}

const printIngressClass: Printer = (object, now) => {
  const parameters = at(object, 'spec', 'parameters')
  const group = toText(at(parameters, 'apiGroup'))
  return [
    toText(at(object, 'spec', 'controller')),
    parameters === undefined
      ? '<none>'
      : `${toText(at(parameters, 'kind'))}${group === '' ? '' : `.${group}`}/${toText(at(parameters, 'name'))}`,
    objectAge(object, now),
  ]
}

const printNetworkPolicy: Printer = (object, now) => [
  selectorCell(at(object, 'spec', 'podSelector')),
  objectAge(object, now),
]

/** `resource.group/namespace/name`, without the parts that are empty. */
function formatParentRef(reference: unknown): string {
  const group = toText(at(reference, 'group'))
  const resource = `${toText(at(reference, 'resource'))}${group === '' ? '' : `.${group}`}`
  return [resource, toText(at(reference, 'namespace')), toText(at(reference, 'name'))]
    .filter(part => part !== '')
    .join('/')
}

export const networkPrinters: Readonly<Record<string, Printer>> = {
  '/services': printService,
  '/endpoints': printEndpoints,
  'discovery.k8s.io/endpointslices': printEndpointSlice,
  'networking.k8s.io/ingresses': printIngress,
  'networking.k8s.io/ingressclasses': printIngressClass,
  'networking.k8s.io/networkpolicies': printNetworkPolicy,
  // The API server also returns an age cell here, although there is no Age column.
  'networking.k8s.io/ipaddresses': (object, now) => [
    formatParentRef(at(object, 'spec', 'parentRef')),
    objectAge(object, now),
  ],
  'networking.k8s.io/servicecidrs': (object, now) => [
    listAt(object, 'spec', 'cidrs')
      .map(cidr => toText(cidr))
      .join(','),
    objectAge(object, now),
  ],
}
