import type { ApiRemoval } from '#shared/apiserver/lifecycle/removals.ts'
import type { UpgradeIssue } from '#shared/ipc/index.ts'
import { toRef } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { type Check, linkTo } from '../check.ts'
import { countOtherWatches, countRequests, readRequestMetrics } from '../requestMetrics.ts'
import { describeRemoval } from './removedApis.ts'

const apiServices = { group: 'apiregistration.k8s.io', version: 'v1', resource: 'apiservices' }

/** The garbage collector reads the preferred version of every kind, so only writes count for that version. */
export async function* checkRequests(
  check: Check,
  removals: readonly ApiRemoval[],
): AsyncGenerator<UpgradeIssue> {
  if (removals.length === 0) return
  if (check.isSnapshot) {
    check.incomplete.add('Could not check requests for removed APIs. A snapshot has no API server metrics.')
    return
  }
  for (const [api, series] of await readRequestMetrics(check, removals, 'requests for removed APIs')) {
    const isPreferred = check.api.find(api)?.preferred === true
    const readCount = isPreferred ? 0 : countRequests(series, 'read') + countOtherWatches(check, api, series)
    const count = readCount + countRequests(series, 'write')
    if (count === 0) continue
    const object = linkTo({ kind: 'APIService', ref: toRef(apiServices, '', `${api.version}.${api.group}`) })
    const reason = `Since it started, the API server has received ${pluralize(count, 'request')} for ${describeRemoval(api)}. Find the clients in the audit log.`
    // No client can leave the newest served version, and the control plane itself writes some of those.
    yield { code: 'requested-removed-api', object, reason, isBreaking: !isPreferred }
  }
}
