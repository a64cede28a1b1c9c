/** Reads what the cluster remembers about its changes, with one paged list for each kind. */
import { findAccessibleNamespaces } from '#main/cluster/api/index.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import { getOrCreate, mapConcurrent, once } from '#shared/async/index.ts'
import { readWrites } from '#shared/changes/index.ts'
import { isAppError, isNotInSnapshot } from '#shared/errors/index.ts'
import type { ClusterTimeline } from '#shared/ipc/index.ts'
import type { ResourceInfo } from '#shared/kube/index.ts'
import type { Fact } from './facts.ts'
import { foldFacts } from './fold.ts'
import { type Cluster, listKind, readSystemNamespace } from './requests.ts'
import { describeRollouts } from './rollouts.ts'

interface Query {
  readonly from: number
  /** Empty for all. */
  readonly namespaces: readonly string[]
  readonly signal: AbortSignal
}

export type ClusterChanges = Pick<ClusterTimeline, 'changes' | 'incomplete'>

const maxObjectsPerKind = 20_000
const maxFacts = 5000
/** Heartbeats, addresses and reports, which only controllers write. `v1` serves the same events. */
const routineKindPattern =
  /^((coordination|discovery|events|.*metrics)\.k8s\.io|wgpolicyk8s\.io|openreports\.io|reports\.kyverno\.io|status\.gatekeeper\.sh|aquasecurity\.github\.io)\/|\/(Endpoints|ComponentStatus|IPAddress|CSIStorageCapacity|UpdateRequest|Cilium(Identity|Endpoint.*|Node))$/
/** Their replicas, images, messages and histories are not in the metadata. */
const fullKindPattern =
  /^(\/Event|apps\/(Deployment|ReplicaSet|ControllerRevision)|argoproj\.io\/Application|(kustomize|helm)\.toolkit\.fluxcd\.io\/\w+)$/

export async function readCluster({ api, runJob }: Cluster, query: Query): Promise<ClusterChanges> {
  const { resources, failures } = api.discovery.get()
  // The Namespace list reports the same failure.
  const system = await readSystemNamespace(api, query.signal).catch(() => null)
  const ownLabel = 'metadata.labels["kubernetes.io/metadata.name"]'
  const controlPlane = (system ? readWrites(system) : []).find(
    ({ fields }) => fields.join() === ownLabel,
  )?.manager
  const namesByReason = new Map<string, string[]>()
  const fail = (reason: string, name: string): void =>
    void getOrCreate(namesByReason, reason, () => []).push(name)
  const facts: Fact[] = []
  const rollouts: Fact[] = []
  const read = async (info: ResourceInfo, namespace: string): Promise<void> => {
    const format = fullKindPattern.test(`${info.group}/${info.kind}`) ? 'objects' : 'metadata'
    const parse = (body: Uint8Array) => runJob('readFacts', body, { info, from: query.from, controlPlane })
    let count = 0
    for await (const page of listKind(api, { signal: query.signal, namespace, info, format, parse })) {
      rollouts.push(...page.items.filter(({ digest }) => digest))
      if (facts.push(...page.items.filter(({ digest, time }) => !digest || time >= query.from)) > maxFacts) {
        facts.sort((a, b) => b.time - a.time).length = maxFacts
        namesByReason.set('There are too many. Select a namespace or a shorter time.', ['changes'])
      }
      count += page.count
      if (count >= maxObjectsPerKind && page.continue !== '')
        return fail(`The limit is ${maxObjectsPerKind} of a kind. Select a namespace.`, info.resource)
    }
  }
  const isScoped = query.namespaces.length > 0
  const getAccessible = once(() => findAccessibleNamespaces(api))
  const listed = resources
    .filter(info => info.preferred && info.verbs.includes('list') && (info.namespaced || !isScoped))
    .filter(({ group, kind }) => !routineKindPattern.test(`${group}/${kind}`))
  const readOrReport = (info: ResourceInfo, namespace: string): Promise<void> =>
    read(info, namespace).catch(async error => {
      if (!isAppError(error) || query.signal.aborted) throw error
      const isForbidden = error.body.status === 403
      const reason = isForbidden ? 'Listing them is forbidden.' : error.message
      fail(isNotInSnapshot(error.body) ? 'The snapshot does not include them.' : reason, info.resource)
      if (isForbidden && info.namespaced && namespace === '')
        for (const name of await getAccessible()) await readOrReport(info, name)
    })
  await mapConcurrent(listed, 6, async info => {
    for (const namespace of isScoped ? query.namespaces : ['']) await readOrReport(info, namespace)
  })
  for (const { groupVersion, error } of failures)
    if (!routineKindPattern.test(groupVersion))
      fail(error.message, `kinds of ${groupVersion || 'the cluster'}`)
  const incomplete = [...namesByReason].map(
    ([why, names]) => `Could not read all ${formatNameList([...new Set(names)].sort())}. ${why}`,
  )
  if (system !== null && !system.metadata.managedFields)
    incomplete.push('Objects have no managedFields. Export snapshots with --show-managed-fields.')
  // Lists finish in any order, which must not decide the order of changes within one second.
  facts.sort((a, b) => a.object.kind.localeCompare(b.object.kind))
  return { changes: foldFacts(describeRollouts(facts, rollouts)), incomplete }
}
