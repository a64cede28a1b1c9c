import { getDeployedChartVersion, shortenRevision } from '#shared/kinds/index.ts'
import { type KubeObject, listAt, textAt } from '#shared/kube/index.ts'

/** The short commit or the chart version that Flux or Argo CD last applied. Empty for other API groups. */
export function getDeployedRevision(group: string, object: KubeObject): string {
  if (group !== 'argoproj.io' && !group.endsWith('.fluxcd.io')) return ''
  // Argo CD appends to its history. `status.sync.revision` is only what Argo CD compared with.
  const history = listAt(object, 'status', 'history')
  const isSynced = textAt(object, 'status', 'sync', 'status') === 'Synced'
  const revision =
    textAt(object, 'status', 'lastAppliedRevision') ||
    getDeployedChartVersion(object) ||
    (isSynced ? textAt(object, 'status', 'sync', 'revision') : textAt(history.at(-1), 'revision'))
  return shortenRevision(revision)
}
