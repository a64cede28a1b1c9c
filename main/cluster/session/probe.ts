import { AppError } from '#shared/errors/index.ts'
import { textAt } from '#shared/kube/index.ts'
import type { ApiRequest, ApiResponse } from './types.ts'

type Send = (request: ApiRequest) => Promise<ApiResponse>

const timeoutMs = 10_000

/** The server's version, such as `v1.36.3`. Empty if the API is reachable but `/version` is not. @throws AppError */
export async function readVersion(send: Send): Promise<string> {
  try {
    return textAt(await readJson(send, '/version'), 'gitVersion')
  } catch (error) {
    if (isErrorOfKind(error, 'denied', 'gone')) return ''
    if (!isErrorOfKind(error, 'serverFault', 'invalid')) throw error
    // Some gateways forward only /api and /apis.
    await readJson(send, '/api', 'fail').catch((apiError: unknown) => {
      throw isErrorOfKind(apiError, 'loginNeeded') ? apiError : error
    })
    return ''
  }
}

async function readJson(send: Send, path: string, whenThrottled: 'wait' | 'fail' = 'wait'): Promise<unknown> {
  const purpose = 'get the API server version'
  const response = await send({ method: 'GET', path, purpose, whenThrottled, idleTimeoutMs: timeoutMs })
  return response.json()
}

function isErrorOfKind(error: unknown, ...kinds: readonly AppError['body']['kind'][]): boolean {
  return error instanceof AppError && kinds.includes(error.body.kind)
}

/** Whether the server responds at all, even with an error. */
export function isReachable(send: Send): Promise<boolean> {
  return readJson(send, '/version', 'fail').then(
    () => true,
    (error: unknown) => !isErrorOfKind(error, 'unreachable'),
  )
}

/**
 * Returns the authenticated user name, or '' if the server does not report one.
 * @throws AppError
 */
export async function readUserName(send: Send): Promise<string> {
  const response = await send({
    // Built manually, because loading @kubernetes/client-node would delay the first list after connecting.
    method: 'POST',
    path: '/apis/authentication.k8s.io/v1/selfsubjectreviews',
    body: JSON.stringify({ apiVersion: 'authentication.k8s.io/v1', kind: 'SelfSubjectReview' }),
    purpose: 'get the current user',
    whenThrottled: 'fail',
    idleTimeoutMs: timeoutMs,
  })
  return textAt(await response.json(), 'status', 'userInfo', 'username')
}
