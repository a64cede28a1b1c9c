/** Maps evaluation results and generated native policies back to their Kyverno or Gatekeeper rule. */
import type { PolicyOrigin } from '#shared/apiserver/request/types.ts'
import type { EngineCheck, EnginePolicy, EngineState } from './model.ts'

/** @param field the path of one of the rule's expressions. Any other value refers to the whole rule. */
export function toPolicyOrigin(
  { engine, kind, ref }: EnginePolicy,
  { rule, binding }: EngineCheck,
  field = '',
): PolicyOrigin {
  return {
    engine,
    kind,
    namespace: ref.namespace,
    name: ref.name,
    ...(binding !== null && { constraint: { kind: binding.kind, name: binding.ref.name } }),
    ...(rule.name !== '' && { rule: rule.name }),
    field: rule.expressions.some(item => item.field === field) ? field : rule.field,
  }
}

/** Whether an engine may have generated a native policy with this name. */
export const hasGeneratedPrefix = (name: string): boolean => /^(cpol|vpol|mpol|gatekeeper)-/.test(name)

export interface NativeRule {
  readonly kind: string
  readonly name: string
  readonly binding?: string | undefined
  /** For example `spec.validations[1].expression`. */
  readonly field?: string | undefined
}

/** The rule that a native policy was generated from, or null. */
export function findGeneratedOrigin(state: EngineState, native: NativeRule): PolicyOrigin | null {
  const { kind, name, binding = '', field = '' } = native
  const policy = state.policies.find(({ generated }) => generated?.kind === kind && generated.name === name)
  const check = policy?.checks.find(item => item.binding?.generatedNames.includes(binding) ?? true)
  if (policy === undefined || check === undefined) return null
  const [, role, index] = /^spec\.(validation|mutation)s\[(\d+)\]/.exec(field) ?? []
  return toPolicyOrigin(
    policy,
    check,
    check.rule.expressions.filter(item => item.role === role)[Number(index)]?.field,
  )
}
