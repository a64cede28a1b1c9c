import { withControlPlaneFields } from '#shared/admission/trace/controlPlaneDefaults.ts'
import type { ServedResources } from '#shared/apiserver/request/served.ts'
import type {
  ClusterState,
  Dependency,
  SchemaLookup,
  WebhookResponse,
} from '#shared/apiserver/request/types.ts'
import { AuthorizationCache } from '#shared/cel/kubernetes/index.ts'
import { assertNever } from '#shared/errors/index.ts'
import type { KubeObject, ObjectListState, ObjectQuery, ResourceInfo } from '#shared/kube/index.ts'
import { addCrdResources, getCrdResources, Overlay, withoutResourceVersion } from '#shared/overlay/index.ts'
import { applyWithControlPlane } from './controlPlaneEffects.ts'
import { dependencyKey, kindKey, objectQueryKey } from './keys.ts'
import type { ObjectsState, StateUpdate, TraceJob } from './messages.ts'

interface StoredObjects {
  state: ObjectsState
  readonly items: Map<string, KubeObject>
  /** The cached result of `objects`. */
  cachedList: ObjectListState | null
}

/** A cluster state that records what a trace reads. */
export interface TrackedState {
  readonly cluster: ClusterState
  /** Everything that was read, loaded or not. */
  readonly getDependencies: () => readonly Dependency[]
}

const listLoading: ObjectListState = { state: 'loading' }
const schemaLoading: SchemaLookup = { state: 'loading' }

/** The worker's copy of the cluster state, built from updates. */
export class ClusterStateStore {
  #servedApis: ServedResources = { resources: [], failedGroups: new Set() }
  readonly #objects = new Map<string, StoredObjects>()
  readonly #schemas = new Map<string, SchemaLookup>()
  readonly #authorizations = new AuthorizationCache()
  /** Objects from earlier documents of the traced manifest. */
  readonly #earlierObjects = new Overlay([])
  /** Resource types defined by CRDs in earlier documents of the traced manifest. */
  readonly #crdResources: ResourceInfo[] = []
  /** Only forecasts apply it. */
  readonly plan = new Overlay([])

  apply(update: StateUpdate): void {
    switch (update.type) {
      case 'served': {
        const { resources, failedGroups, mayLackCrds, assumeComplete } = update
        this.#servedApis = {
          resources: addCrdResources(resources, this.#crdResources),
          failedGroups: new Set(failedGroups),
          ...(mayLackCrds ? { mayLackCrds } : {}),
          ...(assumeComplete ? { assumeComplete } : {}),
        }
        return
      }
      case 'objects':
        this.#applyObjects(update)
        return
      case 'earlier':
        this.#addEarlierObject(update.object)
        return
      case 'plan':
        for (const { before, after } of update.changes)
          this.plan.add({ before, after: after && withControlPlaneFields(withoutResourceVersion(after)) })
        return
      case 'schema':
        this.#schemas.set(update.key, update.schema)
        return
      case 'authorization':
        if (update.result === null) this.#authorizations.remove(update.request)
        else this.#authorizations.add(update.request, update.result)
        return
      default:
        assertNever(update)
    }
  }

  #addEarlierObject(object: KubeObject): void {
    this.#earlierObjects.add({ before: null, after: withControlPlaneFields(withoutResourceVersion(object)) })
    const planned = getCrdResources(object)
    const resources = addCrdResources(this.#servedApis.resources, planned)
    if (resources === this.#servedApis.resources) return
    this.#crdResources.push(...resources.slice(this.#servedApis.resources.length))
    this.#servedApis = { ...this.#servedApis, resources }
  }

  #applyObjects({ key, state, upserted, removed }: Extract<StateUpdate, { type: 'objects' }>): void {
    const stored = this.#objects.get(key) ?? { state, items: new Map(), cachedList: null }
    this.#objects.set(key, stored)
    stored.state = state
    stored.cachedList = null
    for (const objectKey of removed) stored.items.delete(objectKey)
    for (const [objectKey, object] of upserted) stored.items.set(objectKey, object)
  }

  /** The loaded objects for a query. The list may be partial. */
  objects(query: ObjectQuery): ObjectListState {
    const stored = this.#objects.get(objectQueryKey(query))
    if (stored === undefined) return listLoading
    stored.cachedList ??= toSortedList(stored)
    return stored.cachedList
  }

  isLoaded(dependency: Dependency): boolean {
    switch (dependency.type) {
      case 'objects':
        return this.objects(dependency.query).state !== 'loading'
      case 'schema':
        return (this.#schemas.get(kindKey(dependency.kind)) ?? schemaLoading).state !== 'loading'
      case 'authorization':
        return this.#authorizations.lookUp(dependency.query) !== undefined
      default:
        return assertNever(dependency)
    }
  }

  /** Creates the cluster state for one trace. */
  createTrackedState(options: Pick<TraceJob, 'minor' | 'now' | 'assumeWebhooks'>): TrackedState {
    const dependencies = new Map<string, Dependency>()
    const record = (dependency: Dependency): void =>
      void dependencies.set(dependencyKey(dependency), dependency)
    const { assumeWebhooks } = options
    const webhookResponse: WebhookResponse | null =
      assumeWebhooks === 'unknown' ? null : { type: 'responded', allowed: assumeWebhooks === 'allow' }
    return {
      getDependencies: () => [...dependencies.values()],
      cluster: {
        minor: options.minor,
        now: options.now,
        servedApis: this.#servedApis,
        objects: query => {
          // A query that names an earlier object needs nothing from the cluster.
          const earlier = this.#earlierObjects.apply(listLoading, query)
          // A Secret's values are masked only if the Secret is recorded as a dependency.
          if (earlier === listLoading || query.kind === 'Secret') record({ type: 'objects', query })
          return earlier === listLoading
            ? applyWithControlPlane(this.#earlierObjects, this.objects(query), query)
            : earlier
        },
        schema: kind => {
          record({ type: 'schema', kind })
          return this.#schemas.get(kindKey(kind)) ?? schemaLoading
        },
        authorize: request => {
          record({ type: 'authorization', query: request })
          return this.#authorizations.lookUp(request)
        },
        webhookResponse: () => webhookResponse,
      },
    }
  }
}

function toSortedList({ state, items }: StoredObjects): ObjectListState {
  if (state.state !== 'known') return state
  const sorted = [...items].sort(([a], [b]) => (a < b ? -1 : 1))
  return { ...state, items: sorted.map(([, object]) => object) }
}
