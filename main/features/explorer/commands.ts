import { decodeUrlPart } from '#shared/text/index.ts'
import { answersSecrets } from './masking.ts'
import { type BuiltRequest, queryText } from './request.ts'

/** Longer bodies are referenced as a file instead of being inlined. */
const longestBody = 20_000

/** Quotes an argument for a POSIX shell. Source: POSIX, 2.2.2 Single-Quotes. */
export function quoted(text: string): string {
  return /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`
}

/** Formats the request as a curl command. Uses `$SERVER`, `$TOKEN` and `$CA_FILE` instead of real values. */
export function curlOf(request: BuiltRequest): string {
  const { operation, route, body, contentType, accept } = request
  const isChannel = route === 'channel'
  const data = dataOf(request)
  const words = [
    `curl --request ${isChannel ? 'GET --http1.1 --include' : operation.method}`,
    ...(operation.method === 'HEAD' ? ['--head'] : []),
    ...(route === 'stream' ? ['--no-buffer'] : []),
    '--cacert "$CA_FILE"',
    '--header "Authorization: Bearer $TOKEN"',
    `--header ${quoted(`Accept: ${accept}`)}`,
    ...(isChannel ? upgrade.map(header => `--header ${quoted(header)}`) : []),
    ...(body === null ? [] : [`--header ${quoted(`Content-Type: ${contentType}`)}`, data.option]),
    `"$SERVER"${quoted(`${request.path}${queryText(request.query)}`)}`,
  ]
  return `${words.join(' \\\n  ')}${data.after}`
}

const upgrade = [
  'Connection: Upgrade',
  'Upgrade: websocket',
  'Sec-WebSocket-Version: 13',
  'Sec-WebSocket-Key: Z2F0ZWhvdXNlLWV4cGxvcmU=',
  'Sec-WebSocket-Protocol: v5.channel.k8s.io',
]

function dataOf(request: BuiltRequest): { readonly option: string; readonly after: string } {
  const { body, operation } = request
  // Never inline secrets, because commands end up in chats and shell history.
  const isSecret =
    (answersSecrets(request) && operation.method !== 'DELETE') || operation.resource === 'tokenreviews'
  if (body === null) return { option: '', after: '' }
  if (isSecret || typeof body !== 'string' || body.length > longestBody)
    return { option: '--data-binary @body', after: '' }
  let mark = 'BODY'
  while (body.split('\n').includes(mark)) mark += '_'
  return {
    option: '--data-binary @-',
    after: ` <<'${mark}'\n${body}${body.endsWith('\n') ? '' : '\n'}${mark}`,
  }
}

/** Formats the equivalent kubectl command, preferring a verb over `--raw`. Returns '' if there is none. */
export function kubectlOf(request: BuiltRequest, contextName: string): string {
  const words = byVerb(request) ?? raw(request)
  if (words === null) return ''
  const context = contextName === '' ? [] : ['--context', contextName]
  return ['kubectl', ...context, ...words].map(quoted).join(' ')
}

/** Arguments for `--raw`, which does not support PATCH. */
function raw(request: BuiltRequest): readonly string[] | null {
  const path = `${request.path}${queryText(request.query)}`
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
      return isAllInQuery(request) ? ['delete', '--raw', path] : null
    default:
      return null
  }
}

type Option = (value: string) => readonly string[] | null

/** Maps query parameters to flags for each kubectl verb. `null` means that the value has no equivalent. */
const options: Readonly<Record<string, Readonly<Record<string, Option>>>> = {
  list: {
    labelSelector: value => ['-l', value],
    fieldSelector: value => ['--field-selector', value],
    watch: value => (value === 'true' ? ['--watch'] : null),
  },
  get: {},
  delete: {
    gracePeriodSeconds: value => [`--grace-period=${value}`, ...(value === '0' ? ['--force'] : [])],
    propagationPolicy: value => [`--cascade=${value.toLowerCase()}`],
    dryRun: value => (value === 'All' ? ['--dry-run=server'] : null),
  },
  patch: {
    fieldManager: value => [`--field-manager=${value}`],
    dryRun: value => (value === 'All' ? ['--dry-run=server'] : null),
  },
  apply: {
    fieldManager: value => [`--field-manager=${value}`],
    force: value => (value === 'true' ? ['--force-conflicts'] : null),
    fieldValidation: value => [`--validate=${value.toLowerCase()}`],
    dryRun: value => (value === 'All' ? ['--dry-run=server'] : null),
  },
  log: {
    container: value => ['-c', value],
    follow: value => (value === 'true' ? ['--follow'] : null),
    previous: value => (value === 'true' ? ['--previous'] : null),
    tailLines: value => [`--tail=${value}`],
    sinceSeconds: value => [`--since=${value}s`],
    timestamps: value => (value === 'true' ? ['--timestamps'] : null),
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

function byVerb(request: BuiltRequest): readonly string[] | null {
  const { operation, contentType, query, accept, path } = request
  const { action, subresource, resource, version, group } = operation
  if (resource === '' || !/json|yaml|\*/.test(accept)) return null
  const output = accept.includes('as=Table') ? [] : ['-o', accept.includes('yaml') ? 'yaml' : 'json']
  const place = placeOf(path)
  const named = group === '' ? resource : `${resource}.${version}.${group}`
  const where = place.namespace === '' ? [] : ['-n', place.namespace]
  const withOptions = (verb: string, words: readonly string[], skip: readonly string[] = []) => {
    const known = options[verb] ?? {}
    const given: string[] = []
    for (const [name, value] of query.filter(([each]) => !skip.includes(each))) {
      const option = Object.hasOwn(known, name) ? known[name] : undefined
      const said = option?.(value) ?? null
      if (said === null) return null
      given.push(...said)
    }
    return [...words, ...where, ...given]
  }
  const of = subresource === '' ? [] : [`--subresource=${subresource}`]
  if (operation.path.includes('/watch/')) return null
  switch (action) {
    case 'get':
      if (subresource === 'log') return withOptions('log', ['logs', place.name])
      return withOptions('get', ['get', named, place.name, ...of, ...output])
    case 'list':
      return withOptions('list', ['get', named, ...(place.namespace === '' ? ['-A'] : []), ...output])
    case 'delete':
      return isAllInQuery(request) && subresource === ''
        ? withOptions('delete', ['delete', named, place.name])
        : null
    case 'create':
    case 'replace':
      return action === 'create' && subresource !== ''
        ? null
        : withOptions('apply', [action, ...of, '-f', 'body.yaml'])
    case 'patch': {
      if (contentType.includes('apply-patch'))
        return withOptions('apply', ['apply', '--server-side', ...of, '-f', 'body.yaml'])
      const type = /(?:application\/)(json|merge|strategic)/.exec(contentType)?.[1]
      if (type === undefined) return null
      return withOptions('patch', [
        'patch',
        named,
        place.name,
        ...of,
        `--type=${type}`,
        '--patch-file',
        'body.yaml',
      ])
    }
    case 'connect':
      return connectWords(request, place, withOptions)
    default:
      return null
  }
}

/** Whether a DELETE body only repeats the query parameters. */
function isAllInQuery({ body, query, problems }: BuiltRequest): boolean {
  if (problems.some(({ parameter }) => parameter === 'body')) return false
  return Object.keys(JSON.parse(String(body)) ?? {}).every(name => query.some(([each]) => each === name))
}

function connectWords(
  { operation: { subresource, resource }, query }: BuiltRequest,
  { name }: Place,
  withOptions: (verb: string, words: readonly string[], skip?: readonly string[]) => readonly string[] | null,
): readonly string[] | null {
  if (resource !== 'pods') return null
  const values = (key: string) => query.filter(([each]) => each === key).map(([, value]) => value)
  if (subresource === 'portforward')
    return withOptions('portforward', ['port-forward', name, ...values('ports')], ['ports'])
  if (subresource === 'attach') return withOptions('exec', ['attach', name])
  if (subresource !== 'exec') return null
  const words = withOptions('exec', ['exec', name], ['command'])
  return words === null ? null : [...words, '--', ...values('command')]
}

interface Place {
  readonly namespace: string
  readonly name: string
}

function placeOf(path: string): Place {
  const segments = path
    .split('/')
    .slice(1)
    .map(part => decodeUrlPart(part) ?? part)
  const rest = segments.slice(segments[0] === 'api' ? 2 : 3)
  const isInside =
    rest[0] === 'namespaces' && rest.length > 2 && !['finalize', 'status'].includes(rest[2] ?? '')
  const [, name = ''] = isInside ? rest.slice(2) : rest
  return { namespace: isInside ? (rest[1] ?? '') : '', name }
}
