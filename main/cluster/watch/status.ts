import type { AppErrorBody, AppErrorKind } from '#shared/errors/index.ts'

/** Converts the Status object of a watch ERROR event. */
export function statusToError(status: Readonly<Record<string, unknown>>): AppErrorBody {
  const code = typeof status.code === 'number' ? status.code : 500
  const message = typeof status.message === 'string' ? status.message : 'the watch ended with an error'
  return {
    kind: errorKinds[code] ?? 'serverFault',
    message,
    status: code,
    ...(typeof status.reason === 'string' ? { reason: status.reason } : {}),
  }
}

const errorKinds: Readonly<Record<number, AppErrorKind>> = {
  400: 'invalid',
  401: 'loginNeeded',
  403: 'denied',
  404: 'gone',
  410: 'gone',
  422: 'invalid',
  429: 'throttled',
}
