/** Records the responses of a real controller to the seeded requests. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { parseAllDocuments } from 'yaml'
import { getEngineResources } from '#shared/admission/engines/engine.ts'
import {
  fieldsOf,
  guessResourceName,
  type KubeObject,
  listAt,
  parseApiVersion,
  stringMapAt,
  textAt,
} from '#shared/kube/index.ts'
import { toApiPath } from '../admission/apiPath.ts'
import { ApiServer } from '../admission/server.ts'
import { type Cluster, startCluster } from '../cluster/harness/index.ts'
import { startGatekeeper, startKyverno } from './controllers.ts'
import type { OracleRequest } from './requests.ts'
import type { Scenario } from './scenarios.ts'

export interface OracleResponse {
  readonly code: number
  readonly message?: string
  readonly warnings?: readonly string[]
  /** The labels of the admitted object. The fixtures mutate only labels and annotations. */
  readonly labels?: Readonly<Record<string, string>>
  readonly annotations?: Readonly<Record<string, string>>
}

export interface OracleRecording {
  readonly seed: number
  /** The policies and their configuration, after the controller has reconciled them. */
  readonly objects: readonly KubeObject[]
  readonly responses: readonly OracleResponse[]
}

function fixture(name: string): readonly KubeObject[] {
  const text = readFileSync(join(import.meta.dirname, 'fixtures', `${name}.yaml`), 'utf8')
  return parseAllDocuments(text).map(document => document.toJS() as KubeObject)
}

function objectPath({ apiVersion, kind, metadata }: KubeObject, isCollection = false): string {
  const { namespace = '', name } = metadata
  const resource = guessResourceName(kind)
  return toApiPath({ ...parseApiVersion(apiVersion), resource, namespace, name: isCollection ? '' : name })
}

/** Retries, because a constraint needs its template's CRD, and a policy needs the controller's webhook. */
async function applyAll(cluster: Cluster, items: readonly KubeObject[]): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    const input = items.map(item => JSON.stringify(item)).join('\n')
    const { code, stderr } = await cluster.kubectl(['apply', '--server-side', '-f', '-'], { input })
    if (code === 0) return
    if (attempt === 10) throw new Error(`Could not apply the fixtures: ${stderr}`)
    await sleep(2000)
  }
}

function compact({ metadata, ...object }: KubeObject): KubeObject {
  const { name, namespace, labels, ownerReferences } = fieldsOf(metadata)
  const omittedKeys = [
    'caBundle',
    'uid',
    'lastTransitionTime',
    'violations',
    'totalViolations',
    'auditTimestamp',
    'byPodStatus',
  ]
  const status = { ...fieldsOf(object.status), autogen: undefined }
  const containers = listAt(object, 'spec', 'template', 'spec', 'containers').map(item => ({
    name: textAt(item, 'name'),
    image: textAt(item, 'image').replace(/^.*\//, ''),
    args: listAt(item, 'args'),
  }))
  const spec = object.kind === 'Deployment' ? { template: { spec: { containers } } } : object.spec
  const trimmed = { ...object, metadata: { name, namespace, labels, ownerReferences }, spec, status }
  return JSON.parse(JSON.stringify(trimmed, (key, value) => (omittedKeys.includes(key) ? undefined : value)))
}

async function readState(server: ApiServer): Promise<readonly KubeObject[]> {
  const resources = await server.resources()
  const kinds = [
    ...getEngineResources({ resources, failedGroups: new Set() }),
    ...resources.filter(
      ({ group, kind, preferred }) =>
        preferred &&
        (kind === 'Namespace' || /^(admissionregistration\.k8s\.io|config\.gatekeeper\.sh)$/.test(group)),
    ),
  ]
  const lists = await Promise.all(kinds.map(info => server.list(toApiPath(info))))
  const settings = await Promise.all([
    server.read('/api/v1/namespaces/kyverno/configmaps/kyverno'),
    server.read('/apis/apps/v1/namespaces/kyverno/deployments/kyverno-admission-controller'),
  ])
  return [...lists.flat(), ...settings.filter(item => item !== null)].map(compact)
}

/** Waits until the controller has generated its native policy and stopped changing its webhooks. */
async function waitForStableState(
  server: ApiServer,
  { generatesBinding }: Scenario,
): Promise<readonly KubeObject[]> {
  let previous = ''
  for (let attempt = 0; attempt < 24; attempt++) {
    await sleep(6000)
    const objects = await readState(server)
    const text = JSON.stringify(objects)
    const hasBinding = objects.some(({ kind }) => kind === 'ValidatingAdmissionPolicyBinding')
    if (text === previous && (generatesBinding ? hasBinding : attempt > 1)) return objects
    previous = text
  }
  const cause = previous.includes('"kind":"ValidatingAdmissionPolicyBinding"')
    ? 'its objects kept changing'
    : 'it generated no native binding'
  throw new Error(`The controller did not settle: ${cause}.`)
}

async function send(server: ApiServer, request: OracleRequest): Promise<OracleResponse> {
  const { operation, object, user, subresource } = request
  const method = { CREATE: 'POST', UPDATE: 'PUT', DELETE: 'DELETE', CONNECT: 'POST' }[operation]
  const path = subresource
    ? `${objectPath(subresource.parent)}/${subresource.name}`
    : objectPath(object, operation === 'CREATE')
  const { code, body, warnings } = await server.call(method, path, {
    ...(operation === 'DELETE' || operation === 'CONNECT' ? {} : { body: object }),
    query: operation === 'CONNECT' ? { command: 'true', stdout: 'true' } : { dryRun: 'All' },
    as: { user: user.username, groups: user.groups },
  })
  // The stored Pods are never scheduled, so a connection fails after it is admitted.
  if (operation === 'CONNECT' && textAt(body, 'message').includes('does not have a host assigned'))
    return { code: 200, ...(warnings.length > 0 && { warnings }) }
  const [labels, annotations] = ['labels', 'annotations'].map(key => stringMapAt(body, 'metadata', key))
  return {
    code,
    ...(code >= 400 && { message: textAt(body, 'message') }),
    ...(warnings.length > 0 && { warnings }),
    ...(labels && { labels }),
    ...(annotations && { annotations }),
  }
}

export async function record(name: string, scenario: Scenario, seed: number): Promise<OracleRecording> {
  const cluster = await startCluster({ nodes: 1 })
  try {
    return await recordOnCluster(cluster, name, scenario, seed)
  } finally {
    await cluster.stop()
  }
}

async function recordOnCluster(
  cluster: Cluster,
  name: string,
  scenario: Scenario,
  seed: number,
): Promise<OracleRecording> {
  const { engine, storedObjects, getRequests } = scenario
  await applyAll(cluster, [...fixture('namespaces'), ...storedObjects])
  const controller = await (engine === 'kyverno' ? startKyverno : startGatekeeper)(cluster)
  const server = new ApiServer(cluster)
  try {
    if (engine === 'kyverno') {
      const path = '/api/v1/namespaces/kyverno/configmaps/kyverno'
      const resourceFilters = `${textAt(await server.read(path), 'data', 'resourceFilters')} [*/*,filtered,*]`
      await server.call('PATCH', path, {
        type: 'application/merge-patch+json',
        body: { data: { resourceFilters } },
      })
    }
    await applyAll(cluster, fixture(name))
    const objects = await waitForStableState(server, scenario)
    const responses: OracleResponse[] = []
    for (const request of getRequests(seed)) responses.push(await send(server, request))
    return { seed, objects, responses }
  } finally {
    server.close()
    await controller.stop()
  }
}
