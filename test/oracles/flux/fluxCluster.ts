/** A control plane with the real kustomize-controller, which downloads its artifacts from this process. */
import { execFileSync } from 'node:child_process'
import { hash } from 'node:crypto'
import { once } from 'node:events'
import { mkdtempSync, readFileSync } from 'node:fs'
import { createServer, type IncomingMessage } from 'node:http'
import { request } from 'node:https'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { json } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import { parse } from 'yaml'
import { at, findCondition, guessResourceName, type KubeObject, listAt, textAt } from '#shared/kube/index.ts'
import { type RepositoryFiles, writeFiles } from '#test/support/repository.ts'
import { type Cluster, startCluster } from '../../cluster/harness/index.ts'
import { type Controller, ensureOracleProgram, startKustomizeController } from '../controllers.ts'
import { gitRepository, kustomization, namespaceObject } from './manifests.ts'

export interface AuditEvent {
  readonly verb: string
  readonly userAgent: string
  readonly objectRef: {
    readonly resource: string
    readonly namespace?: string
    readonly name: string
    readonly subresource?: string
  }
  readonly requestObject?: KubeObject
}

const auditPolicy = {
  apiVersion: 'audit.k8s.io/v1',
  kind: 'Policy',
  omitStages: ['RequestReceived'],
  rules: [{ level: 'Request', verbs: ['patch', 'delete'] }],
}

function pathOf({ apiVersion, kind, metadata: { namespace, name } }: KubeObject): string {
  const scope = namespace ? `/namespaces/${namespace}` : ''
  return `/${apiVersion === 'v1' ? 'api' : 'apis'}/${apiVersion}${scope}/${guessResourceName(kind)}/${name}`
}

export const readyOf = (object: unknown, field: 'status' | 'reason' | 'message'): string =>
  textAt(findCondition(object, 'Ready'), field)

export const writeCheckout = (parent: string, files: RepositoryFiles): string =>
  writeFiles(mkdtempSync(join(parent, 'checkout-')), { '.sourceignore': '', ...files })

export class FluxCluster {
  readonly cluster: Cluster
  readonly folder: string
  readonly #controller: Controller
  readonly #token: string
  readonly #artifacts = new Map<string, Buffer>()
  readonly #server = createServer(({ url = '' }, response) => response.end(this.#artifacts.get(url)))
  #auditedCount = 0

  static async start(folder: string): Promise<FluxCluster> {
    ensureOracleProgram('kustomize-controller')
    writeFiles(folder, { 'audit.yaml': auditPolicy })
    const cluster = await startCluster({
      nodes: 1,
      apiServerFlags: [
        `--audit-policy-file=${join(folder, 'audit.yaml')}`,
        `--audit-log-path=${join(folder, 'audit.log')}`,
      ],
    })
    const flux = new FluxCluster(cluster, await startKustomizeController(cluster), folder)
    await once(flux.#server.listen(0, '127.0.0.1'), 'listening')
    return flux
  }

  private constructor(cluster: Cluster, controller: Controller, folder: string) {
    this.cluster = cluster
    this.folder = folder
    this.#controller = controller
    this.#token = parse(readFileSync(cluster.tokenKubeconfig, 'utf8')).users[0].user.token
  }

  async stop(): Promise<void> {
    await this.#controller.stop()
    this.#server.close()
    await this.cluster.stop()
  }

  async #send(method: string, path: string, body?: object, type = 'json'): Promise<KubeObject> {
    const headers = { authorization: `Bearer ${this.#token}`, 'content-type': `application/${type}` }
    const sent = request(this.cluster.server + path, { method, headers, ca: this.cluster.caPem })
    const [response] = (await once(sent.end(JSON.stringify(body)), 'response')) as [IncomingMessage]
    const result = (await json(response)) as KubeObject
    if (result.status === 'Failure' && !(method === 'GET' && result.code === 404))
      throw new Error(`${method} ${path}: ${result.message}`)
    return result
  }

  async find(object: KubeObject): Promise<KubeObject | null> {
    const result = await this.#send('GET', pathOf(object))
    return result.kind === 'Status' ? null : result
  }

  apply(object: KubeObject): Promise<KubeObject> {
    return this.#send(
      'PATCH',
      `${pathOf(object)}?fieldManager=kubectl&force=true`,
      object,
      'apply-patch+yaml',
    )
  }

  patch(object: KubeObject, body: object, manager = 'test', subresource = ''): Promise<KubeObject> {
    return this.#send(
      'PATCH',
      `${pathOf(object)}${subresource}?fieldManager=${manager}`,
      body,
      'merge-patch+json',
    )
  }

  async delete(object: KubeObject): Promise<void> {
    await this.#send('DELETE', pathOf(object))
  }

  /** Makes the files the artifact of the namespace's GitRepository, and returns the revision. */
  async publish(namespace: string, files: RepositoryFiles): Promise<string> {
    const archive = execFileSync('tar', ['-czf', '-', '-C', writeCheckout(this.folder, files), '.'], {
      env: { ...process.env, COPYFILE_DISABLE: '1' },
    })
    const path = `/${this.#artifacts.size}.tar.gz`
    this.#artifacts.set(path, archive)
    const [revision, time] = [`main@sha1:${hash('sha1', path)}`, new Date().toISOString()]
    const url = `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}${path}`
    const source = gitRepository(namespace)
    if ((await this.find(source)) === null)
      for (const object of [namespaceObject(namespace), source]) await this.apply(object)
    const status = {
      artifact: { path, url, revision, digest: `sha256:${hash('sha256', archive)}`, lastUpdateTime: time },
      conditions: [
        { type: 'Ready', status: 'True', reason: 'Succeeded', message: '', lastTransitionTime: time },
      ],
    }
    await this.patch(source, { status }, 'test', '/status')
    return revision
  }

  /** Resolves to the namespace's Kustomizations, when all of them meet the condition. */
  async waitForAll(
    namespace: string,
    isDone: (object: KubeObject) => boolean,
  ): Promise<readonly KubeObject[]> {
    for (const deadline = Date.now() + 60_000; ; await sleep(300)) {
      const items = listAt(await this.find(kustomization(namespace, '')), 'items') as KubeObject[]
      const pending = items.find(item => !isDone(item))
      if (pending === undefined) return items
      if (Date.now() > deadline)
        throw new Error(
          `Timed out waiting for ${namespace}/${pending.metadata.name}: ${JSON.stringify(pending.status)}`,
        )
    }
  }

  /** Waits until each Kustomization has applied the revision, or has failed to. */
  settle(namespace: string, revision: string): Promise<readonly KubeObject[]> {
    return this.waitForAll(namespace, item => hasAttempted(item, revision))
  }

  /** Requests a reconciliation, and waits for its end. */
  async reconcile(namespace: string, name: string): Promise<void> {
    const token = String(performance.now())
    await this.patch(kustomization(namespace, name), {
      metadata: { annotations: { 'reconcile.fluxcd.io/requestedAt': token } },
    })
    await this.waitForAll(
      namespace,
      ({ metadata, status }) => metadata.name !== name || at(status, 'lastHandledReconcileAt') === token,
    )
  }

  /** The controller's patches and deletions since the last call, including its dry runs. */
  readWrites(): readonly AuditEvent[] {
    const lines = readFileSync(join(this.folder, 'audit.log'), 'utf8')
      .split('\n')
      .slice(this.#auditedCount, -1)
    this.#auditedCount += lines.length
    return lines
      .map((line): AuditEvent => JSON.parse(line))
      .filter(({ userAgent, objectRef }) => /^kustomize-controller/.test(userAgent) && !objectRef.subresource)
  }
}

export function hasAttempted(item: KubeObject, revision: string): boolean {
  if (item.metadata.deletionTimestamp !== undefined) return false
  if (at(item, 'spec', 'suspend') === true) return true
  return (
    at(findCondition(item, 'Ready'), 'observedGeneration') === item.metadata.generation &&
    !['Progressing', 'DependencyNotReady'].includes(readyOf(item, 'reason')) &&
    // The controller checks the path before it records the attempt.
    (at(item, 'status', 'lastAttemptedRevision') === revision ||
      readyOf(item, 'message').includes('path not found'))
  )
}
