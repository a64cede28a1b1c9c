/** Proposes fixes for a problem from the objects in its chain, and checks each one with the forecast. */

import { type ApiClient, Semaphore } from '#main/cluster/api/index.ts'
import { checkFix, type FixForecast, type ForecastDependencies } from '#main/cluster/forecast/index.ts'
import { readModel } from '#main/cluster/model/index.ts'
import { writeNewFile } from '#main/platform/files/newFile.ts'
import { getOrCreate } from '#shared/async/index.ts'
import type { CommandTarget } from '#shared/commands/index.ts'
import { appError } from '#shared/errors/index.ts'
import type { Advice, AdviceSubject, Fix, ForecastStatus, HandlersOf } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { formatFixCommand, toAction } from './actions.ts'
import { createCommitLookup, findPatchCommit } from './commits.ts'
import { examineProblem } from './rules/examine.ts'
import type { Proposal } from './rules/proposal.ts'

interface FixDependencies extends ForecastDependencies {
  getCommandTarget(context: ContextId): CommandTarget | null
}

type Verdict = Pick<Fix, 'outcome' | 'note'>

const effectNotes = {
  unseen: 'The forecast cannot predict whether this ends the problem.',
  none: 'The forecast cannot predict whether the controller’s next attempt succeeds.',
  partial: 'This may not be enough for all the affected objects.',
} as const
const inputVerdict: Verdict = { outcome: 'unknown', note: 'The result depends on the values that you enter.' }

/** For each context. A problem takes a forecast for each of its fixes. */
const maxConcurrentProblems = 4

export function createFixHandlers(deps: FixDependencies): HandlersOf<'fixes'> {
  const limits = new WeakMap<ApiClient, Semaphore>()
  return {
    'fixes.advise': async ({ context, problem }, signal) => {
      const api = deps.contexts.get(context)
      const release = await getOrCreate(limits, api, () => new Semaphore(maxConcurrentProblems)).acquire(
        signal,
      )
      return advise(deps, api, problem, signal).finally(release)
    },
    'fixes.commit': ({ context, ref, operations }, signal) =>
      findPatchCommit(deps.contexts.get(context), ref, operations, signal),
    'fixes.saveCommit': async ({ folder, name, text }) => ({
      path: await writeNewFile({ folder, name, content: text, description: 'The change' }),
    }),
  }
}

async function advise(
  deps: FixDependencies,
  api: ApiClient,
  problem: AdviceSubject,
  signal: AbortSignal,
): Promise<Advice> {
  const { context } = api
  const now = deps.getSnapshotTime(context) ?? deps.clock.now()
  const { value, status } = await readModel({ ...deps, api, signal }, model =>
    examineProblem(model, problem, now),
  )
  if (!status.complete) throw appError('unreachable', 'Timed out while reading the objects of this problem.')
  const { proposals, objects, ...evidence } = value
  const findCommit = createCommitLookup(api, objects, signal)
  const check = async (proposal: Proposal): Promise<readonly Fix[]> => {
    const { label, title, change, weakens = false } = proposal
    const action = toAction(api, proposal)
    if (action === null) return []
    const verdict = proposal.needsInput
      ? inputVerdict
      : judge(proposal, await checkFix(deps, { context, problem, change }, signal))
    if (verdict === null) return []
    const command = formatFixCommand(action, deps.getCommandTarget(context))
    return [{ label, title, action, commit: await findCommit(change), command, weakens, ...verdict }]
  }
  // Forecasts that run at the same time share their watches.
  const fixes = (await Promise.all(proposals.map(check))).flat()
  return { ...evidence, fixes: fixes.toSorted((a, b) => rankOf(a) - rankOf(b)) }
}

/** Returns null for a fix that must not be offered. */
function judge(
  { isGuess, needsRetry, caveat }: Proposal,
  { effect, obstacle, breaks, gaps, complete }: FixForecast & ForecastStatus,
): Verdict | null {
  if (breaks.length > 0 || (effect === 'none' && !needsRetry) || (isGuess && effect === 'unseen')) return null
  const [gap] = complete ? gaps : ['The forecast timed out.']
  const doubt = effect === 'resolves' ? '' : effectNotes[effect]
  const note = [obstacle ? `This alone is not enough. ${obstacle}` : doubt, caveat, gap]
    .filter(Boolean)
    .join(' ')
  return { outcome: note === '' ? 'resolves' : 'unknown', note }
}

function rankOf({ weakens, outcome, action }: Fix): number {
  if (weakens) return 3
  if (action.type === 'edit') return 2
  return outcome === 'resolves' ? 0 : 1
}
