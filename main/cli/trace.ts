import { type Command, Option } from 'commander'
import {
  findResourceForObject,
  InvalidRequestError,
  type TraceBatch,
} from '#main/features/admission/index.ts'
import { isAppError, isCanceled } from '#shared/errors/index.ts'
import type { TraceQuery } from '#shared/ipc/index.ts'
import { omitUndefined, type ResourceInfo, textAt } from '#shared/kube/index.ts'
import { type CiFormat, ciFormats, formatReport, isCiFormat } from './ci/formats.ts'
import { locateDenial, toTraceReport } from './ci/traceResults.ts'
import { ExitError, UsageError } from './exit.ts'
import { addSourceCommand, appendValue, outputOption } from './flags.ts'
import {
  hasInput,
  type InputObject,
  type InputOptions,
  inputError,
  readInputObjects,
  withInputOptions,
} from './input.ts'
import { findKind, requireKind } from './kinds.ts'
import { defaultNamespace, getNamespaceMismatchError, namespaceOption } from './namespace.ts'
import { startProgress } from './progress.ts'
import { openCheckInput, withCheckedInput } from './repository/checkInput.ts'
import {
  addCoverage,
  adjustExitCode,
  coverageToJson,
  listGaps,
  type NotChecked,
  printCoverage,
} from './repository/coverage.ts'
import { describeMissingCrd, mayBeCustom, withoutExisting } from './repository/planInput.ts'
import { getDeployingUser, withUnknownValues } from './repository/traceInput.ts'
import { type OpenedSource, type SourceOptions, withSource } from './session.ts'
import { formatTrace, type TracedRequest, tracesToJson } from './traceOutput.ts'
import { buildTraceQuery, notServedError, type TraceQueryOptions, toUsageError } from './traceQuery.ts'

export interface TraceOptions extends SourceOptions, TraceQueryOptions, InputOptions {
  readonly old?: string
  readonly dryRun: 'server' | 'client' | 'none'
  readonly all: boolean
  readonly failOnPods: boolean
  readonly output: 'text' | 'json' | CiFormat
}

const exitCodes = { allowed: 0, denied: 1, unknown: 3, incomplete: 3 } as const

export function addTraceCommand(program: Command): void {
  withInputOptions(addSourceCommand(program, 'trace'))
    .description('show how admission handles a request, step by step')
    .addOption(
      new Option(
        '--operation <operation>',
        'operation to trace. update replaces the whole object (PUT). For patch or apply, use patch and provide the object as it would be after the change',
      )
        .choices(['create', 'update', 'patch', 'delete', 'connect'])
        .default('create'),
    )
    .option('--resource <kind>', 'resource type of the request, such as pods, deploy or deployments.apps')
    .option(
      '--old <file>',
      'file with the object as it was before the request (default: read from the cluster)',
    )
    .option('--subresource <name>', 'subresource, such as status, scale, eviction or exec', '')
    .option('--name <name>', 'object name, if the input has none', '')
    .addOption(namespaceOption())
    .option('--as <user>', 'user who makes the request (default: the current user)')
    .option('--as-group <group>', 'group of the --as user (repeatable)', appendValue, [])
    .addOption(
      new Option('--assume-webhooks <answer>', 'response to assume for webhooks')
        .choices(['allow', 'deny', 'unknown'])
        .default('unknown'),
    )
    .addOption(
      new Option('--dry-run [mode]', 'use "server" to also send a dry run and compare it with the prediction')
        .choices(['server', 'client', 'none'])
        .preset('server')
        .default('none'),
    )
    .option('--fail-on-pods', 'exit with code 1 if the Pods of a workload would be denied', false)
    .option('--all', 'also show steps that do not match', false)
    .addOption(outputOption('text', 'json', ...ciFormats))
    .action(trace)
}

/** Traces every input object, then throws ExitError with the exit code. @throws UsageError */
async function trace(options: TraceOptions): Promise<void> {
  if (options.asGroup.length > 0 && options.as === undefined) throw new UsageError('--as-group needs --as.')
  if (options.filename?.includes('-') && options.old === '-')
    throw new UsageError('Standard input can be read only once. Use either -f - or --old -.')
  if (!hasInput(options) && options.resource === undefined)
    throw new UsageError('Specify objects with -f or -k, or use --resource and --name.')
  const pending = hasInput(options) ? await openCheckInput(options, true) : undefined
  const oldJson = options.old === undefined ? undefined : await readOldObject(options.old)
  // Other operations need the existing object.
  const sourceOptions = /^create$/i.test(options.operation ?? 'create')
    ? withCheckedInput(options, true)
    : options
  const { results, coverage } = await withSource(sourceOptions, async source => {
    const input = await pending?.(source, options.namespace)
    const objects = input === undefined ? [null] : await withoutExisting(source, input.getObjects())
    if (options.old !== undefined && objects.length > 1)
      throw new UsageError('--old requires a single input object, but the input contains several.')
    const { traced, withoutCrd } = await traceObjects(source, objects, oldJson, options)
    const checkedCount = traced.filter(item => item.input?.unknown === undefined).length
    return {
      results: traced,
      coverage: input && {
        ...input.coverage,
        checkedCount,
        notChecked: [...input.coverage.notChecked, ...withoutCrd],
      },
    }
  })
  if (isCiFormat(options.output)) {
    const report = toTraceReport(
      results,
      results.map(({ input }) => input),
      options.failOnPods,
    )
    console.log(formatReport(addCoverage(report, coverage), options.output))
  } else if (options.output === 'json')
    console.log(
      JSON.stringify(
        { ...tracesToJson(results, listGaps(coverage).length > 0), ...coverageToJson(coverage) },
        null,
        2,
      ),
    )
  else console.log(results.map(result => formatTrace(result, options.all)).join('\n\n'))
  printCoverage(coverage)
  if (results.some(({ check }) => check?.reason === 'AlreadyExists'))
    console.error('note: To trace a change to an existing object, add --operation update.')
  const hasDeniedPods = results.some(({ trace }) => trace.pods?.verdict === 'denied')
  if (!options.failOnPods && options.output === 'text' && hasDeniedPods)
    console.error('note: Denied Pods do not affect the exit code unless you add --fail-on-pods.')
  const traces = results.flatMap(({ trace }) =>
    options.failOnPods && trace.pods ? [trace, trace.pods] : [trace],
  )
  throw new ExitError(adjustExitCode(getWorstExitCode(traces), coverage))
}

interface TracedInput extends TracedRequest {
  readonly input: InputObject | null
}

function traceObjects(
  source: OpenedSource,
  objects: readonly (InputObject | null)[],
  oldJson: string | undefined,
  options: TraceOptions,
): Promise<{ readonly traced: readonly TracedInput[]; readonly withoutCrd: readonly NotChecked[] }> {
  const { engine, api, signal } = source
  const traceAll = async (batch: TraceBatch): ReturnType<typeof traceObjects> => {
    const traced: TracedInput[] = []
    const withoutCrd: NotChecked[] = []
    const progress = startProgress('Tracing', objects.length)
    try {
      for (const input of objects) {
        const batchSource = { ...source, batch, isFirst: traced.length === 0 }
        const isOneOfMany = input !== null && (objects.length > 1 || input.deployer !== undefined)
        if (
          isOneOfMany &&
          resolveResource(batchSource, input, options) === null &&
          mayBeCustom(source, input.object)
        ) {
          withoutCrd.push(describeMissingCrd(input))
          continue
        }
        const result = await traceObject(batchSource, input, oldJson, options)
        // Makes the object visible to the traces of later input objects.
        if (result.trace.verdict !== 'denied' && result.trace.status === null) batch.commit()
        const position = input?.deployer && locateDenial(result.trace, input)
        progress.update(traced.push({ ...result, input, position }))
      }
    } finally {
      progress.end()
    }
    return { traced, withoutCrd }
  }
  if (objects.length > 1 && options.dryRun !== 'server') return engine.traces.runBatch(api, signal, traceAll)
  const batch = engine.traces.openBatch(api, { signal })
  return traceAll(batch).finally(() => batch.close())
}

async function readOldObject(path: string): Promise<string> {
  const [first, second] = await readInputObjects({ filename: [path] })
  if (second !== undefined) throw inputError(second, '--old must contain exactly one object.')
  return JSON.stringify(first?.object)
}

/** @throws UsageError if the object's namespace contradicts -n */
function resolveNamespace(source: OpenedSource, input: InputObject | null, namespaceFlag: string): string {
  if (input === null) return defaultNamespace(source, namespaceFlag)
  const declared = textAt(input.object, 'metadata', 'namespace')
  const mismatch = getNamespaceMismatchError(declared, namespaceFlag)
  if (mismatch !== undefined) throw inputError(input, mismatch, 'metadata.namespace')
  return declared || defaultNamespace(source, namespaceFlag)
}

interface BatchSource extends OpenedSource {
  readonly batch: TraceBatch
  readonly isFirst: boolean
}

async function traceObject(
  source: BatchSource,
  input: InputObject | null,
  oldJson: string | undefined,
  options: TraceOptions,
): Promise<TracedRequest> {
  const info = resolveResource(source, input, options)
  if (info === null) throw notServedError(input, options, source.entry.origin === 'snapshot')
  const namespace = info.namespaced ? resolveNamespace(source, input, options.namespace) : ''
  // A snapshot rarely has the built-in roles that authorize a ServiceAccount.
  const as = options.as ?? (input && source.entry.origin !== 'snapshot' ? getDeployingUser(input) : undefined)
  const query = buildTraceQuery(input, info, oldJson, { ...options, namespace, ...omitUndefined({ as }) })
  try {
    const { request, trace } = await source.batch.trace(query, input?.object)
    const prediction = { request, trace, check: null, predicted: trace.verdict }
    if (input?.unknown) return { ...prediction, trace: withUnknownValues(trace, input) }
    return options.dryRun === 'server' ? await withDryRun(source, query, prediction) : prediction
  } catch (error) {
    // Only invalid requests are usage errors. Other failures leave the verdict unknown.
    if (!isAppError(error) || isCanceled(error)) throw error
    const { kind, message } = error.body
    if (kind !== 'invalid' && kind !== 'gone') throw error
    throw error instanceof InvalidRequestError ? toUsageError(error, input) : new UsageError(message)
  }
}

/**
 * Verifies the prediction with a server dry run. Skips the dry run if the result depends on earlier input
 * objects, because those do not exist on the server.
 */
async function withDryRun(
  { engine, api, entry, signal, isFirst }: BatchSource,
  query: TraceQuery,
  prediction: TracedRequest,
): Promise<TracedRequest> {
  const { trace } = prediction
  if (!isFirst && entry.origin !== 'snapshot') {
    const standalone = api.find(query.resource) && (await engine.traces.trace(api, query, signal)).trace
    if (standalone?.verdict !== trace.verdict || standalone.status?.message !== trace.status?.message)
      return { ...prediction, isDryRunSkipped: true }
  }
  const check = await engine.traces.dryRun(api, query, signal)
  return { ...prediction, trace: check.trace, check }
}

/**
 * Returns null if no served resource matches the input object.
 * @throws UsageError if the --resource kind is not served
 * @throws AppError if discovery is incomplete
 */
function resolveResource(
  source: BatchSource,
  input: InputObject | null,
  options: TraceOptions,
): ResourceInfo | null {
  if (options.resource !== undefined) return requireKind(source, options.resource, findKind)
  const resources = [...source.api.discovery.get().resources, ...source.batch.resources]
  return input && findResourceForObject(resources, input.object, options.subresource)
}

function getWorstExitCode(traces: readonly { readonly verdict: keyof typeof exitCodes }[]): number {
  const codes = traces.map(({ verdict }) => exitCodes[verdict])
  if (codes.includes(exitCodes.denied)) return exitCodes.denied
  return codes.find(code => code !== exitCodes.allowed) ?? exitCodes.allowed
}
