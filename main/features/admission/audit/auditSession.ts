import { listObjectPages, type ObjectList } from '#main/cluster/api/index.ts'
import type { SnapshotChecks } from '#main/cluster/live/index.ts'
import { getSnapshotGap } from '#main/cluster/session/index.ts'
import type { Opa } from '#main/platform/opa/opa.ts'
import { maskSecretsIn } from '#main/platform/secrets/index.ts'
import { formatStaleWarning } from '#shared/admission/trace/stale.ts'
import { type Clock, Observable, pause } from '#shared/async/index.ts'
import { AppError, type AppErrorBody, ignoreErrors, isAppError, isCanceled } from '#shared/errors/index.ts'
import type { AuditFile, AuditRequest, AuditView } from '#shared/ipc/index.ts'
import { getMinorOrNewest, itemsOf, type KubeObject, type ResourceInfo, textAt } from '#shared/kube/index.ts'
import { skippedSecretsNote } from '#shared/policy/audit/background.ts'
import { admissionKindQuery } from '#shared/policy/audit/clusterState.ts'
import { judgeComparison } from '#shared/policy/audit/comparisonVerdict.ts'
import { isPodSecurityLevel } from '#shared/policy/audit/podSecurity.ts'
import { getSides } from '#shared/policy/audit/policyComparison.ts'
import { AuditCounter } from '#shared/policy/audit/tally.ts'
import type { AuditCaveats, AuditFinding, EngineAudit, UnevaluatedRule } from '#shared/policy/audit/types.ts'
import type { OwnerIndex } from '../owners.ts'
import { bindingKinds, policyKinds } from '../policies.ts'
import { AdmissionWorker } from '../trace/admissionWorker.ts'
import { dependencyKey, newStateKey } from '../trace/keys.ts'
import type { AuditJob } from '../trace/messages.ts'
import { ClusterStateLoader, type LoaderOptions } from '../trace/stateLoader.ts'
import { assumedAdmin, getVersionAssumption } from '../trace/user.ts'
import { AuditResults, jobTimeoutMs } from './auditResults.ts'
import { Batcher } from './batcher.ts'
import { createMissingBindings, toDraft } from './draft.ts'
import type { AuditProgress, ObjectId, WriteReview } from './messages.ts'
import { checkBackgroundLimit, countObjects, toAuditLists } from './objectCounts.ts'
import { preloadNamespaces } from './preloadNamespaces.ts'
import { withRego } from './rego.ts'
import { findMissingNamespaces, throwIfNamespacesMissing, validateSelection } from './validateRequest.ts'
import {
  formatIncompleteMessage,
  getLoadError,
  loadTimeoutMs,
  noResultsError,
  waitForDiscovery,
} from './waiting.ts'

export interface AuditSessionOptions extends Pick<LoaderOptions, 'api' | 'watches' | 'isSnapshot'> {
  readonly clock: Clock
  readonly opa: Pick<Opa, 'evaluate'>
  readonly sourcesFor: SnapshotChecks['sourcesFor']
  readonly onChange: () => void
  readonly review?: WriteReview // The planned writes, if the audit previews their impact.
  readonly owners?: OwnerIndex
  readonly batchTimeoutMs?: number
}

/** Objects per list page, and the largest batch sent to the worker. */
const pageSize = 250
const defaultBatchTimeoutMs = 15_000
/** How long the current batch may continue after cancellation before it is discarded. */
const cancelGraceMs = 400

let lastAuditId = 0

/**
 * Evaluates admission policies against existing objects in a worker, and keeps the results until `close` is
 * called. Data that could not be loaded is recorded in `gaps`.
 */
export class AuditSession {
  readonly runId = `audit-${++lastAuditId}`
  readonly #stateKey: string
  readonly #options: AuditSessionOptions
  readonly #request: AuditRequest
  /** The worker stores the findings, so it must not exit when idle. */
  readonly #worker = new AdmissionWorker({ idleMs: null })
  /** Aborts cluster reads. */
  readonly #readController = new AbortController()
  /** Aborts the current batch. Earlier findings remain in the worker. */
  readonly #jobController = new AbortController()
  readonly #results: AuditResults
  readonly #batcher = new Batcher({
    maxSize: pageSize,
    signal: this.#readController.signal,
    evaluate: batch => this.#evaluate(batch),
    onGap: gap => this.#addGap(gap),
  })
  readonly #startElapsedMs: number
  readonly #loader: ClusterStateLoader
  readonly #gaps: AppErrorBody[] = []
  readonly #engineGaps: string[] = []
  readonly #assumptions: string[] = [
    'Each object is evaluated as a CREATE request from a member of system:masters. Policies that match only UPDATE are evaluated with an UPDATE request that changes nothing.',
  ]
  readonly #loaderVersion = new Observable(0)
  #state: AuditView['state'] = 'loading'
  #errorDetails: Pick<AuditView, 'error' | 'line' | 'column'> = {}
  #unexpectedError: unknown = null
  #progress: AuditProgress | null = null
  #doneCount = 0
  #totalCount = 0
  #durationMs: number | null = null
  #draft: readonly KubeObject[] | null = null // Policies and bindings that have not been applied yet.
  readonly ended: Promise<void>

  constructor(options: AuditSessionOptions, request: AuditRequest) {
    this.#options = options
    this.#stateKey = newStateKey(options.api.context)
    this.#request = request
    const { api, watches, clock, isSnapshot } = options
    this.#startElapsedMs = clock.elapsed()
    const getSecrets = (): Iterable<KubeObject> => this.#secrets
    this.#results = new AuditResults({
      worker: this.#worker,
      stateKey: this.#stateKey,
      time: clock.now(),
      getSecrets,
    })
    this.#loader = new ClusterStateLoader({
      api,
      watches,
      now: () => clock.now(),
      wrapSources: sources => options.sourcesFor(api.context, sources),
      isSnapshot,
      currentUser: null,
      onChange: () => this.#handleChange(),
    })
    this.ended = this.#execute()
  }

  get hasDraft(): boolean {
    return this.#request.draft !== undefined
  }

  get #secrets(): Iterable<KubeObject> {
    return this.#loader.loadedSecrets()
  }

  view(): AuditView {
    if (this.#unexpectedError !== null) throw this.#unexpectedError
    const { clock } = this.#options
    const { totals = new AuditCounter().totals, groups = [], policyCount = 0 } = this.#progress ?? {}
    const engines = this.#getEngineAudit()
    const results = ['done', 'cancelled'].includes(this.#state) && this.#progress?.comparison
    const masked = results && {
      ...results,
      objects: maskSecretsIn(results.objects, this.#secrets),
    }
    const comparison =
      masked && judgeComparison(masked, [...this.getCaveats().gaps, ...(engines?.gaps ?? [])])
    return {
      runId: this.runId,
      state: this.#state,
      ...this.#errorDetails,
      done: this.#doneCount,
      total: Math.max(this.#totalCount, this.#doneCount),
      durationMs: this.#durationMs ?? clock.elapsed() - this.#startElapsedMs,
      policies: policyCount,
      totals,
      ...(engines === undefined ? {} : { engines }),
      ...(comparison && { comparison }),
      groups: maskSecretsIn(groups, this.#secrets),
      omittedGroupCount: this.#progress?.otherGroups ?? 0,
      gaps: this.#gaps,
      assumptions: this.#assumptions,
      ...(this.#progress?.skipsSecrets && { skipsSecrets: true }),
      ...(this.#progress?.checked && { checked: this.#progress.checked }),
    }
  }

  /** Returns the impact computed so far for the planned writes in `options.review`. */
  impact(): Pick<AuditProgress, 'impact' | 'deniedUpdates' | 'skipsSecrets' | 'resources'> {
    const { impact = [], deniedUpdates = [], skipsSecrets = false, resources = [] } = this.#progress ?? {}
    const plannedObjects = this.#options.review?.changes.flatMap(({ after }) => after ?? []) ?? []
    return {
      ...maskSecretsIn({ impact, deniedUpdates }, [...this.#secrets, ...plannedObjects]),
      skipsSecrets,
      resources,
    }
  }

  /** Stops the audit and keeps the findings so far. */
  cancel(): void {
    this.#readController.abort()
    this.#options.clock.after(cancelGraceMs, () => {
      if (this.#state === 'loading' || this.#state === 'running') this.#jobController.abort()
    })
  }

  /**
   * @param engines replaces the audit's Kyverno and Gatekeeper results, for example to include PolicyReports
   * @throws AppError if no results are available
   */
  async exportFile(
    format: 'csv' | 'json' | 'sarif',
    signal: AbortSignal,
    engines?: Pick<AuditCaveats, 'engines' | 'countEngines'>,
  ): Promise<AuditFile> {
    const engineAudit = this.#getEngineAudit()
    const findings =
      engineAudit === undefined ? [] : (await this.findings()).filter(({ engine }) => engine !== undefined)
    const engineResults =
      engines ?? (engineAudit && { engines: { ...engineAudit, findings }, countEngines: true })
    if (this.#progress === null) throw noResultsError()
    return this.#results.exportFile(format, { ...this.getCaveats(), ...engineResults }, signal)
  }

  /** Fetches the findings so far, for native, Kyverno and Gatekeeper policies. @throws AppError */
  async findings(): Promise<readonly AuditFinding[]> {
    return this.#progress === null ? [] : this.#results.findings()
  }

  /** The Kyverno and Gatekeeper rules that match one object but have no result for it. @throws AppError */
  async getUnevaluatedRules(object: ObjectId): Promise<readonly UnevaluatedRule[]> {
    return this.#progress?.engines?.notEvaluated.length ? this.#results.getUnevaluatedRules(object) : []
  }

  #getEngineAudit(): EngineAudit | undefined {
    const engines = this.#progress?.engines
    if (engines == null) return undefined
    const notEvaluated = maskSecretsIn(engines.notEvaluated, this.#secrets)
    return { ...engines, notEvaluated, gaps: [...new Set([...engines.gaps, ...this.#engineGaps])] }
  }

  getCaveats(): AuditCaveats {
    const gaps = this.#gaps.map(({ message }) => message)
    if (this.#request.isBackground && this.#progress?.skipsSecrets) gaps.push(skippedSecretsNote)
    if (this.#state !== 'done') gaps.push(formatIncompleteMessage(this.#doneCount, this.#totalCount))
    return { gaps, assumptions: this.#assumptions }
  }

  close(): void {
    this.#readController.abort()
    this.#jobController.abort()
    this.#loader.close()
    this.#results.close()
  }

  async #execute(): Promise<void> {
    try {
      await this.#prepare()
      await this.#auditObjects()
      this.#progress = await this.#runJob({ type: 'endAudit' })
      this.#finish('done')
    } catch (error) {
      if (this.#readController.signal.aborted || isCanceled(error)) this.#finish('cancelled')
      else if (isAppError(error)) {
        this.#errorDetails = { ...this.#errorDetails, error: error.body }
        this.#finish(this.#state === 'invalid' ? 'invalid' : 'failed')
      } else {
        this.#unexpectedError = error
        this.#finish('failed')
      }
    }
    if (this.#request.isBackground) await this.#releaseResources()
  }

  /** A background audit keeps only its findings, not its watches and its worker. */
  async #releaseResources(): Promise<void> {
    this.#loader.close()
    await this.#results.detach().catch(ignoreErrors())
  }

  #finish(state: AuditView['state']): void {
    const { staleSince } = this.#loader
    if (staleSince !== null)
      this.#addGap({
        kind: 'unreachable',
        message: formatStaleWarning(new Map([['policy inputs', staleSince]])),
      })
    this.#durationMs = this.#options.clock.elapsed() - this.#startElapsedMs
    this.#setState(state)
  }

  #setState(state: AuditView['state']): void {
    this.#state = state
    this.#options.onChange()
  }

  #handleChange(): void {
    this.#loader.refresh()
    this.#loaderVersion.set(this.#loaderVersion.get() + 1)
  }

  async #prepare(): Promise<void> {
    await this.#readDraft()
    await waitForDiscovery(this.#options.api, this.#options.clock, this.#readController.signal)
    await this.#loadPolicies()
    if (this.#options.review === undefined) await this.#validateRequest()
    if (this.#draft === null) return
    const lists = bindingKinds.map(kind => this.#loader.getObjects(admissionKindQuery(kind)))
    const bindings = lists.flatMap(itemsOf)
    const addedBindings = createMissingBindings(this.#draft, bindings)
    if (addedBindings.length === 0) return
    this.#draft = [...this.#draft, ...addedBindings]
    for (const binding of addedBindings)
      this.#assumptions.push(
        `Policy ${textAt(binding, 'spec', 'policyName')} has no binding, so the audit assumes a binding with no restrictions.`,
      )
    await this.#loadPolicies()
  }

  /** Marks the audit invalid and throws if a policy or namespace is missing, or the draft is unusable. */
  async #validateRequest(): Promise<void> {
    const { policies = null, namespaces, includesPodSecurity } = this.#request
    const lists = policyKinds.map(kind => this.#loader.getObjects(admissionKindQuery(kind)))
    const error = validateSelection({
      policies: policies?.filter(name => !(includesPodSecurity && isPodSecurityLevel(name))) ?? null,
      draft: this.#draft,
      isComparing: this.#request.compare === true,
      policyLists: lists,
      enginePolicyNames: this.#progress?.engineNames ?? [],
    })
    const { signal } = this.#readController
    const missingNamespaces = await findMissingNamespaces(this.#options.api, namespaces ?? [], signal)
    if (error === null && missingNamespaces.length === 0) return
    this.#state = 'invalid'
    if (error !== null) throw new AppError(error)
    throwIfNamespacesMissing(missingNamespaces)
  }

  /** @throws AppError if the draft is malformed, after recording the error position */
  async #readDraft(): Promise<void> {
    const { draft } = this.#request
    if (draft === undefined) return
    const job = { type: 'parse', text: draft } as const
    const { signal } = this.#jobController
    const parsed = toDraft(await this.#worker.run({ job, stateKey: this.#stateKey }, { signal }))
    if (parsed.type === 'draft') {
      this.#draft = parsed.objects
      return
    }
    const { error, ...position } = parsed.problem
    this.#state = 'invalid'
    this.#errorDetails = position
    throw new AppError(error)
  }

  async #loadPolicies(): Promise<void> {
    const { api, clock, review } = this.#options
    const { policies = null } = this.#request
    const config = {
      minor: getMinorOrNewest(api.session.state.get().serverVersion),
      now: clock.now(),
      user: assumedAdmin,
      batchTimeoutMs: this.#options.batchTimeoutMs ?? defaultBatchTimeoutMs,
      policies,
      draft: this.#draft,
      isBackground: this.#request.isBackground,
      includesPodSecurity: this.#request.includesPodSecurity,
      sides: this.#request.compare && getSides(policies, this.#draft),
      ...(review === undefined ? {} : { review }),
    }
    const versionNote = getVersionAssumption(api.session.state.get().serverVersion)
    if (versionNote !== null && !this.#assumptions.includes(versionNote)) this.#assumptions.push(versionNote)
    await this.#runUntilSettled(() => this.#runJob({ type: 'beginAudit', config }))
    for (const kind of [...policyKinds, ...bindingKinds]) {
      const gap = getLoadError(kind, this.#loader.getObjects(admissionKindQuery(kind)))
      if (gap !== null) this.#addGap(gap)
    }
    // Metrics APIs store no objects.
    for (const { groupVersion, error } of api.discovery.get().failures)
      if (review === undefined && !groupVersion.includes('metrics.')) this.#addGap(error)
  }

  /** Repeats `step` until all its dependencies have loaded or are known to be unavailable. */
  async #runUntilSettled(step: (isFinal: boolean) => Promise<AuditProgress>): Promise<void> {
    const deadline = this.#options.clock.elapsed() + loadTimeoutMs
    for (let isFinal = false; ; ) {
      const { done, total } = this.#loader.progress
      const progress = await step(isFinal)
      const dependencies = [...this.#loader.dependencies, ...progress.dependencies]
      this.#loader.load([...new Map(dependencies.map(item => [dependencyKey(item), item])).values()])
      if (!progress.isWaiting || isFinal) {
        this.#progress = progress
        return
      }
      isFinal = !(await this.#waitForDependencies(deadline))
      // If the step had everything that can be loaded, it lacks only access reviews that failed.
      isFinal ||= done === total && this.#loader.progress.total === total
    }
  }

  /** Returns false if the dependencies have not loaded by the deadline. */
  async #waitForDependencies(deadline: number): Promise<boolean> {
    const { clock } = this.#options
    while (this.#loader.progress.done < this.#loader.progress.total) {
      const remainingMs = deadline - clock.elapsed()
      if (remainingMs <= 0) return false
      await pause(clock, remainingMs, this.#readController.signal, wake =>
        this.#loaderVersion.subscribe(wake),
      )
      this.#readController.signal.throwIfAborted()
    }
    return true
  }

  async #runJob(job: AuditJob): Promise<AuditProgress> {
    const getUpdates = (generation: number) => {
      if (job.type === 'beginAudit') this.#results.generation = generation
      return this.#loader.takeUpdates(generation)
    }
    const work = { job, stateKey: this.#stateKey, getUpdates }
    return await this.#worker.run(work, { signal: this.#jobController.signal, timeoutMs: jobTimeoutMs })
  }

  async #auditObjects(): Promise<void> {
    const { isBackground, namespaces } = this.#request
    const resources = this.#progress?.resources ?? []
    for (const info of resources) {
      const gap = getSnapshotGap(this.#options.api.session, info)
      if (gap !== undefined) this.#addListGap(info, gap)
    }
    if (isBackground) checkBackgroundLimit('resources', resources.length)
    const { signal } = this.#readController
    const { total, lists } = await countObjects(
      this.#options.api,
      toAuditLists(resources, namespaces),
      signal,
    )
    this.#totalCount = total
    if (isBackground) checkBackgroundLimit('objects', total)
    this.#setState('running')
    for (const { info, namespace } of lists) {
      const pages = listObjectPages(this.#options.api, info, { namespace, limit: pageSize, signal })
      let pendingPage = this.#nextPage(info, pages)
      for (let page = await pendingPage; page !== null; page = await pendingPage) {
        // Prefetch the next page while this one is evaluated.
        pendingPage = this.#nextPage(info, pages)
        await this.#batcher.evaluate(info.kind, page.items)
        // Not every API reports how many objects remain.
        if (isBackground) checkBackgroundLimit('objects', this.#doneCount)
      }
    }
  }

  async #evaluate(objects: readonly KubeObject[]): Promise<number> {
    const { clock, onChange, opa } = this.#options
    const owners = (await this.#options.owners?.ownersOf(objects)) ?? []
    let durationMs = 0
    await withRego(opa, this.#jobController.signal, async regoResults => {
      const start = clock.elapsed()
      await this.#runUntilSettled(isFinal =>
        this.#runJob({ type: 'audit', objects, isFinal, regoResults, owners }),
      )
      durationMs = clock.elapsed() - start
      return this.#progress?.queries ?? []
    })
    this.#doneCount += objects.length
    onChange()
    return durationMs
  }

  /** Returns null at the end of the list, or after an error, which marks the audit as incomplete. */
  #nextPage(info: ResourceInfo, pages: AsyncIterator<ObjectList, undefined>): Promise<ObjectList | null> {
    const pendingPage = pages
      .next()
      .then(({ value }) => value ?? null)
      .catch((error: unknown) => {
        if (!isAppError(error) || isCanceled(error)) throw error
        this.#addListGap(info, error.body)
        return null
      })
    // The catch avoids an unhandled rejection if a prefetched page is never awaited.
    pendingPage.then(page => preloadNamespaces(this.#loader, page?.items ?? [])).catch(() => undefined)
    return pendingPage
  }

  #addListGap({ group, resource }: ResourceInfo, error: AppErrorBody): void {
    if (this.#progress?.engineResources.includes(`${group}/${resource}`)) this.#engineGaps.push(error.message)
    else this.#addGap(error)
  }

  #addGap(error: AppErrorBody): void {
    if (!this.#gaps.some(({ message }) => message === error.message)) this.#gaps.push(error)
  }
}
