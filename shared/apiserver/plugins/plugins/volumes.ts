import { findObject, type JsonObject, objectOf, ownValue, textAt } from '#shared/kube/index.ts'
import { compareScaled as compareAmounts } from '#shared/quantity/quantity.ts'
import { resourceListAt } from '#shared/quantity/resourceList.ts'
import type { AdmissionPlugin } from '../admissionPlugin.ts'
import { updateField, withField } from '../json.ts'
import {
  denyForbidden,
  dependsOnContent,
  isRequestFor,
  mutated,
  notApplicable,
  passed,
  unknownResult,
} from '../pluginResults.ts'

const finalizers: readonly (readonly [string, string, string])[] = [
  ['', 'persistentvolumes', 'kubernetes.io/pv-protection'],
  ['', 'persistentvolumeclaims', 'kubernetes.io/pvc-protection'],
  ['storage.k8s.io', 'volumeattributesclasses', 'kubernetes.io/vac-protection'],
]

/**
 * Adds finalizers that prevent deletion of storage in use. Source: kubernetes,
 * plugin/pkg/admission/storage/storageobjectinuseprotection.
 */
export const storageObjectInUse: AdmissionPlugin = {
  name: 'StorageObjectInUseProtection',
  run: (request, object) => {
    const plugin = 'StorageObjectInUseProtection'
    if (request.operation !== 'CREATE' || object === null) return notApplicable(object)
    const finalizer = finalizers.find(([group, resource]) => isRequestFor(request, group, resource))?.[2]
    if (finalizer === undefined) return notApplicable(object)
    const list = ownValue(objectOf(ownValue(object, 'metadata')), 'finalizers')
    const existing = Array.isArray(list) ? list : []
    if (existing.includes(finalizer)) return notApplicable(object)
    const updated = updateField(object, 'metadata', metadata =>
      withField(metadata, 'finalizers', [...existing, finalizer]),
    )
    return mutated(plugin, updated, `Adds the finalizer ${finalizer}.`)
  },
}

const classKind = { group: 'storage.k8s.io', version: 'v1', kind: 'StorageClass' }

/**
 * Allows expansion only for a bound PVC whose StorageClass supports it. Source: kubernetes,
 * plugin/pkg/admission/storage/persistentvolume/resize.
 */
export const volumeClaimResize: AdmissionPlugin = {
  name: 'PersistentVolumeClaimResize',
  run: (request, object, cluster) => {
    const plugin = 'PersistentVolumeClaimResize'
    const { operation, oldObject } = request
    if (operation !== 'UPDATE' || !isRequestFor(request, '', 'persistentvolumeclaims'))
      return notApplicable(object)
    if (!request.isObjectKnown)
      return dependsOnContent(plugin, object, 'The result depends on the PVC’s requested size')
    if (object === null || oldObject === null || !isExpansion(object, oldObject)) return notApplicable(object)
    if (textAt(objectOf(ownValue(oldObject, 'status')), 'phase') !== 'Bound')
      return denyForbidden(plugin, request, object, 'Only bound persistent volume claims can be expanded', {
        field: 'status.phase',
      })
    const message =
      'only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize'
    const name = getStorageClassName(object)
    if (name === '' || name !== getStorageClassName(oldObject))
      return denyForbidden(plugin, request, object, message)
    const found = findObject(cluster, classKind, '', name)
    if (found.state === 'unknown') return unknownResult(plugin, object, found, { name })
    const isAllowed = found.state === 'found' && found.object.allowVolumeExpansion === true
    if (!isAllowed)
      return denyForbidden(plugin, request, object, message, { name, field: 'allowVolumeExpansion' })
    return passed(plugin, object, `StorageClass ${name} allows volume expansion.`, { name })
  },
}

function isExpansion(object: JsonObject, old: JsonObject): boolean {
  const size = (claim: JsonObject) =>
    resourceListAt(objectOf(ownValue(objectOf(ownValue(claim, 'spec')), 'resources')), 'requests').get(
      'storage',
    )
  const newSize = size(object)
  const oldSize = size(old)
  if (newSize === undefined) return false
  return oldSize === undefined ? newSize.unscaled > 0n : compareAmounts(newSize, oldSize) > 0
}

/** The legacy annotation takes precedence over `spec.storageClassName`. */
export function getStorageClassName(claim: JsonObject): string {
  const annotations = objectOf(ownValue(objectOf(ownValue(claim, 'metadata')), 'annotations'))
  const legacyName = ownValue(annotations, 'volume.beta.kubernetes.io/storage-class')
  if (typeof legacyName === 'string') return legacyName
  return textAt(objectOf(ownValue(claim, 'spec')), 'storageClassName')
}
