/** CRDs with objects stored as v1alpha1, and webhooks in the test process that can act during a write. */
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:https'
import type { AddressInfo } from 'node:net'
import { json } from 'node:stream/consumers'
import { mapConcurrent } from '#shared/async/index.ts'
import {
  at,
  type KubeObject,
  listAt,
  type ObjectRef,
  objectsAt,
  parseJsonExact,
  textAt,
} from '#shared/kube/index.ts'
import type { Cluster } from '../../cluster/harness/index.ts'
import { convert, createKeyPair, type Review } from '../../support/realistic/conversion.ts'
import { startLossyProxy } from '../lossyProxy.ts'
import { eventually } from '../operationsEngine.ts'

export const integer = { type: 'integer' }
export const text = { type: 'string' }

interface GadgetOptions {
  readonly count?: number
  /** The properties of `spec` in each version. */
  readonly versions?: Readonly<Record<string, object>>
  readonly spec?: object
  /** The webhook renames `size` to `replicas` in v1. */
  readonly hasWebhook?: boolean
}

export interface GadgetServer {
  create(name: string, options?: GadgetOptions): Promise<Gadgets>
  stop(): void
}

export async function startGadgetServer(cluster: Cluster): Promise<GadgetServer> {
  const proxy = await startLossyProxy(cluster)
  const apiUrl: string = JSON.parse(readFileSync(proxy.kubeconfig, 'utf8')).clusters[0].cluster.server
  const tls = await createKeyPair(cluster.dir)
  const byPath = new Map<string | undefined, Gadgets>()
  const server = createServer(tls, (request, response) => {
    json(request)
      .then(review => byPath.get(request.url?.split('?')[0])?.respond(review as Review))
      .then(
        body => response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify(body)),
        () => response.writeHead(500).end(),
      )
  })
  // The API server does not retry a call on a connection that has just timed out.
  server.keepAliveTimeout = 0
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const { port } = server.address() as AddressInfo
  return {
    create: async (name, options = {}) => {
      const clientConfig = { url: `https://127.0.0.1:${port}/${name}`, caBundle: btoa(tls.cert) }
      const gadgets = new Gadgets(`${name}.retire.test`, apiUrl)
      byPath.set(`/${name}`, gadgets)
      await gadgets.install(options, clientConfig)
      return gadgets
    },
    stop: () => {
      server.closeAllConnections()
      server.close()
      proxy.stop()
    },
  }
}

export const gadgetName = (index: number): string => `g${String(index).padStart(4, '0')}`

export class Gadgets {
  readonly group: string
  readonly ref: ObjectRef
  readonly crdPath: string
  /** The admission webhook denies updates of these objects. */
  readonly denied = new Set<string>()
  isConversionBroken = false
  readonly #apiUrl: string
  readonly #actions = new Map<string, () => unknown>()
  #isAdmissionReady = false
  #revision = 0

  constructor(group: string, apiUrl: string) {
    const resource = { group: 'apiextensions.k8s.io', version: 'v1', resource: 'customresourcedefinitions' }
    this.group = group
    this.ref = { resource, namespace: '', name: `gadgets.${group}` }
    this.crdPath = `/apis/${resource.group}/v1/${resource.resource}/${this.ref.name}`
    this.#apiUrl = apiUrl
  }

  async install(options: GadgetOptions, clientConfig: object): Promise<void> {
    const fields = { size: integer, color: text }
    const { count = 3, versions = { v1: fields, v1alpha1: fields }, spec, hasWebhook } = options
    const { group } = this
    await this.send('POST', '/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations', {
      metadata: { name: group },
      webhooks: [
        {
          name: group,
          clientConfig,
          sideEffects: 'None',
          timeoutSeconds: 30,
          admissionReviewVersions: ['v1'],
          rules: [{ apiGroups: [group], apiVersions: ['*'], resources: ['gadgets'], operations: ['UPDATE'] }],
        },
      ],
    })
    await this.send('POST', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
      metadata: { name: this.ref.name },
      spec: {
        group,
        scope: 'Namespaced',
        names: { kind: 'Gadget', plural: 'gadgets' },
        versions: Object.entries(versions).map(([name, properties]) => buildVersion(name, properties)),
        conversion: hasWebhook
          ? { strategy: 'Webhook', webhook: { clientConfig, conversionReviewVersions: ['v1'] } }
          : { strategy: 'None' },
      },
    })
    await eventually('the CRD is served', async () => (await fetch(this.#apiUrl + this.path('v1'))).ok)
    await mapConcurrent([...Array(count).keys()], 8, index =>
      this.apply('v1alpha1', gadgetName(index), 'deployer', spec ?? { size: index }),
    )
    await this.patch('v1alpha1', 'g0000/status', 'controller', { status: { phase: 'Ready' } })
    await eventually('the webhook is called', () =>
      this.patch('v1alpha1', 'g0000', 'probe', {}).then(() => this.#isAdmissionReady),
    )
    await this.changeVersions(version => ({ ...version, storage: version.name === 'v1' }))
  }

  /** Runs an action once, while the next update of an object waits in admission. */
  duringUpdate(name: string, action: () => unknown): void {
    this.#actions.set(name, action)
  }

  async respond(review: Review): Promise<object> {
    const { request, ...envelope } = review
    if (at(review, 'kind') === 'ConversionReview') return this.isConversionBroken ? {} : convert(review)
    this.#isAdmissionReady = true
    const name = textAt(request, 'name')
    const action = this.#actions.get(name)
    if (at(request, 'dryRun') !== true && this.#actions.delete(name)) await action?.()
    return { ...envelope, response: { uid: request.uid, allowed: !this.denied.has(name) } }
  }

  /** Returning null removes a version. A deprecation warning shows when the change has taken effect. */
  async changeVersions(change: (version: Readonly<Record<string, unknown>>) => object | null): Promise<void> {
    const deprecationWarning = `revision ${++this.#revision}`
    const versions = objectsAt(await this.send('GET', this.crdPath), 'spec', 'versions').flatMap(
      version => change({ ...version, deprecated: true, deprecationWarning }) ?? [],
    )
    await this.send('PATCH', this.crdPath, { spec: { versions } }, 'merge-patch+json')
    await eventually('the CRD change takes effect', async () => {
      const { headers, ok } = await fetch(`${this.#apiUrl}${this.path('v1')}?limit=1`)
      return ok && headers.get('warning')?.includes(deprecationWarning) === true
    })
  }

  async versions(): Promise<{ readonly stored: unknown; readonly served: unknown }> {
    const crd = await this.send('GET', this.crdPath)
    const served = objectsAt(crd, 'spec', 'versions').filter(version => version.served)
    return { stored: at(crd, 'status', 'storedVersions'), served: served.map(({ name }) => name) }
  }

  path(version: string, name?: string): string {
    return `/apis/${this.group}/${version}/namespaces/default/gadgets${name ? `/${name}` : ''}`
  }

  /** A list without a limit is rejected while the watch cache restarts after a CRD change. */
  async list(): Promise<readonly KubeObject[]> {
    return listAt(await this.send('GET', `${this.path('v1')}?limit=10000`), 'items') as readonly KubeObject[]
  }

  /** Returns a function that closes the watch. */
  async watch(version: string): Promise<() => Promise<void>> {
    const response = await fetch(`${this.#apiUrl}${this.path(version)}?watch=true`)
    if (!response.ok) throw new Error(await response.text())
    return async () => response.body?.cancel()
  }

  apply(version: string, name: string, manager: string, spec: object): Promise<KubeObject> {
    const object = { apiVersion: `${this.group}/${version}`, kind: 'Gadget', metadata: { name }, spec }
    return this.send(
      'PATCH',
      `${this.path(version, name)}?fieldManager=${manager}`,
      object,
      'apply-patch+yaml',
    )
  }

  patch(version: string, name: string, manager: string, patch: object): Promise<KubeObject> {
    return this.send(
      'PATCH',
      `${this.path(version, name)}?fieldManager=${manager}`,
      patch,
      'merge-patch+json',
    )
  }

  async send(method: string, path: string, body?: object, type = 'json'): Promise<KubeObject> {
    const headers = { 'content-type': `application/${type}` }
    const response = await fetch(this.#apiUrl + path, {
      method,
      headers,
      body: body ? JSON.stringify(body) : null,
    })
    const result = parseJsonExact(await response.text())
    if (!response.ok) throw new Error(textAt(result, 'message'))
    return result as KubeObject
  }
}

function buildVersion(name: string, fields: object): object {
  const properties = {
    spec: { type: 'object', properties: fields },
    status: { type: 'object', properties: { phase: text } },
  }
  return {
    name,
    served: true,
    storage: name === 'v1alpha1',
    subresources: { status: {} },
    schema: { openAPIV3Schema: { type: 'object', properties } },
  }
}
