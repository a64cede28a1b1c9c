/** Reads NetworkPolicy, ClusterNetworkPolicy, AdminNetworkPolicy and BaselineAdminNetworkPolicy into one form. */
import {
  at,
  fieldsOf,
  isMapping,
  isSet,
  type KubeObject,
  type LabelSelector,
  numberAt,
  stringOf,
  textAt,
  toLabelSelector,
} from '#shared/kube/index.ts'
import { parseCidrBlock } from './addresses.ts'
import { allPorts, portRange, protocols } from './ports.ts'
import { type Ranges, subtract, unionAll } from './ranges.ts'
import { type NetworkRef, refOf } from './refs.ts'

export type Direction = 'ingress' | 'egress'
export type Tier = 'admin' | 'namespace' | 'baseline'
export type Action = 'allow' | 'deny' | 'pass'

export type PeerSelector =
  | { readonly type: 'any' }
  | { readonly type: 'pods'; readonly namespaces: LabelSelector; readonly pods: LabelSelector }
  | { readonly type: 'addresses'; readonly addresses: Ranges }
  /** Nodes or domain names, whose addresses are not resolved. */
  | { readonly type: 'unresolved'; readonly field: string }
  | { readonly type: 'malformed' }

export interface NamedPort {
  readonly name: string
  /** Empty for any protocol. */
  readonly protocol: string
}

export interface NetworkRule {
  /** For example `spec.ingress[0]`. */
  readonly field: string
  readonly name: string
  readonly action: Action
  readonly peers: readonly PeerSelector[]
  readonly ports: Ranges
  readonly namedPorts: readonly NamedPort[]
}

export interface NetworkPolicy {
  readonly ref: NetworkRef
  readonly tier: Tier
  readonly priority: number
  readonly subject: PeerSelector // The Pods that the policy applies to.
  /** Null if the policy does not apply to that direction. */
  readonly rules: Readonly<Record<Direction, readonly NetworkRule[] | null>>
  /** Validation errors, each prefixed with its field. */
  readonly problems: readonly string[]
}

class MalformedPolicyError extends Error {}

function fail(message: string): never {
  throw new MalformedPolicyError(message)
}

export function readNetworkPolicy(object: KubeObject): NetworkPolicy {
  const ref = refOf(object)
  const { spec } = object
  const isNamespaced = ref.kind === 'NetworkPolicy'
  const problems: string[] = []
  function tryRead<Value>(field: string, read: () => Value, fallback: Value): Value {
    try {
      return read()
    } catch (error) {
      if (!(error instanceof MalformedPolicyError)) throw error
      problems.push(`${field}: ${error.message}`)
      return fallback
    }
  }
  const subject = tryRead<PeerSelector>(
    isNamespaced ? 'spec.podSelector' : 'spec.subject',
    () =>
      isNamespaced
        ? readNamespacedPeer({ podSelector: at(spec, 'podSelector') ?? {} }, ref.namespace)
        : readClusterPeer(at(spec, 'subject')),
    { type: 'malformed' },
  )
  const unknownField = findUnknownField(spec, ['podSelector', 'policyTypes', ...directions])
  const policyTypes = isNamespaced
    ? tryRead(
        `spec.${unknownField ?? 'policyTypes'}`,
        () => (unknownField === undefined ? readPolicyTypes(spec) : fail('unknown field')),
        null,
      )
    : directions
  const readRules = (direction: Direction): readonly NetworkRule[] | null => {
    if (policyTypes !== null && !policyTypes.includes(direction)) return null
    // A value that is not a list becomes one malformed rule.
    const rawRules = at(spec, direction) ?? []
    return (Array.isArray(rawRules) ? rawRules : ['']).flatMap((rule: unknown, index) => {
      const field = `spec.${direction}[${index}]`
      // A malformed rule may match any traffic and may have any effect.
      const possibleActions: readonly Action[] = isNamespaced ? ['allow'] : ['allow', 'deny']
      const peers = [{ type: 'malformed' } as const]
      const fallbackRules = possibleActions.map(action => ({
        field,
        name: '',
        action,
        peers,
        ports: allPorts,
        namedPorts: [],
      }))
      return tryRead<readonly NetworkRule[]>(
        field,
        () => [{ field, ...readRule(rule ?? {}, direction, ref) }],
        fallbackRules,
      )
    })
  }
  const isBaseline = ref.kind === 'BaselineAdminNetworkPolicy' || textAt(spec, 'tier') === 'Baseline'
  return {
    ref,
    tier: isNamespaced ? 'namespace' : isBaseline ? 'baseline' : 'admin',
    priority: numberAt(spec, 'priority') ?? Number.MAX_SAFE_INTEGER,
    subject: policyTypes === null ? { type: 'malformed' } : subject,
    rules: { ingress: readRules('ingress'), egress: readRules('egress') },
    problems,
  }
}

const directions: readonly string[] = ['ingress', 'egress']

/** Without `policyTypes`, a policy isolates ingress, and egress if it has egress rules. */
function readPolicyTypes(spec: unknown): readonly string[] {
  const types = readList(spec, 'policyTypes').map(type => stringOf(type).toLowerCase())
  if (!types.every(type => directions.includes(type))) fail('expected Ingress or Egress')
  if (types.length > 0) return types
  const egress = at(spec, 'egress') ?? []
  return Array.isArray(egress) && egress.length === 0 ? ['ingress'] : directions
}

const actions: ReadonlyMap<string, Action> = new Map([
  ['Accept', 'allow'],
  ['Allow', 'allow'],
  ['Deny', 'deny'],
  ['Pass', 'pass'],
])

function readRule(
  rule: unknown,
  direction: Direction,
  { kind, namespace }: NetworkRef,
): Omit<NetworkRule, 'field'> {
  if (!isMapping(rule)) fail('expected a list of rules')
  const peersKey = direction === 'ingress' ? 'from' : 'to'
  const portsKey = kind === 'ClusterNetworkPolicy' ? 'protocols' : 'ports'
  rejectUnknownFields(rule, 'a rule', [
    peersKey,
    portsKey,
    ...(kind === 'NetworkPolicy' ? [] : ['name', 'action']),
  ])
  const peers = readList(rule, peersKey)
  const ports = readList(rule, portsKey).map(kind === 'NetworkPolicy' ? readNamespacedPort : readClusterPort)
  const common = {
    name: textAt(rule, 'name'),
    ports: ports.length === 0 ? allPorts : unionAll(ports.flatMap(port => ('name' in port ? [] : [port]))),
    namedPorts: ports.flatMap(port => ('name' in port ? [port] : [])),
  }
  if (kind === 'NetworkPolicy') {
    const selectors = peers.map(peer => readNamespacedPeer(peer, namespace))
    return { ...common, action: 'allow', peers: peers.length === 0 ? [{ type: 'any' }] : selectors }
  }
  const action = actions.get(textAt(rule, 'action')) ?? fail(`unknown action "${textAt(rule, 'action')}"`)
  return {
    ...common,
    action,
    peers: peers.length === 0 ? fail('the rule has no peers') : peers.map(readClusterPeer),
  }
}

function readList(parent: unknown, key: string): readonly unknown[] {
  const value = at(parent, key) ?? []
  return Array.isArray(value) ? value : fail(`${key} must be a list`)
}

function findUnknownField(value: unknown, knownFields: readonly string[]): string | undefined {
  return Object.keys(fieldsOf(value)).find(key => !knownFields.includes(key))
}

/** Ignoring a misspelled field would usually make a rule match more than its author meant. */
function rejectUnknownFields(value: unknown, description: string, knownFields: readonly string[]): void {
  const unknownField = findUnknownField(value, knownFields)
  if (unknownField !== undefined) fail(`${description} has no field "${unknownField}"`)
}

function readSelector(value: unknown): LabelSelector {
  if (!isMapping(value)) fail('a selector must be an object')
  rejectUnknownFields(value, 'a selector', ['matchLabels', 'matchExpressions'])
  const isRequirement = (entry: unknown): boolean => isMapping(entry) && Array.isArray(entry.values ?? [])
  if (!isMapping(value.matchLabels ?? {}) || !readList(value, 'matchExpressions').every(isRequirement))
    fail('the selector is malformed')
  const parsed = toLabelSelector(value)
  return parsed.ok ? parsed.selector : fail(parsed.problem.message)
}

function readCidr(cidr: unknown): Ranges {
  return parseCidrBlock(stringOf(cidr)) ?? fail(`"${stringOf(cidr)}" is not a CIDR block`)
}

function readNamespacedPeer(peer: unknown, namespace: string): PeerSelector {
  const { ipBlock, namespaceSelector, podSelector } = fieldsOf(peer)
  rejectUnknownFields(peer, 'a peer', ['ipBlock', 'namespaceSelector', 'podSelector'])
  rejectUnknownFields(ipBlock, 'an ipBlock', ['cidr', 'except'])
  const hasSelector = isSet(peer, 'namespaceSelector') || isSet(peer, 'podSelector')
  if (isSet(peer, 'ipBlock') === hasSelector) fail('a peer needs either a selector or an ipBlock')
  if (isSet(peer, 'ipBlock'))
    return {
      type: 'addresses',
      addresses: subtract(readCidr(at(ipBlock, 'cidr')), unionAll(readList(ipBlock, 'except').map(readCidr))),
    }
  return {
    type: 'pods',
    namespaces: readSelector(
      namespaceSelector ?? { matchLabels: { 'kubernetes.io/metadata.name': namespace } },
    ),
    pods: readSelector(podSelector ?? {}),
  }
}

function readClusterPeer(peer: unknown): PeerSelector {
  if (isSet(peer, 'namespaces'))
    return { type: 'pods', namespaces: readSelector(at(peer, 'namespaces')), pods: [] }
  if (isSet(peer, 'pods'))
    return {
      type: 'pods',
      namespaces: readSelector(at(peer, 'pods', 'namespaceSelector') ?? {}),
      pods: readSelector(at(peer, 'pods', 'podSelector') ?? {}),
    }
  if (isSet(peer, 'networks'))
    return { type: 'addresses', addresses: unionAll(readList(peer, 'networks').map(readCidr)) }
  const field = ['nodes', 'domainNames'].find(key => isSet(peer, key))
  return field === undefined ? fail('no known selector is set') : { type: 'unresolved', field }
}

function readPorts(protocol: unknown, start: unknown, end: unknown): Ranges {
  return (
    portRange(protocol ?? 'TCP', start ?? undefined, end ?? undefined) ??
    fail('invalid protocol or port range')
  )
}

function readNamespacedPort(entry: unknown): Ranges | NamedPort {
  const { protocol, port, endPort } = isMapping(entry) ? entry : fail('a port must be an object')
  rejectUnknownFields(entry, 'a port', ['protocol', 'port', 'endPort'])
  if (typeof port === 'string' && /^\d+$/.test(port)) fail('a port number must not be quoted')
  if (typeof port === 'string') return { name: port, protocol: stringOf(protocol) || 'TCP' }
  return readPorts(protocol, port, endPort ?? port)
}

function readClusterPort(entry: unknown): Ranges | NamedPort {
  const name = textAt(entry, 'namedPort') || textAt(entry, 'destinationNamedPort')
  if (name !== '') return { name, protocol: '' }
  if (isSet(entry, 'portNumber') || isSet(entry, 'portRange')) {
    const { protocol, port, start, end } = fieldsOf(at(entry, 'portNumber') ?? at(entry, 'portRange'))
    return readPorts(protocol, port ?? start ?? 0, port ?? end ?? 0)
  }
  const protocol =
    protocols.find(candidate => isSet(entry, candidate.toLowerCase())) ?? fail('no known port field is set')
  const { number, range } = fieldsOf(at(entry, protocol.toLowerCase(), 'destinationPort'))
  return readPorts(protocol, number ?? at(range, 'start'), number ?? at(range, 'end'))
}
