/** The registry entries of Flux and Argo CD, and the operations that apply in each state. */

import { at, type KubeObject, textAt } from '#shared/kube/index.ts'
import { argoReferences, fluxReferences } from './applications.ts'
import { deliveryGroups, deliveryKindOf, getAutomatedSync } from './deliveries.ts'
import { isSyncRunning } from './deliveryStatus.ts'
import { conditionOf } from './healthRules.ts'
import type { KindEntry, KindOperation } from './types.ts'

const kustomization = { group: deliveryGroups.Kustomization, kind: 'Kustomization' }
const helmRelease = { group: deliveryGroups.HelmRelease, kind: 'HelmRelease' }

function listUnavailableFluxOperations(isSuspended: boolean, hasFailed: boolean): readonly KindOperation[] {
  if (isSuspended) return ['reconcile', 'retry', 'suspend']
  return hasFailed ? ['unsuspend'] : ['unsuspend', 'retry']
}

const fluxEntry: KindEntry = {
  owns: [],
  references: fluxReferences,
  operations: ['reconcile', 'suspend', 'unsuspend'],
  unavailableActions: (_, health) =>
    listUnavailableFluxOperations(health?.state === 'suspended', health?.state === 'degraded'),
}

export const deliveryEntries: Readonly<Record<string, KindEntry>> = {
  'argoproj.io/Application': {
    owns: [],
    references: argoReferences,
    operations: ['sync', 'refresh', 'suspend', 'unsuspend'],
    unavailableActions: (_, health) => (/^Sync(ing|Retrying)$/.test(health?.reason ?? '') ? ['sync'] : []),
  },
  'helm.toolkit.fluxcd.io/HelmRelease': {
    ...fluxEntry,
    usedBy: [helmRelease],
    operations: ['retry', 'reconcile', 'suspend', 'unsuspend'],
  },
  'kustomize.toolkit.fluxcd.io/Kustomization': { ...fluxEntry, usedBy: [kustomization] },
  ...Object.fromEntries(
    ['GitRepository', 'OCIRepository', 'HelmRepository', 'HelmChart', 'Bucket'].map(kind => [
      `source.toolkit.fluxcd.io/${kind}`,
      { ...fluxEntry, usedBy: [kustomization, helmRelease] },
    ]),
  ),
}

/** An Application without `syncPolicy.automated` is manual, not suspended. */
export function isDeliverySuspended(object: unknown): boolean {
  return (
    at(object, 'spec', 'suspend') === true ||
    at(object, 'spec', 'syncPolicy', 'automated', 'enabled') === false
  )
}

export function isFluxObject(object: unknown): boolean {
  return textAt(object, 'apiVersion').includes('.toolkit.fluxcd.io/')
}

/** The operations that do not apply in the object's state. Null unless it belongs to Flux or is an Application. */
export function getUnavailableDeliveryOperations(object: KubeObject): readonly KindOperation[] | null {
  if (deliveryKindOf(object) === 'Application')
    return [
      ...(isSyncRunning(object) ? (['sync'] as const) : []),
      ...(getAutomatedSync(object) === null ? (['suspend'] as const) : []),
      ...(isDeliverySuspended(object) ? [] : (['unsuspend'] as const)),
    ]
  if (!isFluxObject(object)) return null
  // No controller handles an OCI HelmRepository.
  if (textAt(object, 'spec', 'type') === 'oci') return ['reconcile', 'suspend', 'unsuspend']
  return listUnavailableFluxOperations(
    isDeliverySuspended(object),
    conditionOf(object, 'Ready').status === 'False',
  )
}
