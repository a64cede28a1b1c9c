import { type Command, InvalidArgumentError } from 'commander'
import { UsageError } from '../exit.ts'
import { appendValue, assumeCompleteHelp, contextsOption } from '../flags.ts'
import { withCommandEngine } from '../session.ts'
import { resolveEntries, type SourcesOptions } from '../sources.ts'

export function addMcpCommand(program: Command): void {
  program
    .command('mcp')
    .description('serve read-only tools to an AI assistant over standard input and output')
    .addOption(contextsOption())
    .option('--snapshot <path>', 'expose a snapshot: a file, folder or archive (repeatable)', appendValue)
    .option('--assume-complete', assumeCompleteHelp)
    .option('--max-result-bytes <n>', 'size limit of a tool result', parseByteCount, 200_000)
    .action(serve)
}

async function serve(options: SourcesOptions & { readonly maxResultBytes: number }): Promise<void> {
  // Resolved once, so that `kubectl config use-context` cannot expose another cluster later.
  const entries = await withCommandEngine(options, engine => resolveEntries(engine, options, 1))
  // A context can also be a snapshot that was saved in the app.
  const contexts = entries.filter(
    ({ origin, name }) => origin !== 'snapshot' || options.context?.includes(name),
  )
  if (contexts.some(({ origin }) => origin === 'sample')) console.error('Using the sample cluster.')
  const { serveTools } = await import('./server.ts')
  const sources = [
    ...contexts.map(({ name, id }) => ({ name, type: 'context', value: id })),
    ...(options.snapshot ?? []).map(path => ({ name: path, type: 'snapshot', value: path })),
  ]
  if (new Set(sources.map(({ name }) => name)).size < sources.length)
    throw new UsageError('Two contexts or snapshots have the same name. Expose only one of them.')
  serveTools({ ...options, sources })
}

function parseByteCount(text: string): number {
  if (!/^[1-9]\d{3,6}$/.test(text)) throw new InvalidArgumentError('Use an integer from 1000 to 9999999.')
  return Number(text)
}
