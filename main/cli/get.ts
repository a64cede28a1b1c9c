import { type Command, Option } from 'commander'
import type { Engine } from '#main/engine/engine.ts'
import { mapConcurrent } from '#shared/async/index.ts'
import { AppError, isAppError } from '#shared/errors/index.ts'
import { JsonPathError } from '#shared/printing/jsonPath.ts'
import { createExitSignal, ExitError, UsageError } from './exit.ts'
import { appendCommaSeparated, appendValue, contextsOption } from './flags.ts'
import { findKinds } from './kinds.ts'
import { keepYoungGenerationSmall } from './memory.ts'
import { getResponseFormat, outputFormats, parseOutput, parsePath } from './output.ts'
import { chooseContexts } from './ready.ts'
import { RowPrinter } from './rowPrinter.ts'
import { readRows, sortRows } from './rows.ts'
import { type OpenedSource, openSource, withEngine } from './session.ts'
import {
  expandTargets,
  type GetOptions,
  type GetTarget,
  parseSelections,
  type ResourceSelection,
} from './target.ts'
import { printError } from './terminal.ts'
import { watchRows } from './watch.ts'

const maxParallelReads = 8

export function addGetCommand(program: Command): void {
  program
    .command('get')
    .description('list or show resources')
    .argument(
      '<kind>',
      'resource type (pods, deploy.apps), several types (po,svc), category (all), or TYPE/NAME',
    )
    .argument('[name...]', 'object names, or more TYPE/NAME arguments')
    .option('-n, --namespace <namespace>', 'namespaces (comma-separated or repeated)', appendCommaSeparated)
    .option('-A, --all-namespaces', 'list across all namespaces')
    .addOption(contextsOption())
    .option('--snapshot <path>', 'read a snapshot instead of a cluster (repeatable)', appendValue)
    .option('-l, --selector <selector>', 'label selector')
    .option('--field-selector <selector>', 'field selector')
    .addOption(
      new Option('-o, --output <format>', outputFormats)
        .argParser(parseOutput)
        .default({ format: 'table' }, 'table'),
    )
    .option('--no-headers', 'omit the header row')
    .option('--show-labels', 'add a column with all labels')
    .option('-L, --label-columns <labels>', 'add a column for each of these labels', appendCommaSeparated)
    .option('--show-kind', 'prefix names with the resource type')
    .option('--show-managed-fields', 'keep managedFields in JSON and YAML')
    .option('--sort-by <jsonpath>', 'sort by a field, such as .metadata.name', parsePath)
    .option('--ignore-not-found', 'exit with code 0 when a named object does not exist')
    .option('-w, --watch', 'list the objects, then watch for changes')
    .option('--watch-only', 'watch for changes without listing the objects first')
    .action((kind: string, names: readonly string[], options: GetOptions) =>
      get(parseSelections([kind, ...names]), options),
    )
}

async function get(selections: readonly ResourceSelection[], options: GetOptions): Promise<void> {
  validate(selections, options)
  const signal = createExitSignal()
  try {
    await withEngine(options, signal, engine => run(engine, selections, options, signal))
  } catch (error) {
    if (!(error instanceof JsonPathError)) throw error
    throw new AppError({ kind: 'invalid', message: `Cannot evaluate the JSONPath: ${error.message}.` })
  }
}

function validate(selections: readonly ResourceSelection[], options: GetOptions): void {
  if (options.snapshot && options.context) throw new UsageError('--snapshot cannot be used with --context.')
  if (options.showLabels && !isTableOutput(options))
    throw new UsageError(`--show-labels cannot be used with -o ${options.output.format}.`)
  if (selections.some(({ names }) => names.length > 0) && (options.selector || options.fieldSelector))
    throw new UsageError('Specify either names or a selector, not both.')
}

async function run(
  engine: Engine,
  selections: readonly ResourceSelection[],
  options: GetOptions,
  signal: AbortSignal,
): Promise<void> {
  const { context: contexts = [], snapshot = [], cluster, root } = options
  // Reject an unknown context before connecting to any of them.
  if (contexts.length > 0) chooseContexts(engine.kubeconfig.list.get(), contexts)
  const contextOptions = contexts.length === 0 ? [{}] : contexts.map(name => ({ context: name }))
  const sources = await Promise.all(
    contextOptions.map(option => openSource(engine, { snapshot, cluster, root, ...option }, signal)),
  )
  if (options.impersonate && sources.some(({ entry }) => entry.origin !== 'kubeconfig'))
    throw new UsageError('Impersonation requires a kubeconfig context.')
  const targets = sources.flatMap(source =>
    selections.flatMap(selection => resolveTargets(source, selection, options)),
  )
  if (options.watch || options.watchOnly) await watchRows(engine.watches, targets, options, signal)
  else await printOnce(targets, options, signal)
}

function resolveTargets(
  { entry, api }: OpenedSource,
  { type, names }: ResourceSelection,
  options: GetOptions,
): readonly GetTarget[] {
  const { allNamespaces, selector: labelSelector = '', fieldSelector = '' } = options
  const namespaces = options.namespace?.length
    ? [...new Set(options.namespace)]
    : [entry.namespace || 'default']
  const scope = { namespaces, allNamespaces, names, labelSelector, fieldSelector }
  const resources = findKinds(api, type, entry.origin === 'snapshot')
  return resources.flatMap(resource => expandTargets({ ...scope, entry, api, resource }, 'get'))
}

/** Like kubectl, prints the results first and the errors last. */
async function printOnce(
  targets: readonly GetTarget[],
  options: GetOptions,
  signal: AbortSignal,
): Promise<void> {
  if (getResponseFormat(options.output) === 'table') keepYoungGenerationSmall()
  const snapshotError = targets[0]?.api.session.state.get().snapshotError
  const results = await mapConcurrent(targets, maxParallelReads, target =>
    readRows(target, options, signal).catch((error: unknown) => {
      if (!isAppError(error) || signal.aborted) throw error
      return (options.ignoreNotFound || snapshotError) && error.body.status === 404 ? [] : error
    }),
  )
  const errors = results.filter(isAppError)
  const rows = results.flatMap(result => (isAppError(result) ? [] : result))
  const isSingle = targets.length === 1 && targets[0]?.name !== undefined
  if (rows.length > 0 || (errors.length === 0 && !options.ignoreNotFound && !snapshotError)) {
    process.stdout.write(new RowPrinter(targets, options).format(sortRows(rows, options.sortBy), !isSingle))
    if (rows.length === 0 && isTableOutput(options)) console.error(emptyMessage(targets))
  }
  for (const { body } of errors) printError(body.message, body.causes)
  if (errors.length > 0) throw new ExitError(1)
  if (snapshotError && (rows.length < targets.length || targets.some(({ name }) => name === undefined))) {
    console.error(`incomplete: ${snapshotError.message}`)
    throw new ExitError(3)
  }
}

function isTableOutput({ output }: GetOptions): boolean {
  return output.format === 'table' || output.format === 'wide'
}

function emptyMessage(targets: readonly GetTarget[]): string {
  const [namespace, ...others] = new Set(targets.map(target => target.namespace))
  return namespace && others.length === 0
    ? `No resources found in ${namespace} namespace.`
    : 'No resources found.'
}
