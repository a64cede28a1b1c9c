import type { ApiClient } from '#main/cluster/api/index.ts'
import type { ReadonlyObservable } from '#shared/async/index.ts'
import { AppError } from '#shared/errors/index.ts'
import type { ContextEntry, ContextList } from '#shared/ipc/index.ts'
import { UsageError } from './exit.ts'

/**
 * Resolves context names or IDs. Defaults to the current context, or to the sample cluster if there is no
 * kubeconfig.
 * @throws UsageError if a name is unknown or ambiguous, or there is no default context
 */
export function chooseContexts(
  { contexts: entries, files, missingCurrent }: ContextList,
  names: readonly string[],
): readonly ContextEntry[] {
  // Never fall back to the sample cluster if a kubeconfig failed to load.
  const problems = files.flatMap(({ from, path, problem }) =>
    problem === undefined || (from === 'default' && problem.kind === 'gone')
      ? []
      : [`${path}: ${problem.kind === 'gone' ? 'File not found. Check the path.' : problem.message}`],
  )
  if (names.length > 0) return names.map(name => chooseContext(entries, name, problems))
  const current = entries.find(({ isCurrent }) => isCurrent)
  if (current !== undefined) return [current]
  const kubeconfigContexts = entries.filter(({ origin }) => origin === 'kubeconfig')
  const sample = entries.filter(({ origin }) => origin === 'sample')
  if (kubeconfigContexts.length === 0 && sample.length > 0 && problems.length === 0) return sample
  const message =
    kubeconfigContexts.length === 0
      ? 'No contexts found in any kubeconfig. Specify a file with --kubeconfig, or a snapshot with --snapshot.'
      : missingCurrent === undefined
        ? 'No current context is set in the kubeconfig. Specify a context with --context.'
        : `The current context “${missingCurrent}” was not found in any kubeconfig. Specify another context with --context.`
  throw new UsageError(message, problems)
}

function chooseContext(
  entries: readonly ContextEntry[],
  name: string,
  problems: readonly string[],
): ContextEntry {
  const matches = entries.filter(entry => entry.name === name || entry.id === name)
  const [first] = matches
  if (first === undefined)
    throw new UsageError(
      `Context “${name}” not found. Run \`gatehouse contexts\` to list contexts.`,
      problems,
    )
  if (matches.length === 1) return first
  throw new UsageError(
    `${matches.length} contexts are named “${name}”. Specify one by ID (\`gatehouse contexts -o json\`):`,
    matches.map(entry => `${entry.id} in ${entry.source}`),
  )
}

/**
 * Waits for the connection and API discovery.
 * @throws AppError if either fails
 */
export async function waitUntilReady(api: ApiClient): Promise<void> {
  await waitFor(api.session.state, ({ phase }) => phase !== 'connecting' && phase !== 'closed')
  const { phase, reason } = api.session.state.get()
  if (phase !== 'ready')
    throw new AppError(reason ?? { kind: 'unreachable', message: `The context is ${phase}.` })
  await waitFor(api.discovery, ({ readAt, failures }) => readAt > 0 || failures.length > 0)
  const { resources, failures } = api.discovery.get()
  const [failure] = failures
  if (resources.length === 0 && failure !== undefined) throw new AppError(failure.error)
}

function waitFor<T>(value: ReadonlyObservable<T>, predicate: (value: T) => boolean): Promise<void> {
  if (predicate(value.get())) return Promise.resolve()
  return new Promise(resolve => {
    const unsubscribe = value.subscribe(next => {
      if (!predicate(next)) return
      unsubscribe()
      resolve()
    })
  })
}
