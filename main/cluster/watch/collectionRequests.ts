import type { ApiClient } from '#main/cluster/api/index.ts'
import { type AppErrorBody, ignoreErrors } from '#shared/errors/index.ts'
import type { WatchOutcome } from './decisions.ts'
import { Decoder } from './decode.ts'
import { describeTarget, getRequest, getSelectedName, type RequestOptions } from './target.ts'
import type { ReceivedItem, RequestFormat, WatchTarget } from './types.ts'

const openingBrace = 0x7b

/** The request options, decoders and error context of one collection, according to current discovery. */
export class CollectionRequests {
  readonly target: WatchTarget
  readonly #api: ApiClient
  readonly #format: RequestFormat

  constructor(api: ApiClient, target: WatchTarget, format: RequestFormat) {
    this.target = target
    this.#api = api
    this.#format = format
  }

  get isTable(): boolean {
    return this.#format.format === 'table'
  }

  /** The name of the only object, if a get can replace the list. Otherwise null. */
  get objectName(): string | null {
    const info = this.#api.find(this.target.resource)
    return info?.verbs.includes('get') && !this.isTable ? getSelectedName(this.target, info.namespaced) : null
  }

  /** Reads that object as a list of one object or none. Null if the response is not an object. @throws AppError */
  async getObject(signal: AbortSignal): Promise<readonly ReceivedItem[] | null> {
    const request = getRequest(this.options(signal), this.objectName ?? '')
    const response = await this.#api.session.request(request).catch(ignoreErrors('gone'))
    if (response === null) return []
    const decoder = this.createDecoder()
    const page = decoder.decodePage({ items: [decoder.parseJson(await response.text())] })
    return page?.unnamedCount === 0 ? page.items : null
  }

  get description(): string {
    return describeTarget(this.target, this.#isNamespaced)
  }

  options(signal: AbortSignal): RequestOptions {
    const { format, needsRowObjects } = this.#format
    const hasRowObjects = needsRowObjects?.(this.target.resource) === true
    return { target: this.target, format, hasRowObjects, isNamespaced: this.#isNamespaced, signal }
  }

  createDecoder(): Decoder {
    const { resource, namespace } = this.target
    return new Decoder(this.#format.format, this.target, this.#api.find(resource)?.kind ?? '', {
      ...(this.#format.needsRowObjects?.(resource) ? { keepRowObjects: true } : this.#format),
      // Across namespaces, a name alone does not identify an object.
      allowBareRows: namespace !== '' || !this.#isNamespaced,
    })
  }

  malformed(reason: string): WatchOutcome {
    const message = `Invalid response from the API server (${reason}). Reloading the list.`
    return { type: 'malformed', error: this.withContext({ kind: 'serverFault', message }) }
  }

  /**
   * @param rest the bytes after the last newline
   * @param version empty while there is no complete list
   */
  getEndOutcome(rest: Uint8Array, version: string): WatchOutcome {
    if (rest.length === 0) return { type: version === '' ? 'incompleteStream' : 'ended' }
    if (rest[0] !== openingBrace) return this.malformed('invalid JSON at the end of the stream')
    const message = 'The connection was lost in the middle of a watch event.'
    return { type: 'disconnected', error: this.withContext({ kind: 'unreachable', message }) }
  }

  withContext(error: AppErrorBody): AppErrorBody {
    return { context: this.#api.context, resource: `watch ${this.description}`, ...error }
  }

  get #isNamespaced(): boolean {
    return this.#api.find(this.target.resource)?.namespaced ?? true
  }
}
