import type { ApiClient } from '#main/cluster/api/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { LogNotice, LogSource } from '#shared/ipc/index.ts'
import { compareNames } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { Follower, type FollowerOptions } from './follower.ts'
import type { ContainerRecord, PodRecord } from './pods.ts'
import { type TailLine, TailMerge } from './tailMerge.ts'

/** Each followed container uses a connection on the client and on its node. */
const maxFollowed = 100
/** Above this count, finished containers are removed from the list. */
const maxListed = 500

interface Source extends Pick<LogSource, 'id' | 'namespace' | 'pod' | 'container' | 'kind'> {
  phase: LogSource['phase']
  reason: AppErrorBody | undefined
  lineCount: number
  uid: string
  /** Null until following starts. */
  follower: Follower | null
}

interface InitialMerge {
  readonly merge: TailMerge
  readonly merged: Promise<void>
}

export interface LogSourcesOptions
  extends Pick<FollowerOptions, 'clock' | 'random' | 'slicer' | 'logOptions'> {
  readonly api: ApiClient
  readonly onLine: (source: number, line: TailLine) => void
  readonly onNotice: (notice: Pick<LogNotice, 'source' | 'text' | 'tone'>) => void
  readonly onChange: () => void
  readonly onInternalError: (error: unknown) => void
}

interface Candidate {
  readonly key: string
  /** Index of the container within its Pod. */
  readonly index: number
  readonly pod: PodRecord
  readonly container: ContainerRecord
}

/** Tracks the followed containers as Pods are added and removed. */
export class LogSources {
  readonly #options: LogSourcesOptions
  readonly #sources = new Map<string, Source>()
  #nextId = 0
  #merge: TailMerge | null = null
  readonly #byId = new Map<number, Source>()
  /** UIDs from the first sync. Pods that appear later are read from their first line. */
  #initialPodUids: ReadonlySet<string> = new Set()
  #pods: readonly PodRecord[] = []
  #hasStarted = false
  #skippedCount = 0
  #isClosed = false

  constructor(options: LogSourcesOptions) {
    this.#options = options
  }

  get list(): readonly LogSource[] {
    return [...this.#sources.values()].map(({ follower: _, uid: __, reason, ...source }) => ({
      ...source,
      ...(reason === undefined ? {} : { reason }),
    }))
  }

  /** Reports the containers skipped because of `maxFollowed`. */
  get problems(): readonly AppErrorBody[] {
    if (this.#skippedCount === 0) return []
    const message = `Showing logs from ${maxFollowed} containers; ${pluralize(this.#skippedCount, 'more is', 'more are')} not shown. Choose a Pod, a container or a narrower selector.`
    return [{ kind: 'throttled', context: this.#options.api.context, message }]
  }

  /** Reconciles the sources with the current Pods. */
  sync(pods: readonly PodRecord[]): void {
    if (this.#isClosed) return
    this.#pods = pods
    if (!this.#hasStarted) this.#initialPodUids = new Set(pods.map(({ uid }) => uid))
    const candidates = new Map(this.#getCandidates(pods).map(candidate => [candidate.key, candidate]))
    for (const [key, source] of this.#sources) this.#update(source, candidates.get(key))
    const hasStarted = this.#hasStarted
    const pending = [...candidates.values()].filter(({ key }) => !this.#sources.has(key)).sort(byPriority)
    const activeCount = [...this.#sources.values()].filter(({ phase }) => !isFinished(phase)).length
    const freeSlots = Math.max(0, maxFollowed - activeCount)
    this.#skippedCount = Math.max(0, pending.length - freeSlots)
    // Assign IDs in name order, because the order of the Pod list is arbitrary.
    const added = pending.slice(0, freeSlots).sort(byName)
    if (!hasStarted) this.#startInitial(added)
    else for (const candidate of added) this.#addSource(candidate, null)
    if (hasStarted) this.#addNewPodsNotice(added)
    this.#pruneFinished()
  }

  close(): void {
    this.#isClosed = true
    this.#merge?.close()
    for (const { follower } of this.#sources.values()) follower?.close()
  }

  #getCandidates(pods: readonly PodRecord[]): readonly Candidate[] {
    const { containers, isAll } = this.#options.logOptions
    const isSelected = ({ name, kind }: ContainerRecord): boolean =>
      containers === null ? isAll || kind === 'container' : containers.includes(name)
    return pods.flatMap(pod =>
      pod.containers.filter(isSelected).map((container, index) => {
        const key = `${pod.namespace}/${pod.name}/${container.name}`
        return { key, index, pod, container }
      }),
    )
  }

  /** Starts the initial containers and merges their first lines by timestamp. */
  #startInitial(added: readonly Candidate[]): void {
    this.#hasStarted = true
    const { clock, slicer, logOptions, onLine } = this.#options
    const started = added.filter(({ container }) => container.restartCount !== null)
    if (started.length < 2 || logOptions.tail === 0) {
      for (const candidate of added) this.#addSource(candidate, null)
      return
    }
    const merge = new TailMerge(clock, slicer, (source, tailLine) => {
      const entry = this.#byId.get(source)
      if (entry !== undefined) entry.lineCount++
      onLine(source, tailLine)
    })
    this.#merge = merge
    const merged = Promise.withResolvers<void>()
    for (const candidate of added)
      this.#addSource(candidate, started.includes(candidate) ? { merge, merged: merged.promise } : null)
    merge.run().then(merged.resolve, (error: unknown) => {
      this.#options.onInternalError(error)
      merged.resolve()
    })
  }

  #addSource({ key, pod, container }: Candidate, tail: InitialMerge | null): void {
    const source: Source = {
      id: this.#nextId++,
      namespace: pod.namespace,
      pod: pod.name,
      container: container.name,
      kind: container.kind,
      phase: 'connecting',
      reason: undefined,
      lineCount: 0,
      uid: pod.uid,
      follower: null,
    }
    this.#sources.set(key, source)
    this.#byId.set(source.id, source)
    this.#follow(source, container, tail)
  }

  #follow(source: Source, container: ContainerRecord, tail: InitialMerge | null): void {
    const { api, onChange } = this.#options
    const { id, namespace, pod } = source
    const follower = new Follower(container, source.uid, {
      ...this.#options,
      session: api.session,
      source: { namespace, pod, container: source.container },
      isNewPod: !this.#initialPodUids.has(source.uid),
      tail: tail === null ? null : { input: tail.merge.add(id), merged: tail.merged },
      sink: {
        onLine: (bytes, time, truncatedBytes) => {
          source.lineCount++
          this.#options.onLine(id, { bytes, time, truncatedBytes })
        },
        onNotice: (text, tone) => this.#options.onNotice({ source: id, text, tone }),
        onPhase: (phase, reason) => {
          source.phase = phase
          source.reason = reason
          // A slot is now free for a skipped container.
          if (isFinished(phase) && this.#skippedCount > 0) queueMicrotask(() => this.sync(this.#pods))
          onChange()
        },
      },
    })
    source.follower = follower
    follower.run().catch((error: unknown) => this.#handleFailure(source, error))
  }

  #handleFailure(source: Source, error: unknown): void {
    if (this.#isClosed) return
    this.#options.onInternalError(error)
    source.phase = 'failed'
    source.reason = {
      kind: 'internal',
      message: 'Cannot read this log because of an internal error. See the log in Diagnostics.',
    }
    this.#options.onChange()
  }

  #update(source: Source, candidate: Candidate | undefined): void {
    const isRecreated = candidate !== undefined && candidate.pod.uid !== source.uid
    if (candidate !== undefined) source.uid = candidate.pod.uid
    if (isRecreated && isFinished(source.phase)) {
      this.#options.onNotice({
        source: source.id,
        tone: 'unknown',
        text: `Pod ${source.pod} was recreated.`,
      })
      this.#follow(source, candidate.container, null)
    } else source.follower?.update(candidate?.container ?? null, source.uid)
  }

  /** Adds one notice for all Pods that were added together. */
  #addNewPodsNotice(added: readonly Candidate[]): void {
    const names = [...new Set(added.map(({ pod }) => pod.name))]
    if (names.length === 0) return
    const firstNames = names.slice(0, 3).join(', ')
    const suffix = names.length > 3 ? ` and ${names.length - 3} more` : ''
    const text = `Now following ${names.length === 1 ? 'Pod' : 'Pods'} ${firstNames}${suffix}.`
    this.#options.onNotice({ source: null, tone: 'good', text })
  }

  #pruneFinished(): void {
    if (this.#sources.size <= maxListed) return
    for (const [key, { id, phase }] of this.#sources) {
      if (!isFinished(phase)) continue
      this.#sources.delete(key)
      this.#byId.delete(id)
      if (this.#sources.size <= maxListed) return
    }
  }
}

function isFinished(phase: LogSource['phase']): boolean {
  return phase === 'ended' || phase === 'failed'
}

function byName(a: Candidate, b: Candidate): number {
  const [nameA, nameB] = [a, b].map(({ pod }) => `${pod.namespace}/${pod.name}`) as [string, string]
  return compareNames(nameA, nameB) || a.index - b.index
}

/** Running containers first, then those of the newest Pods. */
function byPriority(a: Candidate, b: Candidate): number {
  const runningOrder = Number(b.container.isRunning) - Number(a.container.isRunning)
  return runningOrder || b.pod.createdAt - a.pod.createdAt
}
