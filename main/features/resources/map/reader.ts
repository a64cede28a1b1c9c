import type { ApiClient } from '#main/cluster/api/index.ts'
import type { KindWatchOptions } from '#main/cluster/live/index.ts'
import { nameSelector } from '#main/cluster/watch/index.ts'
import type { Clock } from '#shared/async/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { LoadStatus } from '#shared/ipc/index.ts'
import { bindingParamReferences, kindInfo, longRunningWorkloads } from '#shared/kinds/index.ts'
import { matchesLabels, printLabelSelector } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { type EvidenceSources, LiveEvidence } from './evidence.ts'
import { ResourceGraph } from './graph.ts'
import {
  createLink,
  eventKind,
  type GraphResource,
  internKind,
  type Kind,
  type Link,
  podKind,
} from './graphResource.ts'
import { type Availability, GraphLoader, type WatchFilter } from './loader.ts'
import { getScannedKinds, KindScan, type ScanPurpose } from './scan.ts'

export interface LookupResult {
  readonly resources: readonly GraphResource[]
  readonly availability: Availability
}

/** Selectors also match the Pod templates of these kinds, to find workloads that currently have no Pods. */
const templateKinds = longRunningWorkloads.map(internKind)
/** Up to this many custom kinds are watched without checking first whether they have objects. */
const maxUnscannedKinds = 30
const maxCustomKinds = 120
const maxCustomObjects = 10_000
const tooManyKindsError: AppErrorBody = {
  kind: 'invalid',
  reason: 'LimitExceeded',
  message: `At most ${maxCustomKinds} custom kinds with up to ${pluralize(maxCustomObjects, 'object')} each are loaded. Select a namespace on the map to see more.`,
}

/** Looks up related objects in the graph, starting the watches that each lookup needs. */
export class ClusterReader {
  readonly api: ApiClient
  readonly graph = new ResourceGraph()
  readonly loader: GraphLoader
  readonly evidence: LiveEvidence
  /** The kinds and namespace that the view always watches. */
  scope: { readonly kinds: readonly Kind[]; readonly namespace: string } = { kinds: [], namespace: '' }
  readonly #clock: Clock
  readonly #onChange: () => void
  readonly #scans = new Map<string, KindScan>()
  readonly #usedScans = new Set<KindScan>()
  readonly #skippedKinds = new Map<string, AppErrorBody>()

  constructor(options: KindWatchOptions, clock: Clock, sources: EvidenceSources) {
    this.evidence = new LiveEvidence(sources, options.api, options.onChange)
    this.api = options.api
    this.loader = new GraphLoader(options, this.graph)
    this.#clock = clock
    this.#onChange = options.onChange
  }

  /** The objects that a link refers to. For a Pod selector, these are the selected Pods and workloads. */
  find(link: Link): LookupResult {
    const { kind, namespace, name, selector } = link
    const filter = (): WatchFilter =>
      selector === null
        ? { fieldSelector: nameSelector(name) }
        : { labelSelector: printLabelSelector(selector) }
    const availability = this.loader.require(kind, namespace, filter)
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

  /** True only if the target is known not to exist. */
  isMissing(link: Link): boolean {
    if (link.selector !== null && !this.graph.select(link.namespace, link.selector).next().done) {
      if (!this.loader.isLoaded(podKind, link.namespace)) this.find(link)
      return false
    }
    const { resources, availability } = this.find(link)
    return resources.length === 0 && availability === 'known'
  }

  /** Whether the object is within `scope`. If not, its related objects are loaded on demand. */
  isInScope(resource: GraphResource): boolean {
    const { kinds, namespace } = this.scope
    return kinds.length > 0 && (namespace === '' || resource.namespace === namespace)
  }

  /** Returns the link's first target if its kind and namespace are within `scope`. */
  targetInScope(link: Link): GraphResource | undefined {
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
    const paramLinks = bindingParamReferences(resource.object, policy).map(item => createLink(this.api, item))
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
   * Watches the kinds that an object owns.
   * @param scanAllKinds also scan kinds other than its usual children
   */
  requireChildren(resource: GraphResource, scanAllKinds = false): void {
    const { namespace, uid } = resource
    const { owns } = kindInfo(resource.kind)
    const kinds = new Set(owns?.map(internKind))
    for (const info of scanAllKinds || owns === undefined
      ? getScannedKinds(this.api, namespace, 'owners')
      : []) {
      const scanResult = this.#getScan(namespace, 'owners').resultOf(info)
      if (scanResult?.ownerUids.has(uid)) kinds.add(internKind(info))
      if (scanResult?.error && scanAllKinds) this.#skippedKinds.set(info.kind, scanResult.error)
    }
    for (const kind of kinds) this.loader.require(kind, namespace, () => this.#childFilter(resource, kind))
  }

  /** The latest Warning event with one of these reasons. */
  findWarning(resource: GraphResource, ...reasons: readonly string[]): GraphResource['symptom'] {
    this.loader.require(eventKind, resource.namespace)
    const warnings = this.graph
      .warningsOf(resource)
      .flatMap(({ symptom }) => (symptom && reasons.includes(symptom.detail) ? [symptom] : []))
    return warnings.sort((a, b) => b.since - a.since)[0] ?? null
  }

  /** Watches the custom kinds that have objects. An empty namespace means the whole cluster. */
  requireCustomKinds(namespace: string): void {
    const kinds = getScannedKinds(this.api, namespace, 'instances')
    const scan = kinds.length > maxUnscannedKinds ? this.#getScan(namespace, 'instances') : null
    // An unavailable API group may hide kinds. Metrics APIs have no objects to watch.
    for (const { groupVersion, error } of this.api.discovery.get().failures)
      if (!groupVersion.includes('metrics.')) this.#skippedKinds.set(groupVersion, error)
    let count = 0
    for (const info of kinds) {
      const scanResult = scan?.resultOf(info)
      // Skip kinds that are empty or still being scanned, but watch kinds added after the scan.
      if (scanResult === undefined && scan?.isComplete === false) continue
      if (scanResult?.count === 0 && scanResult.error === null) continue
      const error =
        scanResult?.error ??
        (++count > maxCustomKinds || (scanResult?.count ?? 0) > maxCustomObjects ? tooManyKindsError : null)
      if (error === null) this.loader.require(internKind(info), info.namespaced ? namespace : '')
      else this.#skippedKinds.set(info.kind, error)
    }
  }

  /** Whether everything that is being watched or scanned has loaded. */
  get isComplete(): boolean {
    return this.loader.isComplete && [...this.#usedScans].every(scan => scan.isComplete)
  }

  /** Stops the watches and scans unused since the last call, and reports what could not be loaded. */
  releaseUnused(): LoadStatus {
    const complete = this.evidence.releaseUnused() && this.isComplete
    const { unreadable, staleSince } = this.loader.releaseUnused()
    for (const [key, scan] of this.#scans)
      if (!this.#usedScans.has(scan) && this.#scans.delete(key)) scan.release(this.#onChange)
    const skipped = [...this.#skippedKinds].map(([kind, error]) => ({ kind, error }))
    const skippedSummary =
      skipped.length > 10
        ? skipped.slice(0, 1).map(({ error }) => ({ kind: pluralize(skipped.length, 'kind'), error }))
        : skipped
    this.#usedScans.clear()
    this.#skippedKinds.clear()
    return { complete, unreadable: [...unreadable, ...skippedSummary], staleSince }
  }

  close(): void {
    for (const scan of this.#scans.values()) scan.release(this.#onChange)
    this.#scans.clear()
    this.loader.close()
    this.evidence.close()
  }

  #requireWorkloads(podAvailability: Availability, namespace: string): Availability {
    const workloadStates = templateKinds.map(kind => this.loader.require(kind, namespace))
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

  #getScan(namespace: string, purpose: ScanPurpose): KindScan {
    const key = `${purpose}|${namespace}`
    const scan =
      this.#scans.get(key) ?? KindScan.acquire(this.api, namespace, purpose, this.#clock, this.#onChange)
    this.#scans.set(key, scan)
    this.#usedScans.add(scan)
    return scan
  }
}
