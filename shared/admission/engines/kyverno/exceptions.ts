/** Kyverno PolicyExceptions, in the legacy `kyverno.io` group and in `policies.kyverno.io`. */
import {
  at,
  fieldsOf,
  isMapping,
  listAt,
  matchesName,
  stringsOf,
  textAt,
  timeAt,
} from '#shared/kube/index.ts'
import type { CheckOutcome, EngineContext, EngineException, EngineResource } from '../model.ts'
import { memoizeByObject, notEvaluated } from '../outcomes.ts'
import { findUnknownKyvernoField } from './fields.ts'
import { readExceptionMatch } from './match.ts'
import { type AllowLists, compileProgram, runProgram } from './program.ts'
import { failurePolicyOf, isLegacy } from './spec.ts'

export function readException(resource: EngineResource, allowedNamespace: string | null): EngineException {
  const { object, ref } = resource
  const isEnabled =
    allowedNamespace === null
      ? null
      : allowedNamespace !== '' && ['*', ref.namespace].includes(allowedNamespace)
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
  readExceptionMatch(at(object, 'spec', 'match')),
)

const compileConditions = memoizeByObject(({ object }: EngineResource) =>
  compileProgram({ matchConditions: listAt(object, 'spec', 'matchConditions') }, 'validate'),
)

const getUnknownField = memoizeByObject((exception: EngineResource) => ({
  path: findUnknownKyvernoField(exception),
}))

/** What a validation rule of a ClusterPolicy or Policy adds to the matching of exceptions. */
interface ClassicRule {
  /** For such a rule, an exception with `podSecurity` exempts only the listed controls. */
  readonly isPodSecurity: boolean
  /** Returns null if the result is unknown. */
  testConditions(conditions: unknown): boolean | null
}

/**
 * Whether the exception exempts the request from the rule. Null if that cannot be determined. If one of its match
 * conditions fails, returns the error, which becomes the policy's outcome.
 */
function isExempt(
  exception: EngineException,
  ruleName: string,
  context: EngineContext,
  classic: ClassicRule | undefined,
): boolean | null | CheckOutcome {
  const { object, expiresAt, isEnabled, kind, ref } = exception
  if (isEnabled === false || (expiresAt !== null && expiresAt <= context.cluster.now)) return false
  if (getUnknownField(exception).path !== undefined) return null
  if (!isLegacy(exception)) {
    const result = runProgram(compileConditions(exception), context, { allowedImages: [], allowedValues: [] })
    if (result.outcome === 'skip') return false
    if (result.outcome !== 'error') return result.outcome === 'pass' ? isEnabled : null
    if (failurePolicyOf(context.policy.object) === 'Ignore') return false
    const reason = `A match condition of PolicyException ${ref.namespace}/${ref.name} fails. ${result.reason}`
    const outcome = isEnabled ? { ...result, reason } : notEvaluated(reason, result.field)
    return { ...outcome, expressions: [], source: { kind, ref } }
  }
  if (
    !findTargets(exception, context.policy).some(({ rules }) =>
      rules.some(pattern => matchesName(pattern, ruleName)),
    )
  )
    return false
  const mismatch = getMatcher(exception)(context.matchInput)
  if (mismatch?.type === 'no') return false
  const conditions = at(object, 'spec', 'conditions')
  const isMet = isMapping(conditions) ? (classic?.testConditions(conditions) ?? null) : true
  return isMet === false ? false : isMet && mismatch === null ? isEnabled : null
}

/** Runs a rule unless an exception exempts the request. */
export function withExceptions(
  context: EngineContext,
  ruleName: string,
  runRule: (allowLists: AllowLists, exemptControls: readonly unknown[]) => CheckOutcome,
  classic?: ClassicRule,
): CheckOutcome {
  const allowedImages: string[] = []
  const allowedValues: string[] = []
  const exemptControls: unknown[] = []
  let uncertainException: EngineException | undefined
  for (const exception of context.policy.exceptions) {
    const result = isExempt(exception, ruleName, context, classic)
    if (result === null) uncertainException ??= exception
    else if (typeof result === 'object') return result
    if (result !== true) continue
    const { kind, ref, object } = exception
    const spec = fieldsOf(object.spec)
    const [images, values] = [stringsOf(spec.images), stringsOf(spec.allowedValues)]
    const controls = classic?.isPodSecurity ? listAt(spec, 'podSecurity') : []
    if (images.length + values.length + controls.length === 0)
      return {
        outcome: spec.reportResult === 'pass' ? 'pass' : 'skip',
        reason: `PolicyException ${ref.namespace}/${ref.name} exempts the request.`,
        field: isLegacy(exception) ? 'spec.match' : 'spec.matchConditions',
        source: { kind, ref },
      }
    allowedImages.push(...images)
    allowedValues.push(...values)
    exemptControls.push(...controls)
  }
  const outcome = runRule({ allowedImages, allowedValues }, exemptControls)
  const hasEffect = outcome.outcome === 'fail' || outcome.outcome === 'error' || outcome.object !== undefined
  if (uncertainException === undefined || !hasEffect) return outcome
  const { namespace, name } = uncertainException.ref
  const reason = `Gatehouse cannot determine whether PolicyException ${namespace}/${name} exempts the request.`
  return { ...notEvaluated(reason, outcome.field), expressions: outcome.expressions ?? [] }
}
