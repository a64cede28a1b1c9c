/** Summaries of Ingresses and of the Gateway API. */
import { type GroupKind, kinds } from '#shared/kinds/index.ts'
import { at, isSet, type KubeObject, listAt, stringsOf, textAt } from '#shared/kube/index.ts'
import { formatInline } from './generic.ts'
import {
  codePart,
  type FieldPart,
  linkPart,
  optionalLink,
  type Summary,
  scalarText,
  textPart,
  toFields,
} from './summaryFields.ts'

const gatewayGroup = 'gateway.networking.k8s.io'

export function summarizeIngress(ingress: KubeObject): Summary {
  const namespace = ingress.metadata.namespace ?? ''
  const describeBackend = (value: unknown): readonly FieldPart[] => {
    if (isSet(value, 'resource')) return describeReference(at(value, 'resource'), kinds.service, namespace)
    const port = scalarText(at(value, 'service', 'port', 'number') ?? at(value, 'service', 'port', 'name'))
    return isSet(value, 'service')
      ? [linkPart(kinds.service, namespace, textAt(value, 'service', 'name')), textPart(`port ${port}`)]
      : []
  }
  const ruleRows = listAt(ingress, 'spec', 'rules').flatMap(rule =>
    listAt(rule, 'http', 'paths').map(path => [
      [codePart(textAt(rule, 'host') || '*')],
      [codePart(textAt(path, 'path') || '/')],
      [textPart(textAt(path, 'pathType'))],
      describeBackend(at(path, 'backend')),
    ]),
  )
  const tlsRows = listAt(ingress, 'spec', 'tls').map(entry => [
    stringsOf(at(entry, 'hosts')).map(codePart),
    [
      optionalLink(kinds.secret, namespace, textAt(entry, 'secretName')) ??
        textPart("The controller's default"),
    ],
  ])
  const addresses = listAt(ingress, 'status', 'loadBalancer', 'ingress')
  const ingressClass = { group: 'networking.k8s.io', kind: 'IngressClass' }
  return {
    fields: toFields({
      IngressClass: optionalLink(ingressClass, '', textAt(ingress, 'spec', 'ingressClassName')),
      Addresses: addresses.map(entry => codePart(textAt(entry, 'ip') || textAt(entry, 'hostname'))),
      'Default backend': describeBackend(at(ingress, 'spec', 'defaultBackend')),
    }),
    tables: [
      { title: 'Rules', columns: ['Host', 'Path', 'Type', 'Backend'], rows: ruleRows },
      { title: 'TLS', columns: ['Hosts', 'Secret'], rows: tlsRows },
    ],
  }
}

/** A link with the details of a reference. The kind and the namespace appear only if they are not the default. */
function describeReference(
  reference: unknown,
  defaultKind: GroupKind,
  defaultNamespace: string,
): readonly FieldPart[] {
  const kind = textAt(reference, 'kind') || defaultKind.kind
  const group = textAt(at(reference, 'group') ?? at(reference, 'apiGroup') ?? defaultKind.group)
  const namespace = textAt(reference, 'namespace') || defaultNamespace
  const details = Object.entries({
    namespace: namespace === defaultNamespace ? '' : namespace,
    listener: textAt(reference, 'sectionName'),
    port: scalarText(at(reference, 'port')),
  }).filter(([, value]) => value !== '')
  return [
    ...(kind === defaultKind.kind ? [] : [textPart(kind)]),
    linkPart({ group: group === 'core' ? '' : group, kind }, namespace, textAt(reference, 'name')),
    ...details.map(([name, value]) => textPart(`${name} ${value}`)),
  ]
}

export function summarizeRoute(route: KubeObject): Summary {
  const namespace = route.metadata.namespace ?? ''
  const rows = listAt(route, 'spec', 'rules').flatMap(rule => {
    const matches = listAt(rule, 'matches').map(formatMatch).filter(Boolean)
    const match = matches.length === 0 ? [textPart('All traffic')] : [codePart(matches.join(' or '))]
    const backends = listAt(rule, 'backendRefs')
    return (backends.length === 0 ? [null] : backends).map(backend => [
      match,
      backend === null ? [textPart('None')] : describeReference(backend, kinds.service, namespace),
      backends.length > 1 ? [textPart(scalarText(at(backend, 'weight') ?? 1))] : [],
      [...listAt(rule, 'filters'), ...listAt(backend, 'filters')].map(filter =>
        codePart(textAt(filter, 'type')),
      ),
    ])
  })
  const gatewayKind = { group: gatewayGroup, kind: 'Gateway' }
  const parents = listAt(route, 'spec', 'parentRefs')
  return {
    fields: toFields({
      Hostnames: stringsOf(at(route, 'spec', 'hostnames')).map(codePart),
      'Attached to': parents.flatMap(parent => describeReference(parent, gatewayKind, namespace)),
    }),
    tables: [{ title: 'Rules', columns: ['Match', 'Backend', 'Weight', 'Filters'], rows }],
  }
}

function formatMatch(match: unknown): string {
  const method = at(match, 'method')
  const pathType = textAt(match, 'path', 'type') || 'PathPrefix'
  const formatPairs = (field: string, label: string): readonly string[] =>
    listAt(match, field).map(pair => {
      const operator = textAt(pair, 'type') === 'RegularExpression' ? '~' : '='
      return `${label} ${textAt(pair, 'name')}${operator}${textAt(pair, 'value')}`
    })
  return [
    // HTTP has a method name, and gRPC has a service and a method.
    typeof method === 'object'
      ? `${textAt(method, 'service') || '*'}/${textAt(method, 'method') || '*'}`
      : textAt(method),
    isSet(match, 'path') ? `${pathType} ${textAt(match, 'path', 'value') || '/'}` : '',
    ...formatPairs('headers', 'header'),
    ...formatPairs('queryParams', 'query'),
  ]
    .filter(Boolean)
    .join(', ')
}

export function summarizeGateway(gateway: KubeObject): Summary {
  const namespace = gateway.metadata.namespace ?? ''
  const statuses = new Map(
    listAt(gateway, 'status', 'listeners').map(status => [textAt(status, 'name'), status]),
  )
  const rows = listAt(gateway, 'spec', 'listeners').map(listener => [
    [codePart(textAt(listener, 'name'))],
    [textPart(`${textAt(listener, 'protocol')} ${scalarText(at(listener, 'port'))}`)],
    [codePart(textAt(listener, 'hostname') || '*')],
    listAt(listener, 'tls', 'certificateRefs').flatMap(secret =>
      describeReference(secret, kinds.secret, namespace),
    ),
    [textPart(formatAllowedNamespaces(at(listener, 'allowedRoutes', 'namespaces')))],
    [textPart(scalarText(at(statuses.get(textAt(listener, 'name')), 'attachedRoutes')))],
  ])
  const gatewayClass = { group: gatewayGroup, kind: 'GatewayClass' }
  return {
    fields: toFields({
      GatewayClass: optionalLink(gatewayClass, '', textAt(gateway, 'spec', 'gatewayClassName')),
      Addresses: listAt(gateway, 'status', 'addresses').map(address => codePart(textAt(address, 'value'))),
    }),
    tables: [
      {
        title: 'Listeners',
        columns: ['Name', 'Port', 'Hostname', 'Certificate', 'Routes from', 'Routes'],
        rows,
      },
    ],
  }
}

function formatAllowedNamespaces(namespaces: unknown): string {
  const from = textAt(namespaces, 'from')
  if (from === 'Selector') return `Namespaces with ${formatInline(at(namespaces, 'selector'))}`
  return from === 'All' ? 'All namespaces' : 'This namespace'
}
