/** Kyverno PolicyExceptions, in the legacy `kyverno.io` group and in `policies.kyverno.io`. */
import { at, fieldsOf, isSet, listAt, matchesName, stringsOf, textAt, timeAt } from '#shared/kube/index.ts'
import type { CheckOutcome, EngineContext, EngineException, EngineResource } from '../model.ts'
import { memoizeByObject, notEvaluated } from '../outcomes.ts'
import { readMatch } from './match.ts'
import { type AllowLists, compileProgram, runProgram } from './program.ts'
import { isLegacy } from './spec.ts'

export function readException(resource: EngineResource, isEnabled: boolean | null): EngineException {
  const { object } = resource
  const targets = listAt(object, 'spec', isLegacy(resource) ? 'exceptions' : 'policyRefs').map(entry => ({
    kind: textAt(entry, 'kind'),
    name: textAt(entry, 'policyName') || textAt(entry, 'name'),
    rules: stringsOf(at(entry, 'ruleNames')),
  }))
  return { ...resource, targets, isEnabled, expiresAt: timeAt(object, 'spec', 'expiresAt') || null }
}

export function findTargets(exception: EngineException, policy: EngineResource): EngineException['targets'] {
  if (isLegacy(exception) !== isLegacy(policy)) return []
  const { namespace, name } = policy.ref
  if (!isLegacy(policy))
    return exception.targets.filter(target => target.kind === policy.kind && target.name === name)
  return exception.targets.filter(
    target => target.name === (policy.kind === 'Policy' ? `${namespace}/${name}` : name),
  )
}

const getMatcher = memoizeByObject(({ object }: EngineResource) =>
  readMatch(at(object, 'spec', 'match'), 'spec.match'),
)

const compileConditions = memoizeByObject(({ object }: EngineResource) =>
  compileProgram({ matchConditions: listAt(object, 'spec', 'matchConditions') }, 'validate'),
)

/** Whether the exception exempts the request from the rule. Null if that cannot be determined. */
function isExempt(exception: EngineException, ruleName: string, context: EngineContext): boolean | null {
  const { object, expiresAt, isEnabled } = exception
  if (isEnabled === false || (expiresAt !== null && expiresAt <= context.cluster.now)) return false
  if (!isLegacy(exception)) {
    const { outcome } = runProgram(compileConditions(exception), context, {
      allowedImages: [],
      allowedValues: [],
    })
    if (outcome === 'skip') return false
    return outcome === 'pass' ? isEnabled : null
  }
  if (
    !findTargets(exception, context.policy).some(({ rules }) =>
      rules.some(pattern => matchesName(pattern, ruleName)),
    )
  )
    return false
  const mismatch = getMatcher(exception)(context.matchInput)
  if (mismatch?.type === 'no') return false
  return mismatch !== null || isSet(object, 'spec', 'conditions') || isSet(object, 'spec', 'podSecurity')
    ? null
    : isEnabled
}

/** Runs a rule unless an exception exempts the request. */
export function withExceptions(
  context: EngineContext,
  ruleName: string,
  runRule: (allowLists: AllowLists) => CheckOutcome,
): CheckOutcome {
  const allowedImages: string[] = []
  const allowedValues: string[] = []
  let uncertainException: EngineException | undefined
  for (const exception of context.policy.exceptions) {
    const result = isExempt(exception, ruleName, context)
    if (result === null) uncertainException ??= exception
    if (result !== true) continue
    const { kind, ref, object } = exception
    const spec = fieldsOf(object.spec)
    const [images, values] = [stringsOf(spec.images), stringsOf(spec.allowedValues)]
    if (images.length === 0 && values.length === 0)
      return {
        outcome: spec.reportResult === 'pass' ? 'pass' : 'skip',
        reason: `PolicyException ${ref.namespace}/${ref.name} exempts the request.`,
        field: isLegacy(exception) ? 'spec.match' : 'spec.matchConditions',
        source: { kind, ref },
      }
    allowedImages.push(...images)
    allowedValues.push(...values)
  }
  const outcome = runRule({ allowedImages, allowedValues })
  const hasEffect = outcome.outcome === 'fail' || outcome.outcome === 'error' || outcome.object !== undefined
  if (uncertainException === undefined || !hasEffect) return outcome
  const { namespace, name } = uncertainException.ref
  const reason = `Gatehouse cannot determine whether PolicyException ${namespace}/${name} exempts the request.`
  return { ...notEvaluated(reason, outcome.field), expressions: outcome.expressions ?? [] }
}
