import { namespaceOf, selectorAt } from '#shared/kinds/index.ts'
import {
  at,
  type KubeObject,
  listAt,
  matchesLabels,
  printLabelSelector,
  quantityToNumber,
  textAt,
} from '#shared/kube/index.ts'

/**
 * One sentence for each reason that the claim cannot bind to the volume. Empty if it can.
 * Source: FindMatchingVolume in k8s.io/component-helpers/storage/volume.
 */
export function listBindingMismatches(
  claim: KubeObject,
  className: string,
  volume: KubeObject,
): readonly string[] {
  const label = `PersistentVolume ${volume.metadata.name}`
  const reasons: string[] = []
  const size = textAt(volume, 'spec', 'capacity', 'storage')
  const request = textAt(claim, 'spec', 'resources', 'requests', 'storage')
  if ((quantityToNumber(size) ?? 0) < (quantityToNumber(request) ?? 0))
    reasons.push(`${label} has ${size}, and the claim needs ${request}.`)
  const [mode, wantedMode] = [volume, claim].map(item => textAt(item, 'spec', 'volumeMode') || 'Filesystem')
  if (mode !== wantedMode) reasons.push(`${label} has volumeMode ${mode}, and the claim needs ${wantedMode}.`)
  const claimRef = at(volume, 'spec', 'claimRef')
  if (claimRef) {
    const owner = `${textAt(claimRef, 'namespace')}/${textAt(claimRef, 'name')}`
    const hasSameName = owner === `${namespaceOf(claim)}/${claim.metadata.name}`
    if (hasSameName && ['', claim.metadata.uid].includes(textAt(claimRef, 'uid'))) return reasons
    reasons.push(
      hasSameName || textAt(volume, 'status', 'phase') === 'Released'
        ? `${label} is still reserved for the deleted PVC ${owner}.`
        : `${label} is already bound to PVC ${owner}.`,
    )
  }
  const volumeClass = textAt(volume, 'spec', 'storageClassName')
  if (volumeClass !== className)
    reasons.push(`${label} has storageClassName "${volumeClass}", and the claim needs "${className}".`)
  const modes = listAt(volume, 'spec', 'accessModes')
  const missingModes = listAt(claim, 'spec', 'accessModes').filter(item => !modes.includes(item))
  if (missingModes.length > 0)
    reasons.push(`${label} allows ${modes.join(', ')}, and the claim needs ${missingModes.join(', ')}.`)
  const selector = selectorAt(claim, 'spec', 'selector') ?? []
  if (!matchesLabels(selector, volume.metadata.labels))
    reasons.push(`${label} does not match the claim’s selector ${printLabelSelector(selector)}.`)
  return reasons
}
