import {
  type Argument,
  type CommandTarget,
  formatClusterCommand,
  quoteArgument,
} from '#shared/commands/index.ts'
import { isSecretResource } from '#shared/secrets/index.ts'
import { type BuiltRequest, formatQuery, pathValues } from './request.ts'

/** Longer bodies are referenced as a file instead of being inlined. */
const maxInlineBodyLength = 20_000

/** The curl command uses variables and a here-document, so it needs a POSIX shell on every platform. */
const shellQuote = (text: string): string => quoteArgument(text, 'posix')

/** Formats the request as a curl command. Uses `$SERVER`, `$TOKEN` and `$CA_FILE` instead of real values. */
export function toCurlCommand(request: BuiltRequest): string {
  const { operation, route, body, contentType, accept } = request
  const isWebSocket = route === 'channel'
  const bodyArgs = getBodyArgs(request)
  const args = [
    `curl --request ${isWebSocket ? 'GET --http1.1 --include' : operation.method}`,
    ...(operation.method === 'HEAD' ? ['--head'] : []),
    ...(route === 'stream' ? ['--no-buffer'] : []),
    '--cacert "$CA_FILE"',
    '--header "Authorization: Bearer $TOKEN"',
    `--header ${shellQuote(`Accept: ${accept}`)}`,
    ...(isWebSocket ? upgradeHeaders.map(header => `--header ${shellQuote(header)}`) : []),
    ...(body === null ? [] : [`--header ${shellQuote(`Content-Type: ${contentType}`)}`, bodyArgs.option]),
    `"$SERVER"${shellQuote(`${request.path}${formatQuery(request.query)}`)}`,
  ]
  return `${args.join(' \\\n  ')}${bodyArgs.heredoc}`
}

const upgradeHeaders = [
  'Connection: Upgrade',
  'Upgrade: websocket',
  'Sec-WebSocket-Version: 13',
  'Sec-WebSocket-Key: Z2F0ZWhvdXNlLWV4cGxvcmU=',
  'Sec-WebSocket-Protocol: v5.channel.k8s.io',
]

function getBodyArgs(request: BuiltRequest): { readonly option: string; readonly heredoc: string } {
  const { body, operation } = request
  // Never inline secrets, because commands end up in chats and shell history.
  const isSecret =
    (isSecretResource(request.operation) && operation.method !== 'DELETE') ||
    operation.resource === 'tokenreviews'
  if (body === null) return { option: '', heredoc: '' }
  if (isSecret || typeof body !== 'string' || body.length > maxInlineBodyLength)
    return { option: '--data-binary @body', heredoc: '' }
  let delimiter = 'BODY'
  while (body.split('\n').includes(delimiter)) delimiter += '_'
  return {
    option: '--data-binary @-',
    heredoc: ` <<'${delimiter}'\n${body}${body.endsWith('\n') ? '' : '\n'}${delimiter}`,
  }
}

/** Formats the equivalent kubectl command, preferring a verb over `--raw`. Returns '' if there is none. */
export function toKubectlCommand(request: BuiltRequest, target: CommandTarget | null): string {
  const args = getVerbArgs(request) ?? getRawArgs(request)
  if (args === null) return ''
  return formatClusterCommand('kubectl', args, target) ?? ''
}

/** Arguments for `--raw`, which does not support PATCH. */
function getRawArgs(request: BuiltRequest): readonly string[] | null {
  const path = `${request.path}${formatQuery(request.query)}`
  // `--raw` sends no content type, so the server assumes JSON.
  if (request.body !== null && request.contentType !== 'application/json') return null
  switch (request.operation.method) {
    case 'GET':
      return ['get', '--raw', path]
    case 'POST':
      return ['create', '--raw', path, '-f', 'body.yaml']
    case 'PUT':
      return ['replace', '--raw', path, '-f', 'body.yaml']
    case 'DELETE':
      // A body would override the query parameters, including dryRun.
      return isBodyRedundant(request) ? ['delete', '--raw', path] : null
    default:
      return null
  }
}

type FlagMapper = (value: string) => readonly string[] | null

const flagIfTrue = (flag: string) => (value: string) => (value === 'true' ? [flag] : null)
const dryRunFlag: FlagMapper = value => (value === 'All' ? ['--dry-run=server'] : null)

/** Maps query parameters to flags for each kubectl verb. `null` means that the value has no equivalent. */
const flagsByVerb: Readonly<Record<string, Readonly<Record<string, FlagMapper>>>> = {
  list: {
    labelSelector: value => ['-l', value],
    fieldSelector: value => ['--field-selector', value],
    watch: flagIfTrue('--watch'),
  },
  get: {},
  delete: {
    gracePeriodSeconds: value => [`--grace-period=${value}`, ...(value === '0' ? ['--force'] : [])],
    propagationPolicy: value => [`--cascade=${value.toLowerCase()}`],
    dryRun: dryRunFlag,
  },
  patch: {
    fieldManager: value => [`--field-manager=${value}`],
    dryRun: dryRunFlag,
  },
  apply: {
    fieldManager: value => [`--field-manager=${value}`],
    force: flagIfTrue('--force-conflicts'),
    fieldValidation: value => [`--validate=${value.toLowerCase()}`],
    dryRun: dryRunFlag,
  },
  log: {
    container: value => ['-c', value],
    follow: flagIfTrue('--follow'),
    previous: flagIfTrue('--previous'),
    tailLines: value => [`--tail=${value}`],
    sinceSeconds: value => [`--since=${value}s`],
    timestamps: flagIfTrue('--timestamps'),
    limitBytes: value => [`--limit-bytes=${value}`],
  },
  exec: {
    container: value => ['-c', value],
    stdin: value => (value === 'true' ? ['-i'] : []),
    tty: value => (value === 'true' ? ['-t'] : []),
    stdout: () => [],
    stderr: () => [],
  },
}

function getVerbArgs(request: BuiltRequest): readonly Argument[] | null {
  const { operation, contentType, query, accept } = request
  const { action, subresource, resource, version, group } = operation
  if (resource === '' || !/json|yaml|\*/.test(accept)) return null
  const output = accept.includes('as=Table') ? [] : ['-o', accept.includes('yaml') ? 'yaml' : 'json']
  const { namespace = '', name: objectName = '' } = pathValues(request)
  const name: Argument = { positional: objectName }
  const resourceArg = group === '' ? resource : `${resource}.${version}.${group}`
  const namespaceArgs = namespace === '' ? [] : ['-n', namespace]
  const withFlags = (verb: string, args: readonly Argument[], skippedParams: readonly string[] = []) => {
    const mappers = flagsByVerb[verb] ?? {}
    const flags: string[] = []
    for (const [name, value] of query.filter(([param]) => !skippedParams.includes(param))) {
      const mapper = Object.hasOwn(mappers, name) ? mappers[name] : undefined
      const mapped = mapper?.(value) ?? null
      if (mapped === null) return null
      flags.push(...mapped)
    }
    return [...args, ...namespaceArgs, ...flags]
  }
  const subresourceArgs = subresource === '' ? [] : [`--subresource=${subresource}`]
  if (operation.path.includes('/watch/')) return null
  switch (action) {
    case 'get':
      if (subresource === 'log') return withFlags('log', ['logs', name])
      return withFlags('get', ['get', resourceArg, name, ...subresourceArgs, ...output])
    case 'list':
      return withFlags('list', ['get', resourceArg, ...(namespace === '' ? ['-A'] : []), ...output])
    case 'delete':
      if (!isBodyRedundant(request) || subresource !== '') return null
      return withFlags('delete', ['delete', resourceArg, name])
    case 'create':
    case 'replace':
      if (action === 'create' && subresource !== '') return null
      return withFlags('apply', [action, ...subresourceArgs, '-f', 'body.yaml'])
    case 'patch': {
      if (contentType.includes('apply-patch'))
        return withFlags('apply', ['apply', '--server-side', ...subresourceArgs, '-f', 'body.yaml'])
      const type = /(?:application\/)(json|merge|strategic)/.exec(contentType)?.[1]
      if (type === undefined) return null
      const patchArgs = [`--type=${type}`, '--patch-file', 'body.yaml']
      return withFlags('patch', ['patch', resourceArg, name, ...subresourceArgs, ...patchArgs])
    }
    case 'connect':
      return getConnectArgs(request, name, withFlags)
    default:
      return null
  }
}

/** Whether a DELETE body only repeats the query parameters. */
function isBodyRedundant({ body, query, problems }: BuiltRequest): boolean {
  if (problems.some(({ parameter }) => parameter === 'body')) return false
  return Object.keys(JSON.parse(String(body)) ?? {}).every(name => query.some(([param]) => param === name))
}

function getConnectArgs(
  { operation: { subresource, resource }, query }: BuiltRequest,
  name: Argument,
  withFlags: (
    verb: string,
    args: readonly Argument[],
    skippedParams?: readonly string[],
  ) => readonly Argument[] | null,
): readonly Argument[] | null {
  if (resource !== 'pods') return null
  const queryValues = (key: string) => query.filter(([param]) => param === key).map(([, value]) => value)
  if (subresource === 'portforward')
    return withFlags(
      'portforward',
      ['port-forward', name, ...queryValues('ports').map(positional => ({ positional }))],
      ['ports'],
    )
  if (subresource === 'attach') return withFlags('exec', ['attach', name])
  if (subresource !== 'exec') return null
  const args = withFlags('exec', ['exec', name], ['command'])
  return args === null ? null : [...args, '--', ...queryValues('command')]
}
