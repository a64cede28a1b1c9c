/** The objects that the oracle reads repeatedly. Polling them would use more CPU than the cases do. */
import { getOrCreate } from '#shared/async/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { type Api, collectionPath } from '../platform/api.ts'
import { object } from '../platform/objects.ts'

const apiVersions = {
  Pod: 'v1',
  Service: 'v1',
  ResourceQuota: 'v1',
  Deployment: 'apps/v1',
  ReplicaSet: 'apps/v1',
  StatefulSet: 'apps/v1',
  DaemonSet: 'apps/v1',
  CronJob: 'batch/v1',
  EndpointSlice: 'discovery.k8s.io/v1',
  Ingress: 'networking.k8s.io/v1',
  PodDisruptionBudget: 'policy/v1',
  HorizontalPodAutoscaler: 'autoscaling/v2',
}

export type WatchedKind = keyof typeof apiVersions

export class WatchCache {
  readonly #objects = new Map<string, Map<string, KubeObject>>()
  #error: unknown

  /** The watches end when `api` is closed. */
  constructor(api: Api) {
    for (const [kind, apiVersion] of Object.entries(apiVersions))
      this.#watch(api, collectionPath(object(apiVersion, kind, ''))).catch(error => {
        this.#error = error
      })
  }

  async #watch(api: Api, path: string): Promise<never> {
    let resourceVersion = '0'
    for (;;)
      for await (const { type, object: item } of api.watch(path, resourceVersion)) {
        if (type === 'ERROR') throw new Error(`The watch of ${path} failed: ${item.message}`)
        resourceVersion = item.metadata.resourceVersion ?? ''
        const objects = getOrCreate(this.#objects, `${item.kind}/${item.metadata.namespace}`, () => new Map())
        if (type === 'DELETED') objects.delete(item.metadata.name)
        else objects.set(item.metadata.name, item)
      }
  }

  list(kind: WatchedKind, namespace: string): readonly KubeObject[] {
    if (this.#error) throw this.#error
    return [...(this.#objects.get(`${kind}/${namespace}`)?.values() ?? [])]
  }

  get({ kind, metadata }: KubeObject): KubeObject | undefined {
    return this.#objects.get(`${kind}/${metadata.namespace}`)?.get(metadata.name)
  }
}
