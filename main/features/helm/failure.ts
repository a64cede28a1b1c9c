import type { ServedResources } from '#shared/apiserver/request/served.ts'
import { type CommandTarget, formatClusterCommand } from '#shared/commands/index.ts'
import type { HelmRevision } from '#shared/ipc/index.ts'
import type { Failure } from '#shared/kinds/index.ts'
import { apiVersionOf, parseApiVersion } from '#shared/kube/index.ts'

/** Twice Helm's default timeout. */
const maxPendingMs = 10 * 60_000

export const isFailedOrPending = (status: string): boolean => /^(failed|pending|uninstalling)/.test(status)

export const describesFailure = (description: string): boolean => /fail/i.test(description)

interface Release extends Pick<HelmRevision, 'namespace' | 'name' | 'status' | 'description' | 'apis'> {
  readonly lastDeployed: number | null
}

/**
 * Prefers the status `deployed`, because a failed rollback also marks a failed revision as `superseded`.
 * @param history newest first
 */
export function findLastDeployed(
  history: readonly Pick<HelmRevision, 'revision' | 'status'>[],
): number | null {
  const find = (status: string): number | undefined => history.find(item => item.status === status)?.revision
  return find('deployed') ?? find('superseded') ?? null
}

/** @param since when the revision entered its current status */
export function detectReleaseFailure(
  release: Release,
  since: number,
  now: number,
  target: CommandTarget | null,
): Failure | null {
  const { namespace, name, status, description: detail } = release
  const responsibleObject = { kind: 'HelmRelease', group: '', namespace, name, ref: null }
  const id = `release|${namespace}/${name}`
  const common = { id, state: 'degraded', responsibleObject, detail, since } as const
  if (status === 'failed') {
    const suggestedFix = 'Fix the cause of the error, then upgrade the release again.'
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
    suggestedFix: formatPendingFix(release, target),
  }
}

function formatHelmCommand(
  verb: 'uninstall' | 'rollback' | 'mapkubeapis',
  { name, namespace, lastDeployed }: Release,
  target: CommandTarget | null,
): string | null {
  const revision = verb === 'rollback' ? [{ positional: String(lastDeployed) }] : []
  return formatClusterCommand('helm', [verb, { positional: name }, ...revision, '-n', namespace], target)
}

function formatPendingFix(release: Release, target: CommandTarget | null): string {
  const needsUninstall = release.status === 'pending-install' || release.status === 'uninstalling'
  if (!needsUninstall && release.lastDeployed === null)
    return 'Upgrades fail while the release has this status. No deployed revision was found. If Helm is no longer running, check the history, then roll back to a revision that works or uninstall the release.'
  const command = formatHelmCommand(needsUninstall ? 'uninstall' : 'rollback', release, target)
  const action = needsUninstall
    ? 'uninstall the release.'
    : `roll back the release to revision ${release.lastDeployed}.`
  return `Upgrades fail while the release has this status. If Helm is no longer running, ${command === null ? action : `run: ${command}`}`
}

/** Why an upgrade would fail, or ''. `servedApis` is null for a snapshot, whose APIs are unknown. */
export function findUpgradeBlocker(
  release: Release,
  servedApis: ServedResources | null,
  target: CommandTarget | null,
): string {
  if (/^(pending|uninstalling)/.test(release.status)) return formatPendingFix(release, target)
  if (servedApis === null || release.status === 'uninstalled') return ''
  const removedApis = release.apis.filter(api => {
    const [apiVersion = '', kind] = api.split(' ')
    const isServed = servedApis.resources.some(
      info => info.kind === kind && apiVersionOf(info) === apiVersion,
    )
    return !isServed && !servedApis.failedGroups.has(parseApiVersion(apiVersion).group)
  })
  if (removedApis.length === 0) return ''
  const command = formatHelmCommand('mapkubeapis', release, target)
  return `Upgrades fail because the cluster does not serve ${removedApis.join(', ')}. Restore the API, or update the stored manifest with the mapkubeapis plugin${command === null ? '.' : `: ${command}`}`
}
