interface NamedObject {
  readonly kind: string
  readonly ref: { readonly namespace: string; readonly name: string }
}

/** For example `ValidatingPolicy/require-owner` or `Policy/shop/require-owner`. */
export function engineObjectId({ kind, ref }: NamedObject): string {
  return [kind, ref.namespace, ref.name].filter(Boolean).join('/')
}

/** `spec.validations[0].expression` becomes `validations[0]`. */
export function engineRuleId(field: string): string {
  return field.replace(/^spec\.?/, '').replace(/(\.(applyConfiguration|jsonPatch))?\.expression$/, '')
}

/**
 * Returns the route parameters that select an engine's policy in the Policies view.
 * @param field the field of an `EngineRule` or an `EngineExpression`
 */
export function enginePolicyParams(
  policy: NamedObject,
  constraint: NamedObject | null = null,
  field = '',
): { readonly policy: string; readonly binding?: string; readonly rule?: string } {
  const rule = engineRuleId(field)
  return {
    policy: engineObjectId(policy),
    ...(constraint !== null && { binding: engineObjectId(constraint) }),
    ...(rule !== '' && { rule }),
  }
}
