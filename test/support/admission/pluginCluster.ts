import type { TraceRequest, World } from '#shared/apiserver/request/types.ts'
import type { JsonObject, Known, KubeObject } from '#shared/kube/index.ts'

const nothing: Known = { state: 'known', items: [], staleSince: null }

/** Creates a cluster state from pairs of a kind and either its objects or its load state. */
export function worldOf(...kinds: readonly (readonly [string, Known | readonly unknown[]])[]): World {
  const known = new Map(
    kinds.map(([kind, given]): [string, Known] => [
      kind,
      'state' in given ? given : { state: 'known', items: given as readonly KubeObject[], staleSince: null },
    ]),
  )
  return {
    minor: 36,
    served: { resources: [], failedGroups: new Set() },
    now: Date.parse('2026-06-01T12:00:00Z'),
    objects: ({ kind }) => known.get(kind) ?? nothing,
    schema: () => ({ state: 'none' }),
    authorize: () => undefined,
    webhookAnswer: () => null,
  }
}

export const loading: Known = { state: 'loading' }

export function unreadable(what: string): Known {
  return {
    state: 'unreadable',
    error: { kind: 'denied', message: `No permission to list ${what}.`, resource: what, status: 403 },
  }
}

/** Creates a request that defaults to a Pod CREATE. */
export function requestOf(object: JsonObject, changes: Partial<TraceRequest> = {}): TraceRequest {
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
    ...changes,
  }
}
