import type { KubeObject } from '#shared/kube/index.ts'
import type { Cluster } from '../../cluster/harness/index.ts'
import { customResources, locateObject, toApiPath } from '../apiPath.ts'
import { readBaseState, readDocuments } from '../base.ts'
import { keepAlivePolicies, waitForAdmissionSync } from '../canary.ts'
import { type CaseRequest, withHook } from '../case.ts'
import type { Observed, ObservedCall } from '../expectation.ts'
import { fieldsOf } from '../json.ts'
import { inParallel, ObjectWriter, until } from '../objectWriter.ts'
import type { BaseState, RecordedRequest, Recording } from '../recording.ts'
import { send, statusOf } from '../send.ts'
import type { ApiServer } from '../server.ts'
import { type Cell, type CellRequest, generateCell } from './cell.ts'
import { customVersions, fuzzCrds } from './kinds.ts'

export interface FuzzOptions {
  /** The seed of the first cell (an isolated scenario with its own namespace). Later cells increment it. */
  readonly seed: number
  readonly cells: number
  readonly requestsPerCell: number
}

/**
 * Generates random cells, sends their dry-run requests, and records the API server's responses along with the
 * state needed to simulate them.
 */
export class Fuzzer {
  readonly #cluster: Cluster
  readonly #server: ApiServer
  readonly #writer: ObjectWriter
  readonly #base: BaseState
  /** The number of webhook calls already seen, by cell. */
  readonly #callCounts = new Map<string, number>()

  private constructor(cluster: Cluster, server: ApiServer, writer: ObjectWriter, base: BaseState) {
    this.#cluster = cluster
    this.#server = server
    this.#writer = writer
    this.#base = base
  }

  /** Prepares a fresh control plane. */
  static async create(cluster: Cluster, server: ApiServer): Promise<Fuzzer> {
    const writer = new ObjectWriter(server, await server.resources())
    for (const object of fuzzCrds) await writer.put(object)
    // The first policy with a paramKind makes the API server cache its discovery data for up to 30 seconds.
    await until(
      'discovery of custom kinds',
      () => server.resources(),
      served =>
        customResources(fuzzCrds).every(({ group, version, resource }) =>
          served.some(info => info.group === group && info.version === version && info.resource === resource),
        ),
    )
    for (const object of keepAlivePolicies()) await writer.put(object)
    await until(
      'the schemas of custom kinds',
      () => readDocuments(server, customVersions),
      documents => Object.keys(documents).length === customVersions.length,
    )
    const base = await readBaseState(server, Number(/^v1\.(\d+)/.exec(cluster.version)?.[1]))
    return new Fuzzer(cluster, server, writer, base)
  }

  async run({ seed, cells, requestsPerCell }: FuzzOptions): Promise<Recording> {
    const { url, caPem } = this.#cluster.webhook
    const endpoint = { url, caBundle: Buffer.from(caPem).toString('base64') }
    const generatedCells = Array.from({ length: cells }, (_, index) =>
      withHook(generateCell(seed + index, requestsPerCell), endpoint),
    )
    await inParallel(generatedCells, 6, async ({ objects }) => {
      for (const object of objects) await this.#writer.put(object)
    })
    const errors = await inParallel(generatedCells, 6, cell => this.#install(cell))
    for (const text of errors.flat()) console.log(text)
    await waitForAdmissionSync(this.#server, this.#writer, `fuzz-${seed}`)
    const requests = await inParallel(generatedCells, 6, cell => this.#runCell(cell))
    await inParallel(generatedCells, 6, async ({ policies }) => {
      for (const object of [...policies].reverse()) await this.#writer.remove(object)
    })
    return { base: this.#base, requests: requests.flat() }
  }

  /** Returns errors for rejected policies, which are then absent from the recording too. */
  async #install({ policies, seed, name, responses }: Cell): Promise<readonly string[]> {
    for (const [hook, response] of Object.entries(responses))
      await this.#cluster.webhook.setResponse(`/${name}/${hook}`, response)
    const errors: string[] = []
    for (const object of policies) {
      try {
        await this.#writer.put(object)
      } catch (error) {
        errors.push(`cell ${seed}: ${error instanceof Error ? error.message : String(error)}`)
      }
    }
    return errors
  }

  async #runCell(cell: Cell): Promise<readonly RecordedRequest[]> {
    const objects = await this.#readBack(cell)
    // Skip any webhook calls made before this point.
    this.#callCounts.set(cell.name, (await this.#getCalls(cell.name)).length)
    const recorded: RecordedRequest[] = []
    for (const request of cell.requests) {
      const stored = await this.#readStored(request)
      const at = Date.now()
      const observed = await this.#observe(request, cell)
      const id = `fuzz/${cell.name}/${request.id}`
      const caseRequest = { ...request, expect: { outcome: 'allowed' } } as CaseRequest
      recorded.push({
        id,
        request: caseRequest,
        stored,
        objects,
        documents: {},
        answers: cell.responses,
        seen: observed,
        at,
      })
    }
    return recorded
  }

  async #observe(request: CellRequest, { name, responses }: Cell): Promise<Observed> {
    const hasWebhooks = Object.keys(responses).length > 0
    const response = await send(this.#server, request)
    const { code, body, warnings } = response
    const audit = await this.#server.getAuditAnnotations(response)
    const allCalls = hasWebhooks ? await this.#getCalls(name) : []
    const calls = allCalls.slice(this.#callCounts.get(name) ?? 0)
    this.#callCounts.set(name, allCalls.length)
    return { ...statusOf(response), code, warnings, audit, object: code < 400 ? body : null, calls }
  }

  async #getCalls(cell: string): Promise<readonly ObservedCall[]> {
    const requests = await this.#server.webhookCalls(this.#cluster.webhook.url, `/${cell}/`)
    // Only the fuzzer sends dry runs, so this excludes concurrent controller requests.
    const dryRuns = requests.filter(({ review }) => review.request.dryRun === true)
    return dryRuns.map(({ path, review }) => ({
      hook: path.split('/').at(-1) ?? '',
      request: fieldsOf(review.request),
    }))
  }

  async #readStored(request: CellRequest): Promise<unknown> {
    if (request.operation === 'create') return null
    if (request.operation === 'deletecollection')
      return await this.#server.list(toApiPath({ ...request, name: '' }))
    return await this.#server.read(toApiPath(request))
  }

  async #readBack({ name, objects, policies }: Cell): Promise<readonly KubeObject[]> {
    const stored: KubeObject[] = []
    for (const object of [...objects, ...policies]) {
      const location = locateObject(object, this.#writer.resources)
      const storedObject = location === null ? null : await this.#server.read(toApiPath(location))
      if (storedObject !== null) stored.push(storedObject)
    }
    for (const resource of ['serviceaccounts', 'limitranges', 'resourcequotas'])
      stored.push(
        ...(await this.#server.list(toApiPath({ group: '', version: 'v1', resource, namespace: name }))),
      )
    return stored
  }
}
