import { readServerMetrics } from '#main/cluster/api/index.ts'
import { parseSample } from '#shared/admission/health/metrics.ts'
import type { ApiRemoval } from '#shared/apiserver/lifecycle/removals.ts'
import type { UpgradeIssue } from '#shared/ipc/index.ts'
import { toRef } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { type Check, linkTo, recordFailure } from '../check.ts'
import { describeRemoval } from './removedApis.ts'

const readVerbs = ['GET', 'LIST', 'WATCH']
const apiServices = { group: 'apiregistration.k8s.io', version: 'v1', resource: 'apiservices' }

/**
 * Finds requests for removed APIs in `apiserver_request_total`, which names no client. Dry runs do not
 * count, which excludes Gatehouse's reads (see `markOwnRead`). The garbage collector reads the preferred
 * version of every kind, so only writes count for that version.
 */
export async function* checkRequests(
  check: Check,
  removals: readonly ApiRemoval[],
): AsyncGenerator<UpgradeIssue> {
  if (removals.length === 0) return
  if (check.isSnapshot) {
    check.incomplete.add('Could not check requests for removed APIs. A snapshot has no API server metrics.')
    return
  }
  const counts = new Map<ApiRemoval, number>()
  let hasRequestMetrics = false
  const addLine = (line: string): void => {
    const sample = line.startsWith('apiserver_request_total{') ? parseSample(line) : null
    if (sample === null) return
    hasRequestMetrics = true
    const { group, version, resource, verb = '', dry_run: dryRun } = Object.fromEntries(sample.labels)
    const api = removals.find(
      item => item.group === group && item.version === version && item.resource === resource,
    )
    if (api === undefined || dryRun || (readVerbs.includes(verb) && check.api.find(api)?.preferred)) return
    counts.set(api, (counts.get(api) ?? 0) + sample.value)
  }
  try {
    await readServerMetrics(check.api.session, check.signal, addLine)
    if (!hasRequestMetrics)
      check.incomplete.add('The API server’s metrics do not include apiserver_request_total.')
  } catch (error) {
    recordFailure(check, 'requests for removed APIs', error)
  }
  for (const [api, count] of counts) {
    const object = linkTo({ kind: 'APIService', ref: toRef(apiServices, '', `${api.version}.${api.group}`) })
    const reason = `Since it started, the API server has received ${pluralize(count, 'request')} for ${describeRemoval(api)}. Find the clients in the audit log.`
    // No client can leave the newest served version, and the control plane itself writes some of those.
    yield { code: 'requested-removed-api', object, reason, isBreaking: !check.api.find(api)?.preferred }
  }
}
