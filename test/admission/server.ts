import { closeSync, fstatSync, openSync, readSync } from 'node:fs'
import { Agent, request } from 'node:https'
import { setTimeout as sleep } from 'node:timers/promises'
import { aggregatedAccept, readAggregated } from '#main/cluster/api/aggregated.ts'
import { markPreferred } from '#main/cluster/api/preferred.ts'
import type { KubeObject, ResourceInfo } from '#shared/kube/index.ts'
import type { Subject } from '#shared/rbac/request.ts'
import type { Cluster, WebhookRecord } from '../cluster/harness/index.ts'
import { fieldsOf, listOf, textOf } from './json.ts'

export interface ApiServerResponse {
  readonly code: number
  /** Parsed JSON, or else the raw text. */
  readonly body: unknown
  readonly warnings: readonly string[]
  /** The request's ID in the audit log. */
  readonly auditId: string
  /** The UIDs of the FlowSchema and the priority level that served the request. */
  readonly flowControlUids?: readonly string[]
}

export interface CallOptions {
  readonly body?: unknown
  /** The content type. Defaults to `application/json`. */
  readonly type?: string
  readonly query?: Readonly<Record<string, string>>
  readonly accept?: string
  /** Impersonates this user. */
  readonly as?: { readonly user: string; readonly groups?: readonly string[] }
}

/** The test cluster's static admin token. */
const adminToken = 'admin-token'

/** A minimal API client that bypasses Gatehouse's own client. */
export class ApiServer {
  readonly #cluster: Cluster
  readonly #agent: Agent
  readonly #audit: AuditTrail | null

  constructor(cluster: Cluster) {
    this.#cluster = cluster
    this.#agent = new Agent({ keepAlive: true, maxSockets: 8, ca: cluster.caPem })
    this.#audit = cluster.auditLog === undefined ? null : new AuditTrail(cluster.auditLog)
  }

  call(method: string, path: string, options: CallOptions = {}): Promise<ApiServerResponse> {
    const { body, type = 'application/json', query = {}, accept = 'application/json', as } = options
    const search = new URLSearchParams(query).toString()
    const headers: Record<string, string | string[]> = { authorization: `Bearer ${adminToken}`, accept }
    if (body !== undefined) headers['content-type'] = type
    if (as !== undefined) headers['impersonate-user'] = as.user
    if (as?.groups !== undefined) headers['impersonate-group'] = [...as.groups]
    const url = `${this.#cluster.server}${path}${search === '' ? '' : `?${search}`}`
    return this.#request(method, url, headers, body)
  }

  #request(
    method: string,
    url: string,
    headers: Readonly<Record<string, string | string[]>>,
    body?: unknown,
  ): Promise<ApiServerResponse> {
    return new Promise((resolve, reject) => {
      const outgoing = request(url, { method, headers, agent: this.#agent }, response => {
        const chunks: Buffer[] = []
        response.on('data', (chunk: Buffer) => chunks.push(chunk))
        response.once('error', reject).once('end', () =>
          resolve({
            code: response.statusCode ?? 0,
            body: parseBody(Buffer.concat(chunks).toString('utf8')),
            warnings: parseWarnings(response.rawHeaders),
            auditId: textOf(response.headers['audit-id']),
            flowControlUids: ['flowschema', 'prioritylevel'].map(name =>
              textOf(response.headers[`x-kubernetes-pf-${name}-uid`]),
            ),
          }),
        )
      })
      outgoing.once('error', reject).end(body === undefined ? undefined : JSON.stringify(body))
    })
  }

  /** Returns the requests that the webhook server received under `path`, oldest first. */
  async webhookCalls(url: string, path: string): Promise<readonly WebhookRecord[]> {
    const { body } = await this.#request('GET', `${url}/_requests?path=${encodeURIComponent(path)}`, {})
    return listOf(body) as readonly WebhookRecord[]
  }

  /** Returns null unless the response is 200. */
  async read(path: string): Promise<KubeObject | null> {
    const { code, body } = await this.call('GET', path)
    return code === 200 ? (body as KubeObject) : null
  }

  /** Lists objects, filling in the `apiVersion` and `kind` that list items omit. */
  async list(path: string): Promise<readonly KubeObject[]> {
    const { code, body } = await this.call('GET', path)
    if (code !== 200) return []
    const { apiVersion, kind, items } = fieldsOf(body)
    return listOf(items).map(
      item => ({ apiVersion, kind: textOf(kind).replace(/List$/, ''), ...fieldsOf(item) }) as KubeObject,
    )
  }

  async resources(): Promise<readonly ResourceInfo[]> {
    const documents = await Promise.all(
      ['/api', '/apis'].map(path => this.call('GET', path, { accept: aggregatedAccept })),
    )
    return markPreferred(documents.flatMap(({ body }) => readAggregated(body).resources))
  }

  async whoAmI(): Promise<Subject> {
    const review = { apiVersion: 'authentication.k8s.io/v1', kind: 'SelfSubjectReview' }
    const { body } = await this.call('POST', '/apis/authentication.k8s.io/v1/selfsubjectreviews', {
      body: review,
    })
    const { username, uid, groups } = fieldsOf(fieldsOf(fieldsOf(body).status).userInfo)
    return {
      username: textOf(username),
      groups: listOf(groups).map(textOf),
      ...(textOf(uid) === '' ? {} : { uid: textOf(uid) }),
    }
  }

  /** Waits for the request's audit event and returns its annotations. */
  async getAuditAnnotations({ auditId }: ApiServerResponse): Promise<Readonly<Record<string, string>>> {
    for (let attempts = 20; this.#audit !== null && attempts > 0; attempts--) {
      const annotations = this.#audit.annotations(auditId)
      if (annotations !== undefined) return annotations
      await sleep(25)
    }
    return {}
  }

  close(): void {
    this.#agent.destroy()
  }
}

function parseBody(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return text
  }
}

/** Parses RFC 7234 `Warning` headers. */
function parseWarnings(headers: readonly string[]): readonly string[] {
  return headers.flatMap((name, index) => {
    if (index % 2 === 1 || name.toLowerCase() !== 'warning') return []
    const quoted = /^\d{3} \S+ "((?:[^"\\]|\\.)*)"/.exec(headers[index + 1] ?? '')?.[1]
    return quoted === undefined
      ? []
      : [Buffer.from(quoted.replaceAll(/\\(.)/g, '$1'), 'latin1').toString('utf8')]
  })
}

/** Incrementally reads a growing audit log. */
class AuditTrail {
  readonly #file: string
  readonly #annotations = new Map<string, Readonly<Record<string, string>>>()
  #offset = 0

  constructor(file: string) {
    this.#file = file
  }

  annotations(auditId: string): Readonly<Record<string, string>> | undefined {
    if (!this.#annotations.has(auditId)) this.#readNewEvents()
    return this.#annotations.get(auditId)
  }

  #readNewEvents(): void {
    const file = openSync(this.#file, 'r')
    const buffer = Buffer.alloc(Math.max(0, fstatSync(file).size - this.#offset))
    const bytesRead = readSync(file, buffer, 0, buffer.length, this.#offset)
    closeSync(file)
    const end = buffer.subarray(0, bytesRead).lastIndexOf('\n') + 1
    for (const line of buffer.subarray(0, end).toString('utf8').split('\n')) {
      if (line === '') continue
      const { auditID, stage, annotations } = fieldsOf(JSON.parse(line))
      if (stage === 'ResponseComplete')
        this.#annotations.set(textOf(auditID), fieldsOf(annotations) as Readonly<Record<string, string>>)
    }
    this.#offset += end
  }
}
