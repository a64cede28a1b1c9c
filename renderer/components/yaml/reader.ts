import { createBirpc } from 'birpc'
import type { CelSetup } from '#renderer/components/cel/targets.ts'
import type { SchemaSet } from '#shared/diff/index.ts'
import type { Reading, TextForm } from './reading.ts'
import type { ReaderApi } from './reading.worker.ts'
import { schemaKey } from './schemaKey.ts'

export type SchemaOf = (apiVersion: string, kind: string) => Promise<SchemaSet | null>

/**
 * Validates text in a worker, one run at a time, always using the latest text. Loads the schemas of the kinds
 * that it finds.
 */
export class ManifestReader {
  readonly #thread = new Worker(new URL('./reading.worker.ts', import.meta.url), { type: 'module' })
  readonly #rpc = createBirpc<ReaderApi>(
    {},
    {
      post: data => this.#thread.postMessage(data),
      on: listener => this.#thread.addEventListener('message', ({ data }) => listener(data)),
      timeout: -1,
    },
  )
  readonly #schemas = new Map<string, SchemaSet | null>()
  readonly #schemaOf: SchemaOf
  readonly #told: (reading: Reading, number: number) => void
  #number = 0
  #isBusy = false
  #waiting: string | null = null
  #latest = ''
  #isClosed = false
  #form: TextForm = 'whole'

  /** @param onResult Receives the result for the latest text, and the version that `validate` returned. */
  constructor(schemaOf: SchemaOf, told: (reading: Reading, number: number) => void) {
    this.#schemaOf = schemaOf
    this.#told = told
  }

  /** Returns a cached schema. On a cache miss, starts loading it and returns null. */
  readonly known = (apiVersion: string, kind: string): SchemaSet | null => {
    if (apiVersion === '' || kind === '') return null
    const schema = this.#schemas.get(schemaKey(apiVersion, kind))
    if (schema === undefined) void this.#ask(apiVersion, kind)
    return schema ?? null
  }

  read(text: string): number {
    this.#latest = text
    this.#number += 1
    if (this.#isBusy) this.#waiting = text
    else void this.#send(text)
    return this.#number
  }

  setForm(form: TextForm): number {
    this.#form = form
    return this.read(this.#latest)
  }

  setCel(setup: CelSetup | null): number {
    void this.#rpc.setCel(setup)
    return this.read(this.#latest)
  }

  close(): void {
    this.#isClosed = true
    this.#thread.terminate()
  }

  async #send(text: string): Promise<void> {
    const number = this.#number
    this.#isBusy = true
    this.#waiting = null
    const reading = await this.#rpc.read(text, this.#form).finally(() => {
      this.#isBusy = false
    })
    if (this.#waiting !== null) void this.#send(this.#waiting)
    else this.#told(reading, number)
    for (const { apiVersion, kind } of reading.kinds) this.known(apiVersion, kind)
  }

  async #ask(apiVersion: string, kind: string): Promise<void> {
    const key = schemaKey(apiVersion, kind)
    this.#schemas.set(key, null)
    // Without a schema, validation is limited and the dry run reports the remaining errors.
    const schema = await this.#schemaOf(apiVersion, kind).catch(() => null)
    if (this.#isClosed) return
    this.#schemas.set(key, schema)
    void this.#rpc.setSchema(key, schema)
    this.read(this.#latest)
  }
}
