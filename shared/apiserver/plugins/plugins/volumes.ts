import { findObject, type JsonObject, objectOf, ownValue, textAt } from '#shared/kube/index.ts'
import { compareScaled as compareAmounts } from '#shared/quantity/quantity.ts'
import { amountsAt } from '#shared/quantity/resourceList.ts'
import type { Gate } from '../gate.ts'
import { changed, withField } from '../json.ts'
import { deniedBy, dependsOnContent, isRequestOn, mutated, notKnown, passed, unconcerned } from '../plugin.ts'

const finalizers: readonly (readonly [string, string, string])[] = [
  ['', 'persistentvolumes', 'kubernetes.io/pv-protection'],
  ['', 'persistentvolumeclaims', 'kubernetes.io/pvc-protection'],
  ['storage.k8s.io', 'volumeattributesclasses', 'kubernetes.io/vac-protection'],
]

/**
 * Adds finalizers that prevent deletion of storage in use. Source: kubernetes,
 * plugin/pkg/admission/storage/storageobjectinuseprotection.
 */
export const storageObjectInUse: Gate = {
  plugin: 'StorageObjectInUseProtection',
  run: (request, object) => {
    const plugin = 'StorageObjectInUseProtection'
    if (request.operation !== 'CREATE' || object === null) return unconcerned(object)
    const finalizer = finalizers.find(([group, resource]) => isRequestOn(request, group, resource))?.[2]
    if (finalizer === undefined) return unconcerned(object)
    const list = ownValue(objectOf(ownValue(object, 'metadata')), 'finalizers')
    const present = Array.isArray(list) ? list : []
    if (present.includes(finalizer)) return unconcerned(object)
    const kept = changed(object, 'metadata', metadata =>
      withField(metadata, 'finalizers', [...present, finalizer]),
    )
    return mutated(plugin, kept, `Adds the finalizer ${finalizer}.`)
  },
}

const classKind = { group: 'storage.k8s.io', version: 'v1', kind: 'StorageClass' }

/**
 * Allows expansion only for a bound PVC whose StorageClass supports it. Source: kubernetes,
 * plugin/pkg/admission/storage/persistentvolume/resize.
 */
export const volumeClaimResize: Gate = {
  plugin: 'PersistentVolumeClaimResize',
  run: (request, object, world) => {
    const plugin = 'PersistentVolumeClaimResize'
    const { operation, oldObject } = request
    if (operation !== 'UPDATE' || !isRequestOn(request, '', 'persistentvolumeclaims'))
      return unconcerned(object)
    if (!request.isObjectKnown)
      return dependsOnContent(plugin, object, 'The result depends on the PVC’s requested size')
    if (object === null || oldObject === null || !grows(object, oldObject)) return unconcerned(object)
    if (textAt(objectOf(ownValue(oldObject, 'status')), 'phase') !== 'Bound')
      return deniedBy(plugin, request, object, 'Only bound persistent volume claims can be expanded', {
        field: 'status.phase',
      })
    const why =
      'only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize'
    const name = classOf(object)
    if (name === '' || name !== classOf(oldObject)) return deniedBy(plugin, request, object, why)
    const found = findObject(world, classKind, '', name)
    if (found.state === 'unknown') return notKnown(plugin, object, found, { name })
    const isAllowed = found.state === 'found' && found.object.allowVolumeExpansion === true
    if (!isAllowed) return deniedBy(plugin, request, object, why, { name, field: 'allowVolumeExpansion' })
    return passed(plugin, object, `StorageClass ${name} allows volume expansion.`, { name })
  },
}

function grows(object: JsonObject, old: JsonObject): boolean {
  const size = (claim: JsonObject) =>
    amountsAt(objectOf(ownValue(objectOf(ownValue(claim, 'spec')), 'resources')), 'requests').get('storage')
  const wanted = size(object)
  const before = size(old)
  if (wanted === undefined) return false
  return before === undefined ? wanted.unscaled > 0n : compareAmounts(wanted, before) > 0
}

/** The legacy annotation takes precedence over `spec.storageClassName`. */
export function classOf(claim: JsonObject): string {
  const annotations = objectOf(ownValue(objectOf(ownValue(claim, 'metadata')), 'annotations'))
  const annotated = ownValue(annotations, 'volume.beta.kubernetes.io/storage-class')
  if (typeof annotated === 'string') return annotated
  return textAt(objectOf(ownValue(claim, 'spec')), 'storageClassName')
}
