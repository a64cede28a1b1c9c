import { createBirpc } from 'birpc'
import type { CelEditorContext } from '#renderer/components/cel/targets.ts'
import type { SchemaSet } from '#shared/diff/index.ts'
import { schemaKey } from './schemaKey.ts'
import type { ValidationMode, ValidationResult } from './validation.ts'
import type { ValidatorApi } from './validation.worker.ts'

export type SchemaLoader = (apiVersion: string, kind: string) => Promise<SchemaSet | null>

/** Validates the latest text in a worker, one run at a time, and loads the schemas of its kinds. */
export class ManifestValidator {
  readonly #worker = new Worker(new URL('./validation.worker.ts', import.meta.url), { type: 'module' })
  readonly #rpc = createBirpc<ValidatorApi>(
    {},
    {
      post: data => this.#worker.postMessage(data),
      on: listener => this.#worker.addEventListener('message', ({ data }) => listener(data)),
      timeout: -1,
    },
  )
  readonly #schemas = new Map<string, SchemaSet | null>()
  readonly #loadSchema: SchemaLoader
  readonly #onResult: (result: ValidationResult) => void
  #isBusy = false
  #pendingText: string | null = null
  #latestText = ''
  #isClosed = false
  #mode: ValidationMode = 'full'

  /** @param onResult Receives the result for the latest text. */
  constructor(loadSchema: SchemaLoader, onResult: (result: ValidationResult) => void) {
    this.#loadSchema = loadSchema
    this.#onResult = onResult
  }

  /** Returns a cached schema. On a cache miss, starts loading it and returns null. */
  readonly getSchema = (apiVersion: string, kind: string): SchemaSet | null => {
    if (apiVersion === '' || kind === '') return null
    const schema = this.#schemas.get(schemaKey(apiVersion, kind))
    if (schema === undefined) void this.#fetchSchema(apiVersion, kind)
    return schema ?? null
  }

  validate(text: string): void {
    this.#latestText = text
    if (this.#isBusy) this.#pendingText = text
    else void this.#runValidation(text)
  }

  setValidationMode(mode: ValidationMode): void {
    this.#mode = mode
    this.validate(this.#latestText)
  }

  setCelContext(celContext: CelEditorContext | null): void {
    void this.#rpc.setCel(celContext)
    this.validate(this.#latestText)
  }

  close(): void {
    this.#isClosed = true
    this.#worker.terminate()
  }

  async #runValidation(text: string): Promise<void> {
    this.#isBusy = true
    this.#pendingText = null
    const result = await this.#rpc.validate(text, this.#mode).finally(() => {
      this.#isBusy = false
    })
    if (this.#pendingText !== null) void this.#runValidation(this.#pendingText)
    else this.#onResult(result)
    for (const { apiVersion, kind } of result.kinds) this.getSchema(apiVersion, kind)
  }

  async #fetchSchema(apiVersion: string, kind: string): Promise<void> {
    const key = schemaKey(apiVersion, kind)
    this.#schemas.set(key, null)
    // Without a schema, validation is limited and the dry run reports the remaining errors.
    const schema = await this.#loadSchema(apiVersion, kind).catch(() => null)
    if (this.#isClosed) return
    this.#schemas.set(key, schema)
    void this.#rpc.setSchema(key, schema)
    this.validate(this.#latestText)
  }
}
