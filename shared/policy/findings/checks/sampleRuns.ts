import type { FindingObject } from '#shared/admission/findings/types.ts'
import { policyKind } from '#shared/admission/model/policies.ts'
import { expressionCostLimit } from '#shared/cel/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { type CheckInput, type FindingDraft, failsClosed } from '../checkInput.ts'

/** Reports the errors and high costs seen when evaluating expressions against existing objects. */
export function checkSampleRuns(input: CheckInput): readonly FindingDraft[] {
  return input.sources.sampleRuns.flatMap((sampleRun): readonly FindingDraft[] => {
    const drafts: FindingDraft[] = []
    if (sampleRun.example !== null) {
      const { object, message } = sampleRun.example
      drafts.push({
        id: 'expression-fails',
        severity:
          sampleRun.failedCount === sampleRun.evaluatedCount && deniesOnError(input, sampleRun.expression)
            ? 'high'
            : 'medium',
        objects: [sampleRun.expression, object],
        evidence: [
          `The expression failed on ${sampleRun.failedCount} of ${pluralize(sampleRun.evaluatedCount, 'object')}. Each object was evaluated as is, in a simulated ${sampleRun.operation} request.`,
          `${formatObject(object)}: ${message}`,
        ],
      })
    }
    if (sampleRun.highestCost > expressionCostLimit / 2 && sampleRun.costliestObject !== null)
      drafts.push({
        id: 'cost-near-limit',
        objects: [sampleRun.expression, sampleRun.costliestObject],
        evidence: [
          `Evaluation on ${formatObject(sampleRun.costliestObject)} has a CEL cost of ${sampleRun.highestCost.toLocaleString('en')}. The limit is ${expressionCostLimit.toLocaleString('en')}.`,
        ],
      })
    return drafts
  })
}

/** Whether an evaluation error denies the request. */
function deniesOnError(input: CheckInput, { kind, ref }: FindingObject): boolean {
  const policyEntry = input.policies.policies.find(
    entry => entry.ref.name === ref.name && policyKind(entry.policy.flavor) === kind,
  )
  if (policyEntry === undefined)
    return input.webhooks.webhooks.some(entry => entry.ref.name === ref.name && failsClosed(entry))
  if (policyEntry.policy.failurePolicy.value === 'Ignore') return false
  const bindings = input.bindingsOf(policyEntry)
  return (
    policyEntry.policy.flavor === 'mutating' ||
    bindings.some(({ binding }) => binding.validationActions.includes('Deny'))
  )
}

function formatObject({ kind, ref }: FindingObject): string {
  return `${kind} ${ref.namespace === '' ? '' : `${ref.namespace}/`}${ref.name}`
}
