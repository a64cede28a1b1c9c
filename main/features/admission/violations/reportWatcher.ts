import { defineSummaryStore, KindWatch, type KindWatchOptions } from '#main/cluster/live/index.ts'
import type { Unsubscribe } from '#shared/async/index.ts'
import { type ReportedFindings, readConstraint, readReport } from '#shared/policy/audit/reported.ts'

const reportStoreFactory = defineSummaryStore('objects', ({ object }) => object && readReport(object))
const constraintStoreFactory = defineSummaryStore('objects', ({ object }) => object && readConstraint(object))

const constraintGroup = 'constraints.gatekeeper.sh'
const reportKinds = [
  { group: 'wgpolicyk8s.io', kind: 'PolicyReport', namespaced: true },
  { group: 'wgpolicyk8s.io', kind: 'ClusterPolicyReport', namespaced: false },
  { group: 'openreports.io', kind: 'Report', namespaced: true },
  { group: 'openreports.io', kind: 'ClusterReport', namespaced: false },
]

export interface ReportsState {
  readonly isLoading: boolean
  readonly hasReports: boolean
  readonly gaps: readonly string[]
  readonly reported: readonly ReportedFindings[]
}

/** Watches the report and constraint kinds that the cluster serves. */
export class ReportWatcher {
  readonly #options: KindWatchOptions
  readonly #namespace: string | undefined
  readonly #kindWatches = new Map<string, KindWatch<ReportedFindings>>()
  readonly #unsubscribe: Unsubscribe

  /** @param namespace watches only the reports of this namespace, or only cluster-scoped reports if empty */
  constructor(options: KindWatchOptions, namespace?: string) {
    this.#options = options
    this.#namespace = namespace
    this.#syncWatches()
    this.#unsubscribe = options.api.discovery.subscribe(() => {
      this.#syncWatches()
      options.onChange()
    })
  }

  state(): ReportsState {
    const watches = [...this.#kindWatches.values()]
    const statuses = watches.map(watch => watch.getStatus())
    const gaps = statuses.flatMap(({ kind, state, error, namespaces }) => {
      if (error === null) return []
      if (state === 'stale') return `${kind} results may be outdated. ${error.message}`
      if (namespaces.length > 0)
        return `${kind} results cover only these namespaces: ${namespaces.join(', ')}.`
      return error.kind === 'denied'
        ? `Listing ${kind} objects is forbidden.`
        : `Cannot list ${kind} objects. ${error.message}`
    })
    for (const { groupVersion, error } of this.#options.api.discovery.get().failures)
      if (groupVersion.startsWith(constraintGroup)) gaps.push(`Cannot list constraints. ${error.message}`)
    return {
      isLoading:
        statuses.some(({ state }) => state === 'loading') || watches.some(watch => watch.isFallbackLoading),
      hasReports: statuses.some(({ resource }) => resource !== null),
      gaps,
      reported: watches.flatMap(({ summaries }) => summaries),
    }
  }

  close(): void {
    this.#unsubscribe()
    for (const watch of this.#kindWatches.values()) watch.close()
  }

  #syncWatches(): void {
    const namespace = this.#namespace
    const scope = namespace ? { namespace } : {}
    const reportQueries = reportKinds
      .filter(({ namespaced }) => namespace === undefined || namespaced === (namespace !== ''))
      .map(({ group, kind }) => ({ group, kind, storeFactory: reportStoreFactory, ...scope }))
    const constraintQueries = this.#options.api.discovery
      .get()
      .resources.filter(({ group }) => group === constraintGroup)
      .map(({ group, kind }) => ({ group, kind, storeFactory: constraintStoreFactory }))
    for (const query of [...reportQueries, ...constraintQueries]) {
      const key = `${query.group}/${query.kind}`
      if (!this.#kindWatches.has(key)) this.#kindWatches.set(key, new KindWatch(this.#options, query))
    }
  }
}
