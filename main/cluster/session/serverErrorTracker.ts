import type { Clock, Timer } from '#shared/async/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { SessionDegradation } from '#shared/ipc/index.ts'

/** The server counts as degraded after this many errors within `errorWindowMs`. */
const minErrors = 3
const errorWindowMs = 30_000
/** The server counts as recovered after this long without errors. */
const recoveryMs = 15_000

interface ErrorRecord {
  readonly monotonicMs: number
  readonly timestamp: number
  readonly group: string
}

/**
 * Detects a reachable server that returns errors or throttles requests. Ignores isolated 5xx errors, and
 * those limited to one non-core API group, which are shown in the affected resource lists.
 */
export class ServerErrorTracker {
  readonly #clock: Clock
  readonly #onChange: (degradation: SessionDegradation | null) => void
  #errors: readonly ErrorRecord[] = []
  #current: SessionDegradation | null = null
  #recoveryTimer: Timer | null = null

  constructor(clock: Clock, onChange: (degradation: SessionDegradation | null) => void) {
    this.#clock = clock
    this.#onChange = onChange
  }

  get current(): SessionDegradation | null {
    return this.#current
  }

  recordError(error: AppErrorBody, path: string): void {
    // Ignore errors that affect a single kind. The list view of that kind shows them.
    if (/storage is \(re\)initializing|conversion webhook for /.test(error.message)) return
    // Ignore requests that are forwarded to a kubelet or Service.
    if (/\/(pods|nodes|services)\/[^/]+\/(log|proxy)\b/.test(path)) return
    // A PDB also rejects evictions with 429, which is not throttling.
    const isThrottled = error.kind === 'throttled' && !/disruption budget/.test(error.message)
    if (!isThrottled && !(error.kind === 'serverFault' && (error.status ?? 0) >= 500)) return
    const [monotonicMs, timestamp] = [this.#clock.elapsed(), this.#clock.now()]
    this.#errors = [
      ...this.#errors.filter(record => monotonicMs - record.monotonicMs < errorWindowMs),
      { monotonicMs, timestamp, group: parseApiGroup(path) },
    ].slice(-20)
    if (!isThrottled && !this.#isServerWide()) return
    this.#recoveryTimer?.cancel()
    const retryAfterSeconds = error.retryAfterSeconds ?? 0
    this.#recoveryTimer = this.#clock.after(recoveryMs + retryAfterSeconds * 1000, () => this.#publish(null))
    this.#publish({
      since: this.#current?.since ?? this.#errors[0]?.timestamp ?? timestamp,
      reason: error,
      retryAt: error.retryAfterSeconds === undefined ? null : timestamp + retryAfterSeconds * 1000,
    })
  }

  clear(): void {
    this.#recoveryTimer?.cancel()
    this.#recoveryTimer = null
    this.#errors = []
    this.#current = null
  }

  #isServerWide(): boolean {
    const groups = new Set(this.#errors.map(({ group }) => group))
    return this.#errors.length >= minErrors && (groups.has(coreGroup) || groups.size > 1)
  }

  #publish(degradation: SessionDegradation | null): void {
    if (degradation === null) this.clear()
    this.#current = degradation
    this.#onChange(degradation)
  }
}

const coreGroup = ''

/** Paths outside /apis count as the core group. */
function parseApiGroup(path: string): string {
  return /^\/apis\/([^/]+)\//.exec(path)?.[1] ?? coreGroup
}
