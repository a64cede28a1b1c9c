import type { ApiClient } from '#main/cluster/api/index.ts'
import { waitForSettled } from '#main/cluster/live/index.ts'
import type { Clock } from '#shared/async/index.ts'
import type { ClusterCount, Handlers } from '#shared/ipc/index.ts'
import { getMinorOrNewest } from '#shared/kube/index.ts'
import type { ExtraFindings } from '#shared/policy/findings/view.ts'
import { countUpgradeBlockers } from './counts.ts'

export interface CheckResult {
  readonly upgradeBlockers: ClusterCount
  readonly scan: ExtraFindings
  readonly minor: number
  readonly checkedAt: number
}

type CheckViews = Handlers<'upgrade.kubernetes' | 'apis.scan'>

const maxRunningChecks = 2
const maxAgeMs = 30 * 60_000

/** Runs the checks that list many objects, for a few clusters at a time, and keeps their results. */
export class ClusterChecks {
  readonly #views: CheckViews
  readonly #clock: Clock
  /** Keyed by client, so that closing a context discards its result. */
  readonly #results = new WeakMap<ApiClient, CheckResult>()
  readonly #running = new Set<Promise<unknown>>()

  constructor(views: CheckViews, clock: Clock) {
    this.#views = views
    this.#clock = clock
  }

  async get(api: ApiClient, checkedAfter: number, signal: AbortSignal): Promise<CheckResult> {
    for (;;) {
      signal.throwIfAborted()
      const { context, serverVersion } = api.session.state.get()
      const minor = getMinorOrNewest(serverVersion)
      const saved = this.#results.get(api)
      const oldest = Math.max(checkedAfter, this.#clock.now() - maxAgeMs)
      if (saved?.minor === minor && saved.checkedAt >= oldest) return saved
      if (this.#running.size < maxRunningChecks) {
        const run = this.#run(context, minor, signal).then(result => {
          if (api.session.state.get().phase === 'ready') this.#results.set(api, result)
          return result
        })
        const finished: Promise<unknown> = Promise.allSettled([run]).then(() =>
          this.#running.delete(finished),
        )
        this.#running.add(finished)
        return run
      }
      await Promise.race(this.#running)
    }
  }

  async #run(context: string, minor: number, signal: AbortSignal): Promise<CheckResult> {
    const checkedAt = this.#clock.now()
    const { findings, notes, pendingCount } = await waitForSettled(
      notify => this.#views['apis.scan']({ context, withCounts: false }, notify),
      scan => scan.pendingCount === 0,
      signal,
    )
    const report = await waitForSettled(
      notify => this.#views['upgrade.kubernetes']({ context, namespace: '', to: `1.${minor + 1}` }, notify),
      ({ isDone }) => isDone,
      signal,
    )
    const timeoutNotes = pendingCount > 0 ? ['The check of CRDs timed out.'] : []
    const scan = { findings, notes: [...notes, ...timeoutNotes], pendingCount: 0 }
    return { upgradeBlockers: countUpgradeBlockers(report), scan, minor, checkedAt }
  }
}
