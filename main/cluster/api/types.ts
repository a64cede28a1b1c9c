import type { ClusterSession } from '#main/cluster/session/index.ts'
import type { ReadonlyObservable } from '#shared/async/index.ts'
import type { Discovery, KindSchema } from '#shared/ipc/index.ts'
import type { ContextId, KubeObject, ObjectRef, Resource, ResourceInfo } from '#shared/kube/index.ts'

export interface ListOptions {
  /** Empty for all namespaces or a cluster-scoped kind. */
  readonly namespace?: string
  readonly labelSelector?: string
  readonly fieldSelector?: string
  readonly limit?: number
  readonly continue?: string
  readonly resourceVersion?: string
  /** For snapshots: returns custom resources in the version of their file, since no webhook can convert them. */
  readonly keepVersion?: boolean
  readonly metadataOnly?: boolean
  /** Names the request in errors and logs. */
  readonly purpose?: string
  readonly signal?: AbortSignal
}

export interface ObjectList {
  readonly items: readonly KubeObject[]
  readonly resourceVersion: string
  readonly continue: string
  readonly remaining: number | null
}

/** Discovery and read operations for one open context. */
export interface ApiClient {
  readonly context: ContextId
  readonly session: ClusterSession
  readonly discovery: ReadonlyObservable<Discovery>
  /** Never rejects. Failures are reported in `discovery`. */
  refreshDiscovery(): Promise<void>
  /** Returns null if the resource is not served or has not been discovered yet. */
  find(resource: Resource): ResourceInfo | null
  /** The preferred version of a kind, by group and kind. */
  findKind(group: string, kind: string): ResourceInfo | null
  /** @throws AppError */
  get(ref: ObjectRef, signal?: AbortSignal): Promise<KubeObject>
  /** @throws AppError */
  list(resource: Resource, options?: ListOptions): Promise<ObjectList>
  /** @throws AppError */
  schema(group: string, version: string, kind: string): Promise<KindSchema>
  /** Filters `candidates` to the namespaces where `verb` is allowed, using SelfSubjectAccessReviews. */
  allowedNamespaces(
    verb: string,
    resource: Resource,
    candidates: readonly string[],
  ): Promise<readonly string[]>
  close(): void
}

/** The open contexts. @throws AppError `notOpen` from `get` when the context is not open. */
export interface OpenContexts {
  get(context: ContextId): ApiClient
}
