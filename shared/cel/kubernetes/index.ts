/**
 * Kubernetes CEL environments: admission policies and webhooks (`PolicyCompiler`, `EvaluationGroup`) and CRD
 * validation rules (`RuleCompiler`).
 */

export {
  type AdmissionInput,
  type GroupVersionResource,
  type RequestAttributes,
  toNamespaceJson,
  toRequestJson,
} from './activation.ts'
export { AuthorizationCache, toAccessReviewSpec } from './authorizationCache.ts'
export { budgets, EvaluationGroup, type Outcome } from './evaluation.ts'
export { escapeName, unescapeName } from './fieldNames.ts'
export { type KnownFunction, listFunctions } from './functions.ts'
export { ForeignValue, type GoFields, type GoValue, toGoFields } from './goValue.ts'
export { createKyvernoValues, type KyvernoHost, kyvernoDialects } from './kyverno.ts'
export { findTypeNameErrors, JsonPatchValue, ObjectValue } from './patchTypes.ts'
export { type ExpressionRole, PolicyCompiler, usableMinor } from './policy.ts'
export { type Rule, RuleCompiler, rulesBudget } from './rules.ts'
export { readSchema } from './schema.ts'
export { declareSchema } from './schemaTypes.ts'
export { createTypeProvider } from './structs.ts'
export { toPatchJson } from './toJson.ts'
export { DeclaredVariables } from './variables.ts'
