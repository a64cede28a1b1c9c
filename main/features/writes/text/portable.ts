import { valueAt, withoutServerFields, withoutValue, withValue } from '#shared/diff/index.ts'
import { type FieldPath, fieldsOf, type KubeObject } from '#shared/kube/index.ts'

export const conversionClientPath: readonly string[] = ['spec', 'conversion', 'webhook', 'clientConfig']

/** Argo CD before 3.0 tracks objects by this label. A portable manifest keeps it, because selectors use it too. */
export const instanceLabelPath: readonly string[] = ['metadata', 'labels', 'app.kubernetes.io/instance']

/** Deployment tools use these labels and annotations to find the objects that they may update or prune. */
const trackingKeys: readonly RegExp[] = [
  /^(meta\.helm\.sh|applyset\.kubernetes\.io)\//,
  /^app\.kubernetes\.io\/managed-by$/,
  /^argocd\.argoproj\.io\/(instance|tracking-id|installation-id)$/,
  /^(helm|kustomize)\.toolkit\.fluxcd\.io\/name(space)?$/,
  /^kubectl\.kubernetes\.io\/last-applied-configuration$/,
  /^config\.k8s\.io\/owning-inventory$/,
  /^kapp\.k14s\.io\/(app|association|identity|original.*)$/,
]

/** These labels and annotations keep an object from being pruned, replaced or deleted, or renew its CA bundle. */
const protectionKeys: readonly RegExp[] = [
  /^(argocd\.argoproj\.io|(helm|kustomize)\.toolkit\.fluxcd\.io|kapp\.k14s\.io|cli-utils\.sigs\.k8s\.io)\//,
  /^helm\.sh\/resource-policy$/,
  /\/inject-(ca|apiserver-ca)/,
  /protect|prun(e|ing)|delet(e|ion)|retain|keep(?!er|alive)/i,
]

function findKeyPaths({ metadata }: KubeObject, patterns: readonly RegExp[]): readonly FieldPath[] {
  return (['labels', 'annotations'] as const).flatMap(field =>
    Object.keys(fieldsOf(metadata[field]))
      .filter(key => patterns.some(pattern => pattern.test(key)))
      .map(key => ['metadata', field, key]),
  )
}

/** The fields that have a meaning only in the object's own cluster. */
function getLocalPaths(object: KubeObject): readonly FieldPath[] {
  const fields = ['ownerReferences', 'finalizers', 'deletionTimestamp', 'deletionGracePeriodSeconds']
  return [
    ...fields.map(field => ['metadata', field]),
    ...findKeyPaths(object, trackingKeys),
    [...conversionClientPath, 'caBundle'],
  ]
}

/** Returns a manifest that can be committed to Git or applied to another cluster. */
export function toPortableManifest(object: KubeObject): KubeObject {
  return getLocalPaths(object).reduce<unknown>(withoutValue, withoutServerFields(object)) as KubeObject
}

/**
 * Adds what `toPortableManifest` removes from the live object, except where the manifest has its own value. The live
 * object's protections always keep their values, and its instance label is neither changed nor added.
 */
export function withLocalFields(manifest: KubeObject, live: KubeObject): KubeObject {
  const serverKeys = ['uid', 'resourceVersion', 'generation', 'creationTimestamp']
  const hasWebhook = valueAt(manifest, conversionClientPath) !== undefined
  const instance = valueAt(live, instanceLabelPath)
  const withProtections = findKeyPaths(live, protectionKeys).reduce<unknown>(
    (result, path) => withValue(result, path, valueAt(live, path)),
    instance === undefined
      ? withoutValue(manifest, instanceLabelPath)
      : withValue(manifest, instanceLabelPath, instance),
  )
  return [...getLocalPaths(live), ...serverKeys.map(key => ['metadata', key]), ['status']]
    .filter(path => (path[0] !== 'spec' || hasWebhook) && valueAt(live, path) !== undefined)
    .reduce<unknown>(
      (result, path) => withValue(result, path, valueAt(manifest, path) ?? valueAt(live, path)),
      withProtections,
    ) as KubeObject
}
