import type { ApiClient } from '#main/cluster/api/index.ts'
import type { Watches } from '#main/cluster/watch/index.ts'
import type { Opa } from '#main/platform/opa/opa.ts'
import { staleText } from '#shared/admission/trace/stale.ts'
import type { Clock } from '#shared/async/index.ts'
import { AppError, type AppErrorBody, isAppError, isCancelled } from '#shared/errors/index.ts'
import type { AuditFile, AuditRequest, AuditView } from '#shared/ipc/index.ts'
import { type KubeObject, minorOf, type ResourceInfo, textAt } from '#shared/kube/index.ts'
import { allOf } from '#shared/policy/audit/auditor.ts'
import { compact } from '#shared/policy/audit/reported.ts'
import { AuditTally } from '#shared/policy/audit/tally.ts'
import type { AuditFinding, AuditRemarks, EngineAudit, NotEvaluated } from '#shared/policy/audit/types.ts'
import type { OwnerIndex } from '../owners.ts'
import type { SnapshotChecks } from '../snapshotChecks.ts'
import { AdmissionWorker } from '../trace/admissionWorker.ts'
import { dependencyKey, newStateKey } from '../trace/keys.ts'
import { maskTexts } from '../trace/mask.ts'
import type { AuditJob } from '../trace/messages.ts'
import { ClusterStateLoader } from '../trace/stateLoader.ts'
import { assumedAdmin, assumedVersion } from '../trace/user.ts'
import { missingNamespaces, refusalOf, refuseNamespaces } from './asked.ts'
import { draftOf, missingBindings } from './draft.ts'
import type { AuditProgress, ObjectId, Review } from './messages.ts'
import { withRego } from './rego.ts'
import { aborted, discovered, gapIn, nothingLeft, partialText, readLimit, tolerate } from './waiting.ts'

export interface AuditingSetup {
  readonly api: ApiClient
  readonly watches: Pick<Watches, 'objects'>
  readonly clock: Clock
  readonly opa: Pick<Opa, 'evaluate'>
  readonly isDump: boolean
  readonly sourcesFor: SnapshotChecks['sourcesFor']
  readonly onChange: () => void
  readonly review?: Review
  readonly owners?: OwnerIndex
}

/** Objects per list page, and the largest batch sent to the worker. */
const pageSize = 250
const pageLimit = 30_000
/** How long the current batch may continue after cancellation before it is discarded. */
const cancelGrace = 400
/** Target batch duration. The batch size halves above `max` and doubles below `min`. */
const batchTime = { least: 100, most: 300 }
const countsAtOnce = 4

const policyKinds = ['ValidatingAdmissionPolicy', 'MutatingAdmissionPolicy']
const bindingKinds = ['ValidatingAdmissionPolicyBinding', 'MutatingAdmissionPolicyBinding']

type Page = Awaited<ReturnType<ApiClient['list']>>

let audits = 0

/** Runs one audit and keeps its results until `close` is called. */
export class Auditing {
  readonly run = `audit-${++audits}`
  readonly #world: string
  readonly #setup: AuditingSetup
  readonly #request: AuditRequest
  /** The worker stores the findings, so it must not exit when idle. */
  readonly #thread = new AdmissionWorker({ idleAfter: null })
  /** Aborts cluster reads. */
  readonly #stopping = new AbortController()
  /** Aborts the current batch. Earlier findings remain in the worker. */
  readonly #closing = new AbortController()
  /** Generation of the worker that has the findings. They are lost if the worker restarts. */
  #heldBy: number | null = null
  #batchSize = pageSize
  readonly #began: number
  readonly #beganAt: number
  readonly #feed: ClusterStateLoader
  readonly #gaps: AppErrorBody[] = []
  readonly #engineGaps: string[] = []
  readonly #findings: AuditFinding[] = []
  #fetching: Promise<readonly AuditFinding[]> = Promise.resolve([])
  #isClosed = false
  readonly #assumptions: string[] = [
    'Each object is evaluated as a CREATE request from a member of system:masters. Policies that match only UPDATE are evaluated with an UPDATE request that changes nothing.',
  ]
  #changed = Promise.withResolvers<void>()
  #state: AuditView['state'] = 'reading'
  #problem: Pick<AuditView, 'error' | 'line' | 'column'> = {}
  #fault: unknown = null
  #progress: AuditProgress | null = null
  #done = 0
  #wanted = 0
  #took: number | null = null
  #draft: readonly KubeObject[] | null = null
  readonly ended: Promise<void>

  constructor(setup: AuditingSetup, request: AuditRequest) {
    this.#setup = setup
    this.#world = newStateKey(setup.api.context)
    this.#request = request
    const { api, watches, clock, isDump } = setup
    this.#began = clock.elapsed()
    this.#beganAt = clock.now()
    this.#feed = new ClusterStateLoader({
      api,
      watches,
      now: () => clock.now(),
      told: sources => setup.sourcesFor(api.context, sources),
      isDump,
      self: null,
      onChange: () => this.#noteChange(),
    })
    this.ended = this.#go()
  }

  get hasDraft(): boolean {
    return this.#request.draft !== undefined
  }

  view(): AuditView {
    if (this.#fault !== null) throw this.#fault
    const { clock } = this.#setup
    const {
      totals = new AuditTally().totals,
      groups = [],
      otherGroups = 0,
      policies = 0,
    } = this.#progress ?? {}
    const engines = this.#engines()
    return {
      run: this.run,
      state: this.#state,
      ...this.#problem,
      done: this.#done,
      wanted: Math.max(this.#wanted, this.#done),
      took: this.#took ?? clock.elapsed() - this.#began,
      policies,
      totals,
      ...(engines === undefined ? {} : { engines }),
      groups: maskTexts(groups, this.#feed.heldSecrets()),
      otherGroups,
      gaps: this.#gaps,
      assumptions: this.#assumptions,
    }
  }

  /** The result of a review so far. */
  impact(): Pick<AuditProgress, 'impact' | 'skipsSecrets' | 'resources'> {
    const { impact = [], skipsSecrets = false, resources = [] } = this.#progress ?? {}
    const written = this.#setup.review?.changes.flatMap(({ after }) => after ?? []) ?? []
    return { impact: maskTexts(impact, [...this.#feed.heldSecrets(), ...written]), skipsSecrets, resources }
  }

  /** Stops the audit and keeps the findings so far. */
  cancel(): void {
    this.#stopping.abort()
    this.#setup.clock.after(cancelGrace, () => {
      if (this.#state === 'reading' || this.#state === 'running') this.#closing.abort()
    })
  }

  /**
   * @param engines replaces the audit's own engine results, for example to add reported ones
   * @throws AppError if no results are available
   */
  async file(
    format: 'csv' | 'json' | 'sarif',
    signal: AbortSignal,
    engines?: Pick<AuditRemarks, 'engines' | 'countsEngines'>,
  ): Promise<AuditFile> {
    const own = this.#engines()
    const findings =
      own === undefined ? [] : (await this.findings()).filter(({ engine }) => engine !== undefined)
    const added = engines ?? (own && { engines: { ...own, findings }, countsEngines: true })
    const job = { type: 'exportAudit', format, remarks: { ...this.remarks(), ...added } } as const
    const file = await this.#thread.run({ job, ...this.#results() }, { signal, limit: pageLimit })
    return { ...file, text: maskTexts(file.text, this.#feed.heldSecrets()) }
  }

  /** The native and engine findings so far. They stay in the worker until this is called. @throws AppError */
  findings(): Promise<readonly AuditFinding[]> {
    const fetchRest = async (): Promise<readonly AuditFinding[]> => {
      while (this.#progress !== null) {
        const job = { type: 'auditFindings', start: this.#findings.length } as const
        const page = await this.#thread.run({ job, ...this.#results() }, { limit: pageLimit })
        if (page.length === 0) break
        const time = this.#beganAt
        this.#findings.push(
          ...maskTexts(page, this.#feed.heldSecrets()).map(each => compact({ ...each, time })),
        )
      }
      return this.#findings.slice()
    }
    this.#fetching = this.#fetching.then(fetchRest, fetchRest)
    return this.#fetching
  }

  /** The engine rules that match one object but have no result for it. @throws AppError */
  async notEvaluatedFor(object: ObjectId): Promise<readonly NotEvaluated[]> {
    if (!this.#progress?.engines?.notEvaluated.length) return []
    const job = { type: 'auditNotEvaluated', object } as const
    const rules = await this.#thread.run({ job, ...this.#results() }, { limit: pageLimit })
    return maskTexts(rules, this.#feed.heldSecrets())
  }

  /** The input of a job that reads the results. */
  #results(): { readonly world: string; readonly facts: (generation: number) => readonly never[] } {
    if (this.#progress === null || this.#isClosed) throw nothingLeft()
    const facts = (generation: number): readonly never[] => {
      if (generation !== this.#heldBy) throw nothingLeft()
      return []
    }
    return { world: this.#world, facts }
  }

  #engines(): EngineAudit | undefined {
    const engines = this.#progress?.engines
    if (engines == null) return undefined
    const notEvaluated = maskTexts(engines.notEvaluated, this.#feed.heldSecrets())
    return { ...engines, notEvaluated, gaps: [...new Set([...engines.gaps, ...this.#engineGaps])] }
  }

  remarks(): AuditRemarks {
    const gaps = this.#gaps.map(({ message }) => message)
    return {
      gaps: this.#state === 'done' ? gaps : [...gaps, partialText(this.#done, this.#wanted)],
      assumptions: this.#assumptions,
    }
  }

  close(): void {
    this.#isClosed = true
    this.#stopping.abort()
    this.#closing.abort()
    this.#feed.close()
    this.#thread.close()
  }

  async #go(): Promise<void> {
    try {
      await this.#begin()
      await this.#countAll()
      this.#publish('running')
      for (const info of this.#progress?.resources ?? []) await this.#readAll(info)
      this.#finish('done')
    } catch (error) {
      if (this.#stopping.signal.aborted || isCancelled(error)) this.#finish('cancelled')
      else if (isAppError(error)) {
        this.#problem = { ...this.#problem, error: error.body }
        this.#finish(this.#state === 'invalid' ? 'invalid' : 'failed')
      } else {
        this.#fault = error
        this.#finish('failed')
      }
    }
  }

  #finish(state: AuditView['state']): void {
    const { staleSince } = this.#feed
    if (staleSince !== null)
      this.#addGap({
        kind: 'unreachable',
        message: staleText(new Map([['policy inputs', staleSince]])),
      })
    this.#took = this.#setup.clock.elapsed() - this.#began
    this.#publish(state)
  }

  #publish(state: AuditView['state']): void {
    this.#state = state
    this.#setup.onChange()
  }

  #noteChange(): void {
    this.#feed.refresh()
    this.#changed.resolve()
    this.#changed = Promise.withResolvers<void>()
  }

  async #begin(): Promise<void> {
    await this.#readDraft()
    await discovered(this.#setup.api, this.#setup.clock, this.#stopping.signal)
    await this.#beginRun()
    if (this.#setup.review === undefined) await this.#refuseUnknown()
    if (this.#draft === null) return
    const known = bindingKinds.map(kind => this.#feed.known(allOf(kind)))
    const bindings = known.flatMap(each => (each.state === 'known' ? each.items : []))
    const added = missingBindings(this.#draft, bindings)
    if (added.length === 0) return
    this.#draft = [...this.#draft, ...added]
    for (const binding of added)
      this.#assumptions.push(
        `Policy ${textAt(binding, 'spec', 'policyName')} has no binding, so the audit assumes a binding with no restrictions.`,
      )
    await this.#beginRun()
  }

  /** Marks the audit invalid and throws if a policy or namespace is missing, or the draft is unusable. */
  async #refuseUnknown(): Promise<void> {
    const { policies = null, namespaces } = this.#request
    const known = policyKinds.map(kind => this.#feed.known(allOf(kind)))
    const refusal = refusalOf({
      policies,
      draft: this.#draft,
      known,
      engineNames: this.#progress?.engineNames ?? [],
    })
    const missing = await missingNamespaces(this.#setup.api, namespaces ?? [], this.#stopping.signal)
    if (refusal === null && missing.length === 0) return
    this.#state = 'invalid'
    if (refusal !== null) throw new AppError(refusal)
    refuseNamespaces(missing)
  }

  /** @throws AppError if the draft is malformed, after recording the error position */
  async #readDraft(): Promise<void> {
    const { draft } = this.#request
    if (draft === undefined) return
    const job = { type: 'parse', text: draft } as const
    const manifest = await this.#thread.run({ job, world: this.#world }, { signal: this.#closing.signal })
    const read = draftOf(manifest)
    if (read.type === 'draft') {
      this.#draft = read.objects
      return
    }
    const { error, ...place } = read.problem
    this.#state = 'invalid'
    this.#problem = place
    throw new AppError(error)
  }

  async #beginRun(): Promise<void> {
    const { api, clock, review } = this.#setup
    const { policies = null } = this.#request
    const setup = {
      minor: minorOf(api.session.state.get().serverVersion),
      now: clock.now(),
      user: assumedAdmin,
      policies,
      draft: this.#draft,
      ...(review === undefined ? {} : { review }),
    }
    const version = assumedVersion(api.session.state.get().serverVersion)
    if (version !== null && !this.#assumptions.includes(version)) this.#assumptions.push(version)
    await this.#settled(() => this.#compute({ type: 'beginAudit', setup }))
    for (const kind of [...policyKinds, ...bindingKinds]) {
      const gap = gapIn(kind, this.#feed.known(allOf(kind)))
      if (gap !== null) this.#addGap(gap)
    }
    // Metrics APIs store no objects.
    for (const { groupVersion, error } of api.discovery.get().failures)
      if (review === undefined && !groupVersion.includes('metrics.')) this.#addGap(error)
  }

  /** Repeats `step` until all its dependencies have loaded or are known to be unavailable. */
  async #settled(step: (isFinal: boolean) => Promise<AuditProgress>): Promise<void> {
    const until = this.#setup.clock.elapsed() + readLimit
    for (let isFinal = false; ; ) {
      const progress = await step(isFinal)
      this.#feed.load([
        ...new Map(
          [...this.#feed.wishes, ...progress.asked].map(wish => [dependencyKey(wish), wish]),
        ).values(),
      ])
      if (!progress.isWaiting || isFinal) {
        this.#progress = progress
        return
      }
      isFinal = !(await this.#fulfilled(until))
      // If loading has finished and only authorization checks remain, waiting longer cannot help.
      isFinal ||= this.#feed.progress.done === this.#feed.progress.wanted && !this.#hasNews(progress)
    }
  }

  #hasNews(progress: AuditProgress): boolean {
    return progress.asked.some(wish => wish.type !== 'authorization')
  }

  /** Returns false if the dependencies have not loaded by the deadline. */
  async #fulfilled(until: number): Promise<boolean> {
    const { clock } = this.#setup
    while (this.#feed.progress.done < this.#feed.progress.wanted) {
      const left = until - clock.elapsed()
      if (left <= 0) return false
      const late = Promise.withResolvers<void>()
      const timer = clock.after(left, late.resolve)
      await Promise.race([this.#changed.promise, late.promise, aborted(this.#stopping.signal)])
      timer.cancel()
      this.#stopping.signal.throwIfAborted()
    }
    return true
  }

  async #compute(job: AuditJob): Promise<AuditProgress> {
    const facts = (generation: number) => {
      if (job.type === 'beginAudit') this.#heldBy = generation
      return this.#feed.updates(generation)
    }
    const work = { job, world: this.#world, facts }
    return await this.#thread.run(work, { signal: this.#closing.signal, limit: pageLimit })
  }

  get #namespaces(): readonly string[] {
    const { namespaces = [] } = this.#request
    return namespaces.length === 0 ? [''] : namespaces
  }

  #scopesOf({ namespaced }: ResourceInfo): readonly string[] {
    if (namespaced) return this.#namespaces
    // Skip cluster-scoped resources when specific namespaces are selected.
    return this.#namespaces[0] === '' ? [''] : []
  }

  /** Estimates the total number of objects from the lists' remaining item counts. */
  async #countAll(): Promise<void> {
    const waiting = (this.#progress?.resources ?? []).flatMap(info =>
      this.#scopesOf(info).map(namespace => ({ info, namespace })),
    )
    const { signal } = this.#stopping
    const count = async (): Promise<void> => {
      for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
        const { info, namespace } = next
        // Ignore errors here. They are reported when the objects are listed.
        const list = await this.#setup.api.list(info, { namespace, limit: 1, signal }).catch(tolerate)
        this.#wanted += list === null ? 0 : list.items.length + (list.remaining ?? 0)
      }
    }
    await Promise.all(Array.from({ length: countsAtOnce }, count))
  }

  async #readAll(info: ResourceInfo): Promise<void> {
    for (const namespace of this.#scopesOf(info)) {
      let reading: Promise<Page | null> | null = this.#readPage(info, namespace, '')
      while (reading !== null) {
        const page: Page | null = await reading
        if (page === null) break
        // Prefetch the next page while this one is evaluated.
        reading = page.continue === '' ? null : this.#readPage(info, namespace, page.continue)
        await this.#goThrough(page.items)
      }
    }
  }

  /** Uses small batches so that cancellation is checked several times per second. */
  async #goThrough(objects: readonly KubeObject[]): Promise<void> {
    const { clock, onChange, opa } = this.#setup
    for (let at = 0; at < objects.length; ) {
      const batch = objects.slice(at, at + this.#batchSize)
      const owners = (await this.#setup.owners?.ownersOf(batch)) ?? []
      let took = 0
      await withRego(opa, this.#closing.signal, async rego => {
        const began = clock.elapsed()
        await this.#settled(isFinal =>
          this.#compute({ type: 'audit', objects: batch, isFinal, rego, owners }),
        )
        took = clock.elapsed() - began
        return this.#progress?.queries ?? []
      })
      this.#adjust(took)
      at += batch.length
      this.#done += batch.length
      onChange()
      this.#stopping.signal.throwIfAborted()
    }
  }

  #adjust(took: number): void {
    if (took > batchTime.most) this.#batchSize = Math.max(1, Math.floor(this.#batchSize / 2))
    else if (took < batchTime.least) this.#batchSize = Math.min(pageSize, this.#batchSize * 2)
  }

  /** Records a gap and returns null if the page cannot be read. */
  #readPage(info: ResourceInfo, namespace: string, token: string): Promise<Page | null> {
    const { signal } = this.#stopping
    const reading = this.#setup.api
      .list(info, { namespace, limit: pageSize, continue: token, signal })
      .catch((error: unknown) => {
        if (!isAppError(error) || isCancelled(error)) throw error
        const isEngineOnly = this.#progress?.engineResources.includes(`${info.group}/${info.resource}`)
        if (isEngineOnly) this.#engineGaps.push(error.body.message)
        else this.#addGap(error.body)
        return null
      })
    // Avoid an unhandled rejection if a prefetched page is never awaited.
    reading.catch(() => undefined)
    return reading
  }

  #addGap(error: AppErrorBody): void {
    if (!this.#gaps.some(({ message }) => message === error.message)) this.#gaps.push(error)
  }
}
