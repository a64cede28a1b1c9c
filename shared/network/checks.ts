/** Finds network policies that probably do not do what their author meant. */
import { at, listAt, textAt } from '#shared/kube/index.ts'
import { resolveRulePorts } from './decide.ts'
import type { NetworkModel } from './model.ts'
import type { NetworkPolicy, PeerSelector } from './policies.ts'
import { formatPorts, portRange, toPorts } from './ports.ts'
import { overlaps, type Ranges } from './ranges.ts'
import { type ConnectionEnd, getServiceTargets, isHeadless } from './reachability.ts'
import { type NetworkRef, refId } from './refs.ts'

export interface NetworkProblem {
  readonly check: 'malformed' | 'selectsNothing' | 'blocksDns' | 'blocksWebhook' | 'podsOnly' | 'servicePort'
  readonly policy: NetworkRef
  readonly message: string
  readonly workloads: readonly NetworkRef[]
}

/** The Service that an admission webhook calls. */
export interface WebhookService {
  readonly webhook: string
  readonly namespace: string
  readonly name: string
  readonly port: number
}

export function findNetworkProblems(
  model: NetworkModel,
  webhooks: readonly WebhookService[],
): readonly NetworkProblem[] {
  const problems = new Map<string, NetworkProblem & { readonly workloads: NetworkRef[] }>()
  const report = (
    check: NetworkProblem['check'],
    policy: NetworkRef,
    message: string,
    workload?: NetworkRef | null,
  ): void => {
    const key = `${check} ${refId(policy)} ${message}`
    const problem = problems.get(key) ?? { check, policy, message, workloads: [] }
    problems.set(key, problem)
    if (workload && !problem.workloads.includes(workload)) problem.workloads.push(workload)
  }
  for (const { ref, subject, tier, problems: errors } of model.policies) {
    for (const error of errors) report('malformed', ref, error)
    if (model.select(subject, tier).length === 0) report('selectsNothing', ref, 'The policy selects no Pods.')
  }
  const dnsTargets = getDnsTargets(model)
  // A resolver outside the cluster, such as a cache on the node, also counts.
  const resolvers = [
    ...dnsTargets,
    ...model.getExternalEndpoints().map(endpoint => ({ endpoint, ports: dnsPort })),
  ]
  for (const workload of model.workloads)
    for (const endpoint of workload.endpoints) {
      if (model.policiesFor('egress', endpoint).length === 0) continue
      const isReachable = resolvers.some(target => {
        const { allowed, uncertain } = model.evaluateDirection('egress', endpoint, target.endpoint)
        return overlaps(allowed, target.ports) || overlaps(uncertain, target.ports)
      })
      if (isReachable) continue
      if (dnsTargets.length === 0 && couldAllowDns(model, endpoint)) continue
      const steps = resolvers
        .slice(0, 1)
        .flatMap(target => model.getSteps('egress', endpoint, target.endpoint))
      for (const { ref } of steps.find(({ action, ports }) => action === 'deny' && overlaps(ports, dnsPort))
        ?.policies ?? [])
        report(
          'blocksDns',
          ref,
          'The policy restricts egress, and no rule allows DNS (UDP port 53).',
          workload.ref,
        )
    }
  for (const { webhook, ...service } of webhooks)
    for (const { peer, endpoint, ports } of getWebhookTargets(model, service)) {
      const policies = model.policiesFor('ingress', endpoint)
      const peers = getAllowedPeers(policies, endpoint, ports)
      if (endpoint.pod?.isHostNetwork || peers.some(selector => couldBeApiServer(model, selector))) continue
      const message =
        peers.length === 0
          ? `The policy isolates the Pods of webhook ${webhook}, and no rule allows their port.`
          : `The policy allows only Pods to reach webhook ${webhook}. The API server usually connects from a node or an external address.`
      for (const { ref } of policies.filter(({ tier }) => tier === 'namespace'))
        report(peers.length === 0 ? 'blocksWebhook' : 'podsOnly', ref, message, peer.ref)
    }
  for (const { policy, message, workload } of findServicePortErrors(model))
    report('servicePort', policy, message, workload)
  return [...problems.values()]
}

/** Finds ingress rules that mistakenly allow a Service's `port` instead of its `targetPort`. */
function* findServicePortErrors(model: NetworkModel) {
  const policyNamespaces = new Set(model.policies.map(({ ref }) => ref.namespace))
  for (const service of model.services.filter(({ metadata }) =>
    policyNamespaces.has(metadata.namespace ?? ''),
  ))
    for (const entry of listAt(service, 'spec', 'ports')) {
      const port = at(entry, 'port')
      if ((at(entry, 'targetPort') ?? port) === port || isHeadless(service)) continue
      const servicePort = portRange(textAt(entry, 'protocol') || 'TCP', port, port) ?? []
      const targets = getServiceTargets(model, service, servicePort)
      for (const { peer, endpoint, ports } of typeof targets === 'string' ? [] : targets) {
        const policies = model.policiesFor('ingress', endpoint)
        if (getAllowedPeers(policies, endpoint, ports).length > 0) continue
        for (const { ref, rules } of policies.filter(({ tier }) => tier === 'namespace'))
          for (const rule of rules.ingress?.filter(candidate => overlaps(candidate.ports, servicePort)) ?? [])
            yield {
              policy: ref,
              message: `${rule.field} allows ${formatPorts(toPorts(servicePort))}, the port of Service ${service.metadata.name}. Policies apply to the Pods’ port, ${formatPorts(toPorts(ports))}.`,
              workload: peer.ref,
            }
      }
    }
}

/** The peers of the ingress rules that allow one of the ports. */
export function getAllowedPeers(
  policies: readonly NetworkPolicy[],
  { pod }: ConnectionEnd['endpoint'],
  ports: Ranges,
): readonly PeerSelector[] {
  return policies
    .flatMap(({ rules }) => rules.ingress ?? [])
    .flatMap(rule =>
      rule.action === 'allow' && overlaps(resolveRulePorts(rule, pod), ports) ? rule.peers : [],
    )
}

/**
 * Whether the selector could match the API server, whose address is unknown. True for any IP block, tunnel
 * Pods such as konnectivity, and OpenShift's host-network label.
 */
function couldBeApiServer(model: NetworkModel, selector: PeerSelector): boolean {
  if (selector.type !== 'pods' || selector.namespaces.some(({ key }) => key.endsWith('/host-network')))
    return true
  const names = model.select(selector, 'namespace').map(({ peer }) => peer.ref.name)
  return names.some(name => /^(kube-apiserver|konnectivity|vpn-shoot)/.test(name))
}

const dnsPort: Ranges = portRange('UDP', 53, 53) ?? []

function getWebhookTargets(
  model: NetworkModel,
  target: Omit<WebhookService, 'webhook'>,
): readonly ConnectionEnd[] {
  const { namespace, name, port } = target
  const ports = portRange('TCP', port, port) ?? []
  const service = model.services.find(
    ({ metadata }) => metadata.namespace === namespace && metadata.name === name,
  )
  const targets = service === undefined ? [] : getServiceTargets(model, service, ports)
  return typeof targets === 'string' ? [] : targets
}

/** The Pods behind every Service on UDP port 53. */
function getDnsTargets(model: NetworkModel): readonly ConnectionEnd[] {
  return model.services.flatMap(service => {
    const targets = getServiceTargets(model, service, dnsPort)
    return typeof targets === 'string' ? [] : targets
  })
}

/** If the DNS Pods are unknown, assume that any rule for the port allows DNS. */
function couldAllowDns(model: NetworkModel, endpoint: ConnectionEnd['endpoint']): boolean {
  return model
    .policiesFor('egress', endpoint)
    .some(({ rules }) =>
      rules.egress?.some(
        rule => rule.action === 'allow' && (rule.namedPorts.length > 0 || overlaps(rule.ports, dnsPort)),
      ),
    )
}
