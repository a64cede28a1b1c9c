import { type ApiClient, listPages, readUpTo } from '#main/cluster/api/index.ts'
import { listRequest, nameSelector, type WatchFormat } from '#main/cluster/watch/index.ts'
import type { Clock } from '#shared/async/index.ts'
import { isAppError } from '#shared/errors/index.ts'
import { type KubeObject, type ResourceInfo, toRef } from '#shared/kube/index.ts'
import type { Page } from './objects.ts'
import type { RunJob } from './worker.ts'

export interface Cluster {
  readonly api: ApiClient
  readonly clock: Clock
  readonly runJob: RunJob
}

interface ListQuery<Item> {
  readonly info: ResourceInfo
  readonly format: WatchFormat
  readonly namespace: string
  readonly name?: string | undefined
  readonly signal: AbortSignal
  readonly parse: (body: Uint8Array) => Promise<Page<Item>>
}

/** Lists a kind, and parses each response before it requests the next. @throws AppError */
export function listKind<Item>(api: ApiClient, query: ListQuery<Item>): AsyncGenerator<Page<Item>> {
  const { info, namespace, name } = query
  const target = {
    resource: info,
    namespace,
    labelSelector: '',
    fieldSelector: name ? nameSelector(name) : '',
  }
  const limit = info.kind === 'CustomResourceDefinition' ? 20 : 500 // A CRD can be a megabyte.
  return listPages(async token => {
    const request = listRequest({ ...query, target, isNamespaced: info.namespaced }, limit, token)
    const response = await api.session.request({ ...request, whenThrottled: 'wait', idleTimeoutMs: 20_000 })
    return query.parse(await readUpTo(response.body, Number.POSITIVE_INFINITY))
  })
}

/** The API server creates this Namespace once, so it identifies the cluster. Null if forbidden or missing. */
export function readSystemNamespace(api: ApiClient, signal: AbortSignal): Promise<KubeObject | null> {
  const ref = toRef({ group: '', version: 'v1', resource: 'namespaces' }, '', 'kube-system')
  const isAbsent = (error: unknown): boolean =>
    isAppError(error) && [403, 404].includes(error.body.status ?? 0)
  return api.get(ref, signal).catch(error => (isAbsent(error) ? null : Promise.reject(error)))
}

/** The times in objects come from the API server's clock, so the whole timeline uses it. */
export function toServerTime({ api, clock }: Cluster, time = clock.now()): number {
  return time + (api.session.state.get().clockSkewMs ?? 0)
}
