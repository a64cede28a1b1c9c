import { access, constants, mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { LRUCache } from 'lru-cache'
import { saveFile } from '#main/platform/files/saveFile.ts'
import type { RegoProgram, RegoQuery, RegoResult } from '#shared/admission/engines/model.ts'
import { mapConcurrent } from '#shared/async/index.ts'
import { at, fieldsOf, listAt, stringsOf, textAt, tryParseJson } from '#shared/kube/index.ts'
import { findOpa, runOpa } from './program.ts'

export interface OpaOptions {
  /** The `opaPath` setting. Empty means that PATH is searched. */
  readonly configuredPath: () => string
  readonly env: Readonly<Record<string, string | undefined>>
  /** The timeout for each opa process. */
  readonly timeoutMs?: number
}

/** Built-ins that reach the network, files or the process. JSON schemas can refer to URLs and files. */
const disabledBuiltIns = /^(http\.|net\.lookup|opa\.runtime|json\.(match|verify)_schema)/
const maxBatchSize = 500
const maxParallel = 2
/** Limits the extra processes used to bisect a batch after a runtime error. */
const maxRetries = 24

interface Job {
  readonly executable: string
  readonly capabilities: string
  readonly signal: AbortSignal | undefined
  retriesLeft: number
}

type Batch = readonly RegoQuery[]

/** Extracts opa's JSON from stderr, where a version manager or the Go runtime may print other text. */
function extractJson(text: string): string {
  return text.slice(text.indexOf('{'), text.lastIndexOf('}') + 1)
}

/** Runs Rego queries in batches, with one process per template, and caches the results. */
export class Opa {
  readonly #options: OpaOptions
  readonly #cache = new LRUCache<string, RegoResult>({ max: 50_000, ttl: 300_000 })
  readonly #capabilities = new Map<string, string>()

  constructor(options: OpaOptions) {
    this.#options = options
  }

  /**
   * Returns the result of each query by key.
   * @throws the signal's reason if it aborts
   */
  async evaluate(
    queries: readonly RegoQuery[],
    signal?: AbortSignal,
  ): Promise<ReadonlyMap<string, RegoResult>> {
    const resultsByKey = new Map<string, RegoResult>()
    const pending = new Map<string, RegoQuery>()
    for (const query of queries) {
      const cached = this.#cache.get(query.key)
      if (cached === undefined) pending.set(query.key, query)
      else resultsByKey.set(query.key, cached)
    }
    if (pending.size === 0) return resultsByKey
    const setup = await this.#setUp(signal)
    const groups = [...Map.groupBy(pending.values(), ({ batchKey }) => batchKey).values()]
    await mapConcurrent(groups, maxParallel, async group => {
      let failure = 'type' in setup ? setup : null
      for (let start = 0; start < group.length; start += maxBatchSize) {
        const batch = group.slice(start, start + maxBatchSize)
        const results =
          failure !== null || 'type' in setup
            ? []
            : await this.#runBatch(batch, { ...setup, signal, retriesLeft: maxRetries })
        for (const [index, { key }] of batch.entries()) {
          const result = results[index] ?? failure ?? unexpectedOutput
          resultsByKey.set(key, result)
          if (result.type !== 'unavailable') this.#cache.set(key, result)
        }
        // If a whole batch failed, e.g. after a timeout, skip the template's remaining inputs.
        if (results.every(({ type }) => type === 'unavailable')) failure ??= results[0] ?? null
      }
    })
    return resultsByKey
  }

  /** Finds opa and loads its capabilities. On failure, returns an `unavailable` result. */
  async #setUp(
    signal: AbortSignal | undefined,
  ): Promise<Pick<Job, 'executable' | 'capabilities'> | RegoResult> {
    const configuredPath = this.#options.configuredPath()
    const { PATH, Path } = this.#options.env
    const executable = findOpa(configuredPath, PATH ?? Path ?? '')
    const toMissingResult = (reason: string): RegoResult => ({
      type: 'unavailable',
      reason,
      isOpaMissing: true,
    })
    if (executable === null)
      return toMissingResult(
        configuredPath === ''
          ? 'Rego needs opa, which is not on PATH.'
          : `Rego needs opa, and ${configuredPath} is not the absolute path of a program.`,
      )
    try {
      await access(tmpdir(), constants.W_OK)
    } catch {
      return unavailable(`Cannot run opa: the temporary folder ${tmpdir()} is missing or not writable.`)
    }
    let capabilities = this.#capabilities.get(executable)
    if (capabilities === undefined) {
      const result = await runOpa(executable, ['capabilities', '--current', '--v0-compatible'], {
        // Match the queries' directory, because version managers such as asdf choose the version by it.
        cwd: tmpdir(),
        env: this.#options.env,
        timeoutMs: 10_000,
        signal,
      })
      if (result.type === 'failed') return unavailable(result.reason)
      if (result.code !== 0) {
        const output = result.stderr.trim().replace(/\s+/g, ' ').slice(0, 300) || 'no output'
        return toMissingResult(
          `Rego needs opa 1.0 or later, and ${executable} exited with code ${result.code} (${output}).`,
        )
      }
      const allCapabilities = fieldsOf(tryParseJson(result.stdout))
      const builtins = listAt(allCapabilities, 'builtins').filter(
        builtin => !disabledBuiltIns.test(textAt(builtin, 'name')),
      )
      if (builtins.length === 0) return toMissingResult(`${executable} is not opa 1.0 or later.`)
      capabilities = JSON.stringify({ ...allCapabilities, builtins, allow_net: [] })
      this.#capabilities.set(executable, capabilities)
    }
    return { executable, capabilities }
  }

  async #runBatch(batch: Batch, job: Job): Promise<readonly RegoResult[]> {
    const [first] = batch
    if (first === undefined) return []
    const { rego, libs } = first.program
    const folder = await mkdtemp(join(tmpdir(), 'gatehouse-opa-'))
    try {
      const files = [rego, ...libs].map((text, index) => ({
        name: index === 0 ? 'template.rego' : `lib-${index - 1}.rego`,
        text,
      }))
      for (const { name, text } of [...files, { name: 'capabilities.json', text: job.capabilities }])
        await saveFile(join(folder, name), text, { skipsFlush: true })
      const fileNames = files.map(({ name }) => name)
      const args = buildArgs(first.program, fileNames)
      if (args === null)
        return batch.map(() => ({ type: 'error', message: 'The Rego has no valid package declaration.' }))
      return await this.#query(batch, args, folder, job)
    } finally {
      await rm(folder, { recursive: true, force: true })
    }
  }

  async #query(batch: Batch, args: readonly string[], cwd: string, job: Job): Promise<readonly RegoResult[]> {
    // Objects go through standard input, so Secrets never reach the disk.
    const input = `{"inventory":${batch[0]?.inventory},"cases":[${batch.map(query => query.input).join(',')}]}`
    const result = await runOpa(job.executable, args, {
      cwd,
      env: this.#options.env,
      input,
      timeoutMs: this.#options.timeoutMs ?? 10_000,
      signal: job.signal,
    })
    if (result.type === 'failed') return batch.map(() => unavailable(result.reason))
    const output = tryParseJson(result.stdout) ?? tryParseJson(extractJson(result.stderr))
    const values = listAt(listAt(listAt(output, 'result')[0], 'expressions')[0], 'value')
    if (values.length === batch.length)
      return values.map(value =>
        Array.isArray(value) && stringsOf(value).length === value.length
          ? { type: 'violations', messages: stringsOf(value) }
          : { type: 'error', message: 'A violation’s msg is not a string.' },
      )
    if (listAt(output, 'result').length > 0) return batch.map(() => noViolationRule)
    const [error] = listAt(output, 'errors')
    if (!textAt(error, 'code').startsWith('eval_') || batch.length === 1)
      return batch.map(() => toErrorResult(error))
    if (job.retriesLeft <= 0) return batch.map(() => unavailable('The template fails on too many objects.'))
    job.retriesLeft -= 2
    const middle = Math.ceil(batch.length / 2)
    return [
      ...(await this.#query(batch.slice(0, middle), args, cwd, job)),
      ...(await this.#query(batch.slice(middle), args, cwd, job)),
    ]
  }
}

const unavailable = (reason: string): RegoResult => ({ type: 'unavailable', reason })

const unexpectedOutput = unavailable('opa returned unexpected output.')

const noViolationRule = unavailable('Gatehouse found no violation rule in the template’s Rego.')

function buildArgs({ rego, version }: RegoProgram, files: readonly string[]): readonly string[] | null {
  const packageName = /^[ \t]*package[ \t]+([A-Za-z_][\w.]*)/m.exec(rego)?.[1]
  if (packageName === undefined) return null
  // Read `input.inventory` first, because `with input as` replaces `input`. If the package has no `violation`
  // rule, the query yields no result, rather than an empty list that would look like a pass.
  const queryBody = `all := data.${packageName}.violation with input as c with data.inventory as synced; found := [m | all[v]; m := v.msg]`
  return [
    ...['eval', '--format=json', '--stdin-input', '--capabilities=capabilities.json'],
    ...(version === 'v0' ? ['--v0-compatible'] : []),
    ...files.map(file => `--data=${file}`),
    `[found | synced := input.inventory; c := input.cases[_]; ${queryBody}]`,
  ]
}

function toErrorResult(error: unknown): RegoResult {
  const message = textAt(error, 'message')
  if (message === '') return unexpectedOutput
  // Gatekeeper may provide the function, as it does for http.send and external_data.
  const functionName = /^undefined function (\S+)/.exec(message)?.[1]
  if (functionName !== undefined)
    return unavailable(`The template calls ${functionName}, which Gatehouse does not provide.`)
  const file = textAt(error, 'location', 'file')
  if (file === '') return { type: 'error', message }
  return { type: 'error', message: `${file}:${at(error, 'location', 'row')}: ${message}` }
}
