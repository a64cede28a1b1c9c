/** The fixes and the preceding change of problems, as text and JSON. */

import type { FixOperation } from '#shared/admission/findings/types.ts'
import { mapConcurrent } from '#shared/async/index.ts'
import { isAppError } from '#shared/errors/index.ts'
import { type Commit, formatSources } from '#shared/gitops/index.ts'
import type { Advice, ClusterProblem, Fix } from '#shared/ipc/index.ts'
import { objectReference } from './objectReference.ts'
import type { OpenedSource } from './session.ts'

/** Each fix takes a forecast. */
const maxAdvisedProblems = 50
const concurrency = 4
/** No further problem is started after this time. */
const timeLimitMs = 30_000
const credentialPattern = /pass|pwd|secret|token|key|cred|auth|private|dsn|salt|:\/\/[^/@"]+:[^/@"]+@/i

/** Leaves out the problems past the limits, and those whose objects could not be read. */
export async function readAdvice(
  { engine, entry, signal }: OpenedSource,
  problems: readonly ClusterProblem[],
): Promise<ReadonlyMap<ClusterProblem, Advice>> {
  const results = new Map<ClusterProblem, Advice>()
  const deadline = performance.now() + timeLimitMs
  await mapConcurrent(problems.slice(0, maxAdvisedProblems), concurrency, async problem => {
    if (performance.now() > deadline) return
    try {
      results.set(problem, await engine.handlers['fixes.advise']({ context: entry.id, problem }, signal))
    } catch (error) {
      if (!isAppError(error) || signal.aborted) throw error
    }
  })
  return results
}

export function adviceToJson(api: OpenedSource['api'], advice: Advice | undefined): object {
  const { fixes = [], change = null, differences = [] } = advice ?? {}
  return {
    fixes: fixes.map(fix => fixToJson(api, fix)),
    change: change && {
      object: objectReference(api, change.object),
      at: new Date(change.time).toISOString(),
      manager: change.manager,
      text: change.text,
    },
    differences,
  }
}

function fixToJson(
  api: OpenedSource['api'],
  { title, command, outcome, note, weakens, action, commit }: Fix,
): object {
  const fields = {
    title,
    ...(commit && { commit: withoutCredentials(commit) }),
    command,
    patches: [],
    outcome,
    note,
    weakens,
  }
  if (action.type === 'create') return { ...fields, needsInput: action.needsInput, manifest: action.manifest }
  const { kind, ref } = action
  const object = objectReference(api, { kind, namespace: ref.namespace, name: ref.name, ref })
  return {
    ...fields,
    needsInput: action.type === 'edit',
    ...(action.type === 'patch' &&
      !mayContainCredentials(action.operations) && {
        patches: [{ object, type: 'json', patch: action.operations }],
      }),
    ...(action.type === 'delete' && { deletes: object }),
  }
}

/** A rollback can restore literal variables and arguments. JSON output reaches CI logs and MCP clients. */
function mayContainCredentials(operations: readonly FixOperation[]): boolean {
  return looksLikeCredentials(JSON.stringify(operations.map(({ path, value }) => [path, value])))
}

function looksLikeCredentials(text: string): boolean {
  return (
    /["/](value|args|command|annotations)["/]/.test(text) &&
    credentialPattern.test(text.replace(/secret(Ref|Name)|\w+KeyRef|["/](key|secret)["/]|topologyKey/g, ''))
  )
}

function withoutCredentials(commit: Commit): Commit {
  // Quotes the YAML keys, so that they look like those of a JSON patch.
  if (commit.format === 'manifest' || !looksLikeCredentials(commit.text.replace(/(\w+):(?=\s)/g, '"$1"')))
    return commit
  return {
    ...commit,
    text: '',
    instruction: 'The patch may contain credentials. Open the fix in the Gatehouse window to see it.',
  }
}

function formatCommit(
  { manager, sources, instruction, text, notes }: Commit,
  command: string,
): readonly string[] {
  return [
    sources.length === 0
      ? `Managed by ${manager}.`
      : `Managed by ${manager}. Commit to ${formatSources(sources)}.`,
    ...notes,
    instruction,
    ...(text === ''
      ? []
      : text
          .trimEnd()
          .split('\n')
          .map(line => `  ${line}`)),
    ...(command === '' ? [] : ['Or change only the cluster:', command]),
  ]
}

export function formatAdvice({ fixes, change, differences }: Advice): readonly string[] {
  return [
    ...(change === null
      ? []
      : [`Changed at ${new Date(change.time).toISOString().replace('.000', '')}: ${change.text}`]),
    ...differences,
    ...fixes.flatMap(({ title, command, note, weakens, action, commit }, index) => [
      `${index === 0 ? 'Fix' : 'Or'}${weakens ? ' (weakens protection)' : ''}: ${title}`,
      ...[
        action.type === 'edit' ? '' : note || 'The forecast shows that this ends the problem.',
        ...(commit ? formatCommit(withoutCredentials(commit), command) : [command]),
      ]
        .filter(Boolean)
        .map(line => `  ${line}`),
    ]),
  ]
}
