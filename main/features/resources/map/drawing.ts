/**
 * Options for drawing objects with everything that they own or reference. Similar siblings, such as replicas,
 * are combined into one node, called a stack.
 */
import type { MapNode, MapOptions } from '#shared/ipc/index.ts'
import type { Cause, Effect, Failure, Health, LinkedObject, Relation } from '#shared/kinds/index.ts'
import { printLabelSelector } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { Canvas } from './canvas.ts'
import { blockerId } from './cards.ts'
import { explainMissing, idOfObject, toUnlinkedObject } from './causes.ts'
import type { Diagnosis } from './diagnosis.ts'
import { claimKind, type Fact, isUnhealthy, type Link, linkedObject, podKind, sliceKind } from './facts.ts'
import type { Availability } from './loader.ts'
import { workloadOf } from './podCauses.ts'
import { getStackFields, groupIntoStacks, shouldUseCards, sortForDisplay } from './stacks.ts'

export interface DrawingOptions {
  readonly id: string
  readonly diagnosis: Diagnosis
  readonly options: MapOptions
  readonly maxNodes: number
  /** Draws every object individually, without stacks. */
  readonly isFlat?: boolean
  readonly isBrief?: boolean
  /** The focused object of a single-object map, or null. Its related objects load on demand. */
  readonly subject: Fact | null
  /** Whether to draw an object's descendants. False for objects in other groups. */
  readonly isInside: (fact: Fact) => boolean
  /** Objects with a problem or a search match below them. They are not stacked with healthy ones. */
  readonly prominent: ReadonlySet<Fact>
}

interface Visit {
  readonly id: string
  readonly facts: readonly Fact[]
  /** IDs of the objects that an ancestor already references. */
  readonly inherited: ReadonlySet<string>
}

/** Larger stacks of healthy objects are drawn without their descendants. */
const maxFollowedStack = 50
const maxExpandedStack = 100
const noIds: ReadonlySet<string> = new Set()

const effectLabels: Readonly<Record<Effect, string>> = {
  blocked: 'Blocks requests',
  bypassed: 'Bypassed',
  failing: 'Failed',
  stuck: 'Warning',
}

function healthOfFailure({ state, effect }: Failure): Health {
  return { state, reason: effectLabels[effect], ready: '' }
}

export class Drawing {
  readonly canvas: Canvas
  readonly #setup: DrawingOptions
  readonly #searchText: string
  readonly #expanded: ReadonlySet<string>
  /** Maps each drawn object to its node ID. */
  readonly #nodeIds = new Map<Fact, string>()
  readonly #queue: Visit[] = []

  constructor(setup: DrawingOptions) {
    this.#setup = setup
    this.#searchText = setup.options.find.trim().toLowerCase()
    this.#expanded = new Set(setup.options.expanded)
    this.canvas = new Canvas(setup.maxNodes)
  }

  nodeOf(fact: Fact): string | undefined {
    return this.#nodeIds.get(fact)
  }

  /** Draws objects without a parent, and everything below them. */
  addRoots(facts: readonly Fact[]): void {
    this.#addObjects(undefined, facts, 'owns', noIds)
    for (let visit = this.#queue.shift(); visit !== undefined; visit = this.#queue.shift()) this.#visit(visit)
  }

  /** Draws the objects that reference a node, without their other descendants. */
  addReferrers(facts: readonly Fact[], target: string | undefined, relation: Relation): void {
    this.#addObjects(target, facts, relation, null, 'to parent')
  }

  /** Draws the targets of a drawn object's links. */
  addLinks(fact: Fact): void {
    this.#drawLinks({ id: this.#nodeIds.get(fact) ?? '', facts: [fact], inherited: noIds })
    this.addRoots([])
  }

  /** Draws a failed Helm release, which has no Kubernetes object of its own. */
  addRelease(failure: Failure): void {
    const cause = this.#setup.diagnosis.roots.causeOf(idOfObject(failure.responsible), null)
    this.#addFailing(failure.responsible, healthOfFailure(failure), cause)
  }

  /** Draws an object that is referenced but not in the graph. Returns its node ID. */
  addAbsent(link: Link, availability: Availability, from: Fact | null): string {
    const isMissing = availability === 'known'
    const isFailure = isMissing && !link.isOptional
    const reason = {
      known: link.selector === null ? 'Not found' : 'No match',
      loading: 'Loading…',
      unreadable: 'Could not be read',
      notServed: 'Kind not served',
    }[availability]
    const title = link.selector === null ? link.name : printLabelSelector(link.selector)
    const id = `${link.id}?${link.isOptional}${link.selector === null ? '' : title}`
    this.canvas.add({
      id,
      type: isMissing ? 'missing' : 'unknown',
      kind: link.kind.kind,
      title,
      detail:
        isMissing && link.isOptional && link.selector === null && link.relation !== 'manages'
          ? 'optional'
          : '',
      object: link.selector === null ? toUnlinkedObject(link) : null,
      health: {
        state: isFailure ? 'degraded' : isMissing || link.isOptional ? null : 'unknown',
        reason,
        ready: '',
      },
      cause:
        isFailure && from !== null && link.relation !== 'owns'
          ? this.#setup.diagnosis.roots.causeOf(link.id, explainMissing(from, link))
          : null,
      isSubject: from === null,
      isMatch: this.#isMatch(title),
    })
    return id
  }

  /** @param inherited null to skip the objects' descendants */
  #addObjects(
    parent: string | undefined,
    facts: readonly Fact[],
    relation: Relation,
    inherited: ReadonlySet<string> | null,
    direction: 'from parent' | 'to parent' = 'from parent',
  ): void {
    const { subject, prominent, diagnosis, isFlat } = this.#setup
    const targets = new Set<string | undefined>()
    const undrawn = facts.filter(fact => {
      const id = this.#nodeIds.get(fact)
      if (id !== undefined) targets.add(id)
      return id === undefined
    })
    const position = parent === undefined ? 'root' : parent === subject?.id ? 'beside subject' : 'below'
    const isProminent = (fact: Fact): boolean => prominent.has(fact)
    for (const { key, members, isLarge } of groupIntoStacks(
      undrawn,
      position,
      diagnosis.reader.graph,
      isProminent,
    )) {
      const id = `${parent ?? this.#setup.id}${direction === 'to parent' ? '<' : '>'}${key}`
      const isStack = isLarge && (subject !== null || !shouldUseCards(members))
      if (isStack && !isFlat && !this.#expanded.has(id))
        targets.add(this.#addNode(id, members, null, inherited))
      else {
        const visible = sortForDisplay(
          members,
          Math.max(0, Math.min(this.canvas.remainingCapacity, isFlat ? members.length : maxExpandedStack)),
        )
        for (const fact of visible)
          targets.add(this.#addNode(fact.id, [fact], isStack ? id : null, inherited))
        this.canvas.omitted += members.length - visible.length
        for (const fact of members) if (!this.#nodeIds.has(fact)) this.#nodeIds.set(fact, '')
      }
    }
    for (const id of targets)
      if (direction === 'to parent') this.canvas.connect(id, parent, relation)
      else this.canvas.connect(parent, id, relation)
  }

  #addNode(
    id: string,
    facts: readonly Fact[],
    stack: string | null,
    inherited: ReadonlySet<string> | null,
  ): string {
    const { diagnosis, subject, isInside, prominent } = this.#setup
    const [first] = facts
    for (const fact of facts) this.#nodeIds.set(fact, id)
    if (first === undefined) return id
    const isDrawn = this.canvas.add({
      id,
      ...(id === first.id ? this.#objectFields(first) : getStackFields(facts)),
      cause: diagnosis.causeOf(first),
      stack,
      isSubject: first === subject,
      isMatch: this.#searchText !== '' && facts.some(({ name }) => this.#isMatch(name)),
    })
    if (isUnhealthy(first) && facts.every(fact => diagnosis.isSuperseded(fact)))
      this.canvas.superseded.add(id)
    const isWorkload =
      first.podLabels !== null && first.kind !== podKind && !diagnosis.reader.graph.ownerOf(first)?.podLabels
    if (isDrawn && subject === null && id === first.id && isWorkload && isInside(first))
      this.canvas.workloads.add(id)
    const isFollowed =
      facts.length <= maxFollowedStack || first.kind === podKind || isUnhealthy(first) || prominent.has(first)
    if (isDrawn && isFollowed && inherited !== null && isInside(first))
      this.#queue.push({ id, facts, inherited })
    return id
  }

  #objectFields(fact: Fact): Pick<MapNode, 'type' | 'kind' | 'title' | 'detail' | 'object' | 'health'> {
    const { kind, name } = fact
    const failure = this.#setup.diagnosis.roots.failureOf(fact.id)
    const health = failure === undefined || isUnhealthy(fact) ? fact.health : healthOfFailure(failure)
    const detail = kind.key === '/Service' ? this.#formatEndpoints(fact) : fact.detail
    return { type: 'object', kind: kind.kind, title: name, detail, object: linkedObject(fact), health }
  }

  #formatEndpoints(service: Fact): string {
    const slices = this.#setup.diagnosis.reader.graph
      .childrenOf(service)
      .filter(({ kind }) => kind === sliceKind)
    return slices.length === 0
      ? ''
      : pluralize(new Set(slices.flatMap(slice => slice.endpoints)).size, 'endpoint')
  }

  #isMatch(name: string): boolean {
    return this.#searchText !== '' && name.toLowerCase().includes(this.#searchText)
  }

  #visit(visit: Visit): void {
    const { diagnosis, subject } = this.#setup
    const { reader } = diagnosis
    const { id, facts } = visit
    const inherited = this.#drawLinks(visit)
    // Skip the children of Pods. A Pod can own only PVCs, which are already drawn as links.
    const owners = facts[0]?.kind === podKind && facts[0] !== subject ? [] : facts
    if (subject !== null)
      for (const fact of owners)
        reader.requireChildren(fact, !this.#setup.isBrief && fact.namespace === subject.namespace)
    const children = owners.flatMap(fact => {
      const all = reader.graph.childrenOf(fact)
      return fact === subject
        ? all
        : all.filter(({ kind }) => kind !== sliceKind && kind.key !== 'apps/ControllerRevision')
    })
    this.#addObjects(id, children, 'owns', inherited)
    for (const fact of owners.slice(0, maxFollowedStack)) this.#addBlocker(id, fact)
  }

  /** Returns the IDs that this node and its owners reference. */
  #drawLinks({ id, facts, inherited }: Visit): ReadonlySet<string> {
    const { reader } = this.#setup.diagnosis
    const seen = new Set(inherited)
    const targetsByRelation = new Map<Relation, Set<Fact>>()
    for (const fact of facts)
      for (const link of fact.object === null ? fact.links : reader.linksOf(fact)) {
        if (!this.#shouldDraw(fact, link) || (link.selector === null && seen.has(link.id))) continue
        seen.add(link.id)
        const { facts: targets, availability } = reader.find(link)
        if (targets.length === 0)
          this.canvas.connect(id, this.addAbsent(link, availability, fact), link.relation)
        const set = targetsByRelation.get(link.relation) ?? new Set()
        targetsByRelation.set(link.relation, set)
        for (const target of link.relation === 'selects' ? this.#workloadsOf(targets) : targets)
          set.add(target)
      }
    // ConfigMaps, Secrets and ServiceAccounts share one stack, regardless of how they are referenced.
    const isConfiguration = (relation: Relation, fact: Fact): boolean =>
      facts[0] !== this.#setup.subject &&
      fact.kind !== claimKind &&
      /^(mounts|reads|runs as|pulls images with)$/.test(relation)
    const configuration = [...targetsByRelation].flatMap(([relation, set]) =>
      [...set].filter(fact => isConfiguration(relation, fact)),
    )
    if (configuration.length > 1) this.#addObjects(id, configuration, 'reads', noIds)
    for (const [relation, set] of targetsByRelation)
      this.#addObjects(
        id,
        [...set],
        relation,
        relation === 'runs on' || (relation === 'attached to' && this.#setup.subject !== null) ? null : noIds,
      )
    return seen
  }

  #shouldDraw(fact: Fact, link: Link): boolean {
    if (fact === this.#setup.subject) return true
    const { relation, name, selector } = link
    if (relation === 'runs on' || relation === 'manages' || selector?.length === 0) return false
    // An old ReplicaSet or a finished Job can reference objects that were deleted on purpose.
    if (
      fact.health.reason === 'Completed' ||
      fact.health.reason === 'Complete' ||
      (fact.kind.kind === 'ReplicaSet' && fact.health.state === null)
    )
      return false
    return relation !== 'runs as' || name !== 'default'
  }

  /** Replaces each selected Pod with its workload. */
  #workloadsOf(selected: readonly Fact[]): ReadonlySet<Fact> {
    const workloads = new Set(selected.filter(({ kind }) => kind !== podKind))
    const roots = new Map<string, Fact>()
    for (const pod of selected) {
      if (pod.kind !== podKind) continue
      const ownerId = pod.owners[0]?.id ?? pod.id
      if (!roots.has(ownerId)) roots.set(ownerId, workloadOf(pod, this.#setup.diagnosis))
    }
    return new Set([...workloads, ...roots.values()])
  }

  /** Links an object to the policy, webhook or quota that rejects its controller's request. */
  #addBlocker(id: string, fact: Fact): void {
    const { diagnosis } = this.#setup
    const explanation = diagnosis.explain(fact)
    if (explanation?.blockedId !== fact.id) return
    const reason = fact.selector === '' ? effectLabels.blocked : 'Blocks new Pods'
    const health: Health = { state: 'degraded', reason, ready: '' }
    this.canvas.connect(
      id,
      this.#addFailing(explanation.cause.responsible, health, diagnosis.causeOf(fact)),
      'blocked by',
    )
  }

  #addFailing(object: LinkedObject, health: Health, cause: Cause | null): string {
    const { kind, name: title, ref } = object
    const id = blockerId(idOfObject(object))
    const type = ref === null && kind !== 'HelmRelease' ? 'unknown' : 'object'
    this.canvas.add({ id, type, kind, title, object, health, cause, isMatch: this.#isMatch(title) })
    return id
  }
}
