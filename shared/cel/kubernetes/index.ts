/**
 * Expressions of Kubernetes as its API server compiles and evaluates them: those of admission policies
 * and webhooks (`PolicyCompiler`, `EvaluationGroup`), with the values that mutating policies make, and
 * the validation rules of custom resources (`RuleCompiler`), whose values are typed by a schema.
 */

export {
  type AdmissionInput,
  type GroupVersionResource,
  namespaceJson,
  type RequestAttributes,
  requestJson,
} from './activation.ts'
export { KnownAnswers, reviewSpec } from './answers.ts'
export { budgets, EvaluationGroup, type Outcome } from './evaluation.ts'
export { escapeName, unescapeName } from './fieldNames.ts'
export { functionsOf, type KnownFunction } from './functions.ts'
export { ForeignValue, type GoFields, type GoValue, goFieldsOf } from './goValue.ts'
export { type KyvernoHost, kyvernoDialects, kyvernoValues } from './kyverno.ts'
export { JsonPatchValue, misplacedTypes, ObjectValue } from './patchTypes.ts'
export { type ExpressionPlace, PolicyCompiler, usableMinor } from './policy.ts'
export { type Rule, RuleCompiler, rulesBudget } from './rules.ts'
export { readSchema } from './schema.ts'
export { declareSchema } from './schemaTypes.ts'
export { typedValue } from './schemaValues.ts'
export { providerOf } from './structs.ts'
export { patchJson } from './toJson.ts'
export { DeclaredVariables } from './variables.ts'
