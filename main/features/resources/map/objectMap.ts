import { appError } from '#shared/errors/index.ts'
import type { MapOptions, MapScope } from '#shared/ipc/index.ts'
import { type KindName, kindInfo, podSelectorKinds, type Relation, routeKinds } from '#shared/kinds/index.ts'
import { matchesLabels } from '#shared/kube/index.ts'
import { worstOf } from './causes.ts'
import { Diagnosis } from './diagnosis.ts'
import { Drawing } from './drawing.ts'
import { extensionGroupPattern } from './graph.ts'
import { type GraphResource, internKind, linkByName } from './graphResource.ts'
import { combineCoverage, type GraphQuery } from './liveGraph.ts'
import type { ClusterReader } from './reader.ts'
import { formatCycleNotice, type MapContent, maxNodes } from './scopeMap.ts'

const groupId = 'object'
const maxFlatNodes = 20_000

export function createObjectMapQuery(
  { ref, isFlat = false, commonKindsOnly = false }: Extract<MapScope, { type: 'object' }>,
  getOptions: () => MapOptions,
): GraphQuery<MapContent> {
  return async (reader, now) => {
    const { api } = reader
    const info = api.find(ref.resource)
    if (info === null && api.discovery.get().readAt === 0)
      return { groups: [], omittedGroups: 0, objectCount: 0, notices: [], complete: false }
    if (info === null)
      throw appError(
        'gone',
        `The API server does not serve ${ref.resource.resource} in version ${ref.resource.version}.`,
      )
    const options = getOptions()
    const link = linkByName(api, info, ref.namespace, ref.name)
    const {
      summaries: [subject = null],
      availability,
    } = reader.find(link)
    const diagnosis = new Diagnosis(reader, now)
    const drawing = new Drawing({
      id: groupId,
      diagnosis,
      options,
      maxNodes: isFlat ? maxFlatNodes : maxNodes,
      isFlat,
      skipKindScan: commonKindsOnly,
      subject,
      isInGroup: () => true,
      prominent: new Set(),
    })
    if (subject === null) drawing.addPlaceholder(link, availability, null)
    else {
      drawing.addRoots([subject])
      addOwners(drawing, reader, subject)
      addConsumers(drawing, reader, subject)
    }
    const { nodes, edges } = drawing.canvas.finish(options)
    const count = nodes.reduce(
      (sum, node) => sum + (node.type === 'object' || node.type === 'stack' ? node.count : 0),
      drawing.canvas.omittedCount,
    )
    const subjectNode = nodes.find(node => node.isSubject)
    const state = worstOf(subjectNode?.health.state ?? null, subjectNode?.descendantHealth ?? null)
    // The health of webhooks, CRDs and APIServices comes from the admission reports.
    const coverage = combineCoverage(extensionGroupPattern.test(info.group) ? reader.evidence.reports : [])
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
          omitted: drawing.canvas.omittedCount,
        },
      ],
      omittedGroups: 0,
      objectCount: count,
      notices: subject !== null && reader.graph.rootOf(subject) === null ? [formatCycleNotice(subject)] : [],
    }
  }
}

function addOwners(drawing: Drawing, reader: ClusterReader, subject: GraphResource): void {
  const visited = new Set([subject])
  for (const resource of visited)
    for (const link of resource.owners) {
      const { summaries: resources, availability } = reader.find(link)
      if (resources.length === 0)
        drawing.canvas.connect(
          drawing.addPlaceholder(link, availability, resource),
          drawing.nodeOf(resource),
          'owns',
        )
      drawing.addReferrers(resources, drawing.nodeOf(resource), 'owns')
      if (resources[0] !== undefined && visited.size < maxNodes) visited.add(resources[0])
    }
}

/** The constraint kind that a Gatekeeper template defines. */
function getConstraintKinds({ api }: ClusterReader, { kind, name }: GraphResource): readonly KindName[] {
  if (kind.key !== 'templates.gatekeeper.sh/ConstraintTemplate') return []
  const { resources } = api.discovery.get()
  return resources.filter(
    info => info.group === 'constraints.gatekeeper.sh' && info.kind.toLowerCase() === name,
  )
}

function addConsumers(drawing: Drawing, reader: ClusterReader, subject: GraphResource): void {
  const { api, graph, loader } = reader
  const selectorKinds = subject.podLabels === null ? [] : podSelectorKinds.map(internKind)
  const consumerKinds = [...(kindInfo(subject.kind).usedBy ?? []), ...getConstraintKinds(reader, subject)]
  for (const kind of new Set([...consumerKinds.map(internKind), ...selectorKinds])) {
    // Any namespace can grant a role to a ServiceAccount or attach a route to a Gateway.
    const isClusterWide =
      subject.kind.kind === 'Gateway' ||
      (kind.kind === 'RoleBinding' && subject.kind.key === '/ServiceAccount')
    loader.require(
      kind,
      isClusterWide || api.findKind(kind.group, kind.kind)?.namespaced === false ? '' : subject.namespace,
    )
  }
  addReferrers(drawing, reader, subject)
  const selectedBy = selectorKinds
    .flatMap(kind => [...graph.ofKind(kind)])
    .filter(
      ({ namespace, links }) =>
        namespace === subject.namespace &&
        links.some(({ selector }) => selector !== null && matchesLabels(selector, subject.podLabels ?? {})),
    )
  drawing.addReferrers(selectedBy, subject.id, 'selects')
  for (const service of selectedBy.filter(({ kind }) => kind.key === '/Service')) {
    for (const kind of routeKinds) loader.require(internKind(kind), service.namespace)
    addReferrers(drawing, reader, service)
  }
}

function addReferrers(drawing: Drawing, { graph }: ClusterReader, target: GraphResource): void {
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
    drawing.addReferrers(resources, drawing.nodeOf(target), relation)
  // Also draw each binding's role, subjects or parameters.
  for (const consumer of consumers.slice(0, maxNodes))
    if (consumer.kind.kind.endsWith('Binding')) drawing.addLinks(consumer)
}
