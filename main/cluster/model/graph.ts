import type { LabelSelector } from '#shared/kube/index.ts'
import type { GraphResource, Kind, Link } from './graphResource.ts'

/** A longer chain of owners is treated as a cycle. */
const maxOwnerDepth = 32

/** The loaded objects and their relations. An object that is not in the graph may still exist. */
export abstract class ResourceGraph {
  abstract get(id: string): GraphResource | undefined
  abstract all(): Iterable<GraphResource>
  abstract ofKind(kind: Kind): ReadonlySet<GraphResource>
  /** The objects with an owner reference to this ID, regardless of UID. */
  abstract dependentsOf(id: string): ReadonlySet<GraphResource>
  /** The objects that reference this one by name, except the Pods on a Node. */
  abstract referrersOf(target: Pick<GraphResource, 'id'>): ReadonlySet<GraphResource>
  /** The Warning events about this ID, regardless of UID. */
  abstract eventsOf(id: string): ReadonlySet<GraphResource>
  /** The Pods and workloads whose Pod labels match. */
  abstract select(namespace: string, selector: LabelSelector): Generator<GraphResource>

  /** Whether a planned change writes or deletes the object, so that its state is known without loading it. */
  isPlanned(_id: string): boolean {
    return false
  }

  isDeleted(id: string): boolean {
    return this.isPlanned(id) && this.get(id) === undefined
  }

  /** Returns the link's target, unless the link specifies a different UID. */
  target({ id, uid }: Link): GraphResource | undefined {
    const resource = this.get(id)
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
    return [...this.dependentsOf(id)].filter(child => child.owners.some(isOwner))
  }

  warningsOf(resource: GraphResource): readonly GraphResource[] {
    return [...this.eventsOf(resource.id)].filter(event => this.ownerOf(event) === resource)
  }
}
