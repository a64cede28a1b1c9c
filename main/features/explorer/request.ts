import { AppError, errorMessage } from '#shared/errors/index.ts'
import type { ApiCall, ApiOperation, ApiParameter, CallRoute, RequestPreview } from '#shared/ipc/index.ts'
import { isMapping, listOf } from '#shared/kube/index.ts'
import { parseManifest } from '#shared/manifest/parse.ts'
import { isBinaryForm } from './operations.ts'
import { deleting } from './parameters.ts'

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
  readonly route: CallRoute
  readonly problems: RequestPreview['problems']
}

type Values = Pick<ApiCall, 'values' | 'accept' | 'contentType' | 'body'>

const truth = /^(?:true|t|1)$/i
const channels = new Set(['attach', 'exec', 'portforward'])

/** Reviews are sent as create requests, but change nothing. */
const reviews = new Set([
  'localsubjectaccessreviews',
  'selfsubjectaccessreviews',
  'selfsubjectreviews',
  'selfsubjectrulesreviews',
  'subjectaccessreviews',
])

/** Builds a request from an operation and the user's input. Validation errors are returned in `problems`. */
export function buildRequest(operation: ApiOperation, call: Values): BuiltRequest {
  const problems: { parameter: string; message: string }[] = []
  const given = (name: string): string[] =>
    call.values.filter(([key]) => key === name).map(([, value]) => value)
  const query: (readonly [string, string])[] = []
  let path = operation.path
  for (const parameter of operation.parameters) {
    const values = given(parameter.name).filter(value => value !== '')
    if (parameter.in === 'path') {
      const [value = ''] = values
      const problem = pathProblem(parameter, value)
      if (problem !== '') problems.push({ parameter: parameter.name, message: problem })
      if (value !== '' && problem === '')
        path = path.replace(`{${parameter.name}}`, () => encoded(parameter, value))
      continue
    }
    for (const value of parameter.isRepeated ? values : values.slice(0, 1)) {
      const problem = queryProblem(parameter, value)
      if (problem !== '') problems.push({ parameter: parameter.name, message: problem })
      query.push([parameter.name, value])
    }
    if (parameter.isRequired && values.length === 0)
      problems.push({ parameter: parameter.name, message: `${parameter.name} is required.` })
  }
  // The server redirects `proxy` to `proxy/`, the root path of the backend.
  if (operation.action === 'connect' && path.endsWith('/proxy')) path = `${path}/`
  const contentType = call.contentType || (operation.body?.contentTypes[0] ?? '')
  const body =
    operation.body === null ? { body: null, problem: '' } : bodyOf(operation, call.body, contentType)
  if (body.problem !== '') problems.push({ parameter: 'body', message: body.problem })
  const accept = call.accept || (operation.accepts[0] ?? '*/*')
  if (/[\r\n]/.test(accept))
    problems.push({ parameter: 'accept', message: 'The Accept header must be a single line.' })
  const route = routeOf(operation, given)
  if (route === 'stream' && !/json|\*/.test(accept))
    problems.push({ parameter: 'accept', message: 'Select a JSON response format for streaming requests.' })
  const request = {
    ...{ operation, path, query, accept, route, problems },
    contentType: body.body === null ? '' : contentType,
    body: body.body,
  }
  return operation.method === 'DELETE' && operation.action !== 'connect'
    ? withOptionsInBody(request)
    : request
}

/**
 * If a DELETE has a body, the server ignores all query options, including `dryRun`. Merge them into a JSON
 * body, so that the preview, the request and the copied command agree.
 */
function withOptionsInBody(request: BuiltRequest): BuiltRequest {
  const { operation, query, body } = request
  const written =
    body === null ? {} : typeof body === 'string' ? parseManifest(body).documents[0]?.value : null
  if (!isMapping(written)) {
    const message = 'The body of a DELETE request must be a DeleteOptions object in JSON or YAML.'
    return { ...request, problems: [...request.problems, { parameter: 'body', message }] }
  }
  const options = { ...written }
  for (const [name, value] of query.filter(([each]) => deleting.includes(each))) {
    const type = operation.parameters.find(parameter => parameter.name === name)?.type
    if (name === 'dryRun') options.dryRun = [value]
    else options[name] = type === 'integer' ? Number(value) : type === 'boolean' ? truth.test(value) : value
  }
  if (Object.keys(options).length === 0) return { ...request, body: null, contentType: '' }
  const whole = { ...request, body: JSON.stringify(options), contentType: 'application/json' }
  const isDryByBody = request.route === 'plan' && listOf(options.dryRun).includes('All')
  return isDryByBody ? { ...whole, route: 'read', query: [...query, ['dryRun', 'All']] } : whole
}

/** @throws AppError `invalid` for the first problem */
export function refuseProblems({ problems, operation }: BuiltRequest): void {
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

function routeOf(operation: ApiOperation, given: (name: string) => readonly string[]): CallRoute {
  const { method, action, subresource, group, resource } = operation
  const isOn = (name: string): boolean => given(name).some(value => truth.test(value))
  // The POST variants use an older streaming protocol, but are also opened as WebSockets.
  if (action === 'connect') return channels.has(subresource) ? 'channel' : 'plan'
  if (method === 'GET')
    return action === 'watch' || isOn('watch') || (subresource === 'log' && isOn('follow'))
      ? 'stream'
      : 'read'
  const isReview =
    /^(?:authorization|authentication)\.k8s\.io$/.test(group) && reviews.has(resource) && action === 'create'
  return isReview || given('dryRun').includes('All') ? 'read' : 'plan'
}

/** Whether the parameter can span several path segments. */
function isRest({ name }: ApiParameter): boolean {
  return name === 'path' || name === 'logpath'
}

function encoded(parameter: ApiParameter, value: string): string {
  if (!isRest(parameter)) return encodeURIComponent(value)
  const segments = value.split('/').filter(segment => segment !== '')
  return `${segments.map(encodeURIComponent).join('/')}${value.endsWith('/') ? '/' : ''}`
}

function pathProblem(parameter: ApiParameter, value: string): string {
  const { name } = parameter
  if (value === '') return `The path parameter ${name} is required.`
  const segments = isRest(parameter) ? value.split('/') : [value]
  if (segments.some(segment => segment === '.' || segment === '..')) return `${name} must not be “.” or “..”.`
  if (!isRest(parameter) && value.includes('/')) return `${name} must not contain “/”.`
  if (/[%\\\u0000-\u001f\u007f]/.test(value))
    return `${name} contains a character that is not allowed in a path.`
  return ''
}

function queryProblem({ name, type }: ApiParameter, value: string): string {
  if (type === 'integer' && !/^-?\d{1,19}$/.test(value)) return `${name} must be an integer.`
  if (type === 'boolean' && !/^(?:true|false|0|1|t|f)$/i.test(value)) return `${name} must be true or false.`
  return ''
}

interface Body {
  readonly body: string | Uint8Array | null
  readonly problem: string
}

function bodyOf({ body, method }: ApiOperation, text: string, contentType: string): Body {
  if (text.trim() === '') {
    const problem = body?.isRequired ? `This ${method} request requires a body.` : ''
    return { body: null, problem }
  }
  if (/[\r\n]/.test(contentType))
    return { body: null, problem: 'The Content-Type header must be a single line.' }
  if (!isBinaryForm(contentType)) return { body: text, problem: textProblem(text, contentType) }
  const packed = text.replace(/\s/g, '')
  return /^[A-Za-z0-9+/]+={0,2}$/.test(packed)
    ? { body: Buffer.from(packed, 'base64'), problem: '' }
    : { body: null, problem: `Enter the ${contentType} body as base64.` }
}

function textProblem(text: string, contentType: string): string {
  if (!/json/.test(contentType)) return ''
  try {
    JSON.parse(text)
    return ''
  } catch (error) {
    return `The body is not valid JSON: ${errorMessage(error)}.`
  }
}

/** Returns the query string with a leading `?`, or '' if the query is empty. */
export function queryText(query: BuiltRequest['query']): string {
  const text = new URLSearchParams(query.map(([name, value]): [string, string] => [name, value])).toString()
  return text === '' ? '' : `?${text}`
}
