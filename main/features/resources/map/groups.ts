import { isEqual, matchesLabels } from '#shared/kube/index.ts'
import { claimKind, type Fact, type Link, podKind } from './facts.ts'
import type { ResourceGraph } from './graph.ts'
import { type Group, type GroupName, nameOfGroup } from './groupNames.ts'
import { mergeGroups } from './mergedGroups.ts'

/** Assigns objects to groups as they change. */
export class Grouping {
  readonly #graph: ResourceGraph
  readonly #nameOf: (fact: Fact, graph: ResourceGraph) => GroupName
  readonly #isMember: (fact: Fact) => boolean
  readonly #groups = new Map<string, Group>()
  readonly #assigned = new Map<string, Group>()
  /** IDs of the objects that are grouped with the workload they select, by namespace. */
  readonly #selectorIds = new Map<string, Set<string>>()
  #sorted: ReadonlyMap<Group, readonly Group[]> | null = null

  constructor(
    graph: ResourceGraph,
    nameOf: (fact: Fact, graph: ResourceGraph) => GroupName,
    isMember: (fact: Fact) => boolean,
  ) {
    this.#graph = graph
    this.#nameOf = nameOf
    this.#isMember = isMember
  }

  get size(): number {
    return this.#assigned.size
  }

  groupOf(fact: Fact): Group | undefined {
    return this.#assigned.get(fact.id)
  }

  get sorted(): ReadonlyMap<Group, readonly Group[]> {
    this.#sorted ??= mergeGroups(this.#groups)
    return this.#sorted
  }

  /** Call after the object with this ID was added, changed or removed. */
  update(id: string): void {
    const queue = [id]
    for (const next of queue) {
      const fact = this.#graph.get(next)
      if (fact !== undefined && findGroupingLink(fact)?.selector)
        this.#selectorIds.set(
          fact.namespace,
          (this.#selectorIds.get(fact.namespace) ?? new Set<string>()).add(next),
        )
      const before = this.#assigned.get(next)?.members.get(next)
      if (!this.#assign(next, fact)) continue
      queue.push(...this.#getAttachedIds(fact ?? before))
      for (const dependent of this.#graph.dependentsOf(next)) queue.push(dependent.id)
      for (const referrer of this.#graph.referrersOf({ id: next }))
        if (findGroupingLink(referrer) !== undefined) queue.push(referrer.id)
    }
  }

  /** The IDs of the PVCs that a Pod mounts, and of the unlabeled objects that select a Pod or workload. */
  #getAttachedIds(fact: Fact | undefined): readonly string[] {
    if (!fact?.podLabels) return []
    const { namespace, podLabels, links, kind } = fact
    const claims = kind === podKind ? links.filter(link => link.kind === claimKind).map(({ id }) => id) : []
    const ids = this.#selectorIds.get(namespace) ?? new Set<string>()
    const selecting = [...ids].filter(id => {
      const other = this.#graph.get(id)
      const selector = other && findGroupingLink(other)?.selector
      if (!selector) ids.delete(id)
      return !!selector && matchesLabels(selector, podLabels)
    })
    return [...claims, ...selecting]
  }

  /** Returns whether the object moved. */
  #assign(id: string, fact: Fact | undefined): boolean {
    const before = this.#assigned.get(id)
    const name = fact !== undefined && this.#isMember(fact) ? this.#nameOf(fact, this.#graph) : undefined
    // The labels of top-level objects decide which groups are merged.
    const previous = before?.members.get(id)
    if (
      (fact ?? previous)?.owners.length === 0 &&
      (before?.id !== name?.id || !hasSameLabels(previous, fact)) &&
      (before ?? name)
    )
      this.#sorted = null
    if (before !== undefined && before.id !== name?.id) {
      this.#assigned.delete(id)
      before.members.delete(id)
      if (before.members.size === 0 && this.#groups.delete(before.id)) this.#sorted = null
    }
    if (fact === undefined || name === undefined) return before !== undefined
    const group = this.#groups.get(name.id) ?? { ...name, members: new Map() }
    if (group.members.size === 0) {
      this.#groups.set(group.id, group)
      this.#sorted = null
    }
    group.members.set(id, fact)
    this.#assigned.set(id, group)
    return group !== before
  }
}

function hasSameLabels(a: Fact | undefined, b: Fact | undefined): boolean {
  return isEqual(a?.labels, b?.labels) && isEqual(a?.podLabels, b?.podLabels)
}

export function byNamespace({ namespace }: Fact): GroupName {
  return { ...nameOfGroup(null, namespace), id: `namespace|${namespace}` }
}

/** Returns the link that determines the group of an unlabeled Service, route or autoscaler. */
function findGroupingLink({ application, owners, links }: Fact): Link | undefined {
  if (application !== null || owners.length > 0) return undefined
  return links.find(
    ({ relation, selector }) =>
      relation === 'routes to' || relation === 'scales' || (relation === 'selects' && selector?.length !== 0),
  )
}

/** Returns the object to inherit a group from: a PVC's Pod, or the `findGroupingLink` target. */
function findGroupSource(fact: Fact, graph: ResourceGraph): Fact | undefined {
  if (
    fact.kind === claimKind &&
    fact.owners.length === 0 &&
    (fact.application?.source ?? 'Labels') === 'Labels'
  )
    return [...graph.referrersOf(fact)].find(({ kind }) => kind === podKind)
  const link = findGroupingLink(fact)
  return link?.selector
    ? graph.selected(link.namespace, link.selector).next().value
    : link && graph.target(link)
}

/** Groups an object with its topmost owner. */
export function byApplication(fact: Fact, graph: ResourceGraph): GroupName {
  // Resolve twice, to get from a route through its Service to the workload.
  const source = findGroupSource(fact, graph) ?? fact
  const finalSource = findGroupSource(source, graph) ?? source
  const { application, namespace } = graph.rootOf(finalSource, isGitOpsObject) ?? fact
  return nameOfGroup(application, namespace)
}

/** GitOps objects start their own group, even if an ApplicationSet or another object owns them. */
function isGitOpsObject({ kind }: Fact): boolean {
  return (
    kind.key === 'argoproj.io/Application' ||
    kind.group === 'helm.toolkit.fluxcd.io' ||
    kind.group === 'kustomize.toolkit.fluxcd.io'
  )
}
