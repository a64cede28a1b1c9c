import { type ApiClient, getRequestBudget } from '#main/cluster/api/index.ts'
import type { Clock, Timer, Unsubscribe } from '#shared/async/index.ts'
import { AppError, isAppError } from '#shared/errors/index.ts'
import type { HealthCheck, HealthReport, ServerSummary } from '#shared/ipc/index.ts'
import { textAt } from '#shared/kube/index.ts'
import { truncate } from '#shared/text/index.ts'

/** The health endpoints cannot be watched, so they are polled while the view is open. */
const pollIntervalMs = 30_000
const timeoutMs = 10_000
const paths = ['/livez', '/readyz'] as const

/** Polls the API server's health checks, version and platform. */
export class ServerHealth {
  readonly #api: ApiClient
  readonly #clock: Clock
  readonly #onChange: () => void
  readonly #abort = new AbortController()
  readonly #unsubscribe: Unsubscribe
  reports: readonly HealthReport[] = paths.map(path => ({
    path,
    state: 'loading',
    checks: [],
    error: null,
    checkedAt: 0,
  }))
  server: ServerSummary
  #timer: Timer | null = null
  #isPolling = false

  constructor(api: ApiClient, clock: Clock, onChange: () => void) {
    this.#api = api
    this.#clock = clock
    this.#onChange = onChange
    this.server = { version: api.session.state.get().serverVersion ?? '', platform: '', error: null }
    let wasReady = false
    const onSessionChange = (): void => {
      const isReady = api.session.state.get().phase === 'ready'
      if (isReady && !wasReady) void this.#poll(true)
      wasReady = isReady
    }
    this.#unsubscribe = api.session.state.subscribe(onSessionChange)
    onSessionChange()
  }

  close(): void {
    this.#unsubscribe()
    this.#timer?.cancel()
    this.#abort.abort()
  }

  /** The endpoints share most checks, so alternate between them while both pass. */
  get #dueReports(): readonly HealthReport[] {
    const oldestFirst = this.reports.toSorted((a, b) => a.checkedAt - b.checkedAt)
    return oldestFirst.every(({ state }) => state === 'good') ? oldestFirst.slice(0, 1) : oldestFirst
  }

  async #poll(isFullRefresh = false): Promise<void> {
    if (this.#isPolling) return
    this.#isPolling = true
    this.#timer?.cancel()
    const dueReports = isFullRefresh ? this.reports : this.#dueReports
    const [server, ...reports] = await Promise.all([
      isFullRefresh || this.server.error?.kind === 'unreachable' ? this.#fetchVersion() : this.server,
      ...this.reports.map(report => (dueReports.includes(report) ? this.#fetchReport(report.path) : report)),
    ])
    this.#isPolling = false
    if (this.#abort.signal.aborted) return
    this.server = server
    this.reports = reports
    this.#onChange()
    const budget = getRequestBudget(this.#api.session, this.#clock)
    this.#timer = budget.after(pollIntervalMs, this.#dueReports.length, () => {
      if (this.#api.session.state.get().phase === 'ready') void this.#poll()
    })
  }

  async #fetchReport(path: HealthReport['path']): Promise<HealthReport> {
    const checkedAt = this.#clock.now()
    try {
      const text = await this.#fetchText(path, 'text/plain', { verbose: true })
      return { path, state: 'good', checks: parseHealthChecks(text), error: null, checkedAt }
    } catch (error) {
      const { body } = toAppError(error)
      const checks = parseHealthChecks((body.causes ?? []).join('\n'))
      const hasResponse = body.kind === 'serverFault' && body.status !== undefined
      return { path, state: hasResponse ? 'bad' : 'unreadable', checks, error: body, checkedAt }
    }
  }

  async #fetchVersion(): Promise<ServerSummary> {
    try {
      const version: unknown = JSON.parse(await this.#fetchText('/version', 'application/json'))
      const summary = {
        version: textAt(version, 'gitVersion'),
        platform: textAt(version, 'platform'),
        error: null,
      }
      const kubeletVersion = textAt(version, 'kubeletVersion')
      return kubeletVersion === '' ? summary : { ...summary, kubeletVersion }
    } catch (error) {
      if (error instanceof SyntaxError) return this.server
      return { ...this.server, error: toAppError(error).body }
    }
  }

  async #fetchText(
    path: string,
    accept: string,
    query: Readonly<Record<string, boolean>> = {},
  ): Promise<string> {
    const response = await this.#api.session.request({
      method: 'GET',
      path,
      query,
      accept,
      purpose: `get ${path}`,
      idleTimeoutMs: timeoutMs,
      signal: this.#abort.signal,
    })
    return response.text()
  }
}

function toAppError(error: unknown): AppError {
  if (isAppError(error)) return error
  // Other errors come from the abort signal when the view closes.
  return new AppError({ kind: 'cancelled', message: String(error) })
}

const maxChecks = 200

/** Reads lines like `[+]etcd ok` and `[-]etcd failed: reason withheld`. */
export function parseHealthChecks(text: string): readonly HealthCheck[] {
  return text
    .split('\n')
    .flatMap(line => {
      const [, sign, name, rest = ''] = /^\[([+-])\](\S+)\s*(.*)$/.exec(line) ?? []
      if (sign === undefined || name === undefined) return []
      const isHealthy = sign === '+'
      const reason = isHealthy ? '' : truncate(rest.replace(/^failed:\s*/, ''), 400)
      return [{ name: truncate(name, 200), isHealthy, reason }]
    })
    .slice(0, maxChecks)
}
