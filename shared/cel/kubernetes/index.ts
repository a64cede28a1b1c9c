/**
 * Kubernetes CEL environments: admission policies and webhooks (`PolicyCompiler`, `EvaluationGroup`) and CRD
 * validation rules (`RuleCompiler`).
 */

export * from './activation.ts'
export { AuthorizationCache, toAccessReviewSpec } from './authorizationCache.ts'
export { costBudgets, EvaluationGroup, type Outcome, outOfBudgetMessage } from './evaluation.ts'
export { escapeName, unescapeName } from './fieldNames.ts'
export { type KnownFunction, listFunctions } from './functions.ts'
export { type GoFields, type GoValue, NonJsonValue, toGoFields } from './goValue.ts'
export { createKyvernoValues, type KyvernoHost, kyvernoDialects } from './kyverno.ts'
export { findTypeNameErrors, JsonPatchValue, ObjectValue } from './patchTypes.ts'
export { type ExpressionRole, getCompatibilityMinor, PolicyCompiler } from './policy.ts'
export { type Rule, RuleCompiler, rulesCostBudget } from './rules.ts'
export { readSchema } from './schema.ts'
export { declareSchema } from './schemaTypes.ts'
export { durationUnits } from './schemaValues.ts'
export { createTypeProvider } from './structs.ts'
export { toPatchJson } from './toJson.ts'
export { DeclaredVariables } from './variables.ts'
