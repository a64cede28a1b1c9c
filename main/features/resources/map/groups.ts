import {
  type GraphResource,
  type Link,
  podKind,
  pvcKind,
  type ResourceGraph,
} from '#main/cluster/model/index.ts'
import { isEqual, matchesLabels } from '#shared/kube/index.ts'
import { createGroupIdentity, type Group, type GroupIdentity } from './groupNames.ts'
import { mergeGroups } from './mergedGroups.ts'

/** Assigns objects to groups as they change. */
export class Grouping {
  readonly #graph: ResourceGraph
  readonly #getGroup: (resource: GraphResource, graph: ResourceGraph) => GroupIdentity
  readonly #isMember: (resource: GraphResource) => boolean
  readonly #groups = new Map<string, Group>()
  readonly #groupByMember = new Map<string, Group>()
  /** IDs of the objects that are grouped with the workload they select, by namespace. */
  readonly #selectingIds = new Map<string, Set<string>>()
  #sorted: ReadonlyMap<Group, readonly Group[]> | null = null

  constructor(
    graph: ResourceGraph,
    getGroup: (resource: GraphResource, graph: ResourceGraph) => GroupIdentity,
    isMember: (resource: GraphResource) => boolean,
  ) {
    this.#graph = graph
    this.#getGroup = getGroup
    this.#isMember = isMember
  }

  get memberCount(): number {
    return this.#groupByMember.size
  }

  groupOf(resource: GraphResource): Group | undefined {
    return this.#groupByMember.get(resource.id)
  }

  get sorted(): ReadonlyMap<Group, readonly Group[]> {
    this.#sorted ??= mergeGroups(this.#groups)
    return this.#sorted
  }

  /** Call after the object with this ID was added, changed or removed. */
  update(id: string): void {
    const queue = [id]
    for (const next of queue) {
      const resource = this.#graph.get(next)
      if (resource !== undefined && findGroupingLink(resource)?.selector)
        this.#selectingIds.set(
          resource.namespace,
          (this.#selectingIds.get(resource.namespace) ?? new Set<string>()).add(next),
        )
      const previous = this.#groupByMember.get(next)?.members.get(next)
      if (!this.#assign(next, resource)) continue
      queue.push(...this.#getAttachedIds(resource ?? previous))
      for (const dependent of this.#graph.dependentsOf(next)) queue.push(dependent.id)
      for (const referrer of this.#graph.referrersOf({ id: next }))
        if (findGroupingLink(referrer) !== undefined) queue.push(referrer.id)
    }
  }

  /** The IDs of the PVCs that a Pod mounts, and of the unlabeled objects that select a Pod or workload. */
  #getAttachedIds(resource: GraphResource | undefined): readonly string[] {
    if (!resource?.podLabels) return []
    const { namespace, podLabels, links, kind } = resource
    const pvcIds = kind === podKind ? links.filter(link => link.kind === pvcKind).map(({ id }) => id) : []
    const ids = this.#selectingIds.get(namespace) ?? new Set<string>()
    const matchingIds = [...ids].filter(id => {
      const other = this.#graph.get(id)
      const selector = other && findGroupingLink(other)?.selector
      if (!selector) ids.delete(id)
      return !!selector && matchesLabels(selector, podLabels)
    })
    return [...pvcIds, ...matchingIds]
  }

  /** Returns whether the object moved. */
  #assign(id: string, resource: GraphResource | undefined): boolean {
    const oldGroup = this.#groupByMember.get(id)
    const newGroup =
      resource !== undefined && this.#isMember(resource) ? this.#getGroup(resource, this.#graph) : undefined
    // The labels of top-level objects decide which groups are merged.
    const previous = oldGroup?.members.get(id)
    if (
      (resource ?? previous)?.owners.length === 0 &&
      (oldGroup?.id !== newGroup?.id || !hasSameLabels(previous, resource)) &&
      (oldGroup ?? newGroup)
    )
      this.#sorted = null
    if ((resource ?? previous)?.delivery && !hasSameTargets(previous, resource)) this.#sorted = null
    if (oldGroup !== undefined && oldGroup.id !== newGroup?.id) {
      this.#groupByMember.delete(id)
      oldGroup.members.delete(id)
      if (oldGroup.members.size === 0 && this.#groups.delete(oldGroup.id)) this.#sorted = null
    }
    if (resource === undefined || newGroup === undefined) return oldGroup !== undefined
    const group = this.#groups.get(newGroup.id) ?? { ...newGroup, members: new Map() }
    if (group.members.size === 0) {
      this.#groups.set(group.id, group)
      this.#sorted = null
    }
    group.members.set(id, resource)
    this.#groupByMember.set(id, group)
    return group !== oldGroup
  }
}

function hasSameLabels(a: GraphResource | undefined, b: GraphResource | undefined): boolean {
  return isEqual(a?.labels, b?.labels) && isEqual(a?.podLabels, b?.podLabels)
}

function hasSameTargets(a: GraphResource | undefined, b: GraphResource | undefined): boolean {
  return (
    a?.delivery?.targetNamespace === b?.delivery?.targetNamespace &&
    a?.delivery?.isRemote === b?.delivery?.isRemote &&
    isEqual(a?.links, b?.links)
  )
}

export function getNamespaceGroup({ namespace }: GraphResource): GroupIdentity {
  return { ...createGroupIdentity(null, namespace), id: `namespace|${namespace}` }
}

/** Returns the link that determines the group of an unlabeled Service, route or autoscaler. */
function findGroupingLink({ application, owners, links }: GraphResource): Link | undefined {
  if (application !== null || owners.length > 0) return undefined
  return links.find(
    ({ relation, selector }) =>
      relation === 'routes to' || relation === 'scales' || (relation === 'selects' && selector?.length !== 0),
  )
}

/** Returns the object to inherit a group from: a PVC's Pod, or the `findGroupingLink` target. */
function findGroupSource(resource: GraphResource, graph: ResourceGraph): GraphResource | undefined {
  const isUnownedPvc = resource.kind === pvcKind && resource.owners.length === 0
  if (isUnownedPvc && (resource.application?.source ?? 'Labels') === 'Labels')
    return [...graph.referrersOf(resource)].find(({ kind }) => kind === podKind)
  const link = findGroupingLink(resource)
  return link?.selector
    ? graph.select(link.namespace, link.selector).next().value
    : link && graph.target(link)
}

/** Groups an object with its topmost owner. */
export function getApplicationGroup(resource: GraphResource, graph: ResourceGraph): GroupIdentity {
  // Resolve twice, to get from a route through its Service to the workload.
  const source = findGroupSource(resource, graph) ?? resource
  const finalSource = findGroupSource(source, graph) ?? source
  const { application, namespace } = graph.rootOf(finalSource, isGitOpsObject) ?? resource
  return createGroupIdentity(application, namespace)
}

/** GitOps objects start their own group, even if an ApplicationSet or another object owns them. */
export function isGitOpsObject({ kind }: GraphResource): boolean {
  return (
    kind.key === 'argoproj.io/Application' ||
    kind.group === 'helm.toolkit.fluxcd.io' ||
    kind.group === 'kustomize.toolkit.fluxcd.io'
  )
}
