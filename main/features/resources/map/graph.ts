import { isEqual, type LabelSelector, matchesLabels } from '#shared/kube/index.ts'
import { eventKind, type GraphResource, isUnhealthy, type Kind, type Link, podKind } from './graphResource.ts'

const emptySet: ReadonlySet<GraphResource> = new Set()
/** A longer chain of owners is treated as a cycle. */
const maxOwnerDepth = 32
export const extensionGroupPattern = /^(admissionregistration|apiextensions|apiregistration)\.k8s\.io$/

/** A multimap from a key to resources. */
class ResourceIndex {
  readonly #sets = new Map<string, Set<GraphResource>>()

  get(key: string): ReadonlySet<GraphResource> {
    return this.#sets.get(key) ?? emptySet
  }

  update(key: string, resource: GraphResource, isPresent: boolean): void {
    const set = this.#sets.get(key)
    if (set === undefined) {
      if (isPresent) this.#sets.set(key, new Set([resource]))
    } else if (isPresent) set.add(resource)
    else if (set.delete(resource) && set.size === 0) this.#sets.delete(key)
  }
}

/** The loaded objects, indexed by their relations. Updates reindex only the changed object. */
export class ResourceGraph {
  readonly #resources = new Map<string, GraphResource>()
  readonly #byKind = new ResourceIndex()
  readonly #byOwner = new ResourceIndex()
  readonly #byTarget = new ResourceIndex()
  readonly #byPodLabel = new ResourceIndex()
  readonly #eventsByObject = new ResourceIndex()
  /** Objects marked as healthy, indexed by the ID of each object that they reference. */
  readonly #healthyByTarget = new ResourceIndex()
  readonly #targetIds = new Map<GraphResource, readonly string[]>()
  /** Objects that need to be diagnosed, because they are unhealthy or their references may be broken. */
  readonly needsDiagnosis = new Set<GraphResource>()
  onChange: (id: string) => void = () => undefined

  get(id: string): GraphResource | undefined {
    return this.#resources.get(id)
  }

  set(id: string, resource: GraphResource | undefined): void {
    const before = this.#resources.get(id)
    if (before === resource) return
    if (before !== undefined) this.#index(before, false)
    if (resource === undefined) this.#resources.delete(id)
    else {
      this.#resources.set(resource.id, resource)
      this.#index(resource, true)
    }
    if (resource === undefined || resource.isFinished || !isEqual(before?.podLabels, resource.podLabels))
      for (const dependent of this.#healthyByTarget.get(id)) {
        this.#forgetTargets(dependent)
        this.needsDiagnosis.add(dependent)
      }
    this.onChange(resource?.id ?? id)
  }

  /** Skips diagnosis of an object until it changes, or one of these targets is deleted or relabeled. */
  markHealthy(resource: GraphResource, targetIds: readonly string[]): void {
    this.needsDiagnosis.delete(resource)
    this.#targetIds.set(resource, targetIds)
    for (const id of targetIds) this.#healthyByTarget.update(id, resource, true)
  }

  /** Returns the link's target, unless the link specifies a different UID. */
  target({ id, uid }: Link): GraphResource | undefined {
    const resource = this.#resources.get(id)
    return resource === undefined || uid === '' || resource.uid === '' || resource.uid === uid
      ? resource
      : undefined
  }

  ownerOf({ owners: [owner] }: GraphResource): GraphResource | undefined {
    return owner === undefined ? undefined : this.target(owner)
  }

  /** The topmost loaded owner, or the object itself. Null if the owners form a cycle. */
  rootOf(
    resource: GraphResource,
    isRoot: (resource: GraphResource) => boolean = () => false,
  ): GraphResource | null {
    let current = resource
    for (let depth = 0; depth < maxOwnerDepth; depth++) {
      const owner = isRoot(current) ? undefined : this.ownerOf(current)
      if (owner === undefined) return current
      current = owner
    }
    return null
  }

  childrenOf({ id, uid }: GraphResource): readonly GraphResource[] {
    const isOwner = (owner: Link): boolean =>
      (owner.uid === uid || owner.uid === '' || uid === '') && owner.id === id
    return [...this.#byOwner.get(id)].filter(child => child.owners.some(isOwner))
  }

  /** Returns the objects with an owner reference to this ID, regardless of UID. */
  dependentsOf(id: string): ReadonlySet<GraphResource> {
    return this.#byOwner.get(id)
  }

  /** The objects that reference this one by name. */
  referrersOf({ id }: Pick<GraphResource, 'id'>): ReadonlySet<GraphResource> {
    return this.#byTarget.get(id)
  }

  warningsOf(resource: GraphResource): readonly GraphResource[] {
    return [...this.#eventsByObject.get(resource.id)].filter(event => this.ownerOf(event) === resource)
  }

  ofKind(kind: Kind): ReadonlySet<GraphResource> {
    return this.#byKind.get(kind.key)
  }

  /** The Pods and workloads whose Pod labels match. */
  *select(namespace: string, selector: LabelSelector): Generator<GraphResource> {
    let candidates = this.#byPodLabel.get(namespace)
    for (const { key, operator, values } of selector) {
      if (operator !== 'in' || values.length !== 1) continue
      const narrower = this.#byPodLabel.get(`${namespace}|${key}=${values[0]}`)
      if (narrower.size < candidates.size) candidates = narrower
    }
    for (const resource of candidates) if (matchesLabels(selector, resource.podLabels ?? {})) yield resource
  }

  #forgetTargets(resource: GraphResource): void {
    for (const id of this.#targetIds.get(resource) ?? []) this.#healthyByTarget.update(id, resource, false)
    this.#targetIds.delete(resource)
  }

  #index(resource: GraphResource, isPresent: boolean): void {
    const { kind, owners, links, namespace, podLabels } = resource
    for (const { id } of owners)
      (kind === eventKind ? this.#eventsByObject : this.#byOwner).update(id, resource, isPresent)
    if (kind === eventKind) return
    this.#byKind.update(kind.key, resource, isPresent)
    for (const { id, selector, relation } of links)
      if (selector === null && relation !== 'runs on') this.#byTarget.update(id, resource, isPresent)
    // Skip old ReplicaSets and finished Jobs, whose templates will not produce Pods.
    if (
      podLabels !== null &&
      !resource.isFinished &&
      (kind === podKind || owners.length === 0 || !/^(ReplicaSet|Job)$/.test(kind.kind))
    ) {
      this.#byPodLabel.update(namespace, resource, isPresent)
      for (const key in podLabels)
        this.#byPodLabel.update(`${namespace}|${key}=${podLabels[key]}`, resource, isPresent)
    }
    if (!isPresent) {
      this.needsDiagnosis.delete(resource)
      this.#forgetTargets(resource)
    } else if (isUnhealthy(resource) || getRequiredLinks(resource).length > 0)
      this.needsDiagnosis.add(resource)
  }
}

/** Links whose target must exist. Webhook and APIService backends are left to the admission checks. */
export function getRequiredLinks(resource: GraphResource): readonly Link[] {
  return shouldCheckLinks(resource) && !extensionGroupPattern.test(resource.kind.group)
    ? resource.links.filter(link => !link.isOptional)
    : []
}

/** Whether a missing target is reported on this object. For replicas, it is reported on their workload. */
function shouldCheckLinks({ kind, owners, health }: GraphResource): boolean {
  if (health.state === 'suspended' || health.ready === '0/0') return false
  if (kind.kind === 'Job') return health.state === 'progressing' && owners.length === 0
  return (kind !== podKind && kind.kind !== 'ReplicaSet') || (owners.length === 0 && health.ready !== '')
}
