import { at, type KubeObject, listAt } from '#shared/kube/index.ts'
import { integer, joinTruncated, text } from './cells.ts'
import { age } from './duration.ts'
import { labelsCell, type Printer, selectorCell } from './print.ts'

function getLoadBalancerAddresses(object: KubeObject): string[] {
  const addresses = listAt(object, 'status', 'loadBalancer', 'ingress').map(ingress =>
    text(at(ingress, 'ip'), text(at(ingress, 'hostname'))),
  )
  return [...new Set(addresses.filter(address => address !== ''))].sort()
}

function formatExternalIps(service: KubeObject): string {
  const externalIps = listAt(service, 'spec', 'externalIPs').map(address => text(address))
  switch (at(service, 'spec', 'type')) {
    case 'ExternalName':
      return text(at(service, 'spec', 'externalName'))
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
    const nodePort = integer(at(port, 'nodePort'))
    const numbers = nodePort > 0 ? `${text(at(port, 'port'))}:${nodePort}` : text(at(port, 'port'))
    return `${numbers}/${text(at(port, 'protocol'), 'TCP')}`
  })
  return ports.length === 0 ? '<none>' : ports.join(',')
}

const printService: Printer = (object, now) => [
  text(at(object, 'spec', 'type')),
  text(listAt(object, 'spec', 'clusterIPs')[0], '<none>'),
  formatExternalIps(object),
  formatServicePorts(object),
  age(object, now),
  labelsCell(at(object, 'spec', 'selector')),
]

const printEndpointSlice: Printer = (object, now) => {
  const ports = listAt(object, 'ports').map(port => text(at(port, 'port'), text(at(port, 'name'), '*')))
  const addresses = listAt(object, 'endpoints').flatMap(endpoint =>
    listAt(endpoint, 'addresses').map(address => text(address)),
  )
  return [
    text(at(object, 'addressType')),
    ports.length === 0 ? '<unset>' : joinTruncated(ports, 3, ','),
    addresses.length === 0 ? '<unset>' : joinTruncated(addresses, 3, ','),
    age(object, now),
  ]
}

const printEndpoints: Printer = (object, now) => {
  const endpoints = listAt(object, 'subsets').flatMap(subset => {
    const addresses = listAt(subset, 'addresses').map(address => text(at(address, 'ip')))
    const ports = listAt(subset, 'ports').map(port => text(at(port, 'port')))
    if (ports.length === 0) return addresses
    return ports.flatMap(port => addresses.map(address => `${address}:${port}`))
  })
  return [endpoints.length === 0 ? '<none>' : joinTruncated(endpoints, 3, ','), age(object, now)]
}

const printIngress: Printer = (object, now) => {
  const rules = listAt(object, 'spec', 'rules')
  const hosts = rules.map(rule => text(at(rule, 'host'))).filter(host => host !== '')
  return [
    text(at(object, 'spec', 'ingressClassName'), '<none>'),
    hosts.length === 0 ? '*' : joinTruncated(hosts, 3, ',', rules.length),
    getLoadBalancerAddresses(object).join(','),
    listAt(object, 'spec', 'tls').length > 0 ? '80, 443' : '80',
    age(object, now),
  ]
}

const printIngressClass: Printer = (object, now) => {
  const parameters = at(object, 'spec', 'parameters')
  const group = text(at(parameters, 'apiGroup'))
  return [
    text(at(object, 'spec', 'controller')),
    parameters === undefined
      ? '<none>'
      : `${text(at(parameters, 'kind'))}${group === '' ? '' : `.${group}`}/${text(at(parameters, 'name'))}`,
    age(object, now),
  ]
}

const printNetworkPolicy: Printer = (object, now) => [
  selectorCell(at(object, 'spec', 'podSelector')),
  age(object, now),
]

/** `resource.group/namespace/name`, without the parts that are empty. */
function formatParentRef(reference: unknown): string {
  const group = text(at(reference, 'group'))
  const resource = `${text(at(reference, 'resource'))}${group === '' ? '' : `.${group}`}`
  return [resource, text(at(reference, 'namespace')), text(at(reference, 'name'))]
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
    age(object, now),
  ],
  'networking.k8s.io/servicecidrs': (object, now) => [
    listAt(object, 'spec', 'cidrs')
      .map(cidr => text(cidr))
      .join(','),
    age(object, now),
  ],
}
