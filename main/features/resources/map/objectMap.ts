import type { ApiClient } from '#main/cluster/api/index.ts'
import { type Diagnosis, extensionGroupPattern, worstOf } from '#main/cluster/diagnosis/index.ts'
import {
  type ClusterModel,
  combineLoadStatus,
  type GraphResource,
  internKind,
  linkByName,
} from '#main/cluster/model/index.ts'
import { appError } from '#shared/errors/index.ts'
import type { MapOptions, MapScope } from '#shared/ipc/index.ts'
import { type GroupKind, kindInfo, podSelectorKinds, type Relation, routeKinds } from '#shared/kinds/index.ts'
import { matchesLabels } from '#shared/kube/index.ts'
import { MapBuilder } from './mapBuilder.ts'
import { formatCycleNotice, type MapContent, maxNodes } from './scopeMap.ts'

const groupId = 'object'
const maxFlatNodes = 20_000

export function drawObjectMap(
  api: ApiClient,
  diagnosis: Diagnosis,
  { ref, isFlat = false, commonKindsOnly = false }: Extract<MapScope, { type: 'object' }>,
  mapOptions: MapOptions,
): MapContent {
  const { model } = diagnosis
  const info = api.find(ref.resource)
  if (info === null && api.discovery.get().readAt === 0)
    return { groups: [], omittedGroups: 0, objectCount: 0, notices: [], complete: false }
  if (info === null)
    throw appError(
      'gone',
      `The API server does not serve ${ref.resource.resource} in version ${ref.resource.version}.`,
    )
  const link = linkByName(api, info, ref.namespace, ref.name)
  const { resources, availability } = model.find(link)
  const focused = resources[0] ?? null
  const builder = new MapBuilder({
    id: groupId,
    diagnosis,
    mapOptions,
    maxNodes: isFlat ? maxFlatNodes : maxNodes,
    isFlat,
    skipKindScan: commonKindsOnly,
    focused,
    isInGroup: () => true,
    keepVisible: new Set(
      [...(focused?.delivery?.outOfSyncIds ?? [])].flatMap(id => model.graph.get(id) ?? []),
    ),
  })
  if (focused === null) builder.addPlaceholder(link, availability, null)
  else {
    builder.addRoots([focused])
    addOwners(builder, model, focused)
    addConsumers(builder, model, focused)
  }
  const { nodes, edges } = builder.canvas.finish(mapOptions)
  const count = nodes.reduce(
    (sum, node) => sum + (node.type === 'object' || node.type === 'stack' ? node.count : 0),
    builder.canvas.omittedCount,
  )
  const focusedNode = nodes.find(node => node.isFocused)
  const state = worstOf(focusedNode?.health.state ?? null, focusedNode?.descendantHealth ?? null)
  // The health of webhooks, CRDs and APIServices comes from the admission reports.
  const coverage = combineLoadStatus(extensionGroupPattern.test(info.group) ? diagnosis.evidence.reports : [])
  return {
    ...coverage,
    unreadable: coverage.unreadable.filter(({ object = ref.name }) => object === ref.name),
    groups: [
      {
        id: groupId,
        title: ref.name,
        application: null,
        namespace: ref.namespace,
        count,
        state,
        isExpanded: true,
        nodes,
        edges,
        omitted: builder.canvas.omittedCount,
      },
    ],
    omittedGroups: 0,
    objectCount: count,
    notices: focused !== null && model.graph.rootOf(focused) === null ? [formatCycleNotice(focused)] : [],
  }
}

function addOwners(builder: MapBuilder, model: ClusterModel, focused: GraphResource): void {
  const visited = new Set([focused])
  for (const resource of visited)
    for (const link of resource.owners) {
      const { resources, availability } = model.find(link)
      if (resources.length === 0)
        builder.canvas.connect(
          builder.addPlaceholder(link, availability, resource),
          builder.nodeIdOf(resource),
          'owns',
        )
      builder.addReferrers(resources, builder.nodeIdOf(resource), 'owns')
      if (resources[0] !== undefined && visited.size < maxNodes) visited.add(resources[0])
    }
}

/** The constraint kind that a Gatekeeper template defines. */
function getConstraintKinds({ sources }: ClusterModel, { kind, name }: GraphResource): readonly GroupKind[] {
  if (kind.key !== 'templates.gatekeeper.sh/ConstraintTemplate') return []
  const { resources } = sources.servedApis
  return resources.filter(
    info => info.group === 'constraints.gatekeeper.sh' && info.kind.toLowerCase() === name,
  )
}

function addConsumers(builder: MapBuilder, model: ClusterModel, focused: GraphResource): void {
  const { graph } = model
  const selectorKinds = focused.podLabels === null ? [] : podSelectorKinds.map(internKind)
  const consumerKinds = [...(kindInfo(focused.kind).usedBy ?? []), ...getConstraintKinds(model, focused)]
  for (const kind of new Set([...consumerKinds.map(internKind), ...selectorKinds])) {
    // Any namespace can grant a role to a ServiceAccount or attach a route to a Gateway.
    const isClusterWide =
      focused.kind.kind === 'Gateway' ||
      (kind.kind === 'RoleBinding' && focused.kind.key === '/ServiceAccount')
    const ignoresNamespace = isClusterWide || model.findKind(kind.group, kind.kind)?.namespaced === false
    model.require(kind, ignoresNamespace ? '' : focused.namespace)
  }
  addReferrers(builder, model, focused)
  const selectedBy = selectorKinds
    .flatMap(kind => [...graph.ofKind(kind)])
    .filter(
      ({ namespace, links }) =>
        namespace === focused.namespace &&
        links.some(({ selector }) => selector !== null && matchesLabels(selector, focused.podLabels ?? {})),
    )
  builder.addReferrers(selectedBy, focused.id, 'selects')
  for (const service of selectedBy.filter(({ kind }) => kind.key === '/Service')) {
    for (const kind of routeKinds) model.require(internKind(kind), service.namespace)
    addReferrers(builder, model, service)
  }
}

function addReferrers(builder: MapBuilder, { graph }: ClusterModel, target: GraphResource): void {
  const referrers = graph.referrersOf(target)
  // Replicas are represented by their workload, and old ReplicaSets are omitted.
  const isReplica = (resource: GraphResource): boolean => {
    const owner = graph.ownerOf(resource)
    return (
      (owner !== undefined && referrers.has(owner)) ||
      (resource.kind.kind === 'ReplicaSet' && resource.health.state === null)
    )
  }
  const relationOf = ({ links }: GraphResource): Relation =>
    links.find(({ id }) => id === target.id)?.relation ?? 'reads'
  const consumers = [...referrers].filter(resource => !isReplica(resource))
  for (const [relation, resources] of Map.groupBy(consumers, relationOf))
    builder.addReferrers(resources, builder.nodeIdOf(target), relation)
  // Also draw each binding's role, subjects or parameters.
  for (const consumer of consumers.slice(0, maxNodes))
    if (consumer.kind.kind.endsWith('Binding')) builder.addLinks(consumer)
}
