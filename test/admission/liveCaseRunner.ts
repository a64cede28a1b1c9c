import { setTimeout as sleep } from 'node:timers/promises'
import type { KubeObject } from '#shared/kube/index.ts'
import type { Cluster } from '../cluster/harness/index.ts'
import { locateObject, toApiPath } from './apiPath.ts'
import { readDocuments } from './base.ts'
import { keepAlivePolicies, waitForAdmissionSync } from './canary.ts'
import { type AdmissionCase, type CaseRequest, type Variant, withHook } from './case.ts'
import { findDifferences, type Observed, type ObservedCall } from './expectation.ts'
import { fieldsOf } from './json.ts'
import { inParallel, type ObjectWriter, until } from './objectWriter.ts'
import type { RecordedRequest } from './recording.ts'
import { send, statusOf } from './send.ts'
import type { ApiServer, ApiServerResponse } from './server.ts'

const retryDelayMs = 300
const policyReloadMs = 1200
/** The default number of attempts for a request that depends on freshly written objects. */
const triesAfterChange = 10

/** Runs all case variants concurrently against one real control plane. */
export class LiveCaseRunner {
  readonly #cluster: Cluster
  readonly #server: ApiServer
  readonly #writer: ObjectWriter

  constructor(cluster: Cluster, server: ApiServer, writer: ObjectWriter) {
    this.#cluster = cluster
    this.#server = server
    this.#writer = writer
  }

  async run(cases: readonly AdmissionCase[]): Promise<readonly RecordedRequest[]> {
    const { url, caPem } = this.#cluster.webhook
    const endpoint = { url, caBundle: Buffer.from(caPem).toString('base64') }
    const variants = cases.flatMap(({ id, variants }) =>
      variants.map(variant => ({ caseId: id, variant: withHook(variant, endpoint) })),
    )
    for (const policy of keepAlivePolicies()) await this.#writer.put(policy)
    await this.#setUp(variants.map(({ variant }) => variant))
    const recorded = await inParallel(variants, 6, ({ caseId, variant }) => this.#runVariant(caseId, variant))
    return recorded.flat()
  }

  /** Writes policies and webhooks last, after the objects they might affect. */
  async #setUp(variants: readonly Variant[]): Promise<void> {
    await inParallel(variants, 8, async ({ id, setup, webhookAnswers = {}, wait = [] }) => {
      for (const [hook, response] of Object.entries(webhookAnswers))
        await this.#cluster.webhook.setResponse(`/${id}/${hook}`, response)
      for (const object of setup) if (!isPolicy(object)) await this.#writer.put(object)
      for (const { path, code } of wait)
        await until(
          path,
          () => this.#server.call('GET', path),
          response => response.code === code,
        )
    })
    await inParallel(variants, 8, async ({ setup }) => {
      for (const object of setup) if (isPolicy(object)) await this.#writer.put(object)
    })
    await waitForAdmissionSync(this.#server, this.#writer, 'cases')
  }

  async #runVariant(caseId: string, variant: Variant): Promise<readonly RecordedRequest[]> {
    const recorded: RecordedRequest[] = []
    let writtenObjects = variant.setup
    let state = await this.#readBack(writtenObjects)
    for (const request of variant.requests) {
      if (request.before !== undefined) {
        for (const object of request.before) await this.#writer.put(object)
        writtenObjects = [...writtenObjects, ...request.before]
        state = await this.#readBack(writtenObjects)
      }
      const stored = await this.#readStored(request)
      const at = Date.now()
      const observed = await this.#observe(variant, request)
      const id = `${caseId}/${variant.id}/${request.id}`
      recorded.push({
        id,
        request,
        stored,
        seen: observed,
        at,
        answers: variant.webhookAnswers ?? {},
        ...state,
      })
    }
    return recorded
  }

  /** Reads the target object before the request, or the whole list for deletecollection. */
  async #readStored(request: CaseRequest): Promise<unknown> {
    if (request.operation === 'create' || request.operation === 'connect') return null
    if (request.operation === 'deletecollection')
      return await this.#server.list(toApiPath({ ...request, name: '' }))
    const { subresource, ...parent } = request
    return (await this.#server.read(toApiPath(request))) ?? (await this.#server.read(toApiPath(parent)))
  }

  async #observe(variant: Variant, request: CaseRequest): Promise<Observed> {
    const tries = request.tries ?? (request.before === undefined ? 1 : triesAfterChange)
    for (let remaining = tries; ; remaining--) {
      if (request.recompute !== undefined) await this.#touchPolicies(variant)
      const observed = await this.#sendOnce(variant, request)
      if (remaining === 1 || findDifferences(request.expect, observed).length === 0) return observed
      await sleep(retryDelayMs)
    }
  }

  async #sendOnce({ id }: Variant, request: CaseRequest): Promise<Observed> {
    const { webhook } = this.#cluster
    const shouldRecordCalls = request.expect.calls !== undefined
    const previousCallCount = shouldRecordCalls ? (await webhook.requests(`/${id}/`)).length : 0
    const response = await send(this.#server, request).catch(toDroppedResponse)
    const calls = shouldRecordCalls ? (await webhook.requests(`/${id}/`)).slice(previousCallCount) : []
    return {
      ...statusOf(response),
      code: response.code,
      warnings: response.warnings,
      audit: await this.#server.getAuditAnnotations(response),
      object: response.code < 400 ? response.body : null,
      calls: calls.map(
        ({ path, review }): ObservedCall => ({
          hook: path.split('/').at(-1) ?? '',
          request: fieldsOf(review.request),
        }),
      ),
    }
  }

  async #touchPolicies({ setup }: Variant): Promise<void> {
    for (const policy of setup.filter(({ kind }) => kind === 'MutatingAdmissionPolicy')) {
      const path = toApiPath(
        locateObject(policy, this.#writer.resources) ?? { group: '', version: '', resource: '' },
      )
      const body = { metadata: { annotations: { touched: String(Date.now()) } } }
      await this.#server.call('PATCH', path, { body, type: 'application/merge-patch+json' })
    }
    await sleep(policyReloadMs)
  }

  /** Reads back the stored objects, their namespaces' accounts, limits and quotas, and CRD schemas. */
  async #readBack(
    writtenObjects: readonly KubeObject[],
  ): Promise<Pick<RecordedRequest, 'objects' | 'documents'>> {
    const paths = new Set<string>()
    for (const object of writtenObjects) {
      const location = locateObject(object, this.#writer.resources)
      if (location !== null) paths.add(toApiPath(location))
    }
    const namespaces = writtenObjects.filter(({ kind }) => kind === 'Namespace')
    const listPaths = namespaces.flatMap(({ metadata: { name: namespace } }) =>
      ['serviceaccounts', 'limitranges', 'resourcequotas'].map(resource =>
        toApiPath({ group: '', version: 'v1', resource, namespace }),
      ),
    )
    const objects: KubeObject[] = []
    for (const path of paths)
      objects.push(...[await this.#server.read(path)].filter(object => object !== null))
    for (const path of listPaths) objects.push(...(await this.#server.list(path)))
    const crdVersions = writtenObjects.flatMap(({ kind, spec }) =>
      kind === 'CustomResourceDefinition' ? getServedVersions(spec) : [],
    )
    return { objects, documents: await this.#waitForDocuments([...new Set(crdVersions)]) }
  }

  /** A CRD's schema is published shortly after the CRD is served. */
  async #waitForDocuments(versions: readonly string[]): Promise<Readonly<Record<string, unknown>>> {
    if (versions.length === 0) return {}
    for (let remaining = 20; ; remaining--) {
      const documents = await readDocuments(this.#server, versions)
      if (remaining === 0 || Object.keys(documents).length === versions.length) return documents
      await sleep(retryDelayMs)
    }
  }
}

/** An API server panic closes the connection; report it as code 0. */
function toDroppedResponse(error: unknown): ApiServerResponse {
  if (error instanceof Error && 'code' in error && error.code === 'ECONNRESET')
    return { code: 0, body: '', warnings: [], auditId: '' }
  throw error
}

function isPolicy({ apiVersion }: KubeObject): boolean {
  return apiVersion.startsWith('admissionregistration.k8s.io/')
}

function getServedVersions(spec: unknown): readonly string[] {
  const { group, versions } = spec as {
    readonly group: string
    readonly versions: readonly { readonly name: string; readonly served: boolean }[]
  }
  return versions.filter(({ served }) => served).map(({ name }) => `${group}/${name}`)
}
