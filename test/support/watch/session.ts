import { Agent, request as send } from 'undici'
import type { ApiClient } from '#main/cluster/api/index.ts'
import type { ApiRequest, ApiResponse, ClusterSession } from '#main/cluster/session/index.ts'
import { OwnReads } from '#main/cluster/session/ownReads.ts'
import { Observable } from '#shared/async/index.ts'
import { AppError, type AppErrorKind } from '#shared/errors/index.ts'
import type { Discovery, SessionPhase, SessionState } from '#shared/ipc/index.ts'
import { type Resource, type ResourceInfo, resourceKey } from '#shared/kube/index.ts'

export const pods: ResourceInfo = {
  group: '',
  version: 'v1',
  resource: 'pods',
  kind: 'Pod',
  singular: 'pod',
  shortNames: ['po'],
  categories: ['all'],
  namespaced: true,
  verbs: ['get', 'list', 'watch'],
  preferred: true,
  subresources: [],
}

/** A minimal session for test servers, with one connection pool and no authentication flow. */
export class TestSession implements ClusterSession {
  readonly ownReads = new OwnReads()
  readonly context: string
  readonly state: Observable<SessionState>
  readonly lastError = new Observable(null)
  readonly resumeCount = new Observable(0)
  readonly isReadOnly = false
  readonly connect = (): never => {
    throw new Error('TestSession does not support connect')
  }
  readonly namespaces = new Observable<readonly string[]>([])
  unresponsiveReportCount = 0
  lastResponseAt = Number.NEGATIVE_INFINITY
  readonly #baseUrl: string
  readonly #agent: Agent
  readonly #headers: Readonly<Record<string, string>>

  constructor(
    baseUrl: string,
    context = 'test',
    headers: Readonly<Record<string, string>> = {},
    ca?: string,
  ) {
    this.#baseUrl = baseUrl
    this.#headers = headers
    this.#agent = new Agent(ca === undefined ? {} : { connect: { ca } })
    this.context = context
    this.state = new Observable<SessionState>({ context, phase: 'ready', since: 0 })
  }

  setPhase(phase: SessionPhase): void {
    this.state.set({ context: this.context, phase, since: 1 })
    if (phase === 'ready') this.wake()
  }

  knownNamespaces(): readonly string[] {
    return this.namespaces.get()
  }

  onKnownNamespacesChange(listener: (added: readonly string[]) => void): () => void {
    return this.namespaces.subscribe(listener)
  }

  wake(): void {
    this.resumeCount.set(this.resumeCount.get() + 1)
  }

  reportUnresponsive(): void {
    this.unresponsiveReportCount++
  }

  getStats(): never {
    throw new Error('TestSession does not collect statistics')
  }

  close(): void {
    void this.#agent.destroy()
  }

  async request(request: ApiRequest): Promise<ApiResponse> {
    const query = Object.entries(request.query ?? {}).filter(([, value]) => value !== undefined)
    const search = new URLSearchParams(query.map(([key, value]): [string, string] => [key, String(value)]))
    const { statusCode, headers, body } = await send(`${this.#baseUrl}${request.path}?${search}`, {
      dispatcher: this.#agent,
      method: request.method,
      headers: { ...this.#headers, accept: request.accept ?? 'application/json' },
      ...(request.body === undefined ? {} : { body: request.body }),
      ...(request.signal === undefined ? {} : { signal: request.signal }),
      headersTimeout: 30_000,
      bodyTimeout: request.idleTimeoutMs === null ? 0 : (request.idleTimeoutMs ?? 30_000),
    }).catch(cause => {
      const isAborted = request.signal?.aborted === true
      throw new AppError({ kind: isAborted ? 'cancelled' : 'unreachable', message: String(cause) }, { cause })
    })
    if (statusCode >= 300) throw responseError(statusCode, await body.text(), headers['retry-after'])
    return {
      status: statusCode,
      headers: {},
      warnings: [],
      body,
      text: () => body.text(),
      json: () => body.json(),
      dispose: () => body.destroy(),
    }
  }
}

const errorKinds: ReadonlyMap<number, AppErrorKind> = new Map([
  [400, 'invalid'],
  [401, 'loginNeeded'],
  [403, 'denied'],
  [404, 'gone'],
  [405, 'invalid'],
  [410, 'gone'],
  [422, 'invalid'],
  [429, 'throttled'],
])

function responseError(status: number, text: string, retryAfter: unknown): AppError {
  return new AppError({
    kind: errorKinds.get(status) ?? 'serverFault',
    message: text.slice(0, 200),
    status,
    ...(typeof retryAfter === 'string' ? { retryAfterSeconds: Number(retryAfter) } : {}),
  })
}

/** An API client with static discovery data. */
export class TestApi<S extends ClusterSession = TestSession> implements ApiClient {
  readonly session: S
  readonly discovery: Observable<Discovery>
  readableNamespaces: readonly string[] = []

  constructor(session: S, resources: readonly ResourceInfo[] = [pods]) {
    this.session = session
    this.discovery = new Observable<Discovery>({ resources, failures: [], readAt: 1 })
  }

  get context(): string {
    return this.session.context
  }

  find(resource: Resource): ResourceInfo | null {
    return this.discovery.get().resources.find(info => resourceKey(info) === resourceKey(resource)) ?? null
  }

  allowedNamespaces(): Promise<readonly string[]> {
    return Promise.resolve(this.readableNamespaces)
  }

  findKind = (): never => notImplemented()
  get = (): never => notImplemented()
  list = (): never => notImplemented()
  schema = (): never => notImplemented()
  refreshDiscovery = (): never => notImplemented()

  close(): void {
    this.session.close()
  }
}

function notImplemented(): never {
  throw new Error('not implemented in TestApi')
}
