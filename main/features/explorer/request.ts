import { AppError, errorMessage } from '#shared/errors/index.ts'
import type { ApiCall, ApiOperation, ApiParameter, CallMode, RequestPreview } from '#shared/ipc/index.ts'
import { isMapping, listOf } from '#shared/kube/index.ts'
import { parseManifest } from '#shared/manifest/parse.ts'
import { decodeUrlPart } from '#shared/text/index.ts'
import { isBinaryMediaType } from './operations.ts'
import { deleteParams } from './parameters.ts'

/** An operation with its parameters filled in, ready to send. */
export interface BuiltRequest {
  readonly operation: ApiOperation
  /** Already percent-encoded. */
  readonly path: string
  readonly query: readonly (readonly [name: string, value: string])[]
  readonly accept: string
  /** Empty if there is no body. */
  readonly contentType: string
  readonly body: string | Uint8Array | null
  /** How to send it: a direct `read`, a `stream`, a WebSocket `channel`, or a `plan` to confirm. */
  readonly route: CallMode
  readonly problems: RequestPreview['problems']
}

type CallInput = Pick<ApiCall, 'values' | 'accept' | 'contentType' | 'body'>

const truePattern = /^(?:true|t|1)$/i
const streamingSubresources = new Set(['attach', 'exec', 'portforward'])

/** Reviews are sent as create requests, but change nothing. */
const reviewResources = new Set([
  'localsubjectaccessreviews',
  'selfsubjectaccessreviews',
  'selfsubjectreviews',
  'selfsubjectrulesreviews',
  'subjectaccessreviews',
])

/** Builds a request from an operation and the user's input. Validation errors are returned in `problems`. */
export function buildRequest(operation: ApiOperation, call: CallInput): BuiltRequest {
  const problems: { parameter: string; message: string }[] = []
  const getValues = (name: string): string[] =>
    call.values.filter(([key]) => key === name).map(([, value]) => value)
  const query: (readonly [string, string])[] = []
  let path = operation.path
  for (const parameter of operation.parameters) {
    const values = getValues(parameter.name).filter(value => value !== '')
    if (parameter.in === 'path') {
      const [value = ''] = values
      const problem = validatePathValue(parameter, value)
      if (problem !== '') problems.push({ parameter: parameter.name, message: problem })
      if (value !== '' && problem === '')
        path = path.replace(`{${parameter.name}}`, () => encodePathValue(parameter, value))
      continue
    }
    for (const value of parameter.isRepeated ? values : values.slice(0, 1)) {
      const problem = validateQueryValue(parameter, value)
      if (problem !== '') problems.push({ parameter: parameter.name, message: problem })
      query.push([parameter.name, value])
    }
    if (parameter.isRequired && values.length === 0)
      problems.push({ parameter: parameter.name, message: `${parameter.name} is required.` })
  }
  // The server redirects `proxy` to `proxy/`, the root path of the backend.
  if (operation.action === 'connect' && path.endsWith('/proxy')) path = `${path}/`
  const contentType = call.contentType || (operation.body?.contentTypes[0] ?? '')
  const parsed =
    operation.body === null ? { body: null, problem: '' } : parseBody(operation, call.body, contentType)
  if (parsed.problem !== '') problems.push({ parameter: 'body', message: parsed.problem })
  const accept = call.accept || (operation.accepts[0] ?? '*/*')
  if (/[\r\n]/.test(accept))
    problems.push({ parameter: 'accept', message: 'The Accept header must be a single line.' })
  const route = chooseRoute(operation, getValues)
  if (route === 'stream' && !/json|\*/.test(accept))
    problems.push({ parameter: 'accept', message: 'Select a JSON response format for streaming requests.' })
  const request = {
    ...{ operation, path, query, accept, route, problems },
    contentType: parsed.body === null ? '' : contentType,
    body: parsed.body,
  }
  const isDelete = operation.method === 'DELETE' && operation.action !== 'connect'
  return isDelete ? withOptionsInBody(request) : request
}

/**
 * If a DELETE has a body, the server ignores all query options, including `dryRun`. Merge them into a JSON
 * body, so that the preview, the request and the copied command agree.
 */
function withOptionsInBody(request: BuiltRequest): BuiltRequest {
  const { operation, query, body } = request
  const bodyOptions =
    body === null ? {} : typeof body === 'string' ? parseManifest(body).documents[0]?.value : null
  if (!isMapping(bodyOptions)) {
    const message = 'The body of a DELETE request must be a DeleteOptions object in JSON or YAML.'
    return { ...request, problems: [...request.problems, { parameter: 'body', message }] }
  }
  const options = { ...bodyOptions }
  for (const [name, value] of query.filter(([key]) => deleteParams.includes(key))) {
    const type = operation.parameters.find(parameter => parameter.name === name)?.type
    if (name === 'dryRun') options.dryRun = [value]
    else if (type === 'integer') options[name] = Number(value)
    else options[name] = type === 'boolean' ? truePattern.test(value) : value
  }
  if (Object.keys(options).length === 0) return { ...request, body: null, contentType: '' }
  const merged = { ...request, body: JSON.stringify(options), contentType: 'application/json' }
  const isDryRunInBody = request.route === 'plan' && listOf(options.dryRun).includes('All')
  return isDryRunInBody ? { ...merged, route: 'read', query: [...query, ['dryRun', 'All']] } : merged
}

/** @throws AppError `invalid` for the first problem */
export function assertValidRequest({ problems, operation }: BuiltRequest): void {
  const [first] = problems
  if (first === undefined) return
  throw new AppError({
    kind: 'invalid',
    reason: 'InvalidParameter',
    resource: operation.id,
    message: first.message,
    causes: problems.slice(1).map(({ message }) => message),
  })
}

function chooseRoute(operation: ApiOperation, getValues: (name: string) => readonly string[]): CallMode {
  const { method, action, subresource, group, resource } = operation
  const isEnabled = (name: string): boolean => getValues(name).some(value => truePattern.test(value))
  // The POST variants use an older streaming protocol, but are also opened as WebSockets.
  if (action === 'connect') return streamingSubresources.has(subresource) ? 'channel' : 'plan'
  const isStream = action === 'watch' || isEnabled('watch') || (subresource === 'log' && isEnabled('follow'))
  if (method === 'GET') return isStream ? 'stream' : 'read'
  const isReview =
    /^(?:authorization|authentication)\.k8s\.io$/.test(group) &&
    reviewResources.has(resource) &&
    action === 'create'
  return isReview || getValues('dryRun').includes('All') ? 'read' : 'plan'
}

/** Whether the parameter can span several path segments. */
function isMultiSegment({ name }: ApiParameter): boolean {
  return name === 'path' || name === 'logpath'
}

function encodePathValue(parameter: ApiParameter, value: string): string {
  if (!isMultiSegment(parameter)) return encodeURIComponent(value)
  const segments = value.split('/').filter(segment => segment !== '')
  return `${segments.map(encodeURIComponent).join('/')}${value.endsWith('/') ? '/' : ''}`
}

function validatePathValue(parameter: ApiParameter, value: string): string {
  const { name } = parameter
  if (value === '') return `The path parameter ${name} is required.`
  const segments = isMultiSegment(parameter) ? value.split('/') : [value]
  if (segments.some(segment => segment === '.' || segment === '..')) return `${name} must not be “.” or “..”.`
  if (!isMultiSegment(parameter) && value.includes('/')) return `${name} must not contain “/”.`
  if (/[%\\\u0000-\u001f\u007f]/.test(value))
    return `${name} contains a character that is not allowed in a path.`
  return ''
}

function validateQueryValue({ name, type }: ApiParameter, value: string): string {
  if (type === 'integer' && !/^-?\d{1,19}$/.test(value)) return `${name} must be an integer.`
  if (type === 'boolean' && !/^(?:true|false|0|1|t|f)$/i.test(value)) return `${name} must be true or false.`
  return ''
}

interface ParsedBody {
  readonly body: string | Uint8Array | null
  readonly problem: string
}

function parseBody({ body, method }: ApiOperation, text: string, contentType: string): ParsedBody {
  if (text.trim() === '') {
    const problem = body?.isRequired ? `This ${method} request requires a body.` : ''
    return { body: null, problem }
  }
  if (/[\r\n]/.test(contentType))
    return { body: null, problem: 'The Content-Type header must be a single line.' }
  if (!isBinaryMediaType(contentType)) return { body: text, problem: validateTextBody(text, contentType) }
  const base64 = text.replace(/\s/g, '')
  return /^[A-Za-z0-9+/]+={0,2}$/.test(base64)
    ? { body: Buffer.from(base64, 'base64'), problem: '' }
    : { body: null, problem: `Enter the ${contentType} body as base64.` }
}

function validateTextBody(text: string, contentType: string): string {
  if (!/json/.test(contentType)) return ''
  try {
    JSON.parse(text)
    return ''
  } catch (error) {
    return `The body is not valid JSON: ${errorMessage(error)}.`
  }
}

/** Returns the query string with a leading `?`, or '' if the query is empty. */
export function formatQuery(query: BuiltRequest['query']): string {
  const text = new URLSearchParams(query.map(([name, value]): [string, string] => [name, value])).toString()
  return text === '' ? '' : `?${text}`
}

/** The decoded value of each `{placeholder}` in the operation's path. */
export function pathValues({ operation, path }: BuiltRequest): Readonly<Record<string, string>> {
  const values = path.split('/').map(segment => decodeUrlPart(segment) ?? segment)
  const names = operation.path.split('/').map(segment => /^\{(.+)\}$/.exec(segment)?.[1])
  return Object.fromEntries(names.flatMap((name, index) => (name ? [[name, values[index] ?? '']] : [])))
}
