import { isEqual, type LabelSelector, matchesLabels } from '#shared/kube/index.ts'
import { eventKind, type Fact, isUnhealthy, type Kind, type Link, podKind } from './facts.ts'

const emptySet: ReadonlySet<Fact> = new Set()
/** A longer chain of owners is treated as a cycle. */
const maxOwnerDepth = 32
export const apiExtensions = /^(admissionregistration|apiextensions|apiregistration)\.k8s\.io$/

/** A multimap from a key to resources. */
class FactIndex {
  readonly #sets = new Map<string, Set<Fact>>()

  get(key: string): ReadonlySet<Fact> {
    return this.#sets.get(key) ?? emptySet
  }

  update(key: string, fact: Fact, isPresent: boolean): void {
    const set = this.#sets.get(key)
    if (set === undefined) {
      if (isPresent) this.#sets.set(key, new Set([fact]))
    } else if (isPresent) set.add(fact)
    else if (set.delete(fact) && set.size === 0) this.#sets.delete(key)
  }
}

/** The loaded objects, indexed by their relations. Updates reindex only the changed object. */
export class ResourceGraph {
  readonly #facts = new Map<string, Fact>()
  readonly #byKind = new FactIndex()
  readonly #byOwner = new FactIndex()
  readonly #byTarget = new FactIndex()
  readonly #byPodLabel = new FactIndex()
  readonly #events = new FactIndex()
  /** Objects removed from `suspects`, indexed by the ID of each object that they reference. */
  readonly #cleared = new FactIndex()
  readonly #targetIds = new Map<Fact, readonly string[]>()
  /** Objects that need to be diagnosed, because they are unhealthy or their references may be broken. */
  readonly suspects = new Set<Fact>()
  onChange: (id: string) => void = () => undefined

  get(id: string): Fact | undefined {
    return this.#facts.get(id)
  }

  set(id: string, fact: Fact | undefined): void {
    const before = this.#facts.get(id)
    if (before === fact) return
    if (before !== undefined) this.#index(before, false)
    if (fact === undefined) this.#facts.delete(id)
    else {
      this.#facts.set(fact.id, fact)
      this.#index(fact, true)
    }
    if (fact === undefined || fact.isFinished || !isEqual(before?.podLabels, fact.podLabels))
      for (const dependent of this.#cleared.get(id)) {
        this.#forgetTargets(dependent)
        this.suspects.add(dependent)
      }
    this.onChange(fact?.id ?? id)
  }

  /**
   * Removes a healthy object from `suspects` until it changes, or one of these targets is deleted or
   * relabeled.
   */
  clearSuspect(fact: Fact, targetIds: readonly string[]): void {
    this.suspects.delete(fact)
    this.#targetIds.set(fact, targetIds)
    for (const id of targetIds) this.#cleared.update(id, fact, true)
  }

  /** Returns the link's target, unless the link specifies a different UID. */
  target({ id, uid }: Link): Fact | undefined {
    const fact = this.#facts.get(id)
    return fact === undefined || uid === '' || fact.uid === '' || fact.uid === uid ? fact : undefined
  }

  ownerOf({ owners: [owner] }: Fact): Fact | undefined {
    return owner === undefined ? undefined : this.target(owner)
  }

  /** The topmost loaded owner, or the object itself. Null if the owners form a cycle. */
  rootOf(fact: Fact, isRoot: (fact: Fact) => boolean = () => false): Fact | null {
    let current = fact
    for (let depth = 0; depth < maxOwnerDepth; depth++) {
      const owner = isRoot(current) ? undefined : this.ownerOf(current)
      if (owner === undefined) return current
      current = owner
    }
    return null
  }

  childrenOf({ id, uid }: Fact): readonly Fact[] {
    const isOwner = (owner: Link): boolean =>
      (owner.uid === uid || owner.uid === '' || uid === '') && owner.id === id
    return [...this.#byOwner.get(id)].filter(child => child.owners.some(isOwner))
  }

  /** Returns the objects with an owner reference to this ID, regardless of UID. */
  dependentsOf(id: string): ReadonlySet<Fact> {
    return this.#byOwner.get(id)
  }

  /** The objects that reference this one by name. */
  referrersOf({ id }: Pick<Fact, 'id'>): ReadonlySet<Fact> {
    return this.#byTarget.get(id)
  }

  warningsOf(fact: Fact): readonly Fact[] {
    return [...this.#events.get(fact.id)].filter(event => this.ownerOf(event) === fact)
  }

  ofKind(kind: Kind): ReadonlySet<Fact> {
    return this.#byKind.get(kind.key)
  }

  /** The Pods and workloads whose Pod labels match. */
  *selected(namespace: string, selector: LabelSelector): Generator<Fact> {
    let candidates = this.#byPodLabel.get(namespace)
    for (const { key, operator, values } of selector) {
      if (operator !== 'in' || values.length !== 1) continue
      const narrower = this.#byPodLabel.get(`${namespace}|${key}=${values[0]}`)
      if (narrower.size < candidates.size) candidates = narrower
    }
    for (const fact of candidates) if (matchesLabels(selector, fact.podLabels ?? {})) yield fact
  }

  #forgetTargets(fact: Fact): void {
    for (const id of this.#targetIds.get(fact) ?? []) this.#cleared.update(id, fact, false)
    this.#targetIds.delete(fact)
  }

  #index(fact: Fact, isPresent: boolean): void {
    const { kind, owners, links, namespace, podLabels } = fact
    for (const { id } of owners)
      (kind === eventKind ? this.#events : this.#byOwner).update(id, fact, isPresent)
    if (kind === eventKind) return
    this.#byKind.update(kind.key, fact, isPresent)
    for (const { id, selector, relation } of links)
      if (selector === null && relation !== 'runs on') this.#byTarget.update(id, fact, isPresent)
    // Skip old ReplicaSets and finished Jobs, whose templates will not produce Pods.
    if (
      podLabels !== null &&
      !fact.isFinished &&
      (kind === podKind || owners.length === 0 || !/^(ReplicaSet|Job)$/.test(kind.kind))
    ) {
      this.#byPodLabel.update(namespace, fact, isPresent)
      for (const key in podLabels)
        this.#byPodLabel.update(`${namespace}|${key}=${podLabels[key]}`, fact, isPresent)
    }
    if (!isPresent) {
      this.suspects.delete(fact)
      this.#forgetTargets(fact)
    } else if (isUnhealthy(fact) || requiredLinks(fact).length > 0) this.suspects.add(fact)
  }
}

/** Links whose target must exist. Webhook and APIService backends are left to the admission checks. */
export function requiredLinks(fact: Fact): readonly Link[] {
  return shouldCheckLinks(fact) && !apiExtensions.test(fact.kind.group)
    ? fact.links.filter(link => !link.isOptional)
    : []
}

/** Whether a missing target is reported on this object. For replicas, it is reported on their workload. */
function shouldCheckLinks({ kind, owners, health }: Fact): boolean {
  if (health.state === 'suspended' || health.ready === '0/0') return false
  if (kind.kind === 'Job') return health.state === 'progressing' && owners.length === 0
  return (kind !== podKind && kind.kind !== 'ReplicaSet') || (owners.length === 0 && health.ready !== '')
}
