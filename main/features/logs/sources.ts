import type { ApiClient } from '#main/cluster/api/index.ts'
import type { Slicer } from '#main/cluster/watch/index.ts'
import type { Clock } from '#shared/async/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { LogMark, LogOptions, LogSource } from '#shared/ipc/index.ts'
import { counted } from '#shared/text/index.ts'
import { Follower } from './follower.ts'
import type { ContainerRecord, PodRecord } from './pods.ts'
import { type TailLine, TailMerge } from './tailMerge.ts'

/** Each followed container uses a connection on the client and on its node. */
const mostFollowed = 100
/** Above this count, finished containers are removed from the list. */
const mostListed = 500

interface Source {
  readonly id: number
  readonly namespace: string
  readonly pod: string
  readonly container: string
  readonly kind: LogSource['kind']
  phase: LogSource['phase']
  reason: AppErrorBody | undefined
  lines: number
  uid: string
  /** Null until following starts. */
  follower: Follower | null
}

interface Tail {
  readonly merge: TailMerge
  readonly merged: Promise<void>
}

export interface SourcesOptions {
  readonly api: ApiClient
  readonly clock: Clock
  readonly random: () => number
  readonly slicer: Slicer
  readonly options: LogOptions
  readonly line: (source: number, line: TailLine) => void
  readonly mark: (mark: Pick<LogMark, 'source' | 'text' | 'meaning'>) => void
  readonly changed: () => void
  readonly onBug: (error: unknown) => void
}

interface Wanted {
  readonly key: string
  /** Index of the container within its Pod. */
  readonly place: number
  readonly pod: PodRecord
  readonly container: ContainerRecord
}

/** Tracks the followed containers as Pods are added and removed. */
export class Sources {
  readonly #options: SourcesOptions
  readonly #sources = new Map<string, Source>()
  #ids = 0
  #merge: TailMerge | null = null
  readonly #byId = new Map<number, Source>()
  /** UIDs from the first sync. Pods that appear later are read from their first line. */
  #firstPods: ReadonlySet<string> = new Set()
  #pods: readonly PodRecord[] = []
  #hasBegun = false
  #leftOut = 0
  #isClosed = false

  constructor(options: SourcesOptions) {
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
    if (this.#leftOut === 0) return []
    return [
      {
        kind: 'throttled',
        context: this.#options.api.context,
        message: `Showing logs from ${mostFollowed} containers; ${counted(this.#leftOut, 'more is', 'more are')} not shown. Choose a Pod, a container or a narrower selector.`,
      },
    ]
  }

  /** Reconciles the sources with the current Pods. */
  take(pods: readonly PodRecord[]): void {
    if (this.#isClosed) return
    this.#pods = pods
    if (!this.#hasBegun) this.#firstPods = new Set(pods.map(({ uid }) => uid))
    const wanted = new Map(this.#wanted(pods).map(each => [each.key, each]))
    for (const [key, source] of this.#sources) this.#update(source, wanted.get(key))
    const isLate = this.#hasBegun
    const fresh = [...wanted.values()].filter(({ key }) => !this.#sources.has(key)).sort(byUrgency)
    const followed = [...this.#sources.values()].filter(({ phase }) => !isOver(phase)).length
    const room = Math.max(0, mostFollowed - followed)
    this.#leftOut = Math.max(0, fresh.length - room)
    // Assign IDs in name order, because the order of the Pod list is arbitrary.
    const joining = fresh.slice(0, room).sort(byName)
    if (!isLate) this.#begin(joining)
    else for (const each of joining) this.#join(each, null)
    if (isLate) this.#tell(joining)
    this.#forgetOld()
  }

  close(): void {
    this.#isClosed = true
    this.#merge?.close()
    for (const { follower } of this.#sources.values()) follower?.close()
  }

  #wanted(pods: readonly PodRecord[]): readonly Wanted[] {
    const { containers, isAll } = this.#options.options
    return pods.flatMap(pod =>
      pod.containers
        .filter(({ name, kind }) =>
          containers === null ? isAll || kind === 'container' : containers.includes(name),
        )
        .map((container, place) => ({
          key: `${pod.namespace}/${pod.name}/${container.name}`,
          place,
          pod,
          container,
        })),
    )
  }

  /** Starts the initial containers and merges their first lines by timestamp. */
  #begin(joining: readonly Wanted[]): void {
    this.#hasBegun = true
    const { clock, slicer, options, line } = this.#options
    const begun = joining.filter(({ container }) => container.run !== null)
    if (begun.length < 2 || options.tail === 0) {
      for (const each of joining) this.#join(each, null)
      return
    }
    const merge = new TailMerge(clock, slicer, (source, taken) => {
      this.#count(source)
      line(source, taken)
    })
    this.#merge = merge
    const merged = Promise.withResolvers<void>()
    for (const each of joining)
      this.#join(each, begun.includes(each) ? { merge, merged: merged.promise } : null)
    merge.run().then(merged.resolve, (error: unknown) => {
      this.#options.onBug(error)
      merged.resolve()
    })
  }

  #join({ key, pod, container }: Wanted, tail: Tail | null): void {
    const source: Source = {
      id: this.#ids++,
      namespace: pod.namespace,
      pod: pod.name,
      container: container.name,
      kind: container.kind,
      phase: 'connecting',
      reason: undefined,
      lines: 0,
      uid: pod.uid,
      follower: null,
    }
    this.#sources.set(key, source)
    this.#byId.set(source.id, source)
    this.#follow(source, container, tail)
  }

  #follow(source: Source, container: ContainerRecord, tail: Tail | null): void {
    const { api, clock, random, slicer, options, changed } = this.#options
    const { id, namespace, pod } = source
    const follower = new Follower(container, source.uid, {
      session: api.session,
      clock,
      random,
      slicer,
      place: { namespace, pod, container: source.container },
      options,
      isLate: !this.#firstPods.has(source.uid),
      tail: tail === null ? null : { input: tail.merge.add(id), merged: tail.merged },
      sink: {
        line: (bytes, time, cut) => {
          source.lines++
          this.#options.line(id, { bytes, time, cut })
        },
        mark: (text, meaning) => this.#options.mark({ source: id, text, meaning }),
        phase: (phase, reason) => {
          source.phase = phase
          source.reason = reason
          // A slot is now free for a skipped container.
          if (isOver(phase) && this.#leftOut > 0) queueMicrotask(() => this.take(this.#pods))
          changed()
        },
      },
    })
    source.follower = follower
    follower.run().catch((error: unknown) => this.#failed(source, error))
  }

  #failed(source: Source, error: unknown): void {
    if (this.#isClosed) return
    this.#options.onBug(error)
    source.phase = 'failed'
    source.reason = {
      kind: 'internal',
      message: 'Cannot read this log because of an internal error. See the log in Diagnostics.',
    }
    this.#options.changed()
  }

  #count(id: number): void {
    const source = this.#byId.get(id)
    if (source !== undefined) source.lines++
  }

  #update(source: Source, wanted: Wanted | undefined): void {
    const isAnew = wanted !== undefined && wanted.pod.uid !== source.uid
    if (wanted !== undefined) source.uid = wanted.pod.uid
    if (isAnew && isOver(source.phase)) {
      this.#options.mark({ source: source.id, meaning: 'unknown', text: `Pod ${source.pod} was recreated.` })
      this.#follow(source, wanted.container, null)
    } else source.follower?.update(wanted?.container ?? null, source.uid)
  }

  /** Adds one marker for all Pods that were added together. */
  #tell(joined: readonly Wanted[]): void {
    const names = [...new Set(joined.map(({ pod }) => pod.name))]
    if (names.length === 0) return
    const shown = names.slice(0, 3).join(', ')
    const more = names.length > 3 ? ` and ${names.length - 3} more` : ''
    this.#options.mark({
      source: null,
      meaning: 'good',
      text: `Now following ${names.length === 1 ? 'Pod' : 'Pods'} ${shown}${more}.`,
    })
  }

  #forgetOld(): void {
    if (this.#sources.size <= mostListed) return
    for (const [key, { id, phase }] of this.#sources) {
      if (!isOver(phase)) continue
      this.#sources.delete(key)
      this.#byId.delete(id)
      if (this.#sources.size <= mostListed) return
    }
  }
}

function isOver(phase: LogSource['phase']): boolean {
  return phase === 'ended' || phase === 'failed'
}

function byName(a: Wanted, b: Wanted): number {
  const [one, other] = [a, b].map(({ pod }) => `${pod.namespace}/${pod.name}`) as [string, string]
  if (one === other) return a.place - b.place
  return one < other ? -1 : 1
}

/** Running containers first, then those of the newest Pods. */
function byUrgency(a: Wanted, b: Wanted): number {
  const running = Number(b.container.isRunning) - Number(a.container.isRunning)
  return running || b.pod.created - a.pod.created
}
