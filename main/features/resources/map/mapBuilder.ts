/**
 * Options for drawing objects with everything that they own or reference. Similar siblings, such as replicas,
 * are combined into one node, called a stack.
 */
import {
  type Diagnosis,
  explainMissing,
  idOfObject,
  toUnlinkedObject,
  workloadOf,
} from '#main/cluster/diagnosis/index.ts'
import {
  type Availability,
  endpointSliceKind,
  type GraphResource,
  isUnhealthy,
  type Link,
  podKind,
  pvcKind,
  toLinkedObject,
} from '#main/cluster/model/index.ts'
import type { MapNode, MapOptions } from '#shared/ipc/index.ts'
import type { Cause, Failure, FailureEffect, Health, LinkedObject, Relation } from '#shared/kinds/index.ts'
import { printLabelSelector } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { Canvas } from './canvas.ts'
import { blockerId } from './cards.ts'
import { getStackFields, groupIntoStacks, shouldUseCards, sortForDisplay } from './stacks.ts'

export interface DrawingOptions {
  readonly id: string
  readonly diagnosis: Diagnosis
  readonly mapOptions: MapOptions
  readonly maxNodes: number
  /** Draws every object individually, without stacks. */
  readonly isFlat?: boolean
  readonly skipKindScan?: boolean
  /** The focused object of a single-object map, or null. Its related objects load on demand. */
  readonly focused: GraphResource | null
  /** Whether to draw an object's descendants. False for objects in other groups. */
  readonly isInGroup: (resource: GraphResource) => boolean
  /** Objects with a problem or a search match below them. They are not stacked with healthy ones. */
  readonly keepVisible: ReadonlySet<GraphResource>
}

interface PendingNode {
  readonly id: string
  readonly resources: readonly GraphResource[]
  /** IDs of the objects that an ancestor already references. */
  readonly ancestorRefs: ReadonlySet<string>
}

/** Larger stacks of healthy objects are drawn without their descendants. */
const maxTraversedStackSize = 50
const maxExpandedStackSize = 100
const noIds: ReadonlySet<string> = new Set()

const effectLabels: Readonly<Record<FailureEffect, string>> = {
  blocked: 'Blocks requests',
  bypassed: 'Bypassed',
  failing: 'Failed',
  stuck: 'Warning',
}

function healthOfFailure({ state, effect }: Failure): Health {
  return { state, reason: effectLabels[effect], ready: '' }
}

export class MapBuilder {
  readonly canvas: Canvas
  readonly #options: DrawingOptions
  readonly #searchText: string
  readonly #expanded: ReadonlySet<string>
  /** Maps each drawn object to its node ID. */
  readonly #nodeIds = new Map<GraphResource, string>()
  readonly #queue: PendingNode[] = []

  constructor(options: DrawingOptions) {
    this.#options = options
    this.#searchText = options.mapOptions.find.trim().toLowerCase()
    this.#expanded = new Set(options.mapOptions.expanded)
    this.canvas = new Canvas(options.maxNodes)
  }

  nodeIdOf(resource: GraphResource): string | undefined {
    return this.#nodeIds.get(resource)
  }

  /** Draws objects without a parent, and everything below them. */
  addRoots(resources: readonly GraphResource[]): void {
    this.#addObjects(undefined, resources, 'owns', noIds)
    for (let pending = this.#queue.shift(); pending !== undefined; pending = this.#queue.shift())
      this.#visit(pending)
  }

  /** Draws the objects that reference a node, without their other descendants. */
  addReferrers(resources: readonly GraphResource[], target: string | undefined, relation: Relation): void {
    this.#addObjects(target, resources, relation, null, 'to parent')
  }

  /** Draws the targets of a drawn object's links. */
  addLinks(resource: GraphResource): void {
    this.#drawLinks({ id: this.#nodeIds.get(resource) ?? '', resources: [resource], ancestorRefs: noIds })
    this.addRoots([]) // Drains the queue.
  }

  /** Draws a failed Helm release, which has no Kubernetes object of its own. */
  addRelease(failure: Failure): void {
    const cause = this.#options.diagnosis.rootCauses.causeOf(idOfObject(failure.responsibleObject), null)
    this.#addFailureNode(failure.responsibleObject, healthOfFailure(failure), cause)
  }

  /** Draws an object that is referenced but not in the graph. Returns its node ID. */
  addPlaceholder(link: Link, availability: Availability, from: GraphResource | null): string {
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
    const isMissingOptional = isMissing && link.isOptional
    this.canvas.add({
      id,
      type: isMissing ? 'missing' : 'unknown',
      kind: link.kind.kind,
      title,
      detail: isMissingOptional && link.selector === null && link.relation !== 'manages' ? 'optional' : '',
      object: link.selector === null ? toUnlinkedObject(link) : null,
      health: {
        state: isFailure ? 'degraded' : isMissing || link.isOptional ? null : 'unknown',
        reason,
        ready: '',
      },
      cause:
        isFailure && from !== null && link.relation !== 'owns'
          ? this.#options.diagnosis.rootCauses.causeOf(link.id, explainMissing(from, link))
          : null,
      isFocused: from === null,
      isMatch: this.#isMatch(title),
    })
    return id
  }

  /** @param ancestorRefs null to skip the objects' descendants */
  #addObjects(
    parent: string | undefined,
    resources: readonly GraphResource[],
    relation: Relation,
    ancestorRefs: ReadonlySet<string> | null,
    direction: 'from parent' | 'to parent' = 'from parent',
  ): void {
    const { focused, keepVisible, diagnosis, isFlat } = this.#options
    const targets = new Set<string | undefined>()
    const undrawn = resources.filter(resource => {
      const id = this.#nodeIds.get(resource)
      if (id !== undefined) targets.add(id)
      return id === undefined
    })
    const position = parent === undefined ? 'root' : parent === focused?.id ? 'beside subject' : 'below'
    const isProminent = (resource: GraphResource): boolean => keepVisible.has(resource)
    const stacks = groupIntoStacks(undrawn, position, diagnosis.model.graph, isProminent)
    for (const { key, members, isStacked } of stacks) {
      const id = `${parent ?? this.#options.id}${direction === 'to parent' ? '<' : '>'}${key}`
      const isStack = isStacked && (focused !== null || !shouldUseCards(members))
      if (isStack && !isFlat && !this.#expanded.has(id))
        targets.add(this.#addNode(id, members, null, ancestorRefs))
      else {
        const limit = Math.min(this.canvas.remainingCapacity, isFlat ? members.length : maxExpandedStackSize)
        const visible = sortForDisplay(members, Math.max(0, limit))
        for (const resource of visible)
          targets.add(this.#addNode(resource.id, [resource], isStack ? id : null, ancestorRefs))
        this.canvas.omittedCount += members.length - visible.length
        for (const resource of members) if (!this.#nodeIds.has(resource)) this.#nodeIds.set(resource, '')
      }
    }
    for (const id of targets)
      if (direction === 'to parent') this.canvas.connect(id, parent, relation)
      else this.canvas.connect(parent, id, relation)
  }

  #addNode(
    id: string,
    resources: readonly GraphResource[],
    stack: string | null,
    ancestorRefs: ReadonlySet<string> | null,
  ): string {
    const { diagnosis, focused, isInGroup, keepVisible } = this.#options
    const [first] = resources
    for (const resource of resources) this.#nodeIds.set(resource, id)
    if (first === undefined) return id
    const isDrawn = this.canvas.add({
      id,
      ...(id === first.id ? this.#getNodeFields(first) : getStackFields(resources)),
      cause: diagnosis.causeOf(first),
      stack,
      isFocused: first === focused,
      isMatch: this.#searchText !== '' && resources.some(({ name }) => this.#isMatch(name)),
    })
    if (isUnhealthy(first) && resources.every(resource => diagnosis.isSuperseded(resource)))
      this.canvas.superseded.add(id)
    const isWorkload =
      first.podLabels !== null && first.kind !== podKind && !diagnosis.model.graph.ownerOf(first)?.podLabels
    if (isDrawn && focused === null && id === first.id && isWorkload && isInGroup(first))
      this.canvas.workloads.add(id)
    const shouldTraverse =
      resources.length <= maxTraversedStackSize ||
      first.kind === podKind ||
      isUnhealthy(first) ||
      keepVisible.has(first)
    if (isDrawn && shouldTraverse && ancestorRefs !== null && isInGroup(first))
      this.#queue.push({ id, resources, ancestorRefs })
    return id
  }

  #getNodeFields(
    resource: GraphResource,
  ): Pick<MapNode, 'type' | 'kind' | 'title' | 'detail' | 'object' | 'health' | 'sync'> {
    const { kind, name } = resource
    const failure = this.#options.diagnosis.rootCauses.failureOf(resource.id)
    const health =
      failure === undefined || isUnhealthy(resource) ? this.#healthOf(resource) : healthOfFailure(failure)
    const sync = this.#syncOf(resource)
    const detail = kind.key === '/Service' ? this.#formatEndpoints(resource) : resource.detail
    return {
      type: 'object',
      kind: kind.kind,
      title: name,
      detail,
      object: toLinkedObject(resource),
      health,
      ...(sync && { sync }),
    }
  }

  /** Flux keeps a delivery Ready while its source fails. */
  #healthOf(resource: GraphResource): Health {
    const isHeldBack =
      resource.delivery &&
      resource.health.state === 'healthy' &&
      this.#options.diagnosis.explain(resource)?.note
    return isHeldBack ? { state: 'progressing', reason: 'Source failing', ready: '' } : resource.health
  }

  #syncOf(resource: GraphResource): string {
    if (resource.delivery) return resource.delivery.sync
    for (const { delivery } of this.#options.diagnosis.model.graph.referrersOf(resource))
      if (delivery?.outOfSyncIds.has(resource.id)) return 'OutOfSync'
    return ''
  }

  #formatEndpoints(service: GraphResource): string {
    // The EndpointSlice still lists the Pods, but without a port.
    const explanation = this.#options.diagnosis.explain(service)
    if (explanation?.cause.code === 'targetPort' && !explanation.isLikely) return '0 endpoints'
    const slices = this.#options.diagnosis.model.graph
      .childrenOf(service)
      .filter(({ kind }) => kind === endpointSliceKind)
    return slices.length === 0
      ? ''
      : pluralize(new Set(slices.flatMap(slice => slice.endpoints)).size, 'endpoint')
  }

  #isMatch(name: string): boolean {
    return this.#searchText !== '' && name.toLowerCase().includes(this.#searchText)
  }

  #visit(pending: PendingNode): void {
    const { diagnosis, focused, skipKindScan } = this.#options
    const { model } = diagnosis
    const { id, resources } = pending
    const ancestorRefs = this.#drawLinks(pending)
    // Skip the children of Pods. A Pod can own only PVCs, which are already drawn as links.
    const owners = resources[0]?.kind === podKind && resources[0] !== focused ? [] : resources
    if (focused !== null)
      for (const resource of owners)
        model.requireChildren(resource, !skipKindScan && resource.namespace === focused.namespace)
    const children = owners.flatMap(resource => {
      const owned = model.graph.childrenOf(resource)
      return resource === focused
        ? owned
        : owned.filter(({ kind }) => kind !== endpointSliceKind && kind.key !== 'apps/ControllerRevision')
    })
    this.#addObjects(id, children, 'owns', ancestorRefs)
    for (const resource of owners.slice(0, maxTraversedStackSize)) this.#addBlocker(id, resource)
  }

  /** Returns the IDs that this node and its owners reference. */
  #drawLinks({ id, resources, ancestorRefs }: PendingNode): ReadonlySet<string> {
    const { model } = this.#options.diagnosis
    const seen = new Set(ancestorRefs)
    const targetsByRelation = new Map<Relation, Set<GraphResource>>()
    for (const resource of resources)
      for (const link of resource.object === null ? resource.links : model.linksOf(resource)) {
        if (!this.#shouldDraw(resource, link) || (link.selector === null && seen.has(link.id))) continue
        seen.add(link.id)
        const { resources: targets, availability } = model.find(link)
        if (targets.length === 0)
          this.canvas.connect(id, this.addPlaceholder(link, availability, resource), link.relation)
        const linked = targetsByRelation.get(link.relation) ?? new Set()
        targetsByRelation.set(link.relation, linked)
        for (const target of link.relation === 'selects' ? this.#workloadsOf(targets) : targets)
          linked.add(target)
      }
    // ConfigMaps, Secrets and ServiceAccounts share one stack, regardless of how they are referenced.
    const isConfiguration = (relation: Relation, resource: GraphResource): boolean =>
      resources[0] !== this.#options.focused &&
      resource.kind !== pvcKind &&
      /^(mounts|reads|runs as|pulls images with)$/.test(relation)
    const configuration = [...targetsByRelation].flatMap(([relation, linked]) =>
      [...linked].filter(resource => isConfiguration(relation, resource)),
    )
    if (configuration.length > 1) this.#addObjects(id, configuration, 'reads', noIds)
    for (const [relation, linked] of targetsByRelation) {
      const isLeaf = relation === 'runs on' || (relation === 'attached to' && this.#options.focused !== null)
      this.#addObjects(id, [...linked], relation, isLeaf ? null : noIds)
    }
    return seen
  }

  #shouldDraw(resource: GraphResource, link: Link): boolean {
    if (resource === this.#options.focused) return true
    const { relation, name, selector } = link
    if (relation === 'runs on' || relation === 'manages' || selector?.length === 0) return false
    // An old ReplicaSet or a finished Job can reference objects that were deleted on purpose.
    if (resource.health.reason === 'Completed' || resource.health.reason === 'Complete') return false
    if (resource.kind.kind === 'ReplicaSet' && resource.health.state === null) return false
    return relation !== 'runs as' || name !== 'default'
  }

  /** Replaces each selected Pod with its workload. */
  #workloadsOf(selected: readonly GraphResource[]): ReadonlySet<GraphResource> {
    const workloads = new Set(selected.filter(({ kind }) => kind !== podKind))
    const roots = new Map<string, GraphResource>()
    for (const pod of selected) {
      if (pod.kind !== podKind) continue
      const ownerId = pod.owners[0]?.id ?? pod.id
      if (!roots.has(ownerId)) roots.set(ownerId, workloadOf(pod, this.#options.diagnosis))
    }
    return new Set([...workloads, ...roots.values()])
  }

  /** Links an object to the policy, webhook or quota that rejects its controller's request. */
  #addBlocker(id: string, resource: GraphResource): void {
    const { diagnosis } = this.#options
    const explanation = diagnosis.explain(resource)
    if (explanation?.blockedId !== resource.id) return
    const reason = resource.selector === '' ? effectLabels.blocked : 'Blocks new Pods'
    const health: Health = { state: 'degraded', reason, ready: '' }
    const blocker = this.#addFailureNode(
      explanation.cause.responsibleObject,
      health,
      diagnosis.causeOf(resource),
    )
    this.canvas.connect(id, blocker, 'blocked by')
  }

  #addFailureNode(object: LinkedObject, health: Health, cause: Cause | null): string {
    const { kind, name: title, ref } = object
    const id = blockerId(idOfObject(object))
    const type = ref === null && kind !== 'HelmRelease' ? 'unknown' : 'object'
    this.canvas.add({ id, type, kind, title, object, health, cause, isMatch: this.#isMatch(title) })
    return id
  }
}
