import { toApiPath } from './apiPath.ts'
import type { CaseRequest } from './case.ts'
import { applyMergePatch, fieldsOf, textOf } from './json.ts'
import { until } from './objectWriter.ts'
import type { ApiServer, ApiServerResponse, CallOptions } from './server.ts'

type RequestSpec = Omit<CaseRequest, 'expect'>

export const fieldManager = 'cases'

/**
 * Returns the object that results from an update or patch.
 * @param stored null if the object does not exist
 */
export function getRequestObject(request: RequestSpec, stored: unknown): unknown {
  if (request.replaceFrom !== undefined) return applyMergePatch(stored, request.replaceFrom)
  if (request.operation === 'patch') return applyMergePatch(stored, request.patch)
  return request.object ?? null
}

/** Retries on 503, which mutating policies return for up to 5 seconds after a CRD is added. */
export function send(server: ApiServer, request: RequestSpec): Promise<ApiServerResponse> {
  return until(
    'the schema for mutating policies',
    () => sendOnce(server, request),
    response => !(response.code === 503 && statusOf(response).message.includes('There can be a delay')),
  )
}

async function sendOnce(server: ApiServer, request: RequestSpec): Promise<ApiServerResponse> {
  const { operation, query = {}, as, dryRun = false } = request
  const objectPath = toApiPath(request)
  const buildOptions = (overrides: CallOptions = {}): CallOptions => ({
    ...overrides,
    ...(as === undefined ? {} : { as }),
    query: { ...query, ...overrides.query, ...(dryRun ? { dryRun: 'All' } : {}) },
  })
  switch (operation) {
    case 'create': {
      const isSubresource = (request.subresource ?? '') !== ''
      const path = isSubresource ? objectPath : toApiPath({ ...request, name: '' })
      return await server.call('POST', path, buildOptions({ body: request.object, query: { fieldManager } }))
    }
    case 'update': {
      const put = async (): Promise<ApiServerResponse> => {
        const stored = request.replaceFrom === undefined ? null : await server.read(objectPath)
        const body = getRequestObject(request, stored)
        return await server.call('PUT', objectPath, buildOptions({ body, query: { fieldManager } }))
      }
      // A controller can change the object between the read and the write.
      const isStale = (response: ApiServerResponse): boolean =>
        request.replaceFrom !== undefined &&
        statusOf(response).message.includes('the object has been modified')
      return await until('an update without a conflict', put, response => !isStale(response))
    }
    case 'patch': {
      const type = 'application/merge-patch+json'
      return await server.call(
        'PATCH',
        objectPath,
        buildOptions({ body: request.patch, type, query: { fieldManager } }),
      )
    }
    case 'apply': {
      const type = 'application/apply-patch+yaml'
      const applyQuery = { fieldManager, force: 'true' }
      return await server.call(
        'PATCH',
        objectPath,
        buildOptions({ body: request.object, type, query: applyQuery }),
      )
    }
    case 'delete':
      return await server.call('DELETE', objectPath, buildOptions())
    case 'deletecollection':
      return await server.call('DELETE', toApiPath({ ...request, name: '' }), buildOptions())
    case 'connect':
      return await server.call('POST', objectPath, buildOptions())
    case 'get':
    case 'list':
      return await server.call('GET', objectPath, buildOptions())
  }
}

/** Extracts the Status details of an error response. All fields are empty on success. */
export function statusOf({ code, body }: ApiServerResponse): {
  readonly reason: string
  readonly message: string
  readonly causes: readonly unknown[]
} {
  if (code < 400) return { reason: '', message: '', causes: [] }
  const { reason, message, details } = fieldsOf(body)
  const { causes } = fieldsOf(details)
  return {
    reason: textOf(reason),
    message: typeof body === 'string' ? body : textOf(message),
    causes: Array.isArray(causes) ? causes : [],
  }
}
