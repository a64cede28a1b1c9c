import { at, findObject, type JsonObject, stringsOf, textAt } from '#shared/kube/index.ts'
import { compareQuantities } from '#shared/quantity/quantity.ts'
import { toQuantity } from '#shared/quantity/resourceList.ts'
import { defineWritePlugin } from '../admissionPlugin.ts'

const finalizers: readonly (readonly [group: string, resource: string, finalizer: string])[] = [
  ['', 'persistentvolumes', 'kubernetes.io/pv-protection'],
  ['', 'persistentvolumeclaims', 'kubernetes.io/pvc-protection'],
  ['storage.k8s.io', 'volumeattributesclasses', 'kubernetes.io/vac-protection'],
]

/**
 * Adds finalizers that prevent deletion of storage in use. Source: kubernetes,
 * plugin/pkg/admission/storage/storageobjectinuseprotection.
 */
export const storageObjectInUse = defineWritePlugin('StorageObjectInUseProtection', run => {
  const finalizer = finalizers.find(([group, resource]) => run.isCreate(resource, group))?.[2]
  const existing = stringsOf(at(run.object.metadata, 'finalizers'))
  if (finalizer === undefined || existing.includes(finalizer)) return run.result
  run.patch('metadata', { finalizers: [...existing, finalizer] })
  return run.addStep('mutated', `Adds the finalizer ${finalizer}.`)
})

const storageClassKind = { group: 'storage.k8s.io', version: 'v1', kind: 'StorageClass' }

/**
 * Allows expansion only for a bound PVC whose StorageClass supports it. Source: kubernetes,
 * plugin/pkg/admission/storage/persistentvolume/resize.
 */
export const volumeClaimResize = defineWritePlugin('PersistentVolumeClaimResize', run => {
  const { oldObject, isObjectKnown } = run.request
  if (!run.isUpdate('persistentvolumeclaims')) return run.result
  if (!isObjectKnown) return run.markNeedsObject('the PVC’s requested size')
  if (oldObject === null || !isExpansion(run.object, oldObject)) return run.result
  if (at(oldObject.status, 'phase') !== 'Bound')
    return run.forbid('Only bound persistent volume claims can be expanded', { field: 'status.phase' })
  const message =
    'only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize'
  const name = getStorageClassName(run.object)
  if (name === '' || name !== getStorageClassName(oldObject)) return run.forbid(message)
  const lookup = findObject(run.cluster, storageClassKind, '', name)
  if (lookup.state === 'unknown') return run.markUnknown(lookup, { name })
  return lookup.state === 'found' && lookup.object.allowVolumeExpansion === true
    ? run.addStep('passed', `StorageClass ${name} allows volume expansion.`, { name })
    : run.forbid(message, { name, field: 'allowVolumeExpansion' })
})

function isExpansion(object: JsonObject, oldObject: JsonObject): boolean {
  const sizeOf = (claim: JsonObject) => toQuantity(at(claim.spec, 'resources', 'requests', 'storage'))
  const newSize = sizeOf(object)
  const oldSize = sizeOf(oldObject)
  if (newSize === null) return false
  return oldSize === null ? newSize.unscaled > 0n : compareQuantities(newSize, oldSize) > 0
}

/** The legacy annotation takes precedence over `spec.storageClassName`. */
export function getStorageClassName(claim: JsonObject): string {
  const legacyName = at(claim, 'metadata', 'annotations', 'volume.beta.kubernetes.io/storage-class')
  return typeof legacyName === 'string' ? legacyName : textAt(claim, 'spec', 'storageClassName')
}
