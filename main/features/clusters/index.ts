/** Reduces the findings, policies and upgrade check of a cluster to the counts on the Clusters page. */
import type { OpenContexts } from '#main/cluster/api/index.ts'
import { combineStreams, mapStream, streamTask } from '#main/cluster/live/index.ts'
import type { Clock } from '#shared/async/index.ts'
import type { ClusterCount, ClusterSummary, FindingsView, Handlers, HandlersOf } from '#shared/ipc/index.ts'
import { type CheckResult, ClusterChecks } from './checks.ts'
import { countEnforcedPolicies, countFindings, loadingCount } from './counts.ts'

interface ClusterDependencies {
  readonly contexts: OpenContexts
  readonly clock: Clock
  readonly views: Handlers<'admission.findings' | 'admission.catalog' | 'apis.scan' | 'upgrade.kubernetes'>
}

interface SummaryParts {
  readonly view?: FindingsView
  readonly enforcedPolicies?: ClusterCount
  readonly result?: CheckResult
}

const pendingScan = { findings: [], notes: [], pendingCount: 1 }

export function createClusterHandlers({
  contexts,
  clock,
  views,
}: ClusterDependencies): HandlersOf<'clusters'> {
  const checks = new ClusterChecks(views, clock)
  return {
    'clusters.summary': ({ context, checkedAfter }, notify) => {
      const api = contexts.get(context)
      return combineStreams<SummaryParts, ClusterSummary>(
        [
          mapStream(views['admission.findings']({ context }, notify), view => ({ view })),
          mapStream(views['admission.catalog']({ context }, notify), catalog => ({
            enforcedPolicies: countEnforcedPolicies(catalog),
          })),
          streamTask(notify, async signal => ({ result: await checks.get(api, checkedAfter, signal) })),
        ],
        parts => toSummary(Object.assign({}, ...parts)),
      )
    },
  }
}

function toSummary({ view, enforcedPolicies = loadingCount, result }: SummaryParts): ClusterSummary {
  return {
    findings: view === undefined ? loadingCount : countFindings(view, result?.scan ?? pendingScan),
    enforcedPolicies,
    upgradeBlockers: result?.upgradeBlockers ?? loadingCount,
    checkedAt: result?.checkedAt ?? null,
  }
}
