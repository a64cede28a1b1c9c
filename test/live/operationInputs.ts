/** Builds valid input for each API operation and creates the objects that it needs. */
import type { ApiCall, ApiOperationSummary } from '#shared/ipc/index.ts'
import { buildManifest, generateName, type Manifest, type ManifestContext } from './minimalObjects.ts'

export type Values = ApiCall['values']

export interface OperationInput {
  readonly values: Values
  readonly body: string
  readonly contentType: string
}

export interface OperationFixture {
  readonly context: Omit<ManifestContext, 'name'>
  /** Proxy targets that are backed by a test server, including their ports. */
  readonly proxyTargets: { readonly pod: string; readonly service: string; readonly node: string }
  /** Creates an object directly, bypassing the code under test. */
  create(path: string, object: Manifest): Promise<void>
  read(path: string): Promise<Manifest>
  nextId(): number
}

/** A label selector that matches only the objects created for this resource and version. */
export const labelSelectorOf = (operation: Pick<ApiOperationSummary, 'resource' | 'version'>): string =>
  `op=${operation.resource}-${operation.version}`

const mergePatchType = 'application/merge-patch+json'
const jsonType = 'application/json'

/** Builds an operation's input, first creating any object that it deletes. */
export async function prepareOperation(
  operation: ApiOperationSummary,
  fixture: OperationFixture,
  name: string,
): Promise<OperationInput> {
  const specialInput = await prepareSpecialCase(operation, fixture, name)
  if (specialInput !== null) return specialInput
  const values = getPathParams(operation, fixture, name)
  const path = expandPath(operation.path, values)
  const collection = path.slice(0, path.lastIndexOf('/'))
  switch (operation.action) {
    case 'create': {
      const body = buildObject(operation, fixture, name)
      return { values, body: JSON.stringify(body), contentType: jsonType }
    }
    case 'replace': {
      const live = await fixture.read(path)
      const metadata = live.metadata as { labels?: object }
      const isMainResource = operation.subresource === ''
      const labels = isMainResource ? { ...metadata.labels, replaced: 'yes' } : metadata.labels
      return {
        values,
        body: JSON.stringify({ ...live, metadata: { ...metadata, labels } }),
        contentType: jsonType,
      }
    }
    case 'patch':
      return { values, body: JSON.stringify(buildPatch(operation)), contentType: mergePatchType }
    case 'delete': {
      const targetName = await createDeletionTarget(operation, fixture, collection)
      return { values: withName(values, targetName), body: '', contentType: '' }
    }
    case 'deletecollection':
      await createDeletionTarget(operation, fixture, path)
      return { values: [...values, ['labelSelector', labelSelectorOf(operation)]], body: '', contentType: '' }
    default:
      return { values, body: '', contentType: '' }
  }
}

/** Creates an object for a delete operation and returns its name. */
async function createDeletionTarget(
  operation: ApiOperationSummary,
  fixture: OperationFixture,
  collection: string,
): Promise<string> {
  const name = generateName(operation, fixture.nextId())
  await fixture.create(collection, buildObject(operation, fixture, name))
  return name
}

function buildPatch({ subresource }: ApiOperationSummary): Manifest {
  if (subresource === 'scale') return { spec: { replicas: 0 } }
  return subresource === '' ? { metadata: { labels: { patched: 'yes' } } } : {}
}

export function buildObject(
  operation: ApiOperationSummary,
  fixture: OperationFixture,
  name: string,
): Manifest {
  const [key = '', value = ''] = labelSelectorOf(operation).split('=')
  const kind = operation.kind
  const object = buildManifest(operation, kind, { [key]: value }, { ...fixture.context, name })
  if (object === null) throw new Error(`No manifest builder for ${operation.group}/${operation.resource}`)
  return object
}

function getPathParams(operation: ApiOperationSummary, fixture: OperationFixture, name: string): Values {
  const { path } = operation
  return [
    ...(path.includes('{namespace}') ? [['namespace', fixture.context.namespace] as [string, string]] : []),
    ...(path.includes('{name}') ? [['name', name] as [string, string]] : []),
  ]
}

const withName = (values: Values, name: string): Values => [
  ...values.filter(([key]) => key !== 'name'),
  ['name', name],
]

export function expandPath(path: string, values: Values): string {
  return values.reduce((text, [name, value]) => text.replace(`{${name}}`, encodeURIComponent(value)), path)
}

/** Builds the input for operations that need special handling. Returns null for all others. */
async function prepareSpecialCase(
  operation: ApiOperationSummary,
  fixture: OperationFixture,
  name: string,
): Promise<OperationInput | null> {
  const { group, resource, subresource, action, path, method } = operation
  const { context } = fixture
  const toInput = (values: Values, body: Manifest | null = null, contentType = jsonType): OperationInput => ({
    values,
    body: body === null ? '' : JSON.stringify(body),
    contentType: body === null ? '' : contentType,
  })
  const namespace: [string, string] = ['namespace', context.namespace]
  if (path === '/logs/{logpath}') return toInput([['logpath', 'kube-apiserver.log']])
  if (resource === 'componentstatuses' && path.includes('{name}')) return toInput([['name', 'etcd-0']])
  if (subresource === 'proxy') return buildProxyInput(operation, fixture)
  if (group !== '') return null
  if (resource === 'bindings') return toInput([namespace], await prepareBinding(fixture))
  if (resource === 'namespaces' && subresource !== '' && method === 'PUT')
    return toInput([['name', name]], await fixture.read(`/api/v1/namespaces/${name}`))
  if (subresource === 'token')
    return toInput([namespace, ['name', name]], {
      apiVersion: 'authentication.k8s.io/v1',
      kind: 'TokenRequest',
      spec: { audiences: ['example.com'], expirationSeconds: 600 },
    })
  if (resource !== 'pods' || subresource === '') return null
  const runningPodParams: Values = [namespace, ['name', context.pod.name]]
  switch (subresource) {
    case 'exec':
      return toInput([...runningPodParams, ['command', 'echo'], ['command', 'hello'], ['stdout', 'true']])
    case 'attach':
      return toInput([...runningPodParams, ['stdout', 'true']])
    case 'portforward':
      return toInput([...runningPodParams, ['ports', '8080']])
    case 'log':
      return toInput([...runningPodParams, ['tailLines', '5']])
    case 'binding': {
      const body = await prepareBinding(fixture)
      return toInput([namespace, ['name', (body.metadata as { name: string }).name]], body)
    }
    case 'eviction': {
      const targetName = await createUnscheduledPod(fixture)
      return toInput([namespace, ['name', targetName]], {
        apiVersion: 'policy/v1',
        kind: 'Eviction',
        metadata: { name: targetName, namespace: context.namespace },
      })
    }
    default: {
      // The test nodes do not support resizing, but an unscheduled Pod can still be resized.
      const targetName = subresource === 'resize' ? await createUnscheduledPod(fixture) : context.pod.name
      const values: Values = [namespace, ['name', targetName]]
      const livePath = expandPath(path, values)
      if (action === 'replace') return toInput(values, await fixture.read(livePath))
      return action === 'patch' ? toInput(values, {}, mergePatchType) : toInput(values)
    }
  }
}

/** Creates an unscheduled Pod and returns a Binding for it. */
async function prepareBinding(fixture: OperationFixture): Promise<Manifest> {
  const name = await createUnscheduledPod(fixture)
  const target = { apiVersion: 'v1', kind: 'Node', name: fixture.context.pod.node.name }
  return { apiVersion: 'v1', kind: 'Binding', metadata: { name }, target }
}

async function createUnscheduledPod(fixture: OperationFixture): Promise<string> {
  const name = `op-${fixture.nextId()}`
  await fixture.create(`/api/v1/namespaces/${fixture.context.namespace}/pods`, {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels: { op: 'target' } },
    spec: {
      schedulerName: 'missing-scheduler',
      terminationGracePeriodSeconds: 0,
      containers: [{ name: 'main', image: 'example.invalid/none' }],
    },
  })
  return name
}

function buildProxyInput(
  { resource, path, method }: ApiOperationSummary,
  { context, proxyTargets }: OperationFixture,
): OperationInput {
  const name =
    resource === 'pods'
      ? proxyTargets.pod
      : resource === 'services'
        ? proxyTargets.service
        : proxyTargets.node
  const hasBody = ['POST', 'PUT', 'PATCH'].includes(method)
  return {
    values: [
      ...(path.includes('{namespace}') ? [['namespace', context.namespace] as [string, string]] : []),
      ['name', name],
      ...(path.includes('{path}') ? [['path', 'healthz'] as [string, string]] : []),
    ],
    body: hasBody ? 'hello' : '',
    contentType: hasBody ? 'text/plain' : '',
  }
}
