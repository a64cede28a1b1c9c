import { join } from 'node:path'
import { defineSummaryStore, KindWatch, missingKindState } from '#main/cluster/live/index.ts'
import type { Watches } from '#main/cluster/watch/index.ts'
import type { StorageWarner } from '#main/platform/files/damagedData.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import { Observable, pause } from '#shared/async/index.ts'
import { errorMessage } from '#shared/errors/index.ts'
import type { Discovery, TimeSpan } from '#shared/ipc/index.ts'
import { textAt } from '#shared/kube/index.ts'
import { digest, fingerprintOf } from './content.ts'
import type { KindUpdate, SavedObject } from './history.ts'
import { type Cluster, listKind, readSystemNamespace, toServerTime } from './requests.ts'

interface RecorderOptions extends Cluster {
  readonly watches: Watches
  readonly root: string
  readonly warnAboutStorage: StorageWarner
  /** Identifies the cluster if the kube-system Namespace cannot be read. */
  readonly getEndpoint: () => string
  readonly onChange: () => void
}

const recordedPattern =
  /^((admissionregistration|apiextensions|rbac\.authorization)\.k8s\.io|policies\.kyverno\.io|(templates|constraints|mutations|config|expansion)\.gatekeeper\.sh)\/|^kyverno\.io\/.*Policy(Exception)?$|^\/Namespace$/
const tickMs = 1000
const idleMs = 5000
const maxRetryMs = 120_000
/** A longer time between two ticks means that the machine slept. */
const maxTickDelayMs = 20_000
/** After a crash, the gap starts at most this much too early. */
const checkpointMs = 300_000
/** Above this number of changed objects, one list is cheaper than a request for each. */
const maxSingleReads = 10

const fingerprints = defineSummaryStore('metadata', ({ object }) => object && fingerprintOf(object))
const storeFactory = { ...fingerprints, isBackground: true }

/** Watches the metadata of the recorded kinds in one context, and saves the objects that changed. */
export class Recorder {
  /** Depends on the cluster too, because a context can point to another cluster later. */
  folder: string | null = null
  /** The current time of watching, or null during a gap. */
  span: TimeSpan | null = null
  readonly #options: RecorderOptions
  readonly #controller = new AbortController()
  /** By `group/Kind`. */
  readonly #watches = new Map<string, KindWatch<string>>()
  /** The kinds that have been compared since the last gap, and those that have changed since they were. */
  readonly #compared = new Set<string>()
  readonly #changed = new Set<string>()
  readonly #events = new Observable(0)
  readonly #finished: Promise<void>
  #discovery: Discovery | undefined
  #savedAt = 0
  #failure = ''

  constructor(options: RecorderOptions, startDelayMs: number) {
    this.#options = options
    this.#finished = pause(options.clock, startDelayMs, this.#controller.signal).then(() => this.#run())
  }

  get isLoading(): boolean {
    const pendingCount = this.#kindsIn('loading').length + this.#pendingKinds.length
    return this.#failure === '' && (this.#savedAt === 0 || pendingCount > 0)
  }

  get incomplete(): readonly string[] {
    if (this.#failure !== '') return [`Could not record changes. ${this.#failure}`]
    const failed = this.#kindsIn('stale', 'unreadable').flatMap(
      key => this.#watches.get(key)?.getStatus() ?? [],
    )
    const names = formatNameList(failed.map(({ kind }) => kind))
    return failed
      .slice(0, 1)
      .map(({ error }) => `Could not record changes to ${names}. ${error?.message ?? ''}`)
  }

  close(): Promise<void> {
    this.#controller.abort()
    for (const watch of this.#watches.values()) watch.close()
    return this.#finished
  }

  #kindsIn(...states: readonly string[]): readonly string[] {
    return [...this.#watches].flatMap(([key, watch]) => (states.includes(watch.getStatus().state) ? key : []))
  }

  get #pendingKinds(): readonly string[] {
    return this.#kindsIn('live').filter(key => this.#changed.has(key) || !this.#compared.has(key))
  }

  async #run(): Promise<void> {
    const { clock, onChange } = this.#options
    const [{ signal }, startedAt] = [this.#controller, clock.elapsed()]
    for (let delayMs = tickMs, last = ''; !signal.aborted; await pause(clock, delayMs, signal)) {
      if (this.span !== null && this.#changed.size === 0)
        await pause(clock, idleMs, signal, wake => this.#events.subscribe(wake))
      try {
        await this.#tick()
        delayMs = this.isLoading && clock.elapsed() - startedAt < 5000 ? tickMs / 10 : tickMs
      } catch (error) {
        this.#failure = errorMessage(error)
        delayMs = Math.min(2 * (delayMs + tickMs), maxRetryMs)
        if (!signal.aborted) this.#startGap()
      }
      const status = [this.#savedAt, this.span?.from, this.isLoading, this.incomplete].join()
      if (status !== last) onChange()
      last = status
    }
    // If the last save fails, the gap starts at the one before it.
    if (this.span !== null) await this.#commit([]).catch(() => undefined)
  }

  #startGap(): void {
    this.span = null
    this.#compared.clear()
  }

  async #tick(): Promise<void> {
    const { phase, lostAt } = this.#options.api.session.state.get()
    const now = toServerTime(this.#options)
    this.#watchKinds()
    const lostKinds = this.#kindsIn('stale', 'unreadable').filter(key => this.#compared.has(key))
    if (this.span !== null) {
      const { from, to } = this.span
      const isLost =
        !['ready', 'closed'].includes(phase) || lostKinds.length > 0 || Math.abs(now - to) > maxTickDelayMs
      const times = [lostAt, ...lostKinds.map(key => this.#watches.get(key)?.getStatus().since)]
      const end = Math.min(to, ...times.map(time => (time ? toServerTime(this.#options, time) : to)))
      this.span = { from, to: isLost ? Math.max(from, end) : now }
      if (isLost || now - this.#savedAt > checkpointMs) await this.#commit([])
      if (isLost) this.#startGap()
    }
    if (phase !== 'ready' || !this.#discovery?.readAt) return
    const pending = this.#pendingKinds
    if (pending.length > 0) await this.#compare(pending)
    this.#savedAt ||= now
    if (this.span === null && this.#compared.size > 0 && this.#kindsIn('stale', 'loading').length === 0)
      this.span = { from: toServerTime(this.#options), to: toServerTime(this.#options) }
  }

  #watchKinds(): void {
    const discovery = this.#options.api.discovery.get()
    if (discovery === this.#discovery || this.#controller.signal.aborted) return
    this.#discovery = discovery
    // Any comparison also finds the objects of removed kinds.
    if (this.#kindsIn('notServed').length > 0)
      this.#changed.add('apiextensions.k8s.io/CustomResourceDefinition')
    for (const { group, kind, verbs } of discovery.resources) {
      const key = `${group}/${kind}`
      if (this.#watches.has(key) || !recordedPattern.test(key) || !verbs.includes('watch')) continue
      // The store passes the object's key only if its fingerprint changed.
      const onChange = (objectKey?: string): void => {
        if (objectKey) this.#changed.add(key)
        this.#events.set(this.#events.get() + 1)
      }
      const query = { group, kind, storeFactory, namespace: '' }
      this.#watches.set(key, new KindWatch({ ...this.#options, onChange }, query))
    }
  }

  async #commit(updates: readonly KindUpdate[]): Promise<void> {
    this.#savedAt = toServerTime(this.#options)
    const changes = { now: this.#savedAt, updates, span: this.span, watchedKinds: [...this.#compared] }
    if (this.folder !== null && !(await this.#options.runJob('commit', this.folder, changes)))
      this.#startGap()
  }

  async #setAsideIfDamaged(folder: string): Promise<void> {
    const backup = await this.#options.runJob('setAsideIfDamaged', folder)
    if (backup !== null)
      this.#options.warnAboutStorage(
        `A timeline recording is damaged, so a new one was started. The old files are in ${backup}.`,
      )
  }

  async #compare(kindKeys: readonly string[]): Promise<void> {
    const { api, root, runJob, getEndpoint } = this.#options
    const uid = textAt(await readSystemNamespace(api, this.#controller.signal), 'metadata', 'uid')
    const folder = join(root, digest(`${api.context}\n${uid || getEndpoint()}`))
    if (this.folder === null) await runJob('prune', root)
    if (folder !== this.folder) this.#startGap()
    if (folder !== this.folder || this.#failure !== '') await this.#setAsideIfDamaged(folder)
    this.folder = folder
    const current = new Map(kindKeys.map(key => [key, new Map(this.#watches.get(key)?.stores[0]?.summaries)]))
    for (const key of kindKeys) this.#changed.delete(key)
    const outdated = await runJob('findOutdated', folder, current)
    const updates: KindUpdate[] = []
    for (const kindKey of new Set([...kindKeys, ...outdated.keys()])) {
      const [group = '', kind = ''] = kindKey.split('/')
      const [info, changed] = [api.findKind(group, kind), outdated.get(kindKey)]
      const keys = changed !== undefined && changed.length <= maxSingleReads ? changed : null
      const [objects, readAt]: [SavedObject[], number] = [[], toServerTime(this.#options)]
      // A kind that is no longer served has no objects.
      const isRemoved = info === null && missingKindState(api.discovery.get(), group).state === 'notServed'
      if (isRemoved) updates.push({ kindKey, keys: null, objects, readAt: api.discovery.get().readAt })
      if (info === null || !current.has(kindKey)) continue
      const parse = (body: Uint8Array) => runJob('savePage', folder, body, info)
      for (const [namespace = '', name] of keys?.map(key => key.split('/')) ?? [[]]) {
        const query = { info, namespace, name, parse, signal: this.#controller.signal }
        for await (const { items } of listKind(api, { ...query, format: 'objects' })) objects.push(...items)
      }
      updates.push({ kindKey, keys, objects, readAt })
    }
    await this.#commit(updates)
    for (const key of kindKeys) this.#compared.add(key)
    this.#failure = ''
  }
}
