import { fieldsOf, listOf } from '#shared/kube/index.ts'
import type { Field } from './field.ts'
import {
  cidr,
  dnsLabel,
  dnsSubdomain,
  ipAddress,
  labels,
  portNumber,
  portNumberOrName,
  protocol,
  qualifiedName,
  serviceName,
} from './formats.ts'
import {
  between,
  type Check,
  each,
  findDuplicates,
  forbidden,
  ifChanged,
  invalidIf,
  isSame,
  onCreate,
  oneOf,
  type Result,
  type Rule,
  reportedAt,
  required,
  sameRuleFor,
  unique,
  validate,
  when,
  withAssumption,
} from './rules.ts'

const isServiceType =
  (...types: readonly string[]) =>
  (field: Field): boolean =>
    field.root.get('spec.type').is(...types)

/** When the type changes, the API server clears the unchanged fields that the new type does not use. */
const unlessUnchanged = (rule: Rule): Check => when(field => !isSame(field.value, field.old), rule)

const getOldNodePorts = (field: Field): readonly unknown[] =>
  listOf(field.root.get('spec.ports').old).map(port => fieldsOf(port).nodePort)

/** The API server checks the range when it allocates the port, which it does not do in a dry run. */
const nodePortRange = when(
  field => !field.context.isDryRun,
  withAssumption(
    'The node port range is assumed to be the default, 30000-32767. The API server flag --service-node-port-range changes it.',
    between(30000, 32767, 'provided port is not in the valid range. The range of valid ports is 30000-32767'),
  ),
)

const nodePort = when(
  // An object with a UID was exported from a cluster, so assume that its node ports are valid.
  field =>
    field.context.isUpdate
      ? !getOldNodePorts(field).includes(field.value)
      : !field.root.get('metadata').has('uid'),
  [
    when(isServiceType('NodePort', 'LoadBalancer'), nodePortRange),
    when(isServiceType('ClusterIP'), forbidden("may not be used when `type` is 'ClusterIP'")),
  ],
)

function validateUniquePorts(list: Field): Result {
  const duplicatesBy = (name: string): readonly Field[] =>
    findDuplicates(list.items, port =>
      port.has(name) ? `${port.get('protocol').text}/${port.get(name).value}` : '',
    )
  return [
    duplicatesBy('nodePort').map(port => port.get('nodePort').duplicate()),
    duplicatesBy('port').map(port => port.duplicate()),
  ]
}

const ports: Rule = [
  list => list.items.length > 1 && validate(each({ name: required() }), list),
  each({
    name: dnsLabel,
    port: portNumber,
    protocol,
    targetPort: portNumberOrName,
    appProtocol: qualifiedName,
    nodePort,
  }),
  unique('name'),
  validateUniquePorts,
]

/** The API server copies `clusterIP` (or the stored IP) to `clusterIPs` and reports errors there. */
function validateClusterIp(spec: Field): Result {
  const [ip, ips, type] = [spec.get('clusterIP'), spec.get('clusterIPs'), spec.get('type')]
  const firstIp = ip.withPath(`${ips.path}[0]`)
  const isChanged = ip.isSet && !ip.is(ip.old)
  if (type.is('ExternalName')) return isChanged && ips.forbidden('may not be set for ExternalName services')
  const isHeadless = (ip.value ?? ip.old) === 'None'
  const hasExplicitIps = !ips.isEmpty && !isSame(ips.value, ips.old)
  return [
    isChanged && ip.old !== undefined && firstIp.invalid('may not change once set', [ip.value]),
    spec.get('ports').isEmpty && !isHeadless && spec.get('ports').required(),
    isHeadless &&
      type.is('LoadBalancer', 'NodePort') &&
      firstIp.invalid(`may not be set to 'None' for ${type.text} services`, 'None'),
    !isHeadless && validate(ipAddress, firstIp),
    hasExplicitIps &&
      (ip.isSet
        ? !ips.items[0]?.is(ip.value) && ips.invalid('first value must match `clusterIP`')
        : ip.old === undefined && ips.invalid('must be empty when `clusterIP` is not specified')),
    hasExplicitIps &&
      findDuplicates(ips.items).length > 0 &&
      ips.invalid('may specify no more than one IP for each IP family'),
  ]
}

const isExternal = (field: Field): boolean =>
  isServiceType('NodePort', 'LoadBalancer')(field) ||
  (isServiceType('ClusterIP')(field) && !field.parent.get('externalIPs').isEmpty)

const loadBalancerOnly = forbidden("may only be used when `type` is 'LoadBalancer'")

export const service: Rule = {
  'metadata.name': onCreate(serviceName),
  spec: [
    validateClusterIp,
    when(
      isServiceType('ExternalName'),
      [
        sameRuleFor(
          'ipFamilies ipFamilyPolicy',
          unlessUnchanged(forbidden('may not be set for ExternalName services')),
        ),
        { externalName: required(name => dnsSubdomain(name.withValue(name.text.replace(/\.$/, '')))) },
      ],
      {
        ipFamilies: [
          each(oneOf('IPv4', 'IPv6')),
          list => findDuplicates(list.items).map(family => family.duplicate()),
        ],
        ipFamilyPolicy: oneOf('PreferDualStack', 'RequireDualStack', 'SingleStack'),
      },
    ),
    {
      ports,
      selector: labels,
      sessionAffinity: oneOf('ClientIP', 'None'),
      'sessionAffinityConfig.clientIP.timeoutSeconds': between(
        1,
        86400,
        'must be greater than 0 and less than 86400',
      ),
      externalIPs: each(ipAddress),
      type: oneOf('ClusterIP', 'ExternalName', 'LoadBalancer', 'NodePort'),
      loadBalancerSourceRanges: reportedAt(
        () => 'spec.LoadBalancerSourceRanges',
        [
          when(isServiceType('LoadBalancer'), [], loadBalancerOnly),
          each(range => validate(cidr, range.withValue(range.text.trim()))),
        ],
      ),
    },
    when(
      isServiceType('LoadBalancer'),
      {
        loadBalancerClass: [
          ifChanged(
            invalidIf(field => field.parent.get('type').old === 'LoadBalancer', 'may not change once set'),
          ),
          qualifiedName,
        ],
      },
      sameRuleFor('allocateLoadBalancerNodePorts loadBalancerClass', unlessUnchanged(loadBalancerOnly)),
    ),
    {
      externalTrafficPolicy: when(
        isExternal,
        oneOf('Cluster', 'Local'),
        unlessUnchanged(field => field.invalid('may only be set for externally-accessible services')),
      ),
      healthCheckNodePort: port =>
        port.old !== undefined &&
        !port.is(port.old) &&
        port.parent.get('externalTrafficPolicy').is('Local') &&
        isServiceType('LoadBalancer')(port) &&
        port.forbidden('field is immutable'),
      internalTrafficPolicy: oneOf('Cluster', 'Local'),
    },
  ],
}
