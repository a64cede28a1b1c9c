import { appError } from '#shared/errors/index.ts'
import type { MapOptions, MapScope } from '#shared/ipc/index.ts'
import { type KindName, kindInfo, podSelectorKinds, type Relation, routeKinds } from '#shared/kinds/index.ts'
import { matchesLabels } from '#shared/kube/index.ts'
import { worse } from './causes.ts'
import { Diagnosis } from './diagnosis.ts'
import { Drawing } from './drawing.ts'
import { type Fact, kindFor, linkByName } from './facts.ts'
import { apiExtensions } from './graph.ts'
import { type Compute, combineCoverage } from './liveGraph.ts'
import type { ClusterReader } from './reader.ts'
import { formatCycleNotice, type MapContent, maxNodes } from './scopeMap.ts'

const groupId = 'object'
const maxFlatNodes = 20_000

export function objectMap(
  { ref, isFlat = false, isBrief = false }: Extract<MapScope, { type: 'object' }>,
  currentOptions: () => MapOptions,
): Compute<MapContent> {
  return async (reader, now) => {
    const { api } = reader
    const info = api.find(ref.resource)
    if (info === null && api.discovery.get().readAt === 0)
      return { groups: [], omittedGroups: 0, objects: 0, notices: [], complete: false }
    if (info === null)
      throw appError(
        'gone',
        `The API server does not serve ${ref.resource.resource} in version ${ref.resource.version}.`,
      )
    const options = currentOptions()
    const link = linkByName(api, info, ref.namespace, ref.name)
    const {
      facts: [subject = null],
      availability,
    } = reader.find(link)
    const diagnosis = new Diagnosis(reader, now)
    const drawing = new Drawing({
      id: groupId,
      diagnosis,
      options,
      maxNodes: isFlat ? maxFlatNodes : maxNodes,
      isFlat,
      isBrief,
      subject,
      isInside: () => true,
      prominent: new Set(),
    })
    if (subject === null) drawing.addAbsent(link, availability, null)
    else {
      drawing.addRoots([subject])
      addOwners(drawing, reader, subject)
      addUsers(drawing, reader, subject)
    }
    const { nodes, edges } = drawing.canvas.finish(options)
    const { omitted } = drawing.canvas
    const count = nodes.reduce(
      (sum, node) => sum + (node.type === 'object' || node.type === 'stack' ? node.count : 0),
      omitted,
    )
    const subjectNode = nodes.find(node => node.isSubject)
    const state = worse(subjectNode?.health.state ?? null, subjectNode?.descendantHealth ?? null)
    // The health of webhooks, CRDs and APIServices comes from the admission reports.
    const coverage = combineCoverage(apiExtensions.test(info.group) ? reader.evidence.reports : [])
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
          omitted,
        },
      ],
      omittedGroups: 0,
      objects: count,
      notices: subject !== null && reader.graph.rootOf(subject) === null ? [formatCycleNotice(subject)] : [],
    }
  }
}

function addOwners(drawing: Drawing, reader: ClusterReader, subject: Fact): void {
  const visited = new Set([subject])
  for (const fact of visited)
    for (const link of fact.owners) {
      const { facts, availability } = reader.find(link)
      if (facts.length === 0)
        drawing.canvas.connect(drawing.addAbsent(link, availability, fact), drawing.nodeOf(fact), 'owns')
      drawing.addReferrers(facts, drawing.nodeOf(fact), 'owns')
      if (facts[0] !== undefined && visited.size < maxNodes) visited.add(facts[0])
    }
}

/** The constraint kind that a Gatekeeper template defines. */
function constraintKinds({ api }: ClusterReader, { kind, name }: Fact): readonly KindName[] {
  if (kind.key !== 'templates.gatekeeper.sh/ConstraintTemplate') return []
  const { resources } = api.discovery.get()
  return resources.filter(
    info => info.group === 'constraints.gatekeeper.sh' && info.kind.toLowerCase() === name,
  )
}

function addUsers(drawing: Drawing, reader: ClusterReader, subject: Fact): void {
  const { api, graph, loader } = reader
  const selectors = subject.podLabels === null ? [] : podSelectorKinds.map(kindFor)
  const users = [...(kindInfo(subject.kind).usedBy ?? []), ...constraintKinds(reader, subject)]
  for (const kind of new Set([...users.map(kindFor), ...selectors])) {
    // Any namespace can grant a role to a ServiceAccount or attach a route to a Gateway.
    const isAnywhere =
      subject.kind.kind === 'Gateway' ||
      (kind.kind === 'RoleBinding' && subject.kind.key === '/ServiceAccount')
    loader.require(
      kind,
      isAnywhere || api.findKind(kind.group, kind.kind)?.namespaced === false ? '' : subject.namespace,
    )
  }
  addReferrers(drawing, reader, subject)
  const selecting = selectors
    .flatMap(kind => [...graph.ofKind(kind)])
    .filter(
      ({ namespace, links }) =>
        namespace === subject.namespace &&
        links.some(({ selector }) => selector !== null && matchesLabels(selector, subject.podLabels ?? {})),
    )
  drawing.addReferrers(selecting, subject.id, 'selects')
  for (const service of selecting.filter(({ kind }) => kind.key === '/Service')) {
    for (const kind of routeKinds) loader.require(kindFor(kind), service.namespace)
    addReferrers(drawing, reader, service)
  }
}

function addReferrers(drawing: Drawing, { graph }: ClusterReader, target: Fact): void {
  const referrers = graph.referrersOf(target)
  // Replicas are represented by their workload, and old ReplicaSets are omitted.
  const isReplica = (fact: Fact): boolean => {
    const owner = graph.ownerOf(fact)
    return (
      (owner !== undefined && referrers.has(owner)) ||
      (fact.kind.kind === 'ReplicaSet' && fact.health.state === null)
    )
  }
  const relationOf = ({ links }: Fact): Relation =>
    links.find(({ id }) => id === target.id)?.relation ?? 'reads'
  const users = [...referrers].filter(fact => !isReplica(fact))
  for (const [relation, facts] of Map.groupBy(users, relationOf))
    drawing.addReferrers(facts, drawing.nodeOf(target), relation)
  // Also draw each binding's role, subjects or parameters.
  for (const user of users.slice(0, maxNodes)) if (user.kind.kind.endsWith('Binding')) drawing.addLinks(user)
}
