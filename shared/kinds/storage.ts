import { type KubeObject, textAt } from '#shared/kube/index.ts'
import { kinds, type Reference, referenceByName } from './lookup.ts'

/** The volume of a bound PVC, or the StorageClass that an unbound one waits for. */
export function claimReferences(claim: KubeObject): readonly Reference[] {
  const volume = textAt(claim, 'spec', 'volumeName')
  return volume === ''
    ? referenceByName('uses class', kinds.storageClass, '', textAt(claim, 'spec', 'storageClassName'))
    : referenceByName('bound to', kinds.volume, '', volume)
}

/** A volume's StorageClass. Optional, because a statically provisioned volume can name a missing class. */
export function volumeReferences(volume: KubeObject): readonly Reference[] {
  return referenceByName(
    'uses class',
    kinds.storageClass,
    '',
    textAt(volume, 'spec', 'storageClassName'),
    true,
  )
}
