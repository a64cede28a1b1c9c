import type { ResolvedContext } from '#main/cluster/kubeconfig/index.ts'
import type { ReadonlyObservable, Unsubscribe } from '#shared/async/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { ConnectionStats, SessionState } from '#shared/ipc/index.ts'
import type { ContextId, Resource, ResourceInfo } from '#shared/kube/index.ts'

/** A cluster from a kubeconfig, or the in-memory API server on a local socket. */
export type SessionTarget =
  | { readonly type: 'kubeconfig'; readonly resolved: ResolvedContext }
  | {
      readonly type: 'socket'
      readonly socketPath: string
      /**
       * Resolves when the server is ready, which may require loading a snapshot.
       * @throws AppError
       */
      readonly ready?: () => Promise<void>
      readonly getGaps?: () => Pick<SessionState, 'snapshotError' | 'partialLists'>
    }

/** An opaque token that authorizes one write. Only tokens created by `createConsent` are valid. */
export interface Consent {
  readonly purpose: string
}

export interface ApiRequest {
  /** `HEAD` and `OPTIONS` are allowed only on proxy paths. */
  readonly method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE' | 'HEAD' | 'OPTIONS'
  /** Absolute path with each segment already encoded once. */
  readonly path: string
  readonly query?: Readonly<Record<string, string | number | boolean | undefined>>
  readonly accept?: string
  readonly contentType?: string
  /** Extra headers, with lowercase names. With `if-none-match`, a 304 counts as success. */
  readonly headers?: Readonly<Record<string, string | readonly string[]>>
  readonly body?: string | Uint8Array
  readonly signal?: AbortSignal
  /** Describes the request in errors, e.g. `list pods in namespace shop`. */
  readonly purpose: string
  /** Defaults to 70 seconds. Use null for watches, which detect stalls themselves. */
  readonly idleTimeoutMs?: number | null
  /** `wait` (the default) retries as `retry.ts` describes. `fail` is for callers that retry themselves. */
  readonly whenThrottled?: 'wait' | 'fail'
  /** Stops further retries without aborting a write in flight. The request fails with its last error. */
  readonly retrySignal?: AbortSignal
  /** Marks a Prometheus read through the Service proxy. See `serviceProxy.ts` for the allowed paths. */
  readonly proxyTarget?: 'prometheus'
  /** The user's approval of this exact request. Required for writes other than dry runs. */
  readonly consent?: Consent
}

/** A 2xx response, or a 304 for a conditional request. The body must be fully read or disposed. */
export interface ApiResponse {
  readonly status: number
  /** Lower-case header names. */
  readonly headers: Readonly<Record<string, string>>
  /** Texts of the `Warning: 299` headers. */
  readonly warnings: readonly string[]
  readonly body: AsyncIterable<Uint8Array>
  text(): Promise<string>
  /** @param parse replaces `JSON.parse`. Use `parseJsonExact` for objects that may be written back. */
  json(parse?: (text: string) => unknown): Promise<unknown>
  dispose(): void
}

/** A request to open a WebSocket to a Pod subresource. */
export interface ChannelRequest {
  /** `/api/v1/namespaces/x/pods/y/exec`, each segment encoded once; `exec`, `attach` and `portforward` only. */
  readonly path: string
  /** Keys such as `command` can repeat. */
  readonly query: readonly (readonly [string, string])[]
  /** Subprotocols in order of preference. */
  readonly protocols: readonly string[]
  /** Describes the request in errors, e.g. `open a shell in pod x`. */
  readonly purpose: string
  /** Aborts the handshake only. Use `close` for an open channel. */
  readonly signal?: AbortSignal
}

/** `error` is set if the connection was lost instead of closed cleanly. */
export interface ChannelEnd {
  /** The close code (RFC 6455, section 7.4), or 1006 if no close frame was received. */
  readonly code: number
  readonly reason: string
  readonly error?: AppErrorBody
}

/** An open WebSocket. Closes when its session closes or its context becomes read-only. */
export interface ChannelSocket {
  /** The subprotocol that the server chose. */
  readonly protocol: string
  /** Incoming messages for a single reader, with backpressure. Ends when the channel closes. */
  readonly messages: AsyncIterable<Uint8Array>
  /**
   * Resolves when the bytes are written to the socket.
   * @throws AppError if the channel is closed
   */
  send(bytes: Uint8Array): Promise<void>
  /** Resolves when the channel closes. Never rejects. */
  readonly closed: Promise<ChannelEnd>
  /** Sends a close frame after any pending data, and discards unread messages. */
  close(): void
}

/**
 * The HTTP client, authentication and connection state of an open context. Requests fail immediately while a
 * sign-in is needed.
 */
export interface ClusterSession {
  readonly context: ContextId
  readonly state: ReadonlyObservable<SessionState>
  /** Namespaces from the context, settings and earlier use. Used as a fallback if listing is forbidden. */
  knownNamespaces(): readonly string[]
  /** Calls `listener` with the added names when `knownNamespaces` changes. */
  onKnownNamespacesChange(listener: (added: readonly string[]) => void): Unsubscribe
  /** True if all requests that could change the cluster must be rejected. */
  readonly isReadOnly: boolean
  /**
   * Sends a request. After a 401, renews the credentials and retries once.
   * @throws AppError for a non-2xx response or a network failure
   */
  request(request: ApiRequest): Promise<ApiResponse>
  /**
   * Opens a WebSocket to a Pod with the session's credentials and transport.
   * @throws AppError if the context is read-only or the server rejects the upgrade
   */
  connect(request: ChannelRequest): Promise<ChannelSocket>
  /** Call after a system wake-up or network change. Tests the connection and runs pending retries now. */
  wake(): void
  /**
   * Reports that the server stopped responding. Replaces the connections and enters the `connecting` phase.
   * @param lostAt when the server last responded. Recorded even if the session is no longer `ready`.
   */
  reportUnresponsive(reason: AppErrorBody, lostAt?: number): void
  /** Incremented on every `wake` and every return to `ready`. Watches retry immediately when it changes. */
  readonly resumeCount: ReadonlyObservable<number>
  /** The error of the last request that failed. */
  readonly lastError: ReadonlyObservable<AppErrorBody | null>
  /** When a request last succeeded, from `Clock.elapsed`. */
  readonly lastResponseAt: number
  /** See `OwnReads`. */
  readonly ownReads: {
    setServedResources(resources: readonly ResourceInfo[]): void
    countWatches(resource: Resource): number
  }
  getStats(): ConnectionStats
  close(): void
}

/** A session with the controls that only its owner needs. */
export interface OwnedSession extends ClusterSession {
  /** Clears the current failure and reconnects, signing in again if needed. */
  retry(): void
  /** Switches to updated kubeconfig settings and closes existing streams. */
  retarget(target: SessionTarget): void
}
