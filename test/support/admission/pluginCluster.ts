import type { ClusterState, TraceRequest } from '#shared/apiserver/request/types.ts'
import type { JsonObject, KubeObject, ObjectListState } from '#shared/kube/index.ts'

const emptyList: ObjectListState = { state: 'known', items: [], staleSince: null }

/** Creates a cluster state from pairs of a kind and either its objects or its load state. */
export function createClusterState(
  ...kinds: readonly (readonly [string, ObjectListState | readonly unknown[]])[]
): ClusterState {
  const listsByKind = new Map(
    kinds.map(([kind, list]): [string, ObjectListState] => [
      kind,
      'state' in list ? list : { state: 'known', items: list as readonly KubeObject[], staleSince: null },
    ]),
  )
  return {
    minor: 36,
    servedApis: { resources: [], failedGroups: new Set() },
    now: Date.parse('2026-06-01T12:00:00Z'),
    objects: ({ kind }) => listsByKind.get(kind) ?? emptyList,
    schema: () => ({ state: 'none' }),
    authorize: () => undefined,
    webhookResponse: () => null,
  }
}

export const loading: ObjectListState = { state: 'loading' }

export function unreadable(resource: string): ObjectListState {
  return {
    state: 'unreadable',
    error: { kind: 'denied', message: `No permission to list ${resource}.`, resource, status: 403 },
  }
}

/** Creates a request that defaults to a Pod CREATE. */
export function createRequest(object: JsonObject, overrides: Partial<TraceRequest> = {}): TraceRequest {
  return {
    operation: 'CREATE',
    verb: 'create',
    resource: { group: '', version: 'v1', resource: 'pods' },
    kind: { group: '', version: 'v1', kind: 'Pod' },
    subresource: '',
    namespace: 'shop',
    name: 'p',
    object,
    oldObject: null,
    options: null,
    user: { username: 'ada', groups: ['devs', 'system:authenticated'] },
    dryRun: false,
    isObjectKnown: true,
    ...overrides,
  }
}
