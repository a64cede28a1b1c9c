import type { Command } from 'commander'
import type { Engine } from '#main/engine/engine.ts'
import { parseQuery } from '#main/features/search/index.ts'
import { isAppError } from '#shared/errors/index.ts'
import type { SearchResults } from '#shared/ipc/index.ts'
import { apiVersionOf, type ContextId, dnsLabelErrors } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { alignColumns } from './columns.ts'
import { createExitSignal, ExitError, UsageError } from './exit.ts'
import {
  appendCommaSeparated,
  appendValue,
  contextsOption,
  type GlobalOptions,
  outputOption,
} from './flags.ts'
import { chooseContexts } from './ready.ts'
import { openSource, withEngine } from './session.ts'
import type { GetOptions } from './target.ts'
import { oneLine } from './terminal.ts'

interface SearchOptions
  extends GlobalOptions,
    Pick<GetOptions, 'namespace' | 'allNamespaces' | 'context' | 'snapshot'> {
  readonly output: 'text' | 'json'
}

export function addSearch(program: Command): void {
  program
    .command('search')
    .description('find objects of any kind by name or label')
    .argument('<text...>', 'part of a name, or a label selector; optionally with a kind or namespace')
    .option('-n, --namespace <namespace>', 'namespaces (comma-separated or repeated)', appendCommaSeparated)
    .option('-A, --all-namespaces', 'search all namespaces and cluster-scoped kinds (the default)')
    .addOption(contextsOption())
    .option('--snapshot <path>', 'read a snapshot instead of a cluster (repeatable)', appendValue)
    .addOption(outputOption('text', 'json'))
    .action((words: readonly string[], options: SearchOptions) => search(words.join(' '), options))
}

/**
 * @throws ExitError with code 3 if a context is unreachable, or if nothing matched and some kinds were not
 * searched
 */
async function search(text: string, options: SearchOptions): Promise<void> {
  const { keywords, selector, error } = parseQuery(text)
  if (keywords.length + selector.length === 0)
    throw new UsageError(error || 'Specify a name or a label selector.')
  if (options.snapshot && options.context) throw new UsageError('--snapshot cannot be used with --context.')
  const invalidNamespace = options.namespace?.find(name => dnsLabelErrors(name).length > 0)
  if (invalidNamespace !== undefined)
    throw new UsageError(`"${invalidNamespace}" is not a valid namespace name.`)
  const signal = createExitSignal()
  await withEngine(options, signal, async engine => {
    const results = await fetchResults(engine, text, options, signal)
    const getContextName = (context: ContextId): string => engine.kubeconfig.find(context)?.name ?? context
    if (options.output === 'json') console.log(JSON.stringify(toJson(results, getContextName), null, 2))
    else printText(results, getContextName, (options.context?.length ?? 0) > 1)
    const { total, skipped } = results
    if (skipped.some(({ resource }) => total === 0 || resource === '*')) throw new ExitError(3)
  })
}

async function fetchResults(
  engine: Engine,
  text: string,
  options: SearchOptions,
  signal: AbortSignal,
): Promise<SearchResults> {
  const { context = [], snapshot = [], cluster, root } = options
  // Reject an unknown context before connecting to any of them.
  if (context.length > 0) chooseContexts(engine.kubeconfig.list.get(), context)
  const contextOptions = context.length === 0 ? [{}] : context.map(name => ({ context: name }))
  await Promise.all(
    contextOptions.map(option =>
      openSource(engine, { snapshot, cluster, root, ...option }, signal).catch((error: unknown) => {
        if (!isAppError(error)) throw error
        if (error.body.kind === 'badConfig') throw new UsageError(error.message, error.body.causes)
        // A context that opened but failed to connect is reported in the results instead.
        if (engine.contexts.sessions.get().length === 0) throw error
      }),
    ),
  )
  const namespaces = options.allNamespaces ? [] : [...new Set(options.namespace)]
  const params = { text, limit: Number.MAX_SAFE_INTEGER, context: null, namespaces, kind: null }
  return new Promise(resolve => {
    const stream = engine.handlers['search.objects'](params, () => {
      const results = stream.nextValue()
      if (results?.pending !== 0) return
      stream.close()
      resolve(results)
    })
  })
}

function toJson({ hits, skipped }: SearchResults, getContextName: (context: ContextId) => string): object {
  return {
    version: 1,
    items: hits.flatMap(({ context, resource, kind, namespace, name, match }) => {
      if (resource === null) return []
      const object = { apiVersion: apiVersionOf(resource), kind, namespace, name }
      return [{ context: getContextName(context), object, match }]
    }),
    helmReleases: hits
      .filter(({ resource }) => resource === null)
      .map(({ context, namespace, name, match }) => ({
        context: getContextName(context),
        namespace,
        name,
        match,
      })),
    skipped: skipped.map(entry => ({ ...entry, context: getContextName(entry.context) })),
  }
}

function printText(
  { hits, skipped }: SearchResults,
  getContextName: (context: ContextId) => string,
  showContext: boolean,
): void {
  const selectColumns = (...cells: readonly string[]): readonly string[] => cells.slice(showContext ? 0 : 1)
  const rows = hits.map(hit => selectColumns(getContextName(hit.context), hit.namespace, hit.kind, hit.name))
  if (rows.length > 0)
    console.log(alignColumns(selectColumns('CONTEXT', 'NAMESPACE', 'KIND', 'NAME'), rows).join('\n'))
  else
    console.error(skipped.length > 0 ? 'No matches in the kinds that were searched.' : 'No resources found.')
  const groups = Map.groupBy(skipped, ({ context, code, reason }) =>
    JSON.stringify([context, code === 'forbidden' || code === 'notInSnapshot' ? code : reason]),
  )
  for (const [first, ...others] of groups.values()) {
    if (first === undefined) continue
    const kind = first.resource === '*' ? 'all kinds' : first.resource
    const suffix = others.length === 0 ? '' : ` and ${pluralize(others.length, 'other kind')}`
    console.error(oneLine(`incomplete: ${getContextName(first.context)}: ${kind}${suffix}: ${first.reason}`))
  }
}
