/** The one rule for whether a release is failing. */
import type { HelmFailure, HelmRevision } from '../../shared/ipc/index.ts'

/** Twice Helm's default timeout. */
const maxPendingMs = 10 * 60_000

export const mayBeFailing = (status: string): boolean => /^(failed|pending|uninstalling)/.test(status)

type Release = Pick<HelmRevision, 'namespace' | 'name' | 'revision' | 'status' | 'description'>

/** @param since when the revision got its status */
export function failureOf(release: Release, since: number, now: number): HelmFailure | null {
  const { namespace, name, revision, status, description: detail } = release
  const common = { namespace, name, revision, detail, since }
  if (status === 'failed') {
    const remedy = 'Fix the cause of the error, then run helm upgrade again.'
    return { ...common, code: 'releaseFailed', title: `Helm release ${name} failed`, remedy }
  }
  if (!mayBeFailing(status) || now - since < maxPendingMs) return null
  const title = `Helm release ${name} is stuck in ${status}`
  return { ...common, code: 'releasePending', title, remedy: pendingRemedy(release) }
}

export function pendingRemedy({ namespace, name, status }: Release): string {
  const command = status === 'pending-install' || status === 'uninstalling' ? 'uninstall' : 'rollback'
  return `Upgrades fail while the release has this status. If Helm is no longer running, run: helm ${command} ${name} -n ${namespace}`
}
