import { describe, expect, it, vi } from 'vitest'
import { systemClock } from '#shared/async/index.ts'
import type { CommandTarget } from '#shared/commands/index.ts'
import type { ApiCall, ApiOperation } from '#shared/ipc/index.ts'
import { toCurlCommand, toKubectlCommand } from './commands.ts'
import { parseOperations } from './operations.ts'
import { buildRequest, formatQuery } from './request.ts'
import { ResponseStream } from './responseStream.ts'

const prod = { shell: 'posix', origin: 'kubeconfig', name: 'prod', kubeconfigs: [] } satisfies CommandTarget

const queryParam = (name: string, type = 'string') => ({ name, in: 'query', schema: { type } })
const pathParam = (name: string) => ({ name, in: 'path', required: true, schema: { type: 'string' } })
const gvkExtension = (kind: string) => ({
  'x-kubernetes-group-version-kind': { group: 'apps', version: 'v1', kind },
})
const deploymentsPath = '/apis/apps/v1/namespaces/{namespace}/deployments'
const podPath = '/api/v1/namespaces/{namespace}/pods/{name}'
const document = {
  paths: {
    [deploymentsPath]: {
      get: {
        'x-kubernetes-action': 'list',
        ...gvkExtension('Deployment'),
        parameters: [
          queryParam('limit', 'integer'),
          queryParam('labelSelector'),
          queryParam('watch', 'boolean'),
        ],
        responses: {
          200: {
            content: { 'application/json': {}, 'application/json;stream=watch': {}, 'application/yaml': {} },
          },
        },
      },
      post: {
        'x-kubernetes-action': 'post',
        parameters: [queryParam('dryRun'), queryParam('fieldManager')],
        requestBody: {
          content: { '*/*': { schema: { $ref: '#/components/schemas/x.Deployment' } } },
          required: true,
        },
        responses: {
          200: { content: { 'application/json': {}, 'application/vnd.kubernetes.protobuf': {} } },
        },
      },
      parameters: [pathParam('namespace'), queryParam('pretty')],
    },
    [`${deploymentsPath}/{name}`]: {
      patch: {
        'x-kubernetes-action': 'patch',
        parameters: [queryParam('force', 'boolean'), queryParam('fieldManager')],
        requestBody: {
          content: {
            'application/json-patch+json': {},
            'application/merge-patch+json': {},
            'application/apply-patch+yaml': {},
          },
          required: true,
        },
      },
      delete: {
        'x-kubernetes-action': 'delete',
        parameters: [queryParam('gracePeriodSeconds', 'integer'), queryParam('dryRun')],
        requestBody: { content: { '*/*': {} } },
      },
      parameters: [pathParam('namespace'), pathParam('name')],
    },
    [`${podPath}/exec`]: {
      get: {
        'x-kubernetes-action': 'connect',
        parameters: [queryParam('command'), queryParam('stdout', 'boolean')],
      },
    },
    [`${podPath}/proxy`]: { get: { 'x-kubernetes-action': 'connect' } },
    [`${podPath}/proxy/{path}`]: {
      put: { 'x-kubernetes-action': 'connect', parameters: [queryParam('path')] },
    },
    '/api/v1/namespaces/{namespace}/secrets': {
      get: { 'x-kubernetes-action': 'watch' },
      post: { 'x-kubernetes-action': 'post', requestBody: { content: { '*/*': {} } } },
    },
    [`${podPath}/log`]: {
      get: {
        'x-kubernetes-action': 'get',
        parameters: [queryParam('follow', 'boolean'), queryParam('container')],
      },
    },
  },
  components: {
    schemas: {
      'x.Deployment': {
        'x-kubernetes-group-version-kind': [{ group: 'apps', version: 'v1', kind: 'Deployment' }],
      },
    },
  },
}
const operations = parseOperations(document)

const operation = (id: string): ApiOperation => {
  const match = operations.find(candidate => candidate.id === id)
  if (match === undefined) throw new Error(`unknown operation ${id}`)
  return match
}

const request = (id: string, values: ApiCall['values'], overrides: Partial<ApiCall> = {}) =>
  buildRequest(operation(id), { values, accept: '', contentType: '', body: '', ...overrides })

describe('OpenAPI operations', () => {
  it('parses the group, version, resource, subresource and action', () => {
    const { group, version, resource, subresource, action } = operation(`GET ${podPath}/exec`)
    expect([group, version, resource, subresource, action]).toEqual(['', 'v1', 'pods', 'exec', 'connect'])
  })

  it('lists path parameters in order, before query parameters', () => {
    expect(operation(`PATCH ${deploymentsPath}/{name}`).parameters.map(({ name }) => name)).toEqual([
      'namespace',
      'name',
      'force',
      'fieldManager',
    ])
  })

  it('offers the Table media type and omits stream types', () => {
    const { accepts } = operation(`GET ${deploymentsPath}`)
    expect(accepts.some(mediaType => mediaType.includes('as=Table'))).toBe(true)
    expect(accepts.some(mediaType => mediaType.includes('stream='))).toBe(false)
  })
})

describe('buildRequest', () => {
  it('encodes path segments and reports missing or invalid parameters', () => {
    const built = request(`GET ${deploymentsPath}`, [
      ['namespace', 'a:b'],
      ['limit', 'x'],
    ])
    expect(built.path).toBe('/apis/apps/v1/namespaces/a%3Ab/deployments')
    expect(built.problems).toEqual([{ parameter: 'limit', message: 'limit must be an integer.' }])
    expect(request(`GET ${deploymentsPath}`, []).problems[0]?.parameter).toBe('namespace')
  })

  it.each(['..', '.', 'a/b', 'a%2Fb', 'a\\b'])('rejects the unsafe name %s', name => {
    expect(
      request(`DELETE ${deploymentsPath}/{name}`, [
        ['namespace', 'a'],
        ['name', name],
      ]).problems,
    ).toHaveLength(1)
  })

  it.each([
    [`GET ${deploymentsPath}`, [], 'read'],
    [`GET ${deploymentsPath}`, [['watch', 'true']], 'stream'],
    [`GET ${podPath}/log`, [['follow', 'true']], 'stream'],
    [`POST ${deploymentsPath}`, [], 'plan'],
    [`POST ${deploymentsPath}`, [['dryRun', 'All']], 'read'],
    [`DELETE ${deploymentsPath}/{name}`, [], 'plan'],
    [`GET ${podPath}/exec`, [], 'channel'],
    [`GET ${podPath}/proxy`, [], 'plan'],
    [`PUT ${podPath}/proxy/{path}`, [], 'plan'],
  ] as const)('assigns %s with parameters %j to the "%s" route', (id, values, route) => {
    expect(
      request(
        id,
        values.map(([name, value]) => [name, value]),
      ).route,
    ).toBe(route)
  })

  it('keeps command arguments separate and in order', () => {
    const built = request(`GET ${podPath}/exec`, [
      ['namespace', 'a'],
      ['name', 'b'],
      ['command', 'ls'],
      ['command', '-l'],
    ])
    expect(formatQuery(built.query)).toBe('?command=ls&command=-l')
    expect(toKubectlCommand(built, prod)).toBe('kubectl --context prod exec b -n a -- ls -l')
  })

  it('requires base64 for a binary body', () => {
    const binary = { contentType: 'application/vnd.kubernetes.protobuf' }
    const values: ApiCall['values'] = [['namespace', 'a']]
    expect(request(`POST ${deploymentsPath}`, values, { ...binary, body: 'aGk=' }).body).toEqual(
      Buffer.from('hi'),
    )
    expect(
      request(`POST ${deploymentsPath}`, values, { ...binary, body: 'no base64!' }).problems,
    ).toHaveLength(1)
  })

  it('adds a trailing slash to a proxy root and preserves slashes in a proxy path', () => {
    const values: ApiCall['values'] = [
      ['namespace', 'a'],
      ['name', 'https:b:443'],
    ]
    expect(request(`GET ${podPath}/proxy`, values).path).toBe(
      '/api/v1/namespaces/a/pods/https%3Ab%3A443/proxy/',
    )
    expect(request(`PUT ${podPath}/proxy/{path}`, [...values, ['path', 'x/y z/']]).path).toMatch(
      /proxy\/x\/y%20z\/$/,
    )
  })
})

describe('generated commands', () => {
  const values: ApiCall['values'] = [
    ['namespace', 'a'],
    ['name', 'b'],
  ]

  it('uses a token placeholder and a unique heredoc delimiter', () => {
    const body = "kind: x\nBODY\n'$(id)'\n"
    const curl = toCurlCommand(request(`POST ${deploymentsPath}`, [['namespace', 'a']], { body }))
    expect(curl).toContain('"Authorization: Bearer $TOKEN"')
    expect(curl).toContain(`<<'BODY_'\n${body}BODY_`)
  })

  it.each([
    [
      'application/merge-patch+json',
      [],
      'patch deployments.v1.apps b --type=merge --patch-file body.yaml -n a',
    ],
    [
      'application/apply-patch+yaml',
      [['force', 'true']],
      'apply --server-side -f body.yaml -n a --force-conflicts',
    ],
    ['application/json-patch+json', [['force', 'true']], ''],
  ] as const)('maps a patch of type %s to a kubectl verb if possible', (contentType, query, expected) => {
    const built = request(
      `PATCH ${deploymentsPath}/{name}`,
      [...values, ...query.map(([name, value]): [string, string] => [name, value])],
      { contentType, body: '{}' },
    )
    expect(toKubectlCommand(built, prod)).toBe(expected === '' ? '' : `kubectl --context prod ${expected}`)
  })

  it('falls back to --raw', () => {
    expect(
      toKubectlCommand(
        request(`GET ${deploymentsPath}`, [
          ['namespace', 'a'],
          ['pretty', 'true'],
        ]),
        { ...prod, name: "it's" },
      ),
    ).toBe("kubectl --context 'it'\\''s' get --raw '/apis/apps/v1/namespaces/a/deployments?pretty=true'")
  })
})

const valuesWith = (overrides: Readonly<Record<string, string>> = {}) =>
  Object.entries({ namespace: 'a', name: 'b', ...overrides })

it.each([
  [{ dryRun: 'All' }, 'gracePeriodSeconds: 0', ''],
  [{ gracePeriodSeconds: '0' }, 'dryRun: [All]', '--grace-period=0 --force --dry-run=server'],
  [{ gracePeriodSeconds: '0', dryRun: 'All' }, '', '--grace-period=0 --force --dry-run=server'],
])('merges the DELETE query %j and body %j into one dry run', (values, body, flags) => {
  const built = request(`DELETE ${deploymentsPath}/{name}`, valuesWith(values), {
    body,
    contentType: 'application/yaml',
  })
  expect(built.route).toBe('read')
  expect(JSON.parse(String(built.body))).toEqual({ dryRun: ['All'], gracePeriodSeconds: 0 })
  expect(toCurlCommand(built)).toContain('"dryRun":["All"]')
  expect(toKubectlCommand(built, prod)).toBe(
    flags && `kubectl --context prod delete deployments.v1.apps b -n a ${flags}`,
  )
})

it('does not repeat a proxy path in the query', () => {
  expect(request(`PUT ${podPath}/proxy/{path}`, valuesWith({ path: 'c' })).query).toEqual([])
})

describe('Secret values', () => {
  const secretsPath = '/api/v1/namespaces/{namespace}/secrets'

  it('are omitted from generated commands', () => {
    const built = request(`POST ${secretsPath}`, valuesWith(), { body: 'stringData: {a: hunter2}' })
    expect(toCurlCommand(built)).toContain('--data-binary @body')
    expect(toCurlCommand(built) + toKubectlCommand(built, prod)).not.toContain('hunter2')
  })

  it('are hidden in a truncated watch event', async () => {
    const body = [Buffer.from('{"type":"ADDED","object":{"data":{"a":"hunter2"')]
    const session = { request: async () => ({ headers: { 'content-type': 'application/json' }, body }) }
    const options = {
      clock: systemClock,
      reveal: false,
      notify: vi.fn(),
      onInternalError: vi.fn(),
    }
    const stream = new ResponseStream(session as never, request(`GET ${secretsPath}`, valuesWith()), options)
    await expect.poll(() => stream.nextValue()?.entries).toMatchObject([{ text: '(hidden)' }])
  })
})
