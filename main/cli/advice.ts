/** The fixes and the preceding change of problems, as text and JSON. */

import type { FixOperation } from '#shared/admission/findings/types.ts'
import { mapConcurrent } from '#shared/async/index.ts'
import { isAppError } from '#shared/errors/index.ts'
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
  { title, command, outcome, note, weakens, action }: Fix,
): object {
  const fields = { title, command, patches: [], outcome, note, weakens }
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
  const text = JSON.stringify(operations.map(({ path, value }) => [path, value]))
  return (
    /["/](value|args|command|annotations)["/]/.test(text) &&
    credentialPattern.test(text.replace(/secret(Ref|Name)|\w+KeyRef|["/](key|secret)["/]|topologyKey/g, ''))
  )
}

export function formatAdvice({ fixes, change, differences }: Advice): readonly string[] {
  return [
    ...(change === null
      ? []
      : [`Changed at ${new Date(change.time).toISOString().replace('.000', '')}: ${change.text}`]),
    ...differences,
    ...fixes.flatMap(({ title, command, note, weakens, action }, index) => [
      `${index === 0 ? 'Fix' : 'Or'}${weakens ? ' (weakens protection)' : ''}: ${title}`,
      ...[action.type === 'edit' ? '' : note || 'The forecast shows that this ends the problem.', command]
        .filter(Boolean)
        .map(line => `  ${line}`),
    ]),
  ]
}
