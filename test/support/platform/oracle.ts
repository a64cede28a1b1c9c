/** Probes the real API server to find out which requests fail. */
import assert from 'node:assert/strict'
import type { KubeObject } from '#shared/kube/index.ts'
import { type Api, collectionPath, retry } from './api.ts'
import { container, database, deployment, object } from './objects.ts'

type Probe = (api: Api) => Promise<unknown>

const create =
  (manifest: KubeObject): Probe =>
  api =>
    api.send('POST', `${collectionPath(manifest)}?dryRun=All`, manifest)
const pod = (namespace: string): Probe =>
  create(object('v1', 'Pod', `${namespace}/probe`, { spec: { containers: [container] } }))

/** Ignores NotFound, because the object exists only during a fault. */
const ifExists =
  (method: string, path: string, body?: object): Probe =>
  api =>
    api.send(method, `${path}?dryRun=All`, body).catch((error: Error) => {
      if (!error.message.includes('"reason":"NotFound"')) throw error
    })

const probes = {
  ingress: create(
    object('networking.k8s.io/v1', 'Ingress', 'boutique/probe', {
      spec: { defaultBackend: { service: { name: 'frontend', port: { number: 80 } } } },
    }),
  ),
  namespace: create(object('v1', 'Namespace', 'probe')),
  meshPod: pod('mesh'),
  limitedPod: pod('limited'),
  deployment: create(deployment('tenant/probe')),
  secret: create(object('v1', 'Secret', 'tenant/probe')),
  database: create(database('v1beta1', 'probe')),
  // The metrics API has no writes.
  metrics: api => api.send('GET', '/apis/metrics.k8s.io/v1beta1/nodes'),
  deleteContent: ifExists('DELETE', '/api/v1/namespaces/retired/configmaps/content'),
  updateClaim: ifExists('PATCH', '/api/v1/namespaces/batch/persistentvolumeclaims/cache', []),
} satisfies Record<string, Probe>

export type RequestName = keyof typeof probes

/** Sends every request once. Throws unless exactly the expected ones fail. */
export async function assertBlocked(api: Api, expected: readonly RequestName[]): Promise<void> {
  const errors: Record<string, string> = {}
  await Promise.all(
    Object.entries(probes).map(([name, probe]) =>
      probe(api).catch((error: Error) => {
        errors[name] = error.message
      }),
    ),
  )
  const message = `Expected [${expected}] to fail on the API server. Failures: ${JSON.stringify(errors)}`
  assert.deepEqual(new Set(Object.keys(errors)), new Set(expected), message)
}

export function waitUntilBlocked(api: Api, expected: readonly RequestName[]): Promise<void> {
  return retry(() => assertBlocked(api, expected), 90_000, 400)
}

export function send(api: Api, request: RequestName): Promise<unknown> {
  return probes[request](api)
}
