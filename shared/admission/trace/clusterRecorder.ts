import type { ClusterState, Dependency } from '#shared/apiserver/request/types.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import {
  fieldsOf,
  getListError,
  isMapping,
  type ObjectListState,
  type ObjectQuery,
} from '#shared/kube/index.ts'

/** A cluster state that records which requested data was unavailable. */
export interface ClusterRecorder {
  readonly cluster: ClusterState
  /** Requested data that is still loading, without duplicates. */
  readonly pendingDependencies: () => readonly Dependency[]
  /** Read errors, without duplicates. */
  readonly gaps: () => readonly AppErrorBody[]
  /** Maps each stale kind to the time it became stale, in milliseconds since the epoch. */
  readonly staleKinds: () => ReadonlyMap<string, number>
}

export function createClusterRecorder(source: ClusterState): ClusterRecorder {
  const dependencies = new Map<string, Dependency>()
  const readErrors = new Map<string, AppErrorBody>()
  const staleKinds = new Map<string, number>()
  const addDependency = (dependency: Dependency): void => {
    dependencies.set(JSON.stringify(dependency, mapReplacer), dependency)
  }
  const addReadError = (error: AppErrorBody): void => {
    readErrors.set(JSON.stringify(error), error)
  }
  const cache: CachedLookup[] = []
  const cluster: ClusterState = {
    minor: source.minor,
    servedApis: source.servedApis,
    now: source.now,
    webhookResponse: call => source.webhookResponse(call),
    objects: query => {
      const cached = cache.find(entry => isSameQuery(entry.query, query))
      if (cached !== undefined) return cached.result
      const result = dropMalformed(source.objects(query))
      if (cache.length >= maxCachedLookups) cache.shift()
      cache.push({ query, result })
      if (result.state === 'loading') addDependency({ type: 'objects', query })
      if (result.state === 'known' && result.staleSince !== null)
        staleKinds.set(
          query.kind,
          Math.min(result.staleSince, staleKinds.get(query.kind) ?? result.staleSince),
        )
      const error = getListError(result)
      if (error !== null && !containsName(result, query.name)) addReadError(error)
      return result
    },
    schema: kind => {
      const result = source.schema(kind)
      if (result.state === 'loading') addDependency({ type: 'schema', kind })
      if (result.state === 'unreadable') addReadError(result.error)
      return result
    },
    authorize: query => {
      const decision = source.authorize(query)
      if (decision === undefined) addDependency({ type: 'authorization', query })
      return decision
    },
  }
  return {
    cluster,
    pendingDependencies: () => [...dependencies.values()],
    gaps: () => [...readErrors.values()],
    staleKinds: () => staleKinds,
  }
}

/** Recent lookups are cached because consecutive policies usually repeat them. */
interface CachedLookup {
  readonly query: ObjectQuery
  readonly result: ObjectListState
}
const maxCachedLookups = 8

const isSameQuery = (a: ObjectQuery, b: ObjectQuery): boolean =>
  a.name === b.name &&
  a.kind === b.kind &&
  a.namespace === b.namespace &&
  a.version === b.version &&
  a.group === b.group

/** Filters out non-object items so that callers do not have to. */
function dropMalformed(result: ObjectListState): ObjectListState {
  if (result.state !== 'known' || result.items.every(isMapping)) return result
  return { ...result, items: result.items.filter(isMapping) }
}

const mapReplacer = (_key: string, value: unknown): unknown => (value instanceof Map ? [...value] : value)

/** Returns whether the list contains the named object. If so, an error from a partial list can be ignored. */
function containsName(result: ObjectListState, name: string): boolean {
  return (
    name !== '' &&
    result.state === 'known' &&
    result.items.some(item => fieldsOf(item.metadata).name === name)
  )
}
