/** The map of a namespace or cluster: a card for each group, and a drawing of the expanded ones. */
import type { Coverage, MapGroup, MapOptions, ResourceMap } from '../../shared/ipc/index.ts'
import type { Failure, HealthState } from '../../shared/kinds/index.ts'
import type { Slicer } from '../watch/index.ts'
import { severityOf, worse } from './causes.ts'
import { Diagnosis } from './diagnosis.ts'
import { Drawing } from './drawing.ts'
import { claimKind, type Fact, isProblem, isUnhealthy, secretKind } from './facts.ts'
import type { ResourceGraph } from './graph.ts'
import { byApplication, byNamespace, type Group, Grouping } from './groups.ts'
import type { ClusterReader } from './reader.ts'
import { isOnMap, mapKinds, requireScope } from './scope.ts'

export type MapContent = Omit<ResourceMap, keyof Coverage> & Partial<Coverage>

/** A group with the groups that were merged into it. */
interface Card {
  readonly group: Group
  readonly parts: readonly Group[]
  readonly release: Failure | undefined
  /** The worst problem, if any. */
  readonly problem: HealthState | null
}

export const maxNodes = 300
const maxGroups = 200
const maxAutoExpanded = 3

export function cycleNotice({ kind, name }: Fact): string {
  return `The owner references of ${kind.kind} ${name} form a cycle, so the garbage collector cannot delete these objects. Remove one of the references.`
}

export class ScopeMap {
  readonly #namespace: string
  #groupings: Readonly<Record<MapOptions['groupBy'], Grouping>> | undefined
  /** The order and the expanded groups are chosen once for each query, so that updates move nothing. */
  #layout = { query: '', ranks: new Map<string, number>(), expanded: new Set<string>() }

  constructor(namespace: string) {
    this.#namespace = namespace
  }

  async compute(
    reader: ClusterReader,
    now: number,
    slicer: Slicer,
    options: MapOptions,
  ): Promise<MapContent> {
    this.#groupings ??= this.#follow(reader.graph)
    const grouping = this.#groupings[options.groupBy]
    requireScope(reader, mapKinds, this.#namespace)
    const diagnosis = new Diagnosis(reader, now)
    const prominent = new Set<Fact>()
    const problems = await findProblems(grouping, diagnosis, prominent, slicer)
    const cards: Card[] = []
    for (const [group, parts] of grouping.sorted) {
      if (options.find !== '' && slicer.isSpent()) await slicer.pause()
      const isRelease = group.application?.source === 'Helm release'
      const release = isRelease
        ? diagnosis.roots.failureOf(`/HelmRelease|${group.namespace}/${group.title}`)
        : undefined
      // Helm keeps the status of a release in Secrets.
      const isUnknown = isRelease && reader.loader.require(secretKind, group.namespace) === 'unreadable'
      let problem: HealthState | null = release?.state ?? (isUnknown ? 'unknown' : null)
      for (const part of parts) problem = worse(problem, problems.get(part) ?? null)
      const card = { group, parts, release, problem }
      if (isSelected(card, options, reader.graph, prominent)) cards.push(card)
    }
    const shown = this.#arrange(cards, options, reader.isComplete)
    const groups: MapGroup[] = []
    const notices: string[] = []
    let room = maxNodes
    for (const card of shown) {
      if (slicer.isSpent()) await slicer.pause()
      const { id } = card.group
      const isExpanded =
        options.group !== '' ||
        options.expanded.includes(id) ||
        (this.#layout.expanded.has(id) && !options.collapsed.includes(id))
      const isInside = (fact: Fact): boolean =>
        !isOnMap(fact, this.#namespace) ||
        fact.links.length === 0 ||
        fact.kind === claimKind ||
        card.parts.some(({ members }) => members.has(fact.id))
      const drawing = isExpanded
        ? new Drawing({
            id,
            diagnosis,
            options,
            maxNodes: Math.max(room, 30),
            subject: null,
            isInside,
            prominent,
          })
        : null
      if (card.release !== undefined) drawing?.addRelease(card.release)
      if (drawing !== null) notices.push(...drawMembers(drawing, card, reader.graph))
      groups.push(groupOf(card, drawing, options))
      room -= groups.at(-1)?.nodes.length ?? 0
    }
    return { groups, omittedGroups: cards.length - shown.length, objects: grouping.size, notices }
  }

  #follow(graph: ResourceGraph): Readonly<Record<MapOptions['groupBy'], Grouping>> {
    const isMember = (fact: Fact): boolean => isOnMap(fact, this.#namespace)
    const application = new Grouping(graph, byApplication, isMember)
    const namespace = new Grouping(graph, byNamespace, isMember)
    graph.onChange = id => {
      application.update(id)
      namespace.update(id)
    }
    return { application, namespace }
  }

  /** Picks the cards to show and their order. */
  #arrange(
    cards: readonly Card[],
    { groupBy, find, problemsOnly }: MapOptions,
    isComplete: boolean,
  ): readonly Card[] {
    const text = find.trim().toLowerCase()
    const score = ({ group, problem }: Card): number =>
      (group.title.toLowerCase() === text ? 10 : 0) + severityOf(problem)
    const ranked = cards.map(card => ({ card, score: text === '' ? severityOf(card.problem) : score(card) }))
    const shown = ranked
      .sort((a, b) => b.score - a.score)
      .slice(0, maxGroups)
      .map(({ card }) => card)
    const query = JSON.stringify([groupBy, text, problemsOnly])
    if (this.#layout.query !== query) {
      const wanted = shown.filter(
        ({ problem }) =>
          shown.length === 1 || text !== '' || (problem === 'degraded' && groupBy === 'application'),
      )
      const expanded = new Set(
        isComplete ? wanted.slice(0, maxAutoExpanded).map(({ group }) => group.id) : [],
      )
      this.#layout = { query: isComplete ? query : '', ranks: new Map(), expanded }
    }
    const { ranks } = this.#layout
    for (const { group } of shown) if (!ranks.has(group.id)) ranks.set(group.id, ranks.size)
    return shown.sort((a, b) => (ranks.get(a.group.id) ?? 0) - (ranks.get(b.group.id) ?? 0))
  }
}

/** The worst problem of each group. Also adds the objects above a problem to `prominent`. */
async function findProblems(
  grouping: Grouping,
  diagnosis: Diagnosis,
  prominent: Set<Fact>,
  slicer: Slicer,
): Promise<ReadonlyMap<Group, HealthState | null>> {
  const { graph } = diagnosis.reader
  const problems = new Map<Group, HealthState | null>()
  for (const fact of new Set([...graph.suspects, ...diagnosis.roots.failingFacts])) {
    if (slicer.isSpent()) await slicer.pause()
    const group = grouping.groupOf(fact)
    if (group === undefined || diagnosis.isSuperseded(fact)) continue
    const state = worse(isUnhealthy(fact) ? fact.health.state : null, diagnosis.causeOf(fact)?.state ?? null)
    if (state === null) continue
    problems.set(group, worse(problems.get(group) ?? null, state))
    markWithOwners(fact, graph, prominent)
  }
  return problems
}

function markWithOwners(fact: Fact, graph: ResourceGraph, marked: Set<Fact>): void {
  for (let each: Fact | undefined = fact; each !== undefined && !marked.has(each); each = graph.ownerOf(each))
    marked.add(each)
}

/** Applies the filters. Also adds the objects that match the search to `prominent`. */
function isSelected(
  { group, parts, problem }: Card,
  options: MapOptions,
  graph: ResourceGraph,
  prominent: Set<Fact>,
): boolean {
  if (options.group !== '' && !parts.some(({ id }) => id === options.group)) return false
  if (options.group === '' && options.problemsOnly && !isProblem(problem)) return false
  const text = options.find.trim().toLowerCase()
  if (text === '' || group.title.toLowerCase().includes(text)) return true
  let isMatch = options.group !== ''
  for (const { members } of parts)
    for (const fact of members.values()) {
      if (!fact.name.toLowerCase().includes(text)) continue
      markWithOwners(fact, graph, prominent)
      isMatch = true
    }
  return isMatch
}

/** Draws a group from the top down. Returns a notice if its owner references form a cycle. */
function drawMembers(drawing: Drawing, { parts }: Card, graph: ResourceGraph): readonly string[] {
  const [roots, referenced, owned]: [Fact[], Fact[], Fact[]] = [[], [], []]
  for (const { members } of parts)
    for (const fact of members.values()) {
      const ownerId = fact.owners[0]?.id ?? ''
      if (parts.some(part => part.members.has(ownerId)) && graph.ownerOf(fact) !== undefined) owned.push(fact)
      else if (fact.podLabels === null && fact.kind.key !== '/Service' && graph.referrersOf(fact).size > 0)
        referenced.push(fact)
      else roots.push(fact)
    }
  // Referenced objects come second, so that they are stacked below the workload that uses them.
  drawing.addRoots(roots)
  drawing.addRoots(referenced)
  const cyclic = owned.filter(fact => drawing.nodeOf(fact) === undefined && graph.rootOf(fact) === null)
  drawing.addRoots(cyclic)
  return cyclic.slice(0, 1).map(cycleNotice)
}

function groupOf(
  { group, parts, problem }: Card,
  drawing: Drawing | null,
  { problemsOnly }: MapOptions,
): MapGroup {
  const { id, title, application, namespace } = group
  return {
    ...{ id, title, application, namespace },
    count: parts.reduce((sum, { members }) => sum + members.size, 0),
    state: problem ?? quietState(parts),
    isExpanded: drawing !== null,
    ...(drawing?.canvas.finish(problemsOnly) ?? { nodes: [], edges: [] }),
    omitted: drawing?.canvas.omitted ?? 0,
  }
}

/** The state of a group without problems. Null if none of its objects has a health. */
function quietState(parts: readonly Group[]): HealthState | null {
  let state: HealthState | null = null
  for (const { members } of parts)
    for (const { health } of members.values()) {
      if (health.state === 'suspended') return health.state
      if (health.state === 'healthy') state = health.state
    }
  return state
}
