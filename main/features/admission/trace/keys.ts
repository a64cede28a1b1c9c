import { hash } from 'node:crypto'
import type { DirectCall } from '#shared/admission/trace/directCall.ts'
import type { Dependency } from '#shared/apiserver/request/types.ts'
import type { GroupVersionKind, KubeObject, ObjectQuery } from '#shared/kube/index.ts'

let lastStateId = 0

/** A unique key for a cluster state in the worker. States of one context share their compiled policies. */
export function newStateKey(context: string): string {
  return `${++lastStateId}\n${context}`
}

export function contextOf(stateKey: string): string {
  return stateKey.slice(stateKey.indexOf('\n') + 1)
}

/** The cache key of an object query. The main thread and the worker use the same keys. */
export function objectQueryKey({ group, version, kind, namespace, name }: ObjectQuery): string {
  return JSON.stringify([group, version, kind, namespace, name])
}

export function kindKey({ group, version, kind }: GroupVersionKind): string {
  return JSON.stringify([group, version, kind])
}

export function dependencyKey(dependency: Dependency): string {
  switch (dependency.type) {
    case 'objects':
      return `objects ${objectQueryKey(dependency.query)}`
    case 'schema':
      return `schema ${kindKey(dependency.kind)}`
    case 'authorization': {
      const { subject, ...rest } = dependency.query
      return `authorization ${JSON.stringify([rest, { ...subject, extra: [...(subject.extra ?? [])] }])}`
    }
  }
}

/** The key of an object within a query result. */
export const objectKey = ({ metadata }: KubeObject): string => `${metadata.namespace ?? ''}/${metadata.name}`

/** A response is valid only for the exact request that the webhook received. */
export function directCallKey({ webhook, round, request, object, oldObject }: DirectCall): string {
  return hash(
    'sha256',
    JSON.stringify([webhook.configuration, webhook.name, round, request, object, oldObject]),
  )
}
