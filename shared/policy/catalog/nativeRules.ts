/** Converts an admission policy's expressions and type-check status for display. */

import type { Policy } from '#shared/admission/model/policies.ts'
import { areTypeWarningsGuarded } from '#shared/admission/model/typeGuards.ts'
import { pluralize } from '#shared/text/index.ts'
import type { CatalogCode, CatalogPolicy, CatalogRule } from './types.ts'

/** Returns the policy's expressions in evaluation order. */
export function toCatalogRules(policy: Policy): readonly CatalogRule[] {
  const unmatchedWarnings = new Set(
    policy.typeChecking.state === 'warnings' && !areTypeWarningsGuarded(policy)
      ? policy.typeChecking.warnings
      : [],
  )
  const createCode = (field: string, text: string): CatalogCode => {
    const warnings = [...unmatchedWarnings].filter(({ fieldRef }) => fieldRef === `spec.${field}`)
    for (const warning of warnings) unmatchedWarnings.delete(warning)
    return { language: 'cel', text, warnings }
  }
  const createRule = (path: string, title: string, text: string): CatalogRule => ({
    path,
    title,
    code: createCode(`${path}.expression`, text),
    message: '',
  })
  const { matchConditions, variables, validations, mutations, auditAnnotations } = policy
  const rules = [
    ...matchConditions.map(({ name, expression }, index) =>
      createRule(`matchConditions[${index}]`, `Match condition ${name}`, expression),
    ),
    ...variables.map(({ name, expression }, index) =>
      createRule(`variables[${index}]`, `Variable ${name}`, expression),
    ),
    ...validations.map(({ expression, message, messageExpression, reason }, index) => ({
      ...createRule(`validations[${index}]`, `Validation ${index + 1} of ${validations.length}`, expression),
      message,
      ...(messageExpression !== '' && {
        messageCode: createCode(`validations[${index}].messageExpression`, messageExpression),
      }),
      ...(reason.isExplicit && { note: `Reason: ${reason.value}` }),
    })),
    ...mutations.map(({ patchType, expression }, index) => ({
      ...createRule(`mutations[${index}]`, `Mutation ${index + 1} of ${mutations.length}`, expression),
      note: `Patch type: ${patchType}`,
    })),
    ...auditAnnotations.map(({ key, valueExpression }, index) =>
      createRule(`auditAnnotations[${index}]`, `Audit annotation ${key}`, valueExpression),
    ),
  ]
  const warningRules = [...unmatchedWarnings].map(({ fieldRef, text }) => ({
    path: fieldRef,
    title: `Type-check warning for ${fieldRef}`,
    code: null,
    message: '',
    note: text,
  }))
  return [...rules, ...warningRules]
}

export function getTypeCheckStatus(policy: Policy): NonNullable<CatalogPolicy['check']> {
  const { typeChecking } = policy
  switch (typeChecking.state) {
    case 'checked': {
      const label = typeChecking.gaps === '' ? 'type-checked' : 'partly type-checked'
      return { tone: 'good', label, detail: typeChecking.gaps }
    }
    case 'warnings': {
      const label = pluralize(typeChecking.warnings.length, 'type-check warning')
      if (!areTypeWarningsGuarded(policy)) return { tone: 'warning', label, detail: typeChecking.gaps }
      const detail = 'The type checker ignores the policy’s checks of the kind. Findings lists its warnings.'
      return { label, detail }
    }
    case 'stale':
      return {
        tone: 'unknown',
        label: 'type check outdated',
        detail: `The results are for generation ${typeChecking.observedGeneration}. The current generation is ${typeChecking.generation}.`,
      }
    case 'notChecked':
      return { tone: 'unknown', label: 'not type-checked', detail: typeChecking.reason }
  }
}
