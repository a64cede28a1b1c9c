import type { FindingObject } from '#shared/admission/findings/types.ts'
import { pluralize } from '#shared/text/index.ts'
import { type CheckInput, type FindingDraft, failsClosed, policyKind } from '../checkInput.ts'

/** The CEL cost limit per expression. */
const costLimit = 1_000_000

/** Reports the errors and high costs seen when evaluating expressions against existing objects. */
export function checkTrials(input: CheckInput): readonly FindingDraft[] {
  return input.sources.trials.flatMap((trial): readonly FindingDraft[] => {
    const drafts: FindingDraft[] = []
    if (trial.example !== null) {
      const { object, message } = trial.example
      drafts.push({
        id: 'expression-fails',
        severity:
          trial.failed === trial.evaluated && deniesOnError(input, trial.expression) ? 'high' : 'medium',
        objects: [trial.expression, object],
        evidence: [
          `The expression failed on ${trial.failed} of ${pluralize(trial.evaluated, 'object')}. Each object was evaluated as is, in a simulated ${trial.operation} request.`,
          `${formatObject(object)}: ${message}`,
        ],
      })
    }
    if (trial.highestCost > costLimit / 2 && trial.costliest !== null)
      drafts.push({
        id: 'cost-near-limit',
        objects: [trial.expression, trial.costliest],
        evidence: [
          `Evaluation on ${formatObject(trial.costliest)} has a CEL cost of ${trial.highestCost.toLocaleString('en')}. The limit is ${costLimit.toLocaleString('en')}.`,
        ],
      })
    return drafts
  })
}

/** Whether an evaluation error denies the request. */
function deniesOnError(input: CheckInput, { kind, ref }: FindingObject): boolean {
  const policy = input.policies.policies.find(
    entry => entry.ref.name === ref.name && policyKind(entry.policy.flavor) === kind,
  )
  if (policy === undefined)
    return input.webhooks.webhooks.some(entry => entry.ref.name === ref.name && failsClosed(entry))
  if (policy.policy.failurePolicy.value === 'Ignore') return false
  const bindings = input.bindingsOf(policy)
  return (
    policy.policy.flavor === 'mutating' ||
    bindings.some(({ binding }) => binding.validationActions.includes('Deny'))
  )
}

function formatObject({ kind, ref }: FindingObject): string {
  return `${kind} ${ref.namespace === '' ? '' : `${ref.namespace}/`}${ref.name}`
}
