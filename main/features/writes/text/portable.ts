import { valueAt, withoutServerFields, withoutValue, withValue } from '#shared/diff/index.ts'
import { type FieldPath, fieldsOf, type KubeObject } from '#shared/kube/index.ts'

export const conversionClientPath: readonly string[] = ['spec', 'conversion', 'webhook', 'clientConfig']

/** Helm, Argo CD and Flux use these labels and annotations to find the objects that they may update or prune. */
const trackingKeyPattern =
  /^(meta\.helm\.sh\/|app\.kubernetes\.io\/managed-by$|argocd\.argoproj\.io\/(instance|tracking-id|installation-id)$|(helm|kustomize)\.toolkit\.fluxcd\.io\/name(space)?$|kubectl\.kubernetes\.io\/last-applied-configuration$)/

/** The fields that have a meaning only in the object's own cluster. */
function getLocalPaths({ metadata }: KubeObject): readonly FieldPath[] {
  const fields = ['ownerReferences', 'finalizers', 'deletionTimestamp', 'deletionGracePeriodSeconds']
  return [
    ...fields.map(field => ['metadata', field]),
    ...(['labels', 'annotations'] as const).flatMap(field =>
      Object.keys(fieldsOf(metadata[field]))
        .filter(key => trackingKeyPattern.test(key))
        .map(key => ['metadata', field, key]),
    ),
    [...conversionClientPath, 'caBundle'],
  ]
}

/** Returns a manifest that can be committed to Git or applied to another cluster. */
export function toPortableManifest(object: KubeObject): KubeObject {
  return getLocalPaths(object).reduce<unknown>(withoutValue, withoutServerFields(object)) as KubeObject
}

/** Adds what `toPortableManifest` removes from the live object, except where the manifest has its own value. */
export function withLocalFields(manifest: KubeObject, live: KubeObject): KubeObject {
  const serverKeys = ['uid', 'resourceVersion', 'generation', 'creationTimestamp']
  const hasWebhook = valueAt(manifest, conversionClientPath) !== undefined
  return [...getLocalPaths(live), ...serverKeys.map(key => ['metadata', key]), ['status']]
    .filter(path => (path[0] !== 'spec' || hasWebhook) && valueAt(live, path) !== undefined)
    .reduce<unknown>(
      (result, path) => withValue(result, path, valueAt(manifest, path) ?? valueAt(live, path)),
      manifest,
    ) as KubeObject
}
