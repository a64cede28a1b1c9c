import type { UpgradeIssue } from '#shared/ipc/index.ts'
import { crdRef } from '#shared/kinds/index.ts'
import type { Resource } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { type Check, linkTo } from '../check.ts'
import {
  countOtherWatches,
  countRequests,
  type RequestSeries,
  readRequestMetrics,
} from '../requestMetrics.ts'
import type { Removals } from './removals.ts'

type RemovedVersion = Resource & Pick<Removals, 'wasEdited'>

/** Finds watches and reads of the versions that will no longer be served. A snapshot has no clients. */
export async function findReaders(check: Check, crds: readonly Removals[]): Promise<readonly UpgradeIssue[]> {
  const removed = crds.flatMap(({ group, resource, versions, before, wasEdited }) =>
    before.served
      .filter(version => versions.includes(version))
      .map((version): RemovedVersion => ({ group, version, resource, wasEdited })),
  )
  if (removed.length === 0 || check.isSnapshot) return []
  const metrics = await readRequestMetrics(check, removed, 'the readers of removed versions')
  return [...metrics].flatMap(([api, series]) => checkVersion(check, api, series) ?? [])
}

/**
 * kube-controller-manager has one cluster-wide watch of the preferred version, and keeps it until it restarts,
 * even if another version becomes preferred. Source: pkg/controller/garbagecollector/graph_builder.go.
 */
function checkVersion(
  check: Check,
  api: RemovedVersion,
  series: readonly RequestSeries[],
): UpgradeIssue | null {
  const crd = `${api.resource}.${api.group}`
  const object = linkTo({ kind: 'CustomResourceDefinition', ref: crdRef(crd) })
  const isPreferred = check.api.find(api)?.preferred === true
  const watchCount = countOtherWatches(check, api, series)
  const hasClusterWatch =
    countRequests(
      series.filter(item => item.isClusterWide),
      'watch',
    ) > 0
  const controlPlaneCount = hasClusterWatch && (isPreferred || api.wasEdited) ? 1 : 0
  if (watchCount > controlPlaneCount) {
    const reason = `${api.version} has ${pluralize(watchCount, 'open watch', 'open watches')}. Find the clients in the audit log, and move them to a served version.`
    return { code: 'watched-removed-api', object, reason, isBreaking: true }
  }
  if (watchCount > 0 && !isPreferred)
    check.incomplete.add(
      `Could not identify the client that watches ${api.version} of ${crd}. It may be kube-controller-manager, which needs no change. Check the audit log.`,
    )
  const readCount = countRequests(
    series.filter(item => !(isPreferred && item.isClusterWide)),
    'read',
  )
  if (readCount === 0) return null
  const reason = `Since it started, the API server has received ${pluralize(readCount, 'read request')} for ${api.version}. Check the audit log for clients that still use it.`
  return { code: 'requested-removed-api', object, reason, isBreaking: false }
}
