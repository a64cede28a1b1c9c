/** Reads deployed revisions from the `status.history` of Flux and Argo CD objects. */

import type { TimelineChange } from '#shared/ipc/index.ts'
import {
  type DeliveryKind,
  deliveryKindOf,
  getArgoRevisions,
  type LinkedObject,
  shortenRevision,
} from '#shared/kinds/index.ts'
import { at, type KubeObject, listAt, numberAt, textAt, timeAt } from '#shared/kube/index.ts'
import { truncate } from '#shared/text/index.ts'

type HistoryEntry = Pick<TimelineChange, 'time' | 'manager' | 'summary'>

const readers: Readonly<Record<DeliveryKind, (entry: unknown) => HistoryEntry>> = {
  Application: entry => {
    const revision = getArgoRevisions(entry).map(shortenRevision).join(', ') || 'unknown'
    const user = textAt(entry, 'initiatedBy', 'username')
    const trigger =
      at(entry, 'initiatedBy', 'automated') === true ? ' (automated)' : user && ` (started by ${user})`
    return {
      time: timeAt(entry, 'deployedAt'),
      manager: 'argocd-controller',
      summary: `Synced revision ${revision}${trigger}`,
    }
  },
  // An entry stands for one set of manifests. Flux updates its revision when a commit leaves them unchanged.
  Kustomization: entry => {
    const revision = shortenRevision(textAt(entry, 'metadata', 'revision')) || 'unknown'
    const status = textAt(entry, 'lastReconciledStatus')
    const summary =
      status === 'ReconciliationSucceeded'
        ? `Applied the manifests of revision ${revision}`
        : `Attempted the manifests of revision ${revision} (${status})`
    return { time: timeAt(entry, 'firstReconciled'), manager: 'kustomize-controller', summary }
  },
  HelmRelease: entry => {
    const chart = `${textAt(entry, 'chartName')} ${textAt(entry, 'chartVersion')}`
    const revision = numberAt(entry, 'version') ?? 'unknown'
    const status = textAt(entry, 'status')
    const summary = /^(deployed|superseded)$/.test(status)
      ? `Deployed chart ${chart} as revision ${revision}`
      : `Attempted chart ${chart} as revision ${revision} (${status})`
    return { time: timeAt(entry, 'lastDeployed'), manager: 'helm-controller', summary }
  },
}

export function readDeployedRevisions(item: KubeObject, object: LinkedObject): readonly TimelineChange[] {
  const kind = deliveryKindOf(item)
  if (kind === null) return []
  return listAt(item, 'status', 'history')
    .map(readers[kind])
    .map(entry => ({
      ...entry,
      summary: truncate(entry.summary, 300),
      object,
      type: 'updated',
      source: 'delivery',
    }))
}
