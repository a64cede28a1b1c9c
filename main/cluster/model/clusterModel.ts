import type { Sources } from '#main/cluster/live/index.ts'
import { withOverlay } from '#main/cluster/live/index.ts'
import { nameSelector } from '#main/cluster/watch/index.ts'
import { bindingParamReferences, kindInfo, longRunningWorkloads } from '#shared/kinds/index.ts'
import {
  itemsOf,
  type KubeObject,
  matchesLabels,
  printLabelSelector,
  type ResourceInfo,
} from '#shared/kube/index.ts'
import type { Overlay } from '#shared/overlay/index.ts'
import type { ResourceGraph } from './graph.ts'
import {
  createLink,
  eventKind,
  type GraphResource,
  internKind,
  type Kind,
  type KindLookup,
  type Link,
  nodeKind,
  nodeNameOf,
  podKind,
} from './graphResource.ts'
import { OverlayGraph } from './overlayGraph.ts'
import type { Symptom } from './symptoms.ts'
import type { Availability, ModelInputs, Requirements, Scope, WatchFilter } from './types.ts'

export interface LookupResult {
  readonly resources: readonly GraphResource[]
  readonly availability: Availability
}

/** Selectors also match the Pod templates of these kinds, to find workloads that currently have no Pods. */
const templateKinds = longRunningWorkloads.map(internKind)
/**
 * A read-only view of a cluster at one point in time. A lookup never waits. It returns what is loaded, and
 * records what it still needs, so that the caller can load that and ask again.
 */
export class ClusterModel implements KindLookup {
  /** Small summaries of objects, indexed by their relations. */
  readonly graph: ResourceGraph
  /** Whole objects, which load on demand. */
  readonly sources: Sources
  readonly scope: Scope | null
  readonly #inputs: ModelInputs
  #podsByNode: ReadonlyMap<string, readonly GraphResource[]> | undefined

  constructor(inputs: ModelInputs) {
    this.graph = inputs.graph
    this.sources = inputs.sources
    this.scope = inputs.scope
    this.#inputs = inputs
  }

  /** The same cluster after the changes, before any controller reacts. Nothing is copied. */
  with(overlay: Overlay): ClusterModel {
    const sources = withOverlay(this.sources, overlay)
    const served = new Set(this.sources.servedApis.resources)
    const planned = sources.servedApis.resources.filter(info => info.preferred && !served.has(info))
    const findPlanned = (group: string, kind: string): ResourceInfo | null =>
      planned.find(info => info.group === group && info.kind === kind) ?? null
    const apis: KindLookup = {
      findKind: (group, kind) => this.findKind(group, kind) ?? findPlanned(group, kind),
    }
    const requirements: Requirements = {
      ...this.#inputs.requirements,
      require: (kind, namespace, filter) => {
        const availability = this.require(kind, namespace, filter)
        // A new CRD has no objects but the planned ones.
        return availability === 'notServed' && findPlanned(kind.group, kind.kind) ? 'known' : availability
      },
    }
    const graph = new OverlayGraph(this.graph, overlay, apis)
    return new ClusterModel({ apis, graph, sources, requirements, scope: this.scope })
  }

  findKind(group: string, kind: string): ResourceInfo | null {
    return this.#inputs.apis.findKind(group, kind)
  }

  /** Asks for these objects to be in the graph. An empty namespace means all namespaces. */
  require(kind: Kind, namespace: string, filter?: () => WatchFilter): Availability {
    return this.#inputs.requirements.require(kind, namespace, filter)
  }

  /** Whether all objects of a kind and namespace are in the graph. Does not ask for them. */
  isLoaded(kind: Kind, namespace: string): boolean {
    return this.#inputs.requirements.isLoaded(kind, namespace)
  }

  /** An empty namespace means all namespaces. */
  list(kind: Kind, namespace: string): LookupResult {
    const availability = this.require(kind, namespace)
    const resources = [...this.graph.ofKind(kind)].filter(
      item => namespace === '' || item.namespace === namespace,
    )
    return { resources, availability }
  }

  /** The objects that a link refers to. For a Pod selector, these are the selected Pods and workloads. */
  find(link: Link): LookupResult {
    const { kind, namespace, name, selector } = link
    const filter = (): WatchFilter =>
      selector === null
        ? { fieldSelector: nameSelector(name) }
        : { labelSelector: printLabelSelector(selector) }
    const availability = this.graph.isPlanned(link.id) ? 'known' : this.require(kind, namespace, filter)
    if (selector !== null && kind === podKind)
      return {
        resources: [...this.graph.select(namespace, selector)],
        availability: this.#requireWorkloads(availability, namespace),
      }
    const resource = selector === null ? this.graph.target(link) : undefined
    if (resource !== undefined) return { resources: [resource], availability }
    if (selector === null && namespace !== '') return { resources: [], availability }
    const matches = (item: GraphResource): boolean =>
      selector === null
        ? item.name === name && item.namespace !== ''
        : matchesLabels(selector, item.labels) && (namespace === '' || item.namespace === namespace)
    return { resources: [...this.graph.ofKind(kind)].filter(matches), availability }
  }

  /** Loads one whole object, without the others of its kind. */
  readObject({ kind, namespace, name }: Pick<Link, 'kind' | 'namespace' | 'name'>): KubeObject | undefined {
    return itemsOf(
      this.sources.readKind(kind.group, kind.kind, { namespace, fieldSelector: nameSelector(name) }),
    )[0]
  }

  /** The objects of one kind that reference the target by name, from its namespace or from cluster scope. */
  findReferrers(target: Pick<Link, 'id' | 'kind' | 'namespace' | 'name'>, kind: Kind): LookupResult {
    if (kind === podKind && target.kind === nodeKind) {
      const availability = this.require(kind, '', () => ({ fieldSelector: `spec.nodeName=${target.name}` }))
      this.#podsByNode ??= Map.groupBy(this.graph.ofKind(kind), nodeNameOf)
      return { resources: this.#podsByNode.get(target.name) ?? [], availability }
    }
    const isNamespaced = this.findKind(kind.group, kind.kind)?.namespaced !== false
    const availability = this.require(kind, isNamespaced ? target.namespace : '')
    return { resources: [...this.graph.referrersOf(target)].filter(item => item.kind === kind), availability }
  }

  /** True only if the target is known not to exist. */
  isMissing(link: Link): boolean {
    if (link.selector !== null && !this.graph.select(link.namespace, link.selector).next().done) {
      if (!this.isLoaded(podKind, link.namespace)) this.find(link)
      return false
    }
    const { resources, availability } = this.find(link)
    return resources.length === 0 && availability === 'known'
  }

  /** Whether the object is within `scope`. If not, its related objects are loaded on demand. */
  isInScope(resource: GraphResource): boolean {
    return this.scope?.namespace === '' || this.scope?.namespace === resource.namespace
  }

  /** Returns the link's first target if its kind and namespace are within `scope`. */
  targetInScope(link: Link): GraphResource | undefined {
    if (this.scope === null) return undefined
    const { kinds, namespace } = this.scope
    if (!kinds.includes(link.kind) || (namespace !== '' && link.namespace !== namespace)) return undefined
    return link.selector === null
      ? this.graph.target(link)
      : this.graph.select(link.namespace, link.selector).next().value
  }

  /** The links of an object, including a policy binding's parameters. */
  linksOf(resource: GraphResource): readonly Link[] {
    const policyLink = resource.links.find(link => link.relation === 'binds')
    const policy = policyLink && this.find(policyLink).resources[0]?.object
    if (!policy || resource.object === null) return resource.links
    const paramLinks = bindingParamReferences(resource.object, policy).map(item => createLink(this, item))
    return [...resource.links, ...paramLinks]
  }

  /** The topmost owner that can be read, or the object itself. */
  rootOf(resource: GraphResource): GraphResource {
    if (this.graph.rootOf(resource) === null) return resource
    const [link] = resource.owners
    const owner = link && this.find(link).resources[0]
    return owner === undefined ? resource : this.rootOf(owner)
  }

  /**
   * Asks for the kinds that an object owns.
   * @param scanAllKinds also scan kinds other than its usual children
   */
  requireChildren(resource: GraphResource, scanAllKinds = false): void {
    const { namespace } = resource
    const { owns } = kindInfo(resource.kind)
    const kinds = new Set(owns?.map(internKind))
    if (scanAllKinds || owns === undefined)
      for (const kind of this.#inputs.requirements.findOwnedKinds(resource, scanAllKinds)) kinds.add(kind)
    for (const kind of kinds) this.require(kind, namespace, () => this.#childFilter(resource, kind))
  }

  /** The latest Warning event with one of these reasons. */
  findWarning(resource: GraphResource, ...reasons: readonly string[]): Symptom | null {
    return this.listWarnings(resource, ...reasons)[0] ?? null
  }

  /** The Warning events with one of these reasons, newest first. */
  listWarnings(resource: GraphResource, ...reasons: readonly string[]): readonly Symptom[] {
    this.require(eventKind, resource.namespace)
    const warnings = this.graph
      .warningsOf(resource)
      .flatMap(({ symptom }) => (symptom && reasons.includes(symptom.detail) ? [symptom] : []))
    return warnings.sort((a, b) => b.since - a.since)
  }

  #requireWorkloads(podAvailability: Availability, namespace: string): Availability {
    const workloadStates = templateKinds.map(kind => this.require(kind, namespace))
    return podAvailability === 'known' && workloadStates.includes('loading') ? 'loading' : podAvailability
  }

  /** Pods and ReplicaSets are numerous, so they are requested by the selector of their topmost workload. */
  #childFilter(owner: GraphResource, { key }: Kind): WatchFilter {
    if (key === 'discovery.k8s.io/EndpointSlice' && owner.kind.key === '/Service')
      return { labelSelector: `kubernetes.io/service-name=${owner.name}` }
    if (key !== '/Pod' && key !== 'apps/ReplicaSet') return {}
    const parent = this.graph.ownerOf(owner)
    if (parent?.kind.key === 'batch/CronJob') return { labelSelector: 'job-name' }
    return { labelSelector: (parent?.kind.key === 'apps/Deployment' ? parent : owner).selector }
  }
}
