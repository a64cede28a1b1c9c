/** Evaluates queries from the Network view and the CLI. Runs in the network worker. */

import { getOrCreate, once } from '#shared/async/index.ts'
import type { NetworkQuery, NetworkResult, WorkloadMatrix } from '#shared/ipc/index.ts'
import { namespacedName } from '#shared/kube/index.ts'
import { findNetworkProblems } from '#shared/network/checks.ts'
import {
  buildNamespaceMatrix,
  type Connection,
  getExternalPeers,
  getReachability,
  listConnections,
  peerId,
  sharesNode,
} from '#shared/network/connections.ts'
import { NetworkModel, type Peer } from '#shared/network/model.ts'
import { formatPorts, parsePorts, toPorts } from '#shared/network/ports.ts'
import { checkReachability, findTargets, type ReachabilityResult } from '#shared/network/reachability.ts'
import { refOf } from '#shared/network/refs.ts'
import { pluralize } from '#shared/text/index.ts'
import type { NetworkSnapshot } from './inputs.ts'
import { findPeers } from './peers.ts'

type RequiredQuery = { readonly [Part in keyof NetworkQuery]-?: NonNullable<NetworkQuery[Part]> }

const maxConnections = 250_000
const invalidPortMessage = 'Enter a port from 1 to 65535, such as 443 or 53/UDP.'

/** Builds the model once and returns a function that queries it. */
export function createQueryHandler(snapshot: NetworkSnapshot): (query: NetworkQuery) => NetworkResult {
  const model = new NetworkModel(snapshot)
  const incomplete = getIncompleteReasons(model)
  const isComplete = incomplete.length + snapshot.unreadable.length === 0
  const hasAllPods = snapshot.unreadable.every(kind => /(Policy|Service)$/.test(kind))
  const getMatrix = once(() => buildNamespaceMatrix(model, isComplete))
  const baseResult = {
    workloads: model.workloads.map(({ ref }) => ref),
    services: model.services.map(refOf),
    policies: model.policies.map(({ ref }) => ref),
    problems: findNetworkProblems(model, snapshot.webhooks).filter(
      ({ check }) => hasAllPods || check !== 'selectsNothing',
    ),
    incomplete,
    isComplete,
  }
  return query => ({
    ...baseResult,
    ...(query.check && { check: runCheckQuery(model, query.check, isComplete) }),
    ...(query.matrix && { matrix: getMatrix() }),
    ...(query.cell && { cell: buildWorkloadMatrix(model, query.cell, isComplete) }),
    ...(query.peersOf && { peers: findPeers(model, query.peersOf, isComplete) }),
    ...(query.list && { list: runListQuery(model, query.list) }),
  })
}

export function getIncompleteReasons({ policies, unevaluated }: NetworkModel): readonly string[] {
  const byKind = Map.groupBy(unevaluated, ({ apiVersion, kind }) => `${kind} (${apiVersion.split('/')[0]})`)
  return [
    ...policies.flatMap(({ ref, problems }) =>
      problems.slice(0, 3).map(problem => `${ref.kind} ${namespacedName(ref)} is malformed at ${problem}.`),
    ),
    ...[...byKind].map(([kind, refs]) => {
      const others = refs.length > 3 ? ` and ${pluralize(refs.length - 3, 'other')}` : ''
      return `Gatehouse does not evaluate ${kind} ${refs.slice(0, 3).map(namespacedName).join(', ')}${others}.`
    }),
  ]
}

/** Like `findTargets` and `runListQuery`, returns an error message as a string. */
function runCheckQuery(
  model: NetworkModel,
  { from, to, port }: RequiredQuery['check'],
  isComplete: boolean,
): ReachabilityResult | string {
  const ports = parsePorts(port)
  if (ports === null) return invalidPortMessage
  const [sources, targets] = [findTargets(model, from), findTargets(model, to, ports)]
  if (typeof sources === 'string') return sources
  if (typeof targets === 'string') return targets
  if ([...sources, ...targets].every(({ peer }) => peer.ref === null))
    return 'Network policies apply only if one end is a workload.'
  const result = checkReachability(model, sources, targets)
  if (isComplete) return result
  return { verdict: 'unknown', paths: result.paths.map(path => ({ ...path, verdict: 'unknown', ports: [] })) }
}

/** Expands one cell of the namespace matrix. Each resulting cell is an index into `outcomes`. */
function buildWorkloadMatrix(
  model: NetworkModel,
  cell: RequiredQuery['cell'],
  isComplete: boolean,
): WorkloadMatrix {
  const [sources = [], targets = []] = [cell.from, cell.to].map((namespace): readonly Peer[] =>
    namespace === ''
      ? getExternalPeers(model)
      : model.workloads.filter(({ ref }) => ref.namespace === namespace),
  )
  const outcomes: WorkloadMatrix['outcomes'][number][] = []
  const unknownIndex = outcomes.push({ reachability: 'unknown', ports: '' }) - 1
  const sameNodeIndex = outcomes.push({ reachability: 'some', ports: 'Only on the same node' }) - 1
  const samePodIndex = outcomes.push({ reachability: 'some', ports: 'Only from each Pod to itself' }) - 1
  const allowedIndex = outcomes.push({ reachability: 'all', ports: '' }) - 1
  const indexByOutcome = new Map<ReturnType<NetworkModel['evaluatePeers']>, number>()
  const cells = sources.map(source =>
    targets.map(target => {
      if (!isComplete) return unknownIndex
      if (source === target && source.ref?.kind === 'Pod') return allowedIndex
      const outcome = model.evaluatePeers(source, target)
      const index = getOrCreate(indexByOutcome, outcome, () => outcomes.length)
      outcomes[index] ??= {
        reachability: getReachability(outcome),
        ports: formatPorts(toPorts(outcome.allowed)),
      }
      if (outcomes[index].reachability !== 'none') return index
      return source === target ? samePodIndex : sharesNode(source, target) ? sameNodeIndex : index
    }),
  )
  return { from: sources.map(peerId), to: targets.map(peerId), cells, outcomes }
}

function runListQuery(model: NetworkModel, filter: RequiredQuery['list']): readonly Connection[] | string {
  const requestedPorts = parsePorts(filter.port)
  if (requestedPorts === null) return invalidPortMessage
  const sources = filter.from && findTargets(model, filter.from)
  const targets = filter.to && findTargets(model, filter.to, requestedPorts)
  for (const result of [sources, targets]) if (typeof result === 'string' && result !== '') return result
  const toPeers = (matches: typeof sources): readonly Peer[] | undefined =>
    typeof matches === 'string' ? undefined : [...new Set(matches.map(({ peer }) => peer))]
  // A Service maps its port to a `targetPort`, which can differ for each target.
  const getPortsTo = (peer: Peer) =>
    typeof targets === 'string' ? requestedPorts : targets.find(target => target.peer === peer)?.ports
  const results: Connection[] = []
  for (const to of toPeers(targets)?.map(peer => [peer]) ?? [undefined])
    for (const connection of listConnections(model, {
      from: toPeers(sources),
      to,
      ports: to?.[0] === undefined ? requestedPorts : getPortsTo(to[0]),
    })) {
      const isInScope =
        filter.namespace === '' ||
        [connection.from, connection.to].some(end => 'namespace' in end && end.namespace === filter.namespace)
      if (isInScope && results.push(connection) > maxConnections)
        return `There are more than ${maxConnections.toLocaleString('en')} connections. Narrow the list with -n, --from, --to or --port.`
    }
  return results
}
