/** The map of a namespace or cluster: a summary of each group, and a diagram of each expanded group. */

import {
  type Diagnosis,
  type DiagnosisQuery,
  idOfObject,
  severityOf,
  worstOf,
} from '#main/cluster/diagnosis/index.ts'
import {
  type GraphResource,
  type IndexedGraph,
  isProblem,
  isUnhealthy,
  type LiveModel,
  pvcKind,
  type ResourceGraph,
  type Scope,
  secretKind,
} from '#main/cluster/model/index.ts'
import { backgroundSlicer } from '#main/cluster/watch/index.ts'
import type { LoadStatus, MapGroup, MapOptions, ResourceMap } from '#shared/ipc/index.ts'
import type { Failure, HealthState } from '#shared/kinds/index.ts'
import { findReleases, isApplication, summarizeApplication } from './applicationSummary.ts'
import type { Group } from './groupNames.ts'
import { Grouping, getApplicationGroup, getNamespaceGroup } from './groups.ts'
import { MapBuilder } from './mapBuilder.ts'
import { isOnMap, mapKinds } from './scope.ts'

export type MapContent = Omit<ResourceMap, keyof LoadStatus> & Partial<LoadStatus>

/** A group with the groups that were merged into it. */
interface GroupEntry {
  readonly group: Group
  readonly subgroups: readonly Group[]
  readonly releaseFailure: Failure | undefined
  /** The worst problem, if any. */
  readonly problem: HealthState | null
}

export const maxNodes = 300
/** Multiplies the node limit while drawing, because most nodes are later collapsed into their workload. */
const nodeBudgetFactor = 4
const minNodesPerGroup = 30
const maxGroups = 200
const maxAutoExpanded = 3
/** Namespaces with at most this many groups start fully expanded. */
const expandAllThreshold = 4

export function formatCycleNotice({ kind, name }: GraphResource): string {
  return `The owner references of ${kind.kind} ${name} form a cycle, so the garbage collector cannot delete these objects. Remove one of the references.`
}

export class ScopeMap implements DiagnosisQuery<MapContent> {
  readonly #namespace: string
  readonly #liveModel: Pick<LiveModel, 'isComplete'>
  readonly #getOptions: () => MapOptions
  readonly #groupings: Readonly<Record<MapOptions['groupBy'], Grouping>>
  /** Order and expansion are fixed per query, so that updates do not shift the layout. */
  #layout = { query: '', ranks: new Map<string, number>(), expanded: new Set<string>() }

  constructor(
    liveModel: Pick<LiveModel, 'graph' | 'isComplete'>,
    namespace: string,
    getOptions: () => MapOptions,
  ) {
    this.#liveModel = liveModel
    this.#namespace = namespace
    this.#getOptions = getOptions
    this.#groupings = this.#createGroupings(liveModel.graph)
  }

  getScope(): Scope {
    return { kinds: mapKinds, namespace: this.#namespace }
  }

  async compute(diagnosis: Diagnosis): Promise<MapContent> {
    const { model } = diagnosis
    const mapOptions = this.#getOptions()
    const grouping = this.#groupings[mapOptions.groupBy]
    const keepVisible = new Set<GraphResource>()
    const problems = await findProblems(grouping, diagnosis, keepVisible)
    if (mapOptions.summarize) addOutages(problems, grouping, diagnosis)
    const entries: GroupEntry[] = []
    for (const [group, subgroups] of selectGroups(grouping, mapOptions.group)) {
      if (mapOptions.find !== '' && backgroundSlicer.shouldYield()) await backgroundSlicer.pause()
      if (mapOptions.summarize && !isApplication(subgroups, mapOptions.summarize.namespaces)) continue
      const isRelease = group.application?.source === 'Helm release'
      const releaseFailure = isRelease
        ? diagnosis.rootCauses.failureOf(`/HelmRelease|${group.namespace}/${group.application?.name}`)
        : undefined
      // Helm keeps the status of a release in Secrets.
      const isUnknown = isRelease && model.require(secretKind, group.namespace) === 'unreadable'
      let problem: HealthState | null = releaseFailure?.state ?? (isUnknown ? 'unknown' : null)
      for (const subgroup of subgroups) problem = worstOf(problem, problems.get(subgroup) ?? null)
      const entry = { group, subgroups, releaseFailure, problem }
      if (matchesFilters(entry, mapOptions, model.graph, keepVisible)) entries.push(entry)
    }
    const visible = this.#arrange(entries, mapOptions, this.#liveModel.isComplete)
    const counts = { omittedGroups: entries.length - visible.length, objectCount: grouping.memberCount }
    if (mapOptions.summarize)
      return { groups: await summarize(visible, diagnosis, mapOptions), ...counts, notices: [] }
    const groups: MapGroup[] = []
    const notices: string[] = []
    let remainingNodes = maxNodes
    for (const entry of visible) {
      if (backgroundSlicer.shouldYield()) await backgroundSlicer.pause()
      const { id } = entry.group
      const isExpanded =
        mapOptions.group !== '' ||
        mapOptions.expanded.includes(id) ||
        (this.#layout.expanded.has(id) && !mapOptions.collapsed.includes(id))
      const subgroups = new Set<Group | undefined>(isExpanded ? entry.subgroups : [])
      const isMember = (resource: GraphResource): boolean => subgroups.has(grouping.groupOf(resource))
      const isInGroup = (resource: GraphResource): boolean =>
        !isOnMap(resource, this.#namespace) ||
        resource.links.length === 0 ||
        resource.kind === pvcKind ||
        isMember(resource)
      const diagram = isExpanded
        ? new MapBuilder({
            id,
            diagnosis,
            mapOptions,
            maxNodes: Math.max(remainingNodes, minNodesPerGroup) * nodeBudgetFactor,
            focused: null,
            isInGroup,
            keepVisible,
          })
        : null
      if (entry.releaseFailure !== undefined) diagram?.addRelease(entry.releaseFailure)
      if (diagram !== null) notices.push(...drawMembers(diagram, entry, model.graph, isMember))
      groups.push(toMapGroup(entry, diagram, mapOptions, Math.max(remainingNodes, minNodesPerGroup)))
      remainingNodes -= groups.at(-1)?.nodes.length ?? 0
    }
    return { groups, ...counts, notices }
  }

  #createGroupings(graph: IndexedGraph): Readonly<Record<MapOptions['groupBy'], Grouping>> {
    const isMember = (resource: GraphResource): boolean => isOnMap(resource, this.#namespace)
    const application = new Grouping(graph, getApplicationGroup, isMember)
    const namespace = new Grouping(graph, getNamespaceGroup, isMember)
    graph.onChange(id => {
      application.update(id)
      namespace.update(id)
    })
    return { application, namespace }
  }

  /** Picks the groups to show and their order. */
  #arrange(
    entries: readonly GroupEntry[],
    { groupBy, find, problemsOnly }: MapOptions,
    isComplete: boolean,
  ): readonly GroupEntry[] {
    const searchText = find.trim().toLowerCase()
    const score = ({ group, problem }: GroupEntry): number =>
      (searchText !== '' && group.title.toLowerCase() === searchText ? 10 : 0) + severityOf(problem)
    const visible = entries
      .map(entry => ({ entry, score: score(entry) }))
      .sort((a, b) => b.score - a.score)
      .slice(0, maxGroups)
      .map(({ entry }) => entry)
    const query = JSON.stringify([groupBy, searchText, problemsOnly])
    if (this.#layout.query !== query) {
      const expandsAll = visible.length <= (this.#namespace === '' ? 1 : expandAllThreshold)
      const shouldExpand = ({ problem }: GroupEntry): boolean =>
        searchText !== '' || (problem === 'degraded' && groupBy === 'application')
      const autoExpanded = expandsAll ? visible : visible.filter(shouldExpand).slice(0, maxAutoExpanded)
      const expanded = new Set(isComplete ? autoExpanded.map(({ group }) => group.id) : [])
      this.#layout = { query: isComplete ? query : '', ranks: new Map(), expanded }
    }
    const { ranks } = this.#layout
    for (const { group } of visible) if (!ranks.has(group.id)) ranks.set(group.id, ranks.size)
    return visible.sort((a, b) => (ranks.get(a.group.id) ?? 0) - (ranks.get(b.group.id) ?? 0))
  }
}

async function summarize(
  entries: readonly GroupEntry[],
  diagnosis: Diagnosis,
  options: MapOptions,
): Promise<readonly MapGroup[]> {
  const releases = findReleases(diagnosis.model.graph)
  const groups: MapGroup[] = []
  for (const entry of entries) {
    if (backgroundSlicer.shouldYield()) await backgroundSlicer.pause()
    const group = toMapGroup(entry, null, options, 0)
    const summary = summarizeApplication(entry.subgroups, diagnosis, releases.get(group.id), group.state)
    groups.push({ ...group, summary })
  }
  return groups
}

/** The map of one small application starts as a full tree. */
function expandWorkloads(options: MapOptions, workloads: ReadonlySet<string>): MapOptions {
  if (options.group === '' || workloads.size > expandAllThreshold) return options
  return {
    ...options,
    expanded: [...options.expanded, ...workloads].filter(id => !options.collapsed.includes(id)),
  }
}

/** Returns all groups if `id` is empty, otherwise only the group or subgroup with this ID. */
function selectGroups({ sorted }: Grouping, id: string): Iterable<readonly [Group, readonly Group[]]> {
  if (id === '') return sorted
  for (const [group, subgroups] of sorted) if (group.id === id) return [[group, subgroups]]
  for (const [group, subgroups] of sorted) {
    const subgroup = subgroups.find(candidate => candidate.id === id)
    if (subgroup !== undefined)
      return [group.application === null ? [subgroup, [subgroup]] : [group, subgroups]]
  }
  return []
}

/** Finds the worst problem in each group. Adds unhealthy objects and their owners to `keepVisible`. */
async function findProblems(
  grouping: Grouping,
  diagnosis: Diagnosis,
  keepVisible: Set<GraphResource>,
): Promise<Map<Group, HealthState | null>> {
  const { graph } = diagnosis.model
  const problems = new Map<Group, HealthState | null>()
  for (const resource of new Set([...diagnosis.candidates, ...diagnosis.rootCauses.failingResources])) {
    if (backgroundSlicer.shouldYield()) await backgroundSlicer.pause()
    const group = grouping.groupOf(resource)
    if (group === undefined || diagnosis.isSuperseded(resource)) continue
    const state = worstOf(
      isUnhealthy(resource) ? resource.health.state : null,
      diagnosis.causeOf(resource)?.state ?? null,
    )
    if (state === null) continue
    problems.set(group, worstOf(problems.get(group) ?? null, state))
    markWithOwners(resource, graph, keepVisible)
  }
  return problems
}

/** An application whose webhook fails is not healthy, even if all its objects are. */
function addOutages(
  problems: Map<Group, HealthState | null>,
  grouping: Grouping,
  diagnosis: Diagnosis,
): void {
  for (const { chain, cause } of diagnosis.rootCauses.outages.values())
    for (const object of chain) {
      const resource = diagnosis.model.graph.get(idOfObject(object))
      const group = resource && grouping.groupOf(resource)
      if (group) problems.set(group, worstOf(problems.get(group) ?? null, cause.state))
    }
}

function markWithOwners(resource: GraphResource, graph: ResourceGraph, marked: Set<GraphResource>): void {
  for (let next: GraphResource | undefined = resource; next && !marked.has(next); next = graph.ownerOf(next))
    marked.add(next)
}

/** Applies the filters. Also adds the objects that match the search to `keepVisible`. */
function matchesFilters(
  { group, subgroups, problem }: GroupEntry,
  options: MapOptions,
  graph: ResourceGraph,
  keepVisible: Set<GraphResource>,
): boolean {
  if (options.group === '' && options.problemsOnly && !isProblem(problem)) return false
  const searchText = options.find.trim().toLowerCase()
  if (searchText === '' || group.title.toLowerCase().includes(searchText)) return true
  let isMatch = options.group !== ''
  for (const { members } of subgroups)
    for (const resource of members.values()) {
      if (!resource.name.toLowerCase().includes(searchText)) continue
      markWithOwners(resource, graph, keepVisible)
      isMatch = true
    }
  return isMatch
}

/** Draws a group from the top down. Returns a notice if its owner references form a cycle. */
function drawMembers(
  diagram: MapBuilder,
  { subgroups }: GroupEntry,
  graph: ResourceGraph,
  isMember: (resource: GraphResource) => boolean,
): readonly string[] {
  const [roots, referenced, owned]: [GraphResource[], GraphResource[], GraphResource[]] = [[], [], []]
  for (const { members } of subgroups)
    for (const resource of members.values()) {
      const owner = graph.ownerOf(resource)
      if (owner !== undefined && isMember(owner)) owned.push(resource)
      else if (
        resource.podLabels === null &&
        resource.kind.key !== '/Service' &&
        graph.referrersOf(resource).size > 0
      )
        referenced.push(resource)
      else roots.push(resource)
    }
  // Referenced objects come second, so that they are stacked below the workload that uses them.
  diagram.addRoots(roots)
  diagram.addRoots(referenced)
  const cyclic = owned.filter(
    resource => diagram.nodeIdOf(resource) === undefined && graph.rootOf(resource) === null,
  )
  diagram.addRoots(cyclic)
  return cyclic.slice(0, 1).map(formatCycleNotice)
}

function toMapGroup(
  { group, subgroups, problem }: GroupEntry,
  diagram: MapBuilder | null,
  options: MapOptions,
  maxVisible: number,
): MapGroup {
  const { id, title, application, namespace } = group
  return {
    ...{ id, title, application, namespace },
    count: subgroups.reduce((sum, { members }) => sum + members.size, 0),
    state: problem ?? getBaseState(subgroups),
    isExpanded: diagram !== null,
    ...(diagram?.canvas.finish(expandWorkloads(options, diagram.canvas.workloads), maxVisible) ?? {
      nodes: [],
      edges: [],
    }),
    omitted: diagram?.canvas.omittedCount ?? 0,
  }
}

/** Returns the state of a group without problems, or null if none of its objects reports health. */
function getBaseState(subgroups: readonly Group[]): HealthState | null {
  let state: HealthState | null = null
  for (const { members } of subgroups)
    for (const { health } of members.values()) {
      if (health.state === 'suspended') return health.state
      if (health.state === 'healthy') state = health.state
    }
  return state
}
