import type { ServedResources } from '#shared/apiserver/request/served.ts'
import type { HelmRevision } from '#shared/ipc/index.ts'
import type { Failure } from '#shared/kinds/index.ts'
import { apiVersionOf, parseApiVersion } from '#shared/kube/index.ts'

/** Twice Helm's default timeout. */
const maxPendingMs = 10 * 60_000

export const isFailedOrPending = (status: string): boolean => /^(failed|pending|uninstalling)/.test(status)

type Release = Pick<HelmRevision, 'namespace' | 'name' | 'status' | 'description' | 'apis'>

/** @param since when the revision entered its current status */
export function detectReleaseFailure(release: Release, since: number, now: number): Failure | null {
  const { namespace, name, status, description: detail } = release
  const responsibleObject = { kind: 'HelmRelease', group: '', namespace, name, ref: null }
  const id = `release|${namespace}/${name}`
  const common = { id, state: 'degraded', responsibleObject, detail, since } as const
  if (status === 'failed') {
    const suggestedFix = 'Fix the cause of the error, then run helm upgrade again.'
    const title = `Helm release ${name} failed`
    return { ...common, code: 'releaseFailed', effect: 'failing', title, suggestedFix }
  }
  if (!isFailedOrPending(status) || now - since < maxPendingMs) return null
  const title = `Helm release ${name} is stuck in ${status}`
  return {
    ...common,
    code: 'releasePending',
    effect: 'stuck',
    title,
    suggestedFix: formatPendingFix(release),
  }
}

function formatPendingFix({ namespace, name, status }: Release): string {
  const command = status === 'pending-install' || status === 'uninstalling' ? 'uninstall' : 'rollback'
  return `Upgrades fail while the release has this status. If Helm is no longer running, run: helm ${command} ${name} -n ${namespace}`
}

/** Why an upgrade would fail, or ''. `servedApis` is null for a snapshot, whose APIs are unknown. */
export function findUpgradeBlocker(release: Release, servedApis: ServedResources | null): string {
  if (/^(pending|uninstalling)/.test(release.status)) return formatPendingFix(release)
  if (servedApis === null || release.status === 'uninstalled') return ''
  const removedApis = release.apis.filter(api => {
    const [apiVersion = '', kind] = api.split(' ')
    const isServed = servedApis.resources.some(
      info => info.kind === kind && apiVersionOf(info) === apiVersion,
    )
    return !isServed && !servedApis.failedGroups.has(parseApiVersion(apiVersion).group)
  })
  if (removedApis.length === 0) return ''
  return `Upgrades fail because the cluster does not serve ${removedApis.join(', ')}. Restore the API, or update the stored manifest with the mapkubeapis plugin: helm mapkubeapis ${release.name} -n ${release.namespace}`
}
