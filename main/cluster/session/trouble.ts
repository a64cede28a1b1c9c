import type { Clock, Timer } from '#shared/async/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { SessionTrouble } from '#shared/ipc/index.ts'

/** The server counts as degraded after this many errors within `errorWindowMs`. */
const enough = 3
const rememberedMillis = 30_000
/** The server counts as recovered after this long without errors. */
const calmMillis = 15_000

interface Fault {
  /** Monotonic time, from `clock.elapsed()`. */
  readonly at: number
  readonly date: number
  readonly group: string
}

/**
 * Detects a reachable server that returns errors or throttles requests. Ignores isolated failures, and
 * failures limited to one API group, which that group's lists report.
 */
export class Trouble {
  readonly #clock: Clock
  readonly #changed: (trouble: SessionTrouble | null) => void
  #faults: readonly Fault[] = []
  #shown: SessionTrouble | null = null
  #calm: Timer | null = null

  constructor(clock: Clock, changed: (trouble: SessionTrouble | null) => void) {
    this.#clock = clock
    this.#changed = changed
  }

  get present(): SessionTrouble | null {
    return this.#shown
  }

  answered(error: AppErrorBody, path: string): void {
    // These concern one kind, whose list reports the error.
    if (/storage is \(re\)initializing|conversion webhook for /.test(error.message)) return
    // These are forwarded to one kubelet or Service.
    if (/\/(pods|nodes|services)\/[^/]+\/(log|proxy)\b/.test(path)) return
    // A PDB also rejects evictions with 429, which is not throttling.
    const isThrottled = error.kind === 'throttled' && !/disruption budget/.test(error.message)
    if (!isThrottled && !(error.kind === 'serverFault' && (error.status ?? 0) >= 500)) return
    const [at, date] = [this.#clock.elapsed(), this.#clock.now()]
    this.#faults = [
      ...this.#faults.filter(fault => at - fault.at < rememberedMillis),
      { at, date, group: groupOf(path) },
    ].slice(-20)
    if (!isThrottled && !this.#isServerWide()) return
    this.#calm?.cancel()
    const seconds = error.retryAfterSeconds ?? 0
    this.#calm = this.#clock.after(calmMillis + seconds * 1000, () => this.#show(null))
    this.#show({
      since: this.#shown?.since ?? this.#faults[0]?.date ?? date,
      reason: error,
      retryAt: error.retryAfterSeconds === undefined ? null : date + seconds * 1000,
    })
  }

  clear(): void {
    this.#calm?.cancel()
    this.#calm = null
    this.#faults = []
    this.#shown = null
  }

  #isServerWide(): boolean {
    const groups = new Set(this.#faults.map(({ group }) => group))
    return this.#faults.length >= enough && (groups.has(coreGroup) || groups.size > 1)
  }

  #show(trouble: SessionTrouble | null): void {
    if (trouble === null) this.clear()
    this.#shown = trouble
    this.#changed(trouble)
  }
}

const coreGroup = ''

/** Paths outside /apis count as the core group. */
function groupOf(path: string): string {
  return /^\/apis\/([^/]+)\//.exec(path)?.[1] ?? coreGroup
}
