/**
 * Categories of expected failures. An `AppError` is serializable and crosses the IPC boundary unchanged. Bugs
 * are thrown as plain `Error`s.
 */
export type AppErrorKind =
  | 'denied' // 403
  | 'gone' // 404 or 410: the object, kind or version no longer exists
  | 'conflict' // 409
  | 'invalid' // 400 or 422
  | 'loginNeeded' // 401 after one refresh, or credentials are unavailable
  | 'unreachable' // DNS, TCP or TLS failure, timeout or lost connection
  | 'throttled' // 429
  | 'serverFault' // 5xx or a malformed response
  | 'badConfig' // a kubeconfig or settings entry that cannot be used
  | 'notOpen' // the context has not been opened
  | 'cancelled'
  | 'internal' // a bug in Gatehouse; see the log for details

export interface AppErrorBody {
  readonly kind: AppErrorKind
  /** A user-facing message: what failed, where, and what to do. Never contains credentials. */
  readonly message: string
  /** ID of the context in which the error occurred. */
  readonly context?: string
  /** The failed operation, e.g. `list pods in namespace shop`. The key is part of the JSON output. */
  readonly resource?: string
  /** The HTTP status code, if the server responded. */
  readonly status?: number
  /** `reason` of the server's Status object. */
  readonly reason?: string
  /** Detail lines, such as Status causes or a plugin's stderr. */
  readonly causes?: readonly string[]
  /** The response's `Warning` headers. */
  readonly warnings?: readonly string[]
  /** The request's ID in the API server's audit log. */
  readonly auditId?: string
  /** With status 429: the UID of the FlowSchema that the request matched. */
  readonly flowSchema?: string
  /** The Retry-After delay; absent if the error is not retryable. */
  readonly retryAfterSeconds?: number
}

export class AppError extends Error {
  readonly body: AppErrorBody

  constructor(body: AppErrorBody, options?: ErrorOptions) {
    super(body.message, options)
    this.name = 'AppError'
    this.body = body
  }
}

export function isAppError(error: unknown): error is AppError {
  return error instanceof AppError
}

/** Whether the error is an `AbortError` or an `AppError` of kind `cancelled`. */
export function isCanceled(error: unknown): boolean {
  if (error instanceof AppError) return error.body.kind === 'cancelled'
  return error instanceof Error && error.name === 'AbortError'
}

/** The error `reason` for a kind missing from a snapshot. The kind may still exist in the cluster. */
export const notInSnapshotReason = 'NotInDump'

/** The `reason` of the error that asks for one of a repository's clusters. Its `causes` are their names. */
export const chooseClusterReason = 'ChooseCluster'

export function isNotInSnapshot(error: AppErrorBody | null | undefined): boolean {
  return error?.reason === notInSnapshotReason
}

/** The error `reason` for a list of which a snapshot is known to have only a part. */
export const partialSnapshotReason = 'PartialSnapshot'

/** Makes the compiler check that a switch is exhaustive. */
export function assertNever(value: never): never {
  throw new Error(`unexpected value: ${JSON.stringify(value)}`)
}

export function errorMessage(error: unknown): string {
  return error instanceof Error ? error.message : String(error)
}

export function asError(reason: unknown): Error {
  return reason instanceof Error ? reason : new Error(String(reason))
}

/** Converts any thrown value to an error body. Unexpected errors become `internal`. */
export function errorBody(error: unknown): AppErrorBody {
  return isAppError(error) ? error.body : { kind: 'internal', message: errorMessage(error) }
}

/**
 * Returns a `catch` handler that maps errors of the given kinds to null. By default, it ignores every
 * `AppError` except cancellation.
 */
export function ignoreErrors(...kinds: readonly AppErrorKind[]): (error: unknown) => null {
  return error => {
    if (isAppError(error) && (kinds.length === 0 ? !isCanceled(error) : kinds.includes(error.body.kind)))
      return null
    throw error
  }
}

/** Shorthand for an error without request details. */
export function appError(kind: AppErrorKind, message: string, reason?: string): AppError {
  return new AppError({ kind, ...(reason !== undefined && { reason }), message })
}
