import { describeUnmatchedReadOnly } from '#main/cluster/kubeconfig/index.ts'
import { withLegacyKeys } from '#main/platform/diagnostics/releasedJson.ts'
import type { ContextEntry } from '#shared/ipc/index.ts'
import { alignColumns } from './columns.ts'
import { startEngine } from './engine.ts'

export interface ContextsOptions {
  readonly kubeconfig?: string
  readonly output: 'table' | 'json'
}

/** Prints all kubeconfig contexts, including invalid ones, and saved snapshots. Makes no network requests. */
export async function listContexts(options: ContextsOptions): Promise<void> {
  const engine = await startEngine({ kubeconfig: options.kubeconfig })
  const { contexts, files, missingCurrent } = engine.kubeconfig.list.get()
  const entries = contexts.filter(({ origin }) => origin !== 'sample')
  if (options.output === 'json')
    console.log(JSON.stringify({ contexts: withLegacyKeys(entries), files }, null, 2))
  else if (entries.length > 0) {
    for (const line of alignColumns(header, entries.map(toRow))) console.log(line)
  }
  for (const { path, from, problem } of files) {
    // A missing default kubeconfig is not an error. The "No contexts found" message covers it.
    if (problem !== undefined && from !== 'default') console.error(`${path}: ${problem.message}`)
  }
  if (missingCurrent !== undefined)
    console.error(`The current context “${missingCurrent}” was not found in any kubeconfig.`)
  if (entries.length === 0)
    console.error('No contexts found in any kubeconfig. Run `gatehouse serve` to try the sample cluster.')
  for (const note of describeUnmatchedReadOnly(engine.settings.get(), contexts))
    console.error(`note: ${note}`)
  await engine.close()
}

const header = ['CURRENT', 'NAME', 'CLUSTER', 'SERVER', 'USER', 'SIGN-IN', 'NAMESPACE', 'FILE', 'PROBLEM']

function toRow(entry: ContextEntry): readonly string[] {
  return [
    entry.isCurrent ? '*' : '',
    entry.name,
    entry.cluster,
    entry.server,
    entry.user,
    entry.signIn.type === 'exec' ? `exec ${entry.signIn.command}` : entry.signIn.type,
    entry.namespace,
    entry.source,
    entry.problem?.message ??
      (entry.needsConsent
        ? 'needs your permission to use its credentials. Open the context in the Gatehouse app to allow this'
        : ''),
  ]
}
