/** A fixture copy in a running cluster. */
import assert from 'node:assert/strict'
import type { KubeObject } from '#shared/kube/index.ts'
import { type Api, pathOf } from '../platform/api.ts'
import type { Canary } from './canary.ts'
import type { Copy } from './copy.ts'
import type { WatchCache, WatchedKind } from './watchCache.ts'

export interface Tenant extends Copy {
  readonly api: Api
  readonly cache: WatchCache
  readonly canary: Canary
  readonly manifests: readonly KubeObject[]
}

export function listObjects(
  { cache, appNamespace, systemNamespace }: Tenant,
  ...kinds: readonly WatchedKind[]
): readonly KubeObject[] {
  return kinds.flatMap(kind => [...cache.list(kind, appNamespace), ...cache.list(kind, systemNamespace)])
}

export function findManifest({ manifests }: Tenant, kind: string, name?: string): KubeObject {
  const manifest = manifests.find(item => item.kind === kind && (!name || item.metadata.name === name))
  assert(manifest, `The fixture has no ${kind} ${name}.`)
  return manifest
}

/** Uses the field manager of `gatehouse apply`, so that a field left out of a manifest is removed by both. */
export function apply(api: Api, manifest: KubeObject, { dryRun = false } = {}): Promise<KubeObject> {
  const query = `fieldManager=gatehouse&force=true${dryRun ? '&dryRun=All' : ''}`
  return api.send('PATCH', `${pathOf(manifest)}?${query}`, manifest, 'apply-patch+yaml')
}

export function mergePatch(api: Api, target: KubeObject, patch: object): Promise<KubeObject> {
  return api.send('PATCH', pathOf(target), patch, 'merge-patch+json')
}

export function evict(api: Api, pod: KubeObject, { dryRun = false } = {}): Promise<KubeObject> {
  const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name: pod.metadata.name } }
  return api.send('POST', `${pathOf(pod)}/eviction${dryRun ? '?dryRun=All' : ''}`, eviction)
}
