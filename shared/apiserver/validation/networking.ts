import { isIpAddress } from '#shared/apiserver/schema/addresses.ts'
import { dnsSubdomainErrors } from '#shared/kube/index.ts'
import type { Field } from './field.ts'
import {
  cidr,
  dnsSubdomain,
  isString,
  labelSelector,
  parseCidr,
  pathSegment,
  portName,
  portNumber,
  portNumberOrName,
  serviceName,
  stringFormat,
} from './formats.ts'
import {
  each,
  invalidIf,
  onCreate,
  oneOf,
  type Result,
  type Rule,
  required,
  sameRuleFor,
  validate,
  when,
} from './rules.ts'

const validateHost = when(
  ({ text }) => text.includes('*'),
  invalidIf(
    ({ text }) => !text.startsWith('*.') || dnsSubdomainErrors(text.slice(2)).length > 0,
    "a wildcard DNS-1123 subdomain must start with '*.', followed by a valid DNS subdomain, which must consist of lower case alphanumeric characters, '-' or '.' and end with an alphanumeric character (e.g. '*.example.com', regex used for validation is '\\*\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')",
  ),
  dnsSubdomain,
)

function validateBackend(field: Field): Result {
  if (field.has('resource'))
    return field.has('service')
      ? field.invalid('cannot set both resource and service backends', '')
      : validate(
          { apiGroup: dnsSubdomain, ...sameRuleFor('kind name', required(pathSegment)) },
          field.get('resource'),
        )
  if (!field.has('service')) return field.invalid('resource or service backend is required', '')
  const port = field.get('service.port')
  return [
    validate(required(serviceName), field.get('service.name')),
    port.isEmpty && field.required('port name or number is required'),
    port.keys.length > 1
      ? field.invalid('cannot set both port name & port number', '')
      : validate({ name: portName, number: portNumber }, port),
  ]
}

const validateLiteralPath = stringFormat(path => [
  !path.startsWith('/') && 'must be an absolute path',
  ...['//', '/./', '/../', '%2f', '%2F'].map(part => path.includes(part) && `must not contain '${part}'`),
  ...['/..', '/.'].map(suffix => path.endsWith(suffix) && `cannot end with '${suffix}'`),
])

function validateIngressPath(field: Field): Result {
  const [type, path] = [field.get('pathType'), field.get('path')]
  if (!type.isSet) return type.required('pathType must be specified')
  return [
    type.is('Exact', 'Prefix') && validateLiteralPath(path.withValue(path.text)),
    type.is('ImplementationSpecific') &&
      path.isSet &&
      !path.text.startsWith('/') &&
      path.invalid('must be an absolute path'),
    validate(oneOf('Exact', 'ImplementationSpecific', 'Prefix'), type),
    validateBackend(field.get('backend')),
  ]
}

function validateClassAnnotation(className: Field): Result {
  const annotation = className.root.get('metadata.annotations').entry('kubernetes.io/ingress.class')
  return (
    annotation.isSet &&
    !annotation.is(className.value) &&
    annotation
      .withPath('annotations.kubernetes.io/ingress.class')
      .invalid('must match `ingressClassName` when both are specified')
  )
}

export const ingress: Rule = {
  spec: [
    spec =>
      spec.get('rules').isEmpty &&
      !spec.has('defaultBackend') &&
      spec.invalid('either `defaultBackend` or `rules` must be specified', null),
    {
      defaultBackend: validateBackend,
      rules: each({
        host: [
          invalidIf(({ text }) => isIpAddress(text, true), 'must be a DNS name, not an IP address'),
          validateHost,
        ],
        http: { paths: required(each(validateIngressPath)) },
      }),
      tls: each({ hosts: each(validateHost), secretName: dnsSubdomain }),
      ingressClassName: [dnsSubdomain, onCreate(validateClassAnnotation)],
    },
  ],
}

function validateEndPort(endPort: Field): Result {
  const port = endPort.parent.get('port')
  if (!port.isSet) return endPort.invalid('may not be specified when `port` is not specified')
  if (isString(port)) return endPort.invalid('may not be specified when `port` is non-numeric')
  return [
    endPort.number < port.number && endPort.invalid('must be greater than or equal to `port`', port.value),
    portNumber(endPort),
  ]
}

function isOutsideBlock(exceptEntry: Field): boolean {
  const [outer, inner] = [parseCidr(exceptEntry.parent.parent.get('cidr').text), parseCidr(exceptEntry.text)]
  if (outer === null || inner === null) return false
  return (
    inner.prefixLength <= outer.prefixLength ||
    !inner.bits.startsWith(outer.bits.slice(0, outer.prefixLength))
  )
}

const peersRule = each([
  {
    ...sameRuleFor('podSelector namespaceSelector', labelSelector),
    ipBlock: {
      cidr: required(cidr),
      except: each([cidr, invalidIf(isOutsideBlock, 'must be a strict subset of `cidr`')]),
    },
  },
  peer => peer.isEmpty && peer.required('must specify a peer'),
  peer =>
    peer.has('ipBlock') &&
    peer.keys.length > 1 &&
    peer.forbidden('may not specify both ipBlock and another peer'),
])

const portsRule = each({
  protocol: oneOf('TCP', 'UDP', 'SCTP'),
  port: portNumberOrName,
  endPort: validateEndPort,
})

export const networkPolicy: Rule = {
  spec: {
    podSelector: labelSelector,
    ingress: each({ ports: portsRule, from: peersRule }),
    egress: each({ ports: portsRule, to: peersRule }),
    policyTypes: when(
      list => list.items.length > 2,
      list => list.invalid('may not specify more than two policyTypes'),
      each(oneOf('Ingress', 'Egress')),
    ),
  },
}
