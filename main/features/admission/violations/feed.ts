import type { ApiClient } from '#main/cluster/api/index.ts'
import type { Watches } from '#main/cluster/watch/index.ts'
import { type Clock, once, type Timer, type Unsubscribe } from '#shared/async/index.ts'
import { errorBody } from '#shared/errors/index.ts'
import type { ViolationScope, ViolationSources } from '#shared/ipc/index.ts'
import type { OwnerResolver } from '#shared/policy/audit/owners.ts'
import type { AuditFinding, UnevaluatedRule } from '#shared/policy/audit/types.ts'
import type { AuditSession } from '../audit/auditSession.ts'
import type { OpenAudits } from '../audit/openAudits.ts'
import { OwnerIndex } from '../owners.ts'
import { type ReportsState, ReportWatcher } from './reportWatcher.ts'
import { mergeResults, type Results } from './results.ts'

export interface FeedDependencies {
  readonly watches: Pick<Watches, 'share'>
  readonly clock: Clock
  readonly audits: OpenAudits
}

/** The results at one point in time. The methods are evaluated lazily. */
export interface FeedState extends Omit<ViolationSources, 'truncations'> {
  readonly audit: AuditSession | undefined
  readonly ownerOf: OwnerResolver
  getAll(): Results
  getReported(): Results
}

interface AuditResults {
  readonly findings: readonly AuditFinding[]
  readonly notEvaluated: readonly UnevaluatedRule[]
  readonly gaps: readonly string[]
  readonly run: string | null
}

const noAudit: AuditResults = { findings: [], notEvaluated: [], gaps: [], run: null }
const noReports: ReportsState = { isLoading: false, hasReports: false, gaps: [], reported: [] }
const minDebounceMs = 100
/** The debounce grows by 1 ms for this many results, since merging and sorting get slower. */
const resultsPerMs = 20

/** Watches a scope's reports and audit, and publishes the results after they change. */
export class ViolationFeed {
  readonly #deps: FeedDependencies
  readonly #scope: ViolationScope
  readonly #publish: (state: FeedState) => void
  readonly #reports: ReportWatcher
  readonly #owners: OwnerIndex
  readonly #unsubscribe: Unsubscribe
  #timer: Timer | null = null
  #phase: 'idle' | 'refreshing' | 'outdated' | 'closed' = 'idle'
  #resultCount = 0

  constructor(
    deps: FeedDependencies,
    api: ApiClient,
    scope: ViolationScope,
    publish: (state: FeedState) => void,
  ) {
    this.#deps = deps
    this.#scope = scope
    this.#publish = publish
    const onChange = (): void => this.#schedule(minDebounceMs + this.#resultCount / resultsPerMs)
    this.#reports = new ReportWatcher({ api, watches: deps.watches, onChange }, scope.object?.namespace)
    this.#owners = new OwnerIndex({ ...deps, api, onChange })
    this.#unsubscribe = deps.audits.revision.subscribe(onChange)
    this.#schedule(0)
  }

  close(): void {
    this.#phase = 'closed'
    this.#timer?.cancel()
    this.#unsubscribe()
    this.#reports.close()
    this.#owners.close()
  }

  #schedule(delayMs: number): void {
    if (this.#phase === 'refreshing') this.#phase = 'outdated'
    if (this.#phase === 'idle') this.#timer ??= this.#deps.clock.after(delayMs, () => void this.#refresh())
  }

  async #refresh(): Promise<void> {
    this.#timer = null
    this.#phase = 'refreshing'
    const { audits } = this.#deps
    const { context, run, object } = this.#scope
    const audit = run === undefined ? audits.latest(context) : audits.get(run)
    const auditResults = audit === undefined ? noAudit : await readAudit(audit, object)
    // Reports describe the current policies, so they do not belong in the results of a draft.
    const state = audit?.hasDraft ? noReports : this.#reports.state()
    const objects = [auditResults, ...state.reported].flatMap(({ findings }) =>
      findings.map(item => item.object),
    )
    await this.#owners.load(objects, object?.namespace)
    this.#finishRefresh(audit, auditResults, state)
  }

  #finishRefresh(
    audit: AuditSession | undefined,
    { findings, notEvaluated, gaps, run }: AuditResults,
    state: ReportsState,
  ): void {
    if (this.#phase === 'closed') return
    const isOutdated = this.#phase === 'outdated'
    this.#phase = 'idle'
    const { reported } = state
    this.#resultCount = reported.reduce((sum, item) => sum + item.findings.length, findings.length)
    const getAll = once(() => mergeResults(findings, notEvaluated, reported))
    this.#publish({
      isLoading: state.isLoading,
      hasReports: state.hasReports,
      gaps: [...state.gaps, ...gaps],
      run,
      audit,
      getAll,
      ownerOf: this.#owners.ownerOf,
      getReported: audit === undefined ? getAll : once(() => mergeResults([], [], reported)),
    })
    if (isOutdated) this.#schedule(minDebounceMs + this.#resultCount / resultsPerMs)
  }
}

async function readAudit(audit: AuditSession, object: ViolationScope['object']): Promise<AuditResults> {
  try {
    // The state is read first, so that a finished audit is never published without its last findings.
    const { state, engines } = audit.view()
    const findings = await audit.findings()
    const run = state === 'loading' || state === 'running' ? null : audit.runId
    if (object === undefined) return { findings, notEvaluated: engines?.notEvaluated ?? [], gaps: [], run }
    const { group: _group, ...identity } = object
    const unknownFindings = (await audit.getUnevaluatedRules(object)).map(
      ({ reason, objects: _count, ...rule }) => ({
        ...rule,
        effect: 'unknown' as const,
        message: reason,
        object: { ...identity, apiVersion: '' },
      }),
    )
    return { findings: [...findings, ...unknownFindings], notEvaluated: [], gaps: [], run }
  } catch (error) {
    return { ...noAudit, gaps: [errorBody(error).message] }
  }
}
