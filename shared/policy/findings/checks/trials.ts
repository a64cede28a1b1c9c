import type { FindingObject } from '#shared/admission/findings/types.ts'
import { pluralize } from '#shared/text/index.ts'
import { type Draft, fails, policyKind, type Scene } from '../scene.ts'

/** The CEL cost limit per expression. */
const limit = 1_000_000

/** Reports the errors and high costs seen when evaluating expressions against existing objects. */
export function tried(scene: Scene): readonly Draft[] {
  return scene.sources.trials.flatMap((trial): readonly Draft[] => {
    const found: Draft[] = []
    if (trial.example !== null) {
      const { object, message } = trial.example
      found.push({
        id: 'expression-fails',
        severity: trial.failed === trial.tried && refuses(scene, trial.expression) ? 'high' : 'medium',
        objects: [trial.expression, object],
        evidence: [
          `The expression failed on ${trial.failed} of ${pluralize(trial.tried, 'object')}. Each object was evaluated as is, in a simulated ${trial.operation} request.`,
          `${named(object)}: ${message}`,
        ],
      })
    }
    if (trial.highestCost > limit / 2 && trial.costliest !== null)
      found.push({
        id: 'cost-near-limit',
        objects: [trial.expression, trial.costliest],
        evidence: [
          `Evaluation on ${named(trial.costliest)} has a CEL cost of ${trial.highestCost.toLocaleString('en')}. The limit is ${limit.toLocaleString('en')}.`,
        ],
      })
    return found
  })
}

/** Whether an evaluation error denies the request. */
function refuses(scene: Scene, { kind, ref }: FindingObject): boolean {
  const policy = scene.policies.policies.find(
    entry => entry.ref.name === ref.name && policyKind(entry.policy.flavor) === kind,
  )
  if (policy === undefined)
    return scene.webhooks.webhooks.some(entry => entry.ref.name === ref.name && fails(entry))
  if (policy.policy.failurePolicy.value === 'Ignore') return false
  const bindings = scene.bindingsOf(policy)
  return (
    policy.policy.flavor === 'mutating' ||
    bindings.some(({ binding }) => binding.validationActions.includes('Deny'))
  )
}

function named({ kind, ref }: FindingObject): string {
  return `${kind} ${ref.namespace === '' ? '' : `${ref.namespace}/`}${ref.name}`
}
