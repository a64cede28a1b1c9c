import type { ApiClient } from '#main/cluster/api/index.ts'
import type { ReadonlyObservable } from '#shared/async/index.ts'
import { AppError } from '#shared/errors/index.ts'
import type { ContextEntry, ContextList } from '#shared/ipc/index.ts'
import { WrongCommand } from './ending.ts'

/**
 * Resolves context names or IDs. Defaults to the current context, or to the sample cluster if there is no
 * kubeconfig.
 * @throws UsageError if a name is unknown or ambiguous, or there is no default context
 */
export function chooseContexts(
  { contexts: all, files, missingCurrent }: ContextList,
  names: readonly string[],
): readonly ContextEntry[] {
  // Never fall back to the sample cluster if a kubeconfig failed to load.
  const problems = files.flatMap(({ from, path, problem }) =>
    problem === undefined || (from === 'default' && problem.kind === 'gone')
      ? []
      : [`${path}: ${problem.kind === 'gone' ? 'File not found. Check the path.' : problem.message}`],
  )
  if (names.length > 0) return names.map(name => chooseContext(all, name, problems))
  const current = all.find(({ isCurrent }) => isCurrent)
  if (current !== undefined) return [current]
  const real = all.filter(({ origin }) => origin === 'kubeconfig')
  const sample = all.filter(({ origin }) => origin === 'sample')
  if (real.length === 0 && sample.length > 0 && problems.length === 0) return sample
  const message =
    real.length === 0
      ? 'No contexts found in any kubeconfig. Specify a file with --kubeconfig, or a snapshot with --snapshot.'
      : missingCurrent === undefined
        ? 'No current context is set in the kubeconfig. Specify a context with --context.'
        : `The current context “${missingCurrent}” was not found in any kubeconfig. Specify another context with --context.`
  throw new WrongCommand(message, problems)
}

function chooseContext(
  all: readonly ContextEntry[],
  name: string,
  problems: readonly string[],
): ContextEntry {
  const found = all.filter(entry => entry.name === name || entry.id === name)
  const [first] = found
  if (first === undefined)
    throw new WrongCommand(
      `Context “${name}” not found. Run \`gatehouse contexts\` to list contexts.`,
      problems,
    )
  if (found.length === 1) return first
  throw new WrongCommand(
    `${found.length} contexts are named “${name}”. Specify one by ID (\`gatehouse contexts -o json\`):`,
    found.map(entry => `${entry.id} in ${entry.source}`),
  )
}

/**
 * Waits for the connection and API discovery.
 * @throws AppError if either fails
 */
export async function untilReady(api: ApiClient): Promise<void> {
  await settled(api.session.state, ({ phase }) => phase !== 'connecting' && phase !== 'closed')
  const { phase, reason } = api.session.state.get()
  if (phase !== 'ready')
    throw new AppError(reason ?? { kind: 'unreachable', message: `The context is ${phase}.` })
  await settled(api.discovery, ({ readAt, failures }) => readAt > 0 || failures.length > 0)
  const { resources, failures } = api.discovery.get()
  const [failure] = failures
  if (resources.length === 0 && failure !== undefined) throw new AppError(failure.error)
}

function settled<T>(value: ReadonlyObservable<T>, claim: (value: T) => boolean): Promise<void> {
  if (claim(value.get())) return Promise.resolve()
  return new Promise(resolve => {
    const unsubscribe = value.subscribe(next => {
      if (!claim(next)) return
      unsubscribe()
      resolve()
    })
  })
}
