import type { Command } from 'commander'
import { withLegacyKeys } from '#main/platform/diagnostics/releasedJson.ts'
import type { NetworkQuery, NetworkResult } from '#shared/ipc/index.ts'
import { getSourceWarnings, kindNames } from '#shared/kube/index.ts'
import type { Connection, PeerRef } from '#shared/network/connections.ts'
import { formatPorts } from '#shared/network/ports.ts'
import { describeDecision, type ReachabilityResult } from '#shared/network/reachability.ts'
import { refId } from '#shared/network/refs.ts'
import { ExitError } from './exit.ts'
import { addSourceCommand, outputOption } from './flags.ts'
import { printIncomplete } from './incomplete.ts'
import { readStream } from './readStream.ts'
import { type OpenedSource, type SourceOptions, withSource } from './session.ts'
import { oneLine } from './terminal.ts'

interface NetworkOptions extends SourceOptions {
  readonly from?: string
  readonly to?: string
  readonly port?: string
  readonly namespace?: string
  readonly allNamespaces?: boolean
  readonly output: 'text' | 'json'
}

export function addNetwork(program: Command): void {
  addSourceCommand(program, 'network')
    .description('list the connections that network policies allow, or explain one')
    .option('--from <peer>', 'source: NAMESPACE/KIND/NAME of a workload, an address or a CIDR block')
    .option(
      '--to <peer>',
      'destination: NAMESPACE/KIND/NAME of a workload or Service, an address or a CIDR block',
    )
    .option('--port <port>', 'destination port, such as 443 or 53/UDP')
    .option('-n, --namespace <namespace>', 'only connections from or to this namespace')
    .option('-A, --all-namespaces', 'connections of all namespaces (default)')
    .addOption(outputOption('text', 'json'))
    .action(async (options: NetworkOptions) => {
      const exitCode = await withSource(options, source => printNetwork(source, options))
      if (exitCode !== 0) throw new ExitError(exitCode)
    })
}

/** Returns the exit code: 0 for success, 1 if denied, 2 for invalid input, 3 if unknown or incomplete. */
async function printNetwork(source: OpenedSource, options: NetworkOptions): Promise<0 | 1 | 2 | 3> {
  const { api, signal } = source
  const { port = '' } = options
  const [from = '', to = ''] = [options.from, options.to].map(peer => expandKind(peer ?? '', api))
  const namespace = options.allNamespaces ? '' : (options.namespace ?? '')
  const peerNamespaces = [from, to].map(peer => /^([a-z\d-]+)\//.exec(peer)?.[1] ?? '')
  await watchNamespaces(api, [namespace, ...peerNamespaces], signal)
  const query: NetworkQuery = {
    list: { from, to, port, namespace },
    ...(from && to ? { check: { from, to, port } } : {}),
  }
  const { sources, result } = await readStream(source, 'network.view', { query })
  const gaps = getSourceWarnings(sources)
  const incomplete = [...gaps, ...(result?.incomplete ?? ['Timed out before the connections were computed.'])]
  const { list = [], problems = [], workloads = [] }: Partial<NetworkResult> = result ?? {}
  const reachability = result?.check
  printIncomplete(incomplete)
  if (typeof list === 'string' || typeof reachability === 'string') {
    console.error(oneLine(`error: ${typeof list === 'string' ? list : reachability}`))
    return gaps.length > 0 ? 3 : 2
  }
  const verdict = reachability && (incomplete.length > 0 ? 'incomplete' : reachability.verdict)
  if (options.output === 'json') {
    const connections = list.filter(({ ports }) => ports.length > 0)
    const uncertain = list.filter(({ ports }) => ports.length === 0)
    const paths = withLegacyKeys(reachability?.paths)
    const json = { version: 1, verdict, paths, connections, uncertain, problems, incomplete }
    console.log(JSON.stringify(json, null, 2))
  } else {
    const emptyText =
      incomplete.length > 0
        ? 'Incomplete. No allowed connections were found.'
        : !workloads.some(ref => namespace === '' || ref.namespace === namespace)
          ? `No workloads found${namespace && ` in namespace ${namespace}`}.`
          : 'No connections are allowed.'
    const lines = reachability
      ? formatVerdict(reachability, incomplete.length > 0)
      : formatConnections(list, emptyText)
    console.log(lines.map(oneLine).join('\n'))
    for (const { check, policy, message } of reachability === undefined ? problems : [])
      if (check !== 'malformed' && (namespace === '' || policy.namespace === namespace))
        console.error(oneLine(`warning: ${formatPeer(policy)}: ${message}`))
    console.error('note: Policies take effect only if the network plugin enforces them.')
  }
  if (incomplete.length > 0 || verdict === 'unknown') return 3
  // Without --port, any open port counts as allowed.
  return verdict === 'denied' || (verdict === 'partial' && port !== '') ? 1 : 0
}

/**
 * Lists Pods once in each namespace so that it gets watched. Without cluster-wide access, only namespaces
 * that have been read are watched.
 */
async function watchNamespaces(
  api: OpenedSource['api'],
  names: readonly string[],
  signal: AbortSignal,
): Promise<void> {
  const pods = { group: '', version: 'v1', resource: 'pods' }
  const watchedNames = api.session.knownNamespaces()
  const newNames = [...new Set(names)].filter(name => name !== '' && !watchedNames.includes(name))
  await Promise.allSettled(newNames.map(namespace => api.list(pods, { namespace, limit: 1, signal })))
}

/** Expands the kind in `NAMESPACE/KIND/NAME` from a short or plural name. */
function expandKind(peer: string, api: OpenedSource['api']): string {
  const [namespace, kindName = '', name] = peer.split('/')
  if (name === undefined) return peer
  const info = api.discovery
    .get()
    .resources.find(resource => kindNames(resource).includes(kindName.toLowerCase()))
  return info === undefined ? peer : `${namespace}/${info.kind}/${name}`
}

const formatPeer = (peer: PeerRef): string => ('cidr' in peer ? peer.cidr : refId(peer).replace(/^\//, ''))

function formatConnections(connections: readonly Connection[], emptyText: string): readonly string[] {
  if (connections.length === 0) return [emptyText]
  return connections.map(
    ({ from, to, ports, uncertain }) =>
      `${formatPeer(from)} -> ${formatPeer(to)}  ${formatPorts(ports)}${uncertain.length === 0 ? '' : `  (uncertain: ${formatPorts(uncertain)})`}`,
  )
}

const verdictLabels = {
  allowed: 'Allowed',
  denied: 'Denied',
  partial: 'Partly allowed',
  unknown: 'Unknown',
} as const

function formatVerdict({ verdict, paths }: ReachabilityResult, isIncomplete: boolean): readonly string[] {
  return [
    isIncomplete
      ? 'Incomplete. Policies that were not evaluated may change the results below.'
      : `${verdictLabels[verdict]}.`,
    ...paths.flatMap(path => [
      `${formatPeer(path.from)} -> ${formatPeer(path.to)}  ${path.verdict === 'partial' && path.ports.length > 0 ? formatPorts(path.ports) : verdictLabels[path.verdict]}`,
      ...(['egress', 'ingress'] as const).flatMap(direction =>
        path[direction].map(decision => {
          const policies = [...decision.policies.map(formatPeer), decision.field].filter(Boolean).join(' ')
          return `  ${direction.padEnd(7)}  ${formatPorts(decision.ports)}: ${[describeDecision(decision, isIncomplete), policies, decision.uncertainty && `(${decision.uncertainty})`].filter(Boolean).join(' ')}`
        }),
      ),
      ...(path.exemption ? [`  ${path.exemption}`] : []),
    ]),
  ]
}
